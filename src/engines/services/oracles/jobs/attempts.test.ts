import { expect, test } from 'vitest';
import type { Row } from '../../../../kernel/services/testbed.ts';
import type { ServiceRun } from '../../model/schedule.ts';
import { deviation, planWith, runWith, statement } from '../../testdata/runs.ts';
import { hasRecordedFailure } from './failure.ts';
import { findRetry } from './retry.ts';

/** A call, which fails if it ends in `!`, or a commit with the new values by table. Null deletes the row. */
type Step = string | Record<string, Row | null>;

function runOf(...steps: Step[]): ServiceRun {
  const tables: Record<string, Row | null> = { job: { status: 'open', tries: 0, code: 0 }, wallet: { credit: 40 } };
  const events = steps.map((step) => {
    if (typeof step === 'string')
      return statement('worker', step.replace('!', ''), 'api', {
        verb: 'call',
        fault: step.endsWith('!') ? 'outage' : undefined,
      });
    const changes = Object.entries(step).map(([table, values]) => {
      const old = tables[table];
      tables[table] = values && { ...old, ...values };
      return { table, added: values ? [{ ...old, ...values }] : [], removed: old ? [old] : [] };
    });
    return statement('worker', 'commit', 'job', { changes });
  });
  return runWith([deviation('outage'), ...events], { startMs: Date.parse(`${time(0)}Z`) });
}

const time = (minute: number): string => `2030-05-01T10:0${minute}:00`;
const claim = (tries: number): Step => ({ job: { status: 'active', tries, due: time(tries) } });
const DONE = { job: { status: 'done', due: null, receipt: 'r' } };
const SUCCESS = [claim(1), 'print', DONE];
const DELETING = [claim(1), 'print', { job: null }];
const code = (value: number, values: Row = {}): Step => ({ job: { code: value, ...values } });
const CODED = [code(1), 'print', code(3, { ended: time(0) })];
const ONCE = [claim(1), 'print!'];
const TWICE = [claim(1), 'print!', claim(2), 'print!'];

test.each<[string, boolean, Step[], Step[]?]>([
  ['sets another status', true, [...TWICE, { job: { status: 'failed' } }]],
  ['fails after a crash before its call', true, [claim(1), { job: { status: 'failed' } }]],
  ['stores the error', true, [claim(1), 'print!', { job: { status: 'open', error: 'status 503' } }]],
  ['stores the time of its failure', true, [...TWICE, { job: { status: 'open', failed: time(3) } }]],
  ['refunds', true, [...TWICE, { job: null, wallet: { credit: 50 } }]],
  ['moves to the dead letters', true, [...TWICE, { job: null, dead: { id: 1 } }], DELETING],
  ['stamps its failure and ends its lease', true, [...ONCE, { job: { due: null, failed: time(0) } }]],
  ['sets another numeric status', true, [code(1), 'print!', code(2, { ended: time(0) })], CODED],
  ['sets a numeric status without a claim', true, ['print!', code(-1)], ['print', code(1)]],
  ['fails at once', true, [...ONCE, { job: { status: 'failed', ended: time(0) } }]],
  ['sets a backoff in its last attempt too', true, [...TWICE, { job: { status: 'failed', due: time(5) } }]],
  ['waits in a new status for a retry', false, [...ONCE, { job: { status: 'retry', error: 'down', due: time(5) } }]],
  ['keeps its status when it schedules a retry', false, [...ONCE, { job: { due: null, next: time(5) } }]],
  ['keeps its status when it stores an error', false, [...ONCE, { job: { due: null, error: 'down' } }]],
  ['stamps its failure but keeps its lease', false, [...ONCE, { job: { failed: time(0) } }]],
  ['is stuck in a numeric status', false, [code(1), 'print!', { job: { error: 'down' } }], CODED],
  ['completes with a numeric status', false, [code(1), 'print!', code(3, { error: 'down' })], CODED],
  ['only counts its attempts', false, ['print!', code(1), 'print!', code(2)], ['print', code(1)]],
  ['completes with another duration', false, [...ONCE, DONE, code(9)], [...SUCCESS, code(4)]],
  ['is deleted with its error', false, [...TWICE, { job: { error: 'down' } }, { job: null }], DELETING],
  ['is stuck', false, TWICE],
  ['is stuck with an error', false, [...TWICE, { job: { error: 'down' } }]],
  ['only ends its lease', false, [...TWICE, { job: { due: null } }]],
  ['returns to its first status', false, [...TWICE, { job: { status: 'open' } }]],
  ['completes without a receipt', false, [...TWICE, { job: { status: 'done' } }]],
  ['completes with an error as its receipt', false, [...TWICE, { job: { status: 'done', receipt: 'undefined' } }]],
  ['completes and stores the error', false, [...TWICE, { job: { status: 'done', error: 'down' }, log: { id: 1 } }]],
  ['fails and then completes', false, [...TWICE, { job: { status: 'failed' } }, DONE]],
  ['completes before its call', false, [DONE, 'print!', { job: { error: 'down' } }], [DONE, 'print']],
  ['only schedules a retry', false, [claim(1), 'print!', { job: { status: 'open', retries: 1, next: time(5) } }]],
  ['only registers after a restart', false, [claim(1), { job: null, workers: { id: 2 } }]],
  ['fails because of another call', false, [claim(1), 'print!', 'mail!', { job: { status: 'failed' } }]],
])('a job that %s has recorded its failure: %s', (_, expected, steps, success = SUCCESS) => {
  expect(hasRecordedFailure(runOf(...steps), runOf(...success), ({ text }) => text === 'print')).toBe(expected);
});

test.each([
  ['job', 'tries', '1', '2', true],
  ['job', 'error', null, 'timeout', true],
  ['job', 'tries', '1', '3', false],
  ['job', 'tries', '2', '1', false],
  ['job', 'status', 'done', 'active', false],
  ['job', 'prints', '1', '2', false],
  ['wallet', 'used', '1', '2', false],
])('one retry explains that %s.%s is not %s but %s: %s', (subject, column, from, to, expected) => {
  const attempt = (count: number): Step[] => [
    claim(count),
    { wallet: { used: count } },
    'print',
    { job: { prints: count } },
  ];
  const run = runOf(...attempt(1), { job: { error: 'timeout' } }, ...attempt(2), DONE);
  const rule = findRetry(run, planWith({ workers: ['worker'] }));
  expect(rule?.explains({ subject, column, from, to }, run.outcome!, [])).toBe(expected);
});

test.each([
  ['tries', true],
  ['prints', false],
])('the retry of a second job explains one more of %s: %s', (column, expected) => {
  const run = runOf('mail', { job: { prints: 1 } }, claim(1), 'print', claim(2), 'print', DONE);
  const rule = findRetry(run, planWith({ workers: ['worker'] }));
  expect(rule?.explains({ subject: 'job', column, from: '1', to: '2' }, run.outcome!, [])).toBe(expected);
});
