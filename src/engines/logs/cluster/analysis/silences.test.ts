import { expect, test } from 'vitest';
import { createPrng } from '../../../../kernel/prng.ts';
import { SILENCE_MIN_MS } from '../../model/thresholds.ts';
import type { Span } from '../../model/time-index.ts';
import { assembleTestIncident, readTestLog } from '../../testdata/all-formats.ts';
import { silencesOf } from './silences.ts';

const START_MS = Date.UTC(2026, 1, 3);
const stamp = (ms: number): string => new Date(ms).toISOString().replace('T', ' ').slice(0, -1);
const LINES = {
  patroni: (ms: number) => `${stamp(ms).replace('.', ',')} INFO: no action. I am (pg1), the leader with the lock`,
  postgresql: (ms: number) => `${stamp(ms)} UTC [7] LOG:  database system is ready to accept connections`,
};

test('the silences of a node with two logs are the gaps between their merged lines', () => {
  const rng = createPrng(1);
  const logs = Object.entries(LINES).map(([system, lineAt]) => {
    let ms = START_MS;
    const times = Array.from({ length: 200 }, () => (ms += (SILENCE_MIN_MS / 4) * (1 + rng.nextInt(12))));
    return { name: `logs/pg1-${system}.log`, text: [`${times.map(lineAt).join('\n')}\n`], times };
  });
  const merged = logs.flatMap(({ times }) => times).sort((a, b) => a - b);
  const expected = merged
    .slice(1)
    .map((untilMs, at) => ({ fromMs: merged[at]!, untilMs }))
    .filter(({ fromMs, untilMs }) => untilMs - fromMs >= SILENCE_MIN_MS);
  const found: Span[] = [];
  const incident = assembleTestIncident(logs.map((log, source) => readTestLog(log, source)));
  silencesOf(incident, 0).find({ fromMs: START_MS, untilMs: merged.at(-1)! }, (silence) => found.push(silence) < 0);
  expect(expected.some(({ fromMs, untilMs }) => untilMs - fromMs === SILENCE_MIN_MS)).toBe(true);
  expect(found).toEqual(expected);
});
