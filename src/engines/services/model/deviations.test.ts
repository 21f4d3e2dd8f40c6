import { expect, test } from 'vitest';
import type { Program, Step } from '../testdata/memory-testbed.ts';
import { succeeds } from '../testdata/programs.ts';
import { search } from '../testdata/search-in-memory.ts';
import { deviationsOf } from './deviations.ts';

test.each<[string, Step]>([
  ['store', ['set', 'order', 1]],
  ['stub', ['call', '/charge']],
])('only loss with outage outlasts the retries of a write to a %s', async (_, write) => {
  const rejectsAfterError: Program = function* () {
    for (let attempt = 0; attempt < 3; attempt++) if (yield* succeeds(write)) return;
    yield ['sleep', 60_000];
    yield ['set', 'rejected', 1];
  };
  const causeWith = async (...faults: ('loss' | 'outage')[]): Promise<string | undefined> => {
    const { failure } = await search(
      {
        actions: [rejectsAfterError],
        never: ({ data, calls }) => data.rejected === 1 && (data.order === 1 || calls.length > 0),
      },
      { faults: deviationsOf(faults), depth: 'quick' },
    );
    return failure?.run.schedule.deviations.map(({ kind }) => kind).join();
  };
  expect(await causeWith('loss')).toBeUndefined();
  expect(await causeWith('outage')).toBeUndefined();
  expect(await causeWith('loss', 'outage')).toBe('outage-after-effect');
});
