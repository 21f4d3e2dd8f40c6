/** Tests changes to realistic settings files on disk. The per-format tests cover the text edits. */
import {
  chmodSync,
  chownSync,
  lstatSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, dirname, join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { attempt, type FailureCode } from '../../kernel/failure.ts';
import { type Placement, readExistingServer, settingsBlock, writeSettings } from './add-server.ts';
import { HOSTS } from './host-table.ts';

const START = { command: '/usr/bin/node', args: ['/opt/quorate.mjs', 'serve'] };

function placement(hostName: string, text?: string | Uint8Array): Placement {
  const host = HOSTS[hostName]!;
  const file = join(
    mkdtempSync(join(tmpdir(), 'quorate-hosts-')),
    host.language === 'toml' ? 'config.toml' : 'settings.json',
  );
  if (text !== undefined) writeFileSync(file, text);
  return { host, file, name: 'quorate', server: { ...host.extraFields, ...START } };
}

const textOf = ({ file }: Placement): string => readFileSync(file, 'utf8');
const siblingFiles = ({ file }: Placement): string[] => readdirSync(dirname(file));

describe.each(Object.keys(HOSTS))('%s', (hostName) => {
  const { section, language } = HOSTS[hostName]!;
  const OTHER =
    language === 'toml'
      ? `[${section}.b]\ncommand = "b"\n`
      : `{\n  "${section}": {\n    "b": {"command": "b"}\n  }\n}\n`;

  test('a new file gets the same block that is printed', () => {
    const target = placement(hostName);
    expect(writeSettings(target, false)).toEqual({ kind: 'added', backup: undefined });
    expect(textOf(target)).toBe(settingsBlock(target));
    expect(settingsBlock(target)).toContain(section);
  });

  test('adds the server next to another server, and is idempotent', () => {
    const target = placement(hostName, OTHER);
    const { backup } = writeSettings(target, false);
    expect(backup).toBe(`${target.file}.before-quorate`);
    expect(readFileSync(backup!, 'utf8')).toBe(OTHER);
    const text = textOf(target);
    expect(text).toContain('/opt/quorate.mjs');
    const { ino } = statSync(target.file);
    expect(writeSettings(target, true)).toEqual({ kind: 'none' });
    expect(statSync(target.file).ino).toBe(ino);
    expect(textOf(target)).toBe(text);
  });

  test('replaces a different installation only when forced, and keeps the first backup', () => {
    const target = placement(hostName, OTHER);
    writeSettings(target, false);
    const moved = { ...target, server: { ...target.server, args: ['/srv/quorate.mjs', 'serve'] } };
    expect(attempt(() => writeSettings(moved, false))).toMatchObject({
      ok: false,
      failure: {
        code: 'host/name_taken',
        received: '/usr/bin/node /opt/quorate.mjs serve',
        expected: '/usr/bin/node /srv/quorate.mjs serve',
      },
    });
    expect(writeSettings(moved, true)).toEqual({ kind: 'replaced', backup: undefined, kept: [], dropped: [] });
    expect(textOf(target)).toContain('/srv/quorate.mjs');
    expect(textOf(target)).not.toContain('/opt/quorate.mjs');
    expect(readFileSync(`${target.file}.before-quorate`, 'utf8')).toBe(OTHER);
  });

  test('a replaced entry keeps its environment and options', () => {
    const target = placement(hostName, OTHER);
    const custom = { timeout: 90, env: { QUORATE_LOG: 'debug' } };
    writeSettings(
      { ...target, server: { ...target.server, ...custom, args: ['/old/quorate.mjs', 'serve', '--tools', 'debug'] } },
      false,
    );
    expect(writeSettings(target, true)).toMatchObject({ kind: 'replaced', kept: ['timeout', 'env', '--tools debug'] });
    const args = [...START.args, '--tools', 'debug'];
    expect(readExistingServer(target.host, target.file, 'quorate')).toEqual({ ...target.server, ...custom, args });
    expect(writeSettings(target, false)).toEqual({ kind: 'none' });
  });
});

test.runIf(process.getuid?.() === 0).each(['{}', undefined])('running as root preserves file ownership: %s', (text) => {
  const target = placement('cursor', text);
  const owner = { uid: 1234, gid: 5678 };
  chownSync(text === undefined ? dirname(target.file) : target.file, owner.uid, owner.gid);
  const { backup } = writeSettings(target, false);
  for (const file of [target.file, backup ?? target.file]) expect(statSync(file)).toMatchObject(owner);
});

test('fields added by the host or the user do not make it a different server', () => {
  const custom = { ...START, type: 'stdio', env: { KEY: 'secret' }, disabled: true };
  expect(writeSettings(placement('cursor', JSON.stringify({ mcpServers: { quorate: custom } })), false).kind).toBe(
    'none',
  );
});

test('preserves the byte order mark, line endings, file mode and symlink', () => {
  const target = placement('zed', '\ufeff{\r\n  // mine\r\n  "vim_mode": true,\r\n}\r\n');
  chmodSync(target.file, 0o640);
  const link = `${target.file}.link`;
  symlinkSync(basename(target.file), link);
  writeSettings({ ...target, file: link }, false);
  const text = textOf(target);
  expect(text.startsWith('\ufeff{\r\n  // mine\r\n  "vim_mode": true,\r\n  "context_servers": {\r\n')).toBe(true);
  expect(text.replaceAll('\r\n', '')).not.toContain('\n');
  expect(statSync(target.file).mode & 0o777).toBe(0o640);
  expect(lstatSync(link).isSymbolicLink()).toBe(true);
  expect(siblingFiles(target)).toHaveLength(3);
});

test('follows a symlink to a file that does not exist yet', () => {
  const target = placement('cursor');
  const link = `${target.file}.link`;
  symlinkSync(basename(target.file), link);
  writeSettings({ ...target, file: link }, false);
  expect(textOf(target)).toContain('quorate');
  expect(lstatSync(link).isSymbolicLink()).toBe(true);
});

describe('rejects the change and leaves the file untouched', () => {
  test.each<[string, string, string | Uint8Array, FailureCode, string]>([
    ['invalid JSON', 'vscode', '{\n  "servers": {]\n}', 'file/unreadable', 'settings.json, line 2, column 15'],
    ['comments that the host does not support', 'claude-desktop', '{} // mine', 'file/unreadable', 'line 1, column 4'],
    ['invalid TOML', 'codex', 'a = \n', 'file/unreadable', 'config.toml, line 1, column 5'],
    ['a list', 'cursor', '[]', 'file/unreadable', 'settings.json'],
    [
      'a servers section that is not an object',
      'cursor',
      '{"mcpServers": []}',
      'file/unreadable',
      'settings.json, mcpServers',
    ],
    ['UTF-16', 'cursor', Buffer.from('\ufeff{}', 'utf16le'), 'file/unreadable', 'settings.json'],
    ['servers in an inline table', 'codex', 'mcp_servers = { b = {} }', 'file/unreadable', 'config.toml'],
  ])('%s', (_, hostName, text, code, path) => {
    const target = placement(hostName, text);
    const outcome = attempt(() => writeSettings(target, false));
    expect(outcome).toMatchObject({ ok: false, failure: { code, path: expect.stringContaining(path) } });
    expect(readFileSync(target.file)).toEqual(Buffer.from(text));
    expect(siblingFiles(target)).toHaveLength(1);
  });

  test('a read-only file', () => {
    const target = placement('cursor', '{}');
    chmodSync(target.file, 0o444);
    expect(attempt(() => writeSettings(target, false))).toMatchObject({
      ok: false,
      failure: { code: 'file/unwritable', path: target.file, received: 'the file is read-only' },
    });
    expect([textOf(target), siblingFiles(target).length]).toEqual(['{}', 1]);
  });

  test('a missing host directory', () => {
    const target = { ...placement('cursor'), file: '/no/such/folder/mcp.json' };
    expect(attempt(() => writeSettings(target, false))).toMatchObject({
      ok: false,
      failure: { code: 'host/not_installed', path: '/no/such/folder' },
    });
  });
});
