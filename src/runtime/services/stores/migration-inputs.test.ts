import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { areUnchanged, FileTrace } from './migration-inputs.ts';

test('a recording or a saved finding does not invalidate a migration that listed the project', () => {
  const directory = mkdtempSync(join(tmpdir(), 'quorate-project-'));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const trace = new FileTrace({ command: ['migrate'], directory, env: { PATH: '/usr/bin' } });
  trace.onFile(directory, false, true);
  const { inputs } = trace.finish('/elsewhere/tmp')!;
  mkdirSync(join(directory, 'quorate-findings'));
  for (const name of ['quorate-recording.har', 'quorate-scenario-1a.yaml']) writeFileSync(join(directory, name), '');
  expect(areUnchanged(inputs)).toBe(true);
  writeFileSync(join(directory, '0002.sql'), '');
  expect(areUnchanged(inputs)).toBe(false);
});
