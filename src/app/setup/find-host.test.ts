import { describe, expect, test } from 'vitest';
import { attempt } from '../../kernel/failure.ts';
import { findHost, hostFile } from './find-host.ts';
import { foldersOf, type Machine } from './folders.ts';
import { HOSTS } from './host-table.ts';

const LINUX: Machine = { platform: 'linux', home: '/home/ada', environment: {} };
const MAC: Machine = { platform: 'darwin', home: '/Users/ada', environment: {} };
const WINDOWS: Machine = { platform: 'win32', home: 'C:\\Users\\ada', environment: {} };

const FILES: Readonly<Record<string, readonly [linux: string, mac: string, windows: string]>> = {
  'claude-code': ['/home/ada/.claude.json', '/Users/ada/.claude.json', 'C:\\Users\\ada\\.claude.json'],
  'claude-desktop': [
    '/home/ada/.config/Claude/claude_desktop_config.json',
    '/Users/ada/Library/Application Support/Claude/claude_desktop_config.json',
    'C:\\Users\\ada\\AppData\\Roaming\\Claude\\claude_desktop_config.json',
  ],
  cursor: ['/home/ada/.cursor/mcp.json', '/Users/ada/.cursor/mcp.json', 'C:\\Users\\ada\\.cursor\\mcp.json'],
  vscode: [
    '/home/ada/.config/Code/User/mcp.json',
    '/Users/ada/Library/Application Support/Code/User/mcp.json',
    'C:\\Users\\ada\\AppData\\Roaming\\Code\\User\\mcp.json',
  ],
  windsurf: [
    '/home/ada/.codeium/windsurf/mcp_config.json',
    '/Users/ada/.codeium/windsurf/mcp_config.json',
    'C:\\Users\\ada\\.codeium\\windsurf\\mcp_config.json',
  ],
  zed: [
    '/home/ada/.config/zed/settings.json',
    '/Users/ada/.config/zed/settings.json',
    'C:\\Users\\ada\\AppData\\Roaming\\Zed\\settings.json',
  ],
  codex: ['/home/ada/.codex/config.toml', '/Users/ada/.codex/config.toml', 'C:\\Users\\ada\\.codex\\config.toml'],
  'gemini-cli': [
    '/home/ada/.gemini/settings.json',
    '/Users/ada/.gemini/settings.json',
    'C:\\Users\\ada\\.gemini\\settings.json',
  ],
};

test.each(Object.keys(HOSTS))('locates the settings file of %s on Linux, macOS and Windows', (name) => {
  const host = findHost(name);
  expect([LINUX, MAC, WINDOWS].map((machine) => hostFile(host, machine))).toEqual(FILES[name]);
});

test.each([
  ['vscode', LINUX, { XDG_CONFIG_HOME: '/etc/ada' }, '/etc/ada/Code/User/mcp.json'],
  ['zed', LINUX, { XDG_CONFIG_HOME: '/etc/ada' }, '/etc/ada/zed/settings.json'],
  ['zed', LINUX, { XDG_CONFIG_HOME: 'relative' }, '/home/ada/.config/zed/settings.json'],
  ['zed', MAC, { XDG_CONFIG_HOME: '/etc/ada' }, '/Users/ada/.config/zed/settings.json'],
  ['vscode', WINDOWS, { APPDATA: 'D:\\data' }, 'D:\\data\\Code\\User\\mcp.json'],
  ['codex', LINUX, { CODEX_HOME: '/srv/codex' }, '/srv/codex/config.toml'],
  ['claude-code', MAC, { CLAUDE_CONFIG_DIR: '/srv/claude' }, '/srv/claude/.claude.json'],
  ['gemini-cli', LINUX, { GEMINI_CLI_HOME: '/srv/gemini' }, '/srv/gemini/.gemini/settings.json'],
])('%s respects environment overrides: %#', (name, machine, environment, expected) => {
  expect(hostFile(findHost(name), { ...machine, environment })).toBe(expected);
});

describe('a packaged Claude Desktop uses a virtualized %APPDATA%', () => {
  const machine = { ...WINDOWS, environment: { LOCALAPPDATA: 'C:\\local' } };
  const fileWith = (packages: Readonly<Record<string, readonly string[]>>): string =>
    findHost('claude-desktop')
      .file(foldersOf(machine, (folder) => packages[folder] ?? []))
      .join('\\');

  test('if the package is installed', () => {
    expect(fileWith({ 'C:\\local\\Packages': ['Other_1', 'Claude_pzs8sxrjxfjjc'] })).toBe(
      'C:\\local\\Packages\\Claude_pzs8sxrjxfjjc\\LocalCache\\Roaming\\Claude\\claude_desktop_config.json',
    );
  });

  test('unless no package is installed', () => {
    expect(fileWith({ 'C:\\local\\Packages': ['Other_1'] })).toBe(
      'C:\\Users\\ada\\AppData\\Roaming\\Claude\\claude_desktop_config.json',
    );
  });
});

test.each([
  ['Cursr', 'Did you mean cursor?'],
  ['claude', 'Did you mean claude-code or claude-desktop?'],
  ['emacs', 'most hosts use that format'],
  ['toString', 'most hosts use that format'],
])('rejects the unknown host %s', (name, nextStep) => {
  const outcome = attempt(() => findHost(name));
  expect(outcome).toMatchObject({
    ok: false,
    failure: { code: 'input/invalid', nextStep: expect.stringContaining(nextStep) },
  });
});
