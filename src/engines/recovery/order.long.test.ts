/** Tests that the order lint rejects broken runbooks, and that plans cover every affected node. */
import { expect, test } from 'vitest';
import { RUNBOOK_LIBRARY } from '../../catalog/products/runbook-library.ts';
import { attempt } from '../../kernel/failure.ts';
import { planRecovery } from './plan-recovery.ts';
import type { Purpose, RunbookStep } from './runbook.ts';
import { SCENARIOS } from './scenarios.ts';
import { everyPlan } from './testdata/every-plan.ts';
import { lintOrder } from './testdata/lint-order.ts';

const CONTEXT = { copiesStaleLeader: false, isGeneric: false };
const isLossy = ({ purpose }: RunbookStep): boolean => purpose === 'lossy-recovery';

test.each<Purpose>(['compare', 'backup', 'lossless-recovery', 'wait'])(
  'every runbook with a lossy recovery fails the lint if its %s steps come last',
  (purpose) => {
    const lossy = everyPlan().filter(({ templates }) => templates.some(isLossy));
    expect(lossy.length).toBeGreaterThan(0);
    const accepted = lossy.filter(({ templates }) => {
      const reordered = templates.toSorted((a, b) => Number(a.purpose === purpose) - Number(b.purpose === purpose));
      return lintOrder(reordered, CONTEXT).length === 0;
    });
    expect(accepted.map(({ name }) => name)).toEqual([]);
  },
);

const START: RunbookStep = { action: 'Start', purpose: 'change', command: '{{start}}', expect: 'ok', danger: 'None.' };

test.each<[Partial<RunbookStep>, RegExp]>([
  [{}, /says why/],
  [{ starts: 'stale' }, /stale or empty node/],
  [{ starts: 'newest' }, /found and backed up/],
  [{ starts: 'follower' }, /follower starts only after/],
  [{ starts: 'own-data' }, /restart guard/],
  [{ command: 'remove {{affected.name}}' }, /repeated for each/],
  [{ command: 'true', purpose: 'wait' }, /states its time/],
  [{ command: 'true', purpose: 'discard' }, /name what they lose/],
  [{ command: 'SELECT pg_drop_replication_slot(slot_name)' }, /deletes history is a decision/],
  [{ command: 'etcdctl --endpoints=a compact 9', purpose: 'rebuild' }, /deletes history is a decision/],
  [{ command: 'true', purpose: 'prune', loses: 'Old snapshots.' }, /pruned after a precondition/],
  [{ command: 'true', endsHere: true }, /only a wait/],
])('the lint rejects a lone step with %j', (change, rule) => {
  expect(lintOrder([{ ...START, ...change }], { ...CONTEXT, copiesStaleLeader: true }).join()).toMatch(rule);
});

test('a plan that changes one affected node changes each of them', () => {
  const nodes = ['n1', 'n2', 'n3', 'n4', 'n5'].map((name) => ({ name, settings: {} }));
  const plans = everyPlan().filter(({ name }) => name.endsWith('any version'));
  const uneven = plans.filter(({ system, scenario, deployment }) => {
    const affected = SCENARIOS[scenario] === 'majority' ? ['n3', 'n4', 'n5'] : ['n4', 'n5'];
    const topology = { nodes, affected, settings: {} };
    const changes = planRecovery({ system, scenario, deployment, topology }, RUNBOOK_LIBRARY).steps.filter(
      ({ danger, loses }) => (danger ?? loses) !== undefined,
    );
    const actionsFor = (name: string): number =>
      new Set(
        changes
          .filter(({ on, command }) => on.includes(name) || command.includes(name))
          .map(({ action }) => action.replaceAll(/n\d/g, '')),
      ).size;
    return new Set(affected.map(actionsFor)).size > 1;
  });
  expect(uneven.map(({ name }) => name)).toEqual([]);
});

test('the table of executed runbooks names only runbooks that exist', () => {
  const missing = RUNBOOK_LIBRARY.executions.flatMap(({ product, deployment, scenarios }) =>
    scenarios
      .filter((scenario) => {
        const plan = attempt(() => planRecovery({ system: product, deployment, scenario }, RUNBOOK_LIBRARY));
        return !plan.ok || plan.value.execution === undefined;
      })
      .map((scenario) => `${product}, ${deployment}, ${scenario}`),
  );
  expect(missing).toEqual([]);
});
