import { mkdirSync, mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { checkHosts } from './hosts.ts';

test('reports configured hosts, and flags a host whose program has moved', () => {
  const home = mkdtempSync(join(tmpdir(), 'quorate-doctor-'));
  const program = join(home, 'quorate.mjs');
  const settings = (...args: string[]): string =>
    JSON.stringify({ mcpServers: { quorate: { command: process.execPath, args } } });
  for (const folder of ['.cursor', '.gemini', '.codex']) mkdirSync(join(home, folder));
  writeFileSync(join(home, '.claude.json'), settings(program, 'serve'));
  writeFileSync(join(home, '.cursor/mcp.json'), settings(join(home, 'moved.mjs'), 'serve'));
  writeFileSync(join(home, '.gemini/settings.json'), '{"mcpServers": {"other": {}}}');
  writeFileSync(join(home, '.codex/config.toml'), 'no TOML');
  writeFileSync(program, '');
  expect(checkHosts({ platform: 'linux', home, environment: {} })).toEqual([
    { status: 'ok', subject: `Claude Code, ${home}/.claude.json`, detail: 'starts quorate' },
    {
      status: 'problem',
      subject: `Cursor, ${home}/.cursor/mcp.json`,
      detail: `starts ${home}/moved.mjs, which does not exist`,
      nextStep: 'quorate setup cursor --write --force',
    },
  ]);
});
