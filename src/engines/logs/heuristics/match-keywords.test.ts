import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { diagnose } from '../diagnose.ts';
import { assembleTestIncident, readTestLog } from '../testdata/all-formats.ts';

const lines = readFileSync(`${import.meta.dirname}/testdata/lines.txt`, 'utf8')
  .trim()
  .split('\n')
  .filter((line) => !line.startsWith('#'))
  .map((line) => line.split(' | ', 2) as [modes: string, text: string]);

test.each(lines)('suggests %s: %s', (modes, text) => {
  const { findings } = diagnose(assembleTestIncident([readTestLog({ name: 'x.log', text: [text] }, 0)]));
  expect(modes.split(' ')).toContain(findings[0]?.mode);
});

test('never reports a keyword match as certain', () => {
  const text = '2026-06-02T10:11:12Z ERROR cluster ids differ: expected 7, got 8';
  const { findings } = diagnose(assembleTestIncident([readTestLog({ name: 'x.log', text: [text] }, 0)]));
  expect(findings[0]).toMatchObject({ mode: 'membership_mistake', certainty: 'possible' });
});
