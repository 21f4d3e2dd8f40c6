/**
 * Selects the tests of `npm run mutate`. With Stryker's own `testFiles`, a mutant becomes active only after the modules
 * have loaded, so a mutant of a constant always survives.
 */
import { posix } from 'node:path';
import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import config, { PROJECT } from '../vitest.config.ts';
import { readDurations } from './gate/durations.ts';

/** A mutant's run ends at the first failure. Only long files have a duration. */
class FastestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { seconds } = readDurations();
    const secondsOf = ({ moduleId }: TestSpecification): number =>
      seconds[posix.relative(this.ctx.config.root, moduleId)] ?? 0;
    return (await super.sort(files)).sort((a, b) => secondsOf(a) - secondsOf(b));
  }
}

export default defineConfig({
  test: {
    ...PROJECT,
    include: JSON.parse(process.env.MUTATION_TESTS ?? '[]'),
    globalSetup: config.test?.globalSetup ?? [],
    sequence: { sequencer: FastestFirst },
  },
});
