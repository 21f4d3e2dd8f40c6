import { expect, test } from 'vitest';
import { Succession } from './succession.ts';

test.each([
  [0, 1],
  [2, 0],
  [4, 0],
])('leader %i first stays with the first follower, %i, whatever the order of the nodes', (leader, follower) => {
  const stage = { nowMs: () => 0, untilMs: 10_000, leads: () => leader, lastSuccessMs: () => 0, quiet: () => {} };
  const { disturbance } = new Succession([3, 4, 1, 2, 0], stage);
  const reached = [0, 1, 2, 3, 4].filter((node) => node !== leader && !disturbance.concerns(leader, node, false));
  expect(reached).toEqual([follower]);
});
