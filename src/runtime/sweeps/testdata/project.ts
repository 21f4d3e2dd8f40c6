/**
 * Temporary folders with input files for sweeps, and the built program running in one of them.
 */
import { spawn } from 'node:child_process';
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';

export type Files = Readonly<Record<string, string>>;

/** x counts from 0 to N - 1, and `Safe` says that it stays below `limit`. */
export function counterFiles(limit: number): Files {
  return {
    'Counter.tla': [
      '---- MODULE Counter ----',
      'EXTENDS Naturals, Limit',
      'CONSTANT N',
      'VARIABLE x',
      'Init == x = 0',
      "Next == x' = (x + 1) % N",
      'Safe == x < Limit',
      'Zero == x = 0',
      '====',
    ].join('\n'),
    'Limit.tla': `---- MODULE Limit ----\nLimit == ${limit}\n====`,
    'Counter.cfg': 'INIT Init\nNEXT Next\nINVARIANT Safe\n',
  };
}

const ECHO_NODE = `#!/usr/bin/env node
const reply = require('./reply.cjs');
const log = process.argv[2];
if (log !== undefined) require('node:fs').appendFileSync(log, 'started\\n');
require('node:readline').createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, dest, body } = JSON.parse(line);
  const answer = { type: body.type + '_ok', in_reply_to: body.msg_id, echo: reply(body.echo) };
  process.stdout.write(JSON.stringify({ src: dest, dest: src, body: answer }) + '\\n');
});
`;
/** A node for the echo workload, with one imported module. */
export const ECHO_FILES: Files = { 'echo.cjs': ECHO_NODE, 'reply.cjs': 'module.exports = (echo) => echo;' };

export function createProject(files: Files = {}): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-sweep-'));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));
  writeFiles(folder, files);
  return folder;
}

export function writeFiles(folder: string, files: Files): void {
  for (const [name, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true });
    writeFileSync(join(folder, name), text, { mode: text.startsWith('#!') ? 0o755 : 0o644 });
  }
}

export interface RunningCommand {
  readonly ended: Promise<{ readonly code: number | null; readonly out: string; readonly err: string }>;
  /** Resolves when standard error contains the text. */
  readonly waitForStderr: (text: string) => Promise<void>;
  readonly kill: (signal: NodeJS.Signals) => void;
}

/** The state directory is `.state` in the folder. The process is killed at the end of the test. */
export function startCommand(program: string, folder: string, args: readonly string[], variables = {}): RunningCommand {
  const env = { PATH: process.env.PATH, QUORATE_STATE_DIR: join(folder, '.state'), ...variables };
  const child = spawn(process.execPath, [program, ...args], { cwd: folder, env });
  onTestFinished(() => void child.kill('SIGKILL'));
  const written = { out: '', err: '' };
  child.stdout.setEncoding('utf8').on('data', (text: string) => {
    written.out += text;
  });
  child.stderr.setEncoding('utf8').on('data', (text: string) => {
    written.err += text;
  });
  return {
    ended: new Promise((resolve) => child.on('close', (code) => resolve({ code, ...written }))),
    waitForStderr: (text) => expect.poll(() => written.err).toContain(text),
    kill: (signal) => void child.kill(signal),
  };
}
