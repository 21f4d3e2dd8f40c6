import { expect, test } from 'vitest';
import type { Row } from '../../../../kernel/services/testbed.ts';
import { CALLS, type Outcome, RESPONSES } from '../../model/outcome.ts';
import type { Action } from '../../model/service-plan.ts';
import { planWith, runWith } from '../../testdata/runs.ts';
import { findCompensation } from './compensation.ts';
import { applyJobRules } from './job-rule.ts';

const PLAN = planWith({ actions: [{ actor: 'A', requests: [{ stub: 'bank', path: '/pay' }] } as unknown as Action] });
const EXPIRED = { status: 'expired', refund: null, credit: 0 };
const CONFIRMED = { ...EXPIRED, status: 'confirmed' };

function runOf(order: Row, paths: readonly string[]) {
  const isOk = paths.includes('/pay');
  const outcome: Outcome = {
    added: [
      { source: 'orders', resource: 'orders', row: order },
      ...paths.map((path) => ({ source: CALLS, resource: 'bank', row: { call: path } })),
    ],
    responses: [{ source: RESPONSES, resource: 'A', row: { isOk }, actor: 'A', isOk, writes: [], reads: [] }],
    removed: [],
    expiring: [],
    serials: {},
    startMs: 0,
    endMs: 0,
  };
  const calls = paths.map((path) => ({ stub: 'bank', method: 'POST', path, route: null, status: 200 }));
  return { ...runWith([]), outcome, calls };
}

test.each<[string, Row, string[], string | undefined]>([
  ['refunded', { ...EXPIRED, refund: 'done' }, ['/refund'], 'job-compensated'],
  ['kept', EXPIRED, [], undefined],
  ['refunded twice', EXPIRED, ['/refund', '/refund'], undefined],
  ['refunded and confirmed', { ...CONFIRMED, refund: 'done' }, ['/refund'], undefined],
  ['refunded and credited', { ...EXPIRED, credit: 500 }, ['/refund'], undefined],
])('a payment that meets the expiry of its order is %s', (_, order, paths, behavior) => {
  const [run, serial] = [runOf(order, ['/pay', ...paths]), [runOf(CONFIRMED, ['/pay']), runOf(EXPIRED, ['/cancel'])]];
  const outcomes = { own: run.outcome, references: serial.map(({ outcome }) => outcome) };
  const rules = [findCompensation(run, PLAN, serial) ?? []].flat();
  expect(applyJobRules({ kind: 'state', differences: [] }, rules, outcomes, PLAN).explainedBy).toBe(behavior);
});
