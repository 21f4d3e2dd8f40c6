import { execFileSync } from 'node:child_process';
import { closeSync, constants, mkdtempSync, openSync, readSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createLogFile } from './log-file.ts';

test.runIf(process.platform === 'linux')('a full pipe does not block, and lines stay intact', () => {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-log-'));
  const path = join(folder, 'pipe');
  execFileSync('mkfifo', [path]);
  // Opened read-write so that it opens without a reader; a plain write to it would block.
  const pipe = openSync(path, constants.O_RDWR);
  const log = createLogFile(pipe);
  const lineOf = (index: number): string => `${JSON.stringify({ index, text: 'x'.repeat(1_000) })}\n`;
  const buffer = Buffer.alloc(1_048_576);
  const read = (): string => buffer.toString('utf8', 0, readSync(pipe, buffer));
  try {
    for (let index = 0; index < 500; index++) log.write(lineOf(index));
    const first = read();
    log.write(lineOf(500));
    const lines = (first + read()).trimEnd().split('\n');
    const entries = lines.map((line) => JSON.parse(line) as { index?: number; dropped?: number });
    const written = entries.flatMap(({ index }) => (index === undefined ? [] : [index]));
    const dropped = entries.reduce((sum, entry) => sum + (entry.dropped ?? 0), 0);
    expect(written.length).toBeGreaterThan(10);
    expect(written.at(-1)).toBe(500);
    expect(written.length + dropped).toBe(501);
  } finally {
    closeSync(pipe);
    rmSync(folder, { recursive: true });
  }
});
