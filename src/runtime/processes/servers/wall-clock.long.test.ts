import { execFileSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openWallClock } from './wall-clock.ts';

test.runIf(process.platform === 'linux')('date sees the offset, and only skewed reads are counted', async () => {
  const folder = mkdtempSync(join(tmpdir(), 'wall-clock-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const env = { PATH: process.env.PATH, XDG_CACHE_HOME: folder };
  const clock = await openWallClock(folder, env);
  for (const days of [0, 3, -2]) {
    clock.setOffset(days * 86_400);
    const seconds = Number(execFileSync('date', ['+%s'], { env: { ...env, ...clock.env } }));
    expect((seconds - Date.now() / 1_000) / 86_400).toBeCloseTo(days, 1);
    expect(clock.skewedReads() > 0).toBe(days !== 0);
  }
});
