/** A fetch that `--save` has kept gives its period, its totals and the weights of its sample. */
import { expect, test } from 'vitest';
import { openFixture } from './fixture.ts';

test('a sampled fetch of 9728aeb3 has the totals of its store', async () => {
  const { totals, summary } = await openFixture('saved-fetches/9728aeb3').quorate('logs postmortem');
  expect(totals).toMatchObject({ records: 382, errors: 7 });
  expect(summary).toContain('was sampled');
});
