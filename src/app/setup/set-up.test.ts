/**
 * Realistic settings files, changed on disk. The tests of each format cover the text changes.
 */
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
import { HOSTS } from './host-table.ts';
import { type Placement, presentServer, settingsBlock, writeSettings } from './set-up.ts';

const START = { command: '/usr/bin/node', args: ['/opt/quorate.mjs', 'serve'] };

function placement(hostName: string, text?: string | Uint8Array): Placement {
  const host = HOSTS[hostName]!;
  const file = join(
    mkdtempSync(join(tmpdir(), 'quorate-hosts-')),
    host.language === 'toml' ? 'config.toml' : 'settings.json',
  );
  if (text !== undefined) writeFileSync(file, text);
  return { host, file, name: 'quorate', server: { ...host.members, ...START } };
}

const textOf = ({ file }: Placement): string => readFileSync(file, 'utf8');
const namesBeside = ({ file }: Placement): string[] => readdirSync(dirname(file));

describe.each(Object.keys(HOSTS))('%s', (hostName) => {
  const { section, language } = HOSTS[hostName]!;
  const OTHER =
    language === 'toml'
      ? `[${section}.b]\ncommand = "b"\n`
      : `{\n  "${section}": {\n    "b": {"command": "b"}\n  }\n}\n`;

  test('a file that does not exist yet gets the block that is printed', () => {
    const place = placement(hostName);
    expect(writeSettings(place, false)).toEqual({ kind: 'added', copy: undefined });
    expect(textOf(place)).toBe(settingsBlock(place));
    expect(settingsBlock(place)).toContain(section);
  });

  test('it is added next to another server, and a second time changes nothing', () => {
    const place = placement(hostName, OTHER);
    const { copy } = writeSettings(place, false);
    expect(copy).toBe(`${place.file}.before-quorate`);
    expect(readFileSync(copy!, 'utf8')).toBe(OTHER);
    const text = textOf(place);
    expect(text).toContain('/opt/quorate.mjs');
    const { ino } = statSync(place.file);
    expect(writeSettings(place, true)).toEqual({ kind: 'none' });
    expect(statSync(place.file).ino).toBe(ino);
    expect(textOf(place)).toBe(text);
  });

  test('another checkout is replaced only on demand, and the first copy stays', () => {
    const place = placement(hostName, OTHER);
    writeSettings(place, false);
    const moved = { ...place, server: { ...place.server, args: ['/srv/quorate.mjs', 'serve'] } };
    expect(attempt(() => writeSettings(moved, false))).toMatchObject({
      ok: false,
      failure: {
        code: 'host/name_taken',
        received: '/usr/bin/node /opt/quorate.mjs serve',
        expected: '/usr/bin/node /srv/quorate.mjs serve',
      },
    });
    expect(writeSettings(moved, true)).toEqual({ kind: 'replaced', copy: undefined, kept: [], dropped: [] });
    expect(textOf(place)).toContain('/srv/quorate.mjs');
    expect(textOf(place)).not.toContain('/opt/quorate.mjs');
    expect(readFileSync(`${place.file}.before-quorate`, 'utf8')).toBe(OTHER);
  });

  test('a replaced entry keeps its environment and options', () => {
    const place = placement(hostName, OTHER);
    const own = { timeout: 90, env: { QUORATE_LOG: 'debug' } };
    writeSettings(
      { ...place, server: { ...place.server, ...own, args: ['/old/quorate.mjs', 'serve', '--tools', 'debug'] } },
      false,
    );
    expect(writeSettings(place, true)).toMatchObject({ kind: 'replaced', kept: ['timeout', 'env', '--tools debug'] });
    const args = [...START.args, '--tools', 'debug'];
    expect(presentServer(place.host, place.file, 'quorate')).toEqual({ ...place.server, ...own, args });
    expect(writeSettings(place, false)).toEqual({ kind: 'none' });
  });
});

test.runIf(process.getuid?.() === 0).each(['{}', undefined])('root leaves the files to their user: %s', (text) => {
  const place = placement('cursor', text);
  const owner = { uid: 1234, gid: 5678 };
  chownSync(text === undefined ? dirname(place.file) : place.file, owner.uid, owner.gid);
  const { copy } = writeSettings(place, false);
  for (const file of [place.file, copy ?? place.file]) expect(statSync(file)).toMatchObject(owner);
});

test('members added by the host or the user do not make it a different server', () => {
  const own = { ...START, type: 'stdio', env: { KEY: 'secret' }, disabled: true };
  expect(writeSettings(placement('cursor', JSON.stringify({ mcpServers: { quorate: own } })), false).kind).toBe('none');
});

test('a byte order mark, the line ends, the mode and a symbolic link stay', () => {
  const place = placement('zed', '\ufeff{\r\n  // mine\r\n  "vim_mode": true,\r\n}\r\n');
  chmodSync(place.file, 0o640);
  const link = `${place.file}.link`;
  symlinkSync(basename(place.file), link);
  writeSettings({ ...place, file: link }, false);
  const text = textOf(place);
  expect(text.startsWith('\ufeff{\r\n  // mine\r\n  "vim_mode": true,\r\n  "context_servers": {\r\n')).toBe(true);
  expect(text.replaceAll('\r\n', '')).not.toContain('\n');
  expect(statSync(place.file).mode & 0o777).toBe(0o640);
  expect(lstatSync(link).isSymbolicLink()).toBe(true);
  expect(namesBeside(place)).toHaveLength(3);
});

test('a link to a file that does not exist yet', () => {
  const place = placement('cursor');
  const link = `${place.file}.link`;
  symlinkSync(basename(place.file), link);
  writeSettings({ ...place, file: link }, false);
  expect(textOf(place)).toContain('quorate');
  expect(lstatSync(link).isSymbolicLink()).toBe(true);
});

describe('refused, with the file as it was', () => {
  test.each<[string, string, string | Uint8Array, FailureCode, string]>([
    ['no JSON', 'vscode', '{\n  "servers": {]\n}', 'file/unreadable', 'settings.json, line 2, column 15'],
    ['comments where the host reads none', 'claude-desktop', '{} // mine', 'file/unreadable', 'line 1, column 4'],
    ['no TOML', 'codex', 'a = \n', 'file/unreadable', 'config.toml, line 1, column 5'],
    ['a list', 'cursor', '[]', 'file/unreadable', 'settings.json'],
    ['servers that are no object', 'cursor', '{"mcpServers": []}', 'file/unreadable', 'settings.json, mcpServers'],
    ['UTF-16', 'cursor', Buffer.from('\ufeff{}', 'utf16le'), 'file/unreadable', 'settings.json'],
    ['servers in an inline table', 'codex', 'mcp_servers = { b = {} }', 'file/unreadable', 'config.toml'],
  ])('%s', (_, hostName, text, code, path) => {
    const place = placement(hostName, text);
    const outcome = attempt(() => writeSettings(place, false));
    expect(outcome).toMatchObject({ ok: false, failure: { code, path: expect.stringContaining(path) } });
    expect(readFileSync(place.file)).toEqual(Buffer.from(text));
    expect(namesBeside(place)).toHaveLength(1);
  });

  test('a read-only file', () => {
    const place = placement('cursor', '{}');
    chmodSync(place.file, 0o444);
    expect(attempt(() => writeSettings(place, false))).toMatchObject({
      ok: false,
      failure: { code: 'file/unwritable', path: place.file, received: 'it is read-only' },
    });
    expect([textOf(place), namesBeside(place).length]).toEqual(['{}', 1]);
  });

  test('a host without a folder', () => {
    const place = { ...placement('cursor'), file: '/no/such/folder/mcp.json' };
    expect(attempt(() => writeSettings(place, false))).toMatchObject({
      ok: false,
      failure: { code: 'host/not_installed', path: '/no/such/folder' },
    });
  });
});
