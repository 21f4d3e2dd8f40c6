import { expect, test } from 'vitest';
import type { Row } from '../../../../kernel/services/testbed.ts';
import { type Outcome, RESPONSES } from '../../model/outcome.ts';
import type { Mismatch } from '../../model/violation.ts';
import { deviation, planWith, runWith, statement } from '../../testdata/runs.ts';
import { findInterruption } from './interruption.ts';
import { applyJobRules } from './job-rule.ts';

const PLAN = planWith({ workers: ['w'] });
const OPEN = { status: 'open', tries: 0, ended: null, stopped: null };
const ACTIVE = { ...OPEN, status: 'active', tries: 1 };
const END = { ended: '(now)' };
const CANCEL = { status: 'cancelled' };
const DONE = { status: 'done', ...END };

const commit = (actor: string, old: Row, values: Row, table = 'job') =>
  statement(actor, 'update', table, { changes: [{ table, removed: [old], added: [{ ...old, ...values }] }] });

function outcomeOf(job: Row, credit: number, isOk = true): Outcome {
  const added = Object.entries({ job, wallet: { credit } }).map(([source, row]) => ({ source, resource: source, row }));
  const response = { source: RESPONSES, resource: 'A', row: { isOk }, actor: 'A', isOk, writes: [], reads: [] };
  return { added, removed: [], expiring: [], responses: [response], serials: {}, startMs: 0, endMs: 0 };
}

/** A request cancels a running job and refunds 5. `usual` is the job's last write without that request. */
function judge(cancel: Row, last: Row, usual: Row, credit = 5): Mismatch {
  const claim = commit('w', OPEN, ACTIVE);
  const end = commit('w', { ...ACTIVE, ...cancel }, last);
  const request = [statement('A', 'POST', '', { role: 'request' }), commit('A', ACTIVE, cancel)];
  const run = runWith([
    claim,
    deviation('switch', end),
    ...request,
    end,
    commit('w', { credit: 5 }, { credit }, 'wallet'),
  ]);
  const rule = findInterruption(run, PLAN, [runWith([claim, commit('w', ACTIVE, usual)])])!;
  const references = [outcomeOf({ ...ACTIVE, ...usual }, 0, false), outcomeOf({ ...OPEN, ...cancel }, 5)];
  const own = outcomeOf({ ...ACTIVE, ...cancel, ...last }, credit);
  return applyJobRules({ kind: 'state', differences: [] }, [rule], { own, references }, PLAN);
}

test('a job may stamp its end on a row that stays cancelled', () => {
  expect(judge(CANCEL, END, DONE).explainedBy).toBe('job-in-progress');
});

test.each<[string, Parameters<typeof judge>, string[]]>([
  ['overwrites the cancellation', [CANCEL, DONE, DONE], ['status', 'ended']],
  ['completes with a time instead of a status', [{ stopped: '(now)' }, END, END], ['ended']],
  ['refunds again', [CANCEL, END, DONE, 10], ['credit']],
])('the damage of a job that %s omits its normal writes', (_, parameters, columns) => {
  expect(judge(...parameters).damage?.flatMap(({ fields }) => fields.map(({ name }) => name))).toEqual(columns);
});
