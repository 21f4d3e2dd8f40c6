/** The order of a membership change against brute force, and the verdicts on plans for a consensus group. */

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import type { PlanReport } from '../../src/runtime/schemas/plan.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { AnyQuorumReport } from './schema.ts';

const { resultOf, failureOf } = toolCaller<AnyQuorumReport & { plan: PlanReport }>('analyze_quorum');
const stepsOf = (rows: PlanReport['steps'] = []) => rows.map(({ step }) => step);

const MOVE = {
  system: 'etcd',
  nodes: ['a1', 'b1', 'c1', 'b2', 'c2', 'a2'].map((id) => ({
    id,
    zone: id[0],
    ...(id === 'a1' && { role: 'leader' }),
  })),
  survive: ['zone'],
};
const CHANGE = { from: ['a1', 'b1', 'c1'], to: ['b2', 'c2', 'a2'] };

test('a move replaces one zone at a time, with learners first and the leader last', async () => {
  const { plan, summary } = await resultOf({ ...MOVE, membership_change: CHANGE });
  const replace = (zone: string) => [`add-learner ${zone}2`, 'wait', `promote ${zone}2`, `remove ${zone}1`];
  expect(stepsOf(plan.steps).filter((step) => !step.startsWith('move'))).toEqual(['b', 'c', 'a'].flatMap(replace));
  expect(stepsOf(plan.steps).findIndex((step) => step.startsWith('move'))).toBeGreaterThan(7);
  expect(plan.steps.filter(({ exposed_to }) => exposed_to).map(({ step }) => step)).toEqual([
    'promote b2',
    'promote c2',
    'promote a2',
  ]);
  expect([plan.pause_ms, summary]).toEqual([2000, expect.stringContaining('No order has fewer such steps')]);
  const again = await resultOf({ ...MOVE, plan: stepsOf(plan.steps) });
  expect([again.verdict, again.plan.exposed_steps, again.plan.better_order]).toEqual([
    'violated',
    plan.exposed_steps,
    undefined,
  ]);
});

/** Walks all orders of etcd's steps. An addition passes two states with the old voters: as a learner, and after the wait. */
function fewestExposed(zoneOf: Record<string, number>, voters: string[], to: string[], learner?: string): number {
  const isExposed = (ids: string[]) =>
    Number([0, 1, 2, 3].some((zone) => 2 * ids.filter((id) => zoneOf[id] !== zone).length <= ids.length));
  const after = (ids: string[], next?: string) => isExposed(ids) + fewestExposed(zoneOf, ids, to, next);
  const costs = [
    ...voters
      .filter((id) => !to.includes(id) && voters.length > 1)
      .map((id) =>
        after(
          voters.filter((each) => each !== id),
          learner,
        ),
      ),
    ...(learner
      ? [after([...voters, learner])]
      : to.filter((id) => !voters.includes(id)).map((id) => isExposed(voters) + after(voters, id))),
  ];
  return costs.length === 0 ? 0 : Math.min(...costs);
}

test('no order has fewer exposed steps, and the order passes as a plan', async () => {
  const ids = 'abcdefg'.split('');
  const members = fc.shuffledSubarray(ids, { minLength: 2, maxLength: 5 });
  const seen = new Set<boolean>();
  const property = fc.asyncProperty(
    members,
    members,
    fc.array(fc.nat(3), { minLength: 7, maxLength: 7 }),
    async (from, to, zones) => {
      const all = [...new Set([...from, ...to])];
      fc.pre(all.length > Math.min(from.length, to.length));
      const zoneOf = Object.fromEntries(ids.map((id, at) => [id, zones[at] as number]));
      const cluster = { system: 'etcd', nodes: all.map((id) => ({ id, zone: `z${zoneOf[id]}` })) };
      const { plan } = await resultOf({ ...cluster, membership_change: { from, to }, survive: ['zone'] });
      const exposed = plan.steps.filter(({ step, exposed_to }) => exposed_to && !step.startsWith('move')).length;
      expect(exposed).toBe(fewestExposed(zoneOf, from, to));
      expect((await resultOf({ ...cluster, plan: stepsOf(plan.steps) })).verdict).toBe('holds');
      seen.add(exposed === 0);
    },
  );
  await fc.assert(property, { seed: 3, numRuns: 80 });
  expect(seen.size).toBe(2);
});

const PSA = [{ id: 'a', role: 'primary' }, { id: 'b' }, { id: 'c', role: 'arbiter' }];

test.each([
  [{ nodes: ['a'], plan: 'add b' }, 1, /raises the quorum/],
  [{ plan: 'restart a; restart b' }, 2, /node a is down or not known to be in sync/],
  [{ plan: 'restart a; start a; restart b' }, 3, /stops reads and writes/],
  [{ plan: 'stop a; add d' }, 2, /rejects a new member while a voter is down/],
  [{ plan: 'add d; promote d' }, 2, /d is not known to be in sync/],
  [{ plan: 'add d; add e; wait; promote d; promote e' }, 2, /only 1 learner/],
  [{ plan: 'add d; wait; promote d; remove c', down: ['c'] }, 1, /rejects a new member/],
  [{ plan: 'remove c; add c; promote c', down: ['c'] }, 3, /c is not known to be in sync/],
  // A member that is stopped for its removal does not return with a wait.
  [{ plan: 'stop a; wait; restart b; wait; remove a' }, 3, /node a is down/],
  [
    { system: 'mongodb', nodes: [{ id: 'a', role: 'primary' }, 'b', 'c'], plan: 'remove a' },
    1,
    /does not remove its leader/,
  ],
  [
    {
      system: 'mongodb',
      nodes: [{ id: 'a', role: 'primary', priority: 10 }, 'b', 'c'],
      settings: { w: 1 },
      plan: 'move-leader b; restart c; wait; restart a',
    },
    4,
    /can lose the latest writes/,
  ],
  [{ system: 'consul', plan: 'add d; remove a; restart b' }, 3, /stops reads and writes/],
])('a plan is violated at its first bad step, and the better order holds: %j', async (input, step, reason) => {
  const request = { system: 'etcd', nodes: ['a', 'b', 'c'], ...input };
  const { verdict, plan, summary } = await resultOf(request);
  expect([verdict, plan.failed_step]).toEqual(['violated', step]);
  expect(summary).toMatch(reason);
  expect((await resultOf({ ...request, plan: stepsOf(plan.better_order) })).verdict).toBe('holds');
});

test.each([
  [
    { system: 'etcd', sites: { x: 2, y: 2, z: 1 }, plan: '1. restart x\n2. wait # all\n3. restart y' },
    'holds',
    /^No step/,
  ],
  [{ node_count: 5, plan: 'restart n1', survive: ['node'] }, 'holds', /survives the loss of any node/],
  [{ node_count: 5, plan: 'restart n1', survive: ['zone'] }, 'unknown', /the zone of n1.* is unknown/],
  [{ system: 'kafka', node_count: 3, plan: 'restart n1' }, 'unknown', /audit_cluster/],
  [{ system: 'zookeeper', node_count: 3, plan: 'add d' }, 'unknown', /reconfigEnabled/],
  [{ system: 'mongodb', nodes: PSA, plan: 'restart b' }, 'unknown', /not with w=majority/],
  [{ system: 'mongodb', nodes: PSA, plan: 'restart b', settings: { w: 'majority' } }, 'violated', /stops writes/],
  [{ system: 'mongodb', nodes: PSA, plan: 'move-leader c' }, 'violated', /c cannot lead/],
])('%j is %s', async (input, verdict, summary) => {
  expect(await resultOf(input)).toMatchObject({ verdict, summary: expect.stringMatching(summary) });
});

test.each([
  [{ plan: 'restart a' }, /members that it starts with/],
  [{ node_count: 3, plan: 'restart n1', failure_tolerance: 2 }, /plan and failure_tolerance/],
])('%j is an error', async (input, message) => {
  expect((await failureOf(input)).message).toMatch(message);
});

test('the picture marks the exposed steps, and a name stays text', async () => {
  const nodes = [...MOVE.nodes, { id: '<x>', zone: 'a' }];
  const membership_change = { ...CHANGE, from: [...CHANGE.from, '<x>'] };
  const { cluster_svg: svg = '', plan } = await resultOf({
    ...MOVE,
    nodes,
    membership_change,
    include: ['cluster_svg'],
  });
  // The first row is the state before the plan, in which zone a has two of four voters.
  expect(svg.match(/Exposed to the loss of/g)).toHaveLength((plan.exposed_steps?.length ?? 0) + 1);
  expect([svg.includes('&#60;x&#62;'), svg.includes('<x>')]).toEqual([true, false]);
});

test.each(['etcd', 'consul', 'mongodb'])(
  '%s with a member down never shrinks below its running voters',
  async (system) => {
    const { plan } = await resultOf({
      system,
      membership_change: { from: ['a', 'b', 'c'], to: ['d', 'e', 'f'] },
      down: ['c'],
    });
    const changes = stepsOf(plan.steps).filter((step) => /^(?:add|remove [ab])/.test(step));
    expect(changes.map((step) => step[0]).join('')).toBe('aarar');
  },
);

test('a new member that is not ready changes no order, and is named', async () => {
  const request = { system: 'etcd', membership_change: { from: ['a', 'b', 'c'], to: ['a', 'b', 'd'] } };
  const { plan, summary } = await resultOf({ ...request, down: ['d'] });
  expect([plan, summary]).toEqual([
    (await resultOf(request)).plan,
    expect.stringContaining('Begin only when d can run'),
  ]);
});

test('a learner is no voter of the change, but can be promoted in it', async () => {
  const cluster = { system: 'etcd', nodes: [{ id: 'a', role: 'leader' }, 'b', 'c', { id: 'l', role: 'learner' }] };
  const to = ['a', 'b', 'l'];
  expect((await failureOf({ ...cluster, membership_change: { from: ['a', 'b', 'c', 'l'], to } })).message).toMatch(
    /without a vote/,
  );
  const { plan } = await resultOf({ ...cluster, membership_change: { from: ['a', 'b', 'c'], to }, behind: ['l'] });
  expect(stepsOf(plan.steps)).toEqual(['promote l', 'remove c']);
});
