import { expect, test } from 'vitest';
import { diagnose } from '../../report/report.ts';
import { assembleTestIncident, readTestLog } from '../../testdata/all-formats.ts';

const at = (second: number, message: string): string =>
  `7:X 18 Dec 2026 02:48:${String(second).padStart(2, '0')}.000 ${message}`;
const CONVERT = '* +convert-to-slave slave 10.0.0.1:6379 10.0.0.1 6379 @ mymaster 10.0.0.3 6379';

/** Sentinel promotes 10.0.0.1 at second 0, and 10.0.0.3 at second 10. */
function splitBrainOf(demotions: readonly number[]) {
  const lines = [
    at(0, '# +switch-master mymaster 10.0.0.2 6379 10.0.0.1 6379'),
    at(10, '# +switch-master mymaster 10.0.0.1 6379 10.0.0.3 6379'),
    ...demotions.map((second) => at(second, CONVERT)),
  ];
  const log = readTestLog({ name: 'sentinel1.log', text: [`${lines.join('\n')}\n`] }, 0);
  return diagnose(assembleTestIncident([log])).findings.find(({ mode }) => mode === 'split_brain');
}

test.each([[[40]], [[10, 40]]])(
  'a primary that is demoted at %j overlaps with its successor until the last',
  (demotions) => {
    const finding = splitBrainOf(demotions);
    expect(finding?.cause).toMatch(/^10\.0\.0\.1\S* stayed primary after 10\.0\.0\.3\S* was promoted/);
    expect((finding?.untilMs ?? 0) - (finding?.fromMs ?? 0)).toBe(30_000);
  },
);

test.each([[[11]], [[]]])('a primary that is demoted at %j shows no overlap', (demotions) => {
  expect(splitBrainOf(demotions)).toBeUndefined();
});
