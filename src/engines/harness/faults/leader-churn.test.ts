import { expect, test } from 'vitest';
import { LeaderChurn } from './leader-churn.ts';

test.each([
  [0, 1],
  [2, 0],
  [4, 0],
])('leader %i is first grouped with the lowest follower, %i, regardless of the node order', (leader, follower) => {
  const environment = {
    nowMs: () => 0,
    untilMs: 10_000,
    currentLeader: () => leader,
    lastSuccessMs: () => 0,
    pauseClients: () => {},
  };
  const { networkFault } = new LeaderChurn([3, 4, 1, 2, 0], environment);
  const reached = [0, 1, 2, 3, 4].filter((node) => node !== leader && !networkFault.affects(leader, node, false));
  expect(reached).toEqual([follower]);
});
