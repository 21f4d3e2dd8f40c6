/**
 * Measures how often each seeded bug is caught, in simulated time, where a ten-second run takes half a second.
 * `scripts/evaluate-harness.ts` prints the same table for real processes.
 */
import { describe, expect, test } from 'vitest';
import { caseCount } from '../../scripts/testdata/test-size.ts';
import { SEEDED_BUGS } from '../../src/engines/harness/testdata/seeded-bugs.ts';
import { runSimulated } from './testdata/run-simulated.ts';

async function failedSeeds(program: readonly string[], input: object, runs: number): Promise<readonly number[]> {
  const failed: number[] = [];
  for (let seed = 1; seed <= runs; seed++) {
    const { verdict } = await runSimulated({ program, ...input, seed });
    if (verdict === 'violated') failed.push(seed);
  }
  return failed;
}

describe.each(SEEDED_BUGS)('$program $input', ({ program, bug, input }) => {
  if (bug === undefined) {
    test(`the correct program holds in all ${caseCount(20)} runs`, async () => {
      expect(await failedSeeds([program], input, caseCount(20))).toEqual([]);
    });
  } else {
    test(`${bug} is caught in at least 9 of 10 runs`, async () => {
      expect((await failedSeeds([program, bug], input, 10)).length).toBeGreaterThanOrEqual(9);
    });
  }
});
