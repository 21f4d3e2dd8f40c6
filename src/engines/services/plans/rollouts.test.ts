import { expect, test } from 'vitest';
import type { Rollout } from '../model/rollout.ts';
import type { UpgradePlan } from '../model/upgrade-plan.ts';
import { RolloutPlanner } from './rollouts.ts';

/** The initial of the version that serves each request. */
function versionsOf({ steps }: Rollout): string {
  let text = '';
  for (const step of steps) if (step.kind === 'send') text = text.padEnd(step.until ?? 6, step.version[0]);
  return text;
}

test('a create, an update and a read run in every mix of the versions', () => {
  const plan = { roundLength: 3 } as UpgradePlan;
  const boundaries = [1, 2].map((position) => ({ position, canQueue: true }));
  const planner = new RolloutPlanner(plan, { migration: 'first', hasWorkersFirst: false }, boundaries);
  const rollouts = (['old-to-new', 'new-to-old', 'alternating'] as const).flatMap((each) => planner.rolloutsOf(each));
  expect(new Set(rollouts.map((rollout) => versionsOf(rollout).slice(0, 3))).size).toBe(2 ** 3);
});
