import { expect, test } from 'vitest';
import type { Rollout } from '../model/rollout.ts';
import type { UpgradePlan } from '../model/upgrade-plan.ts';
import { RolloutPlanner } from './rollouts.ts';

/** The initial of the version that serves each request. */
function versionsOf({ steps, routes = {} }: Rollout, length = 6): string {
  let text = '';
  for (const step of steps) if (step.kind === 'send') text = text.padEnd(step.until ?? length, step.version[0]);
  return text.replaceAll(/./g, (initial, index: number) => routes[index]?.[0] ?? initial);
}

const ORDER = { migration: 'first', hasWorkersFirst: false } as const;

test('a create, an update and a read run in every mix of the versions', () => {
  const plan = { roundLength: 3 } as UpgradePlan;
  const boundaries = [1, 2].map((position) => ({ position, canQueue: true }));
  const planner = new RolloutPlanner(plan, ORDER, boundaries);
  const rollouts = (['old-to-new', 'new-to-old', 'alternating'] as const).flatMap((each) => planner.rolloutsOf(each));
  expect(new Set(rollouts.map((rollout) => versionsOf(rollout).slice(0, 3))).size).toBe(2 ** 3);
});

test.each([1, 2, 3, 5, 8, 13])('the pairwise rollouts have each two of %i writes in both mixes', (roundLength) => {
  const indexes = Array.from({ length: roundLength }, (_, index) => index);
  const boundaries = indexes.map((index) => ({ position: index + 1, canQueue: true }));
  const texts = new RolloutPlanner({ roundLength } as UpgradePlan, ORDER, boundaries)
    .pairwise()
    .map((each) => versionsOf(each));
  const pairs = indexes.flatMap((first) =>
    [...indexes.slice(first + 1), first + roundLength].map((second) => [first, second] as const),
  );
  for (const [first, second] of pairs)
    expect(texts.map((text) => text[first]! + text[second]!)).toEqual(expect.arrayContaining(['on', 'no']));
});

test('the new version gets all requests of a new route in a round, or none', () => {
  const plan = {
    roundLength: 3,
    traffic: Array(6).fill({ request: {} }),
    base: { workers: [] },
  } as unknown as UpgradePlan;
  const boundaries = [1, 2].map((position) => ({ position, canQueue: false }));
  const planner = new RolloutPlanner(plan, ORDER, boundaries, ['new', undefined, 'new', 'new', undefined, 'new']);
  const textsOf = (direction: 'new-to-old' | 'old-data' | 'old-code-new-schema') =>
    planner.rolloutsOf(direction).map((each) => versionsOf(each));
  expect(textsOf('new-to-old')).toEqual(['nonnon', 'nnnnon']);
  expect(textsOf('old-data')).toEqual(['oooooo', 'oosnnn', 'onsnnn']);
  expect(textsOf('old-code-new-schema')).toEqual(['oooooo', 'oooooo']);
});
