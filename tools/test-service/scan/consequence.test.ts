import { expect, test } from 'vitest';
import { causeOf } from '../../../src/engines/services/findings/cause.ts';
import type { Outcome } from '../../../src/engines/services/model/outcome.ts';
import type { ServiceEvent, ServiceRun } from '../../../src/engines/services/model/schedule.ts';
import type { Difference } from '../../../src/engines/services/model/violation.ts';
import { markReads } from '../../../src/engines/services/oracles/serial-reads.ts';
import { attempt, deviation, planWith, runWith, statement } from '../../../src/engines/services/testdata/runs.ts';
import { explainRows, explainRun } from '../report/explain-run.ts';
import { findingSteps } from '../report/finding-steps.ts';
import { describeHarm } from './consequence.ts';

const PLAN = planWith();
const HOLD = deviation('switch');
const writes = (actor: string) => [
  statement(actor, 'update', 'rooms'),
  statement(actor, 'insert', 'stays'),
  statement(actor, 'incr', 'jobs'),
];
const BOOKING = [statement('A', 'select', 'rooms'), HOLD, ...writes('B'), ...writes('A')];
const extra = (source: string): Difference => ({
  source,
  resource: source,
  got: { id: 2 },
  serial: undefined,
  fields: [],
});
const changed = (source: string, got: number, serial: number): Difference => ({
  ...extra(source),
  serial: {},
  fields: [{ name: 'n', got, serial }],
});
const item = (source: string) => ({ source, resource: source, row: {} });
const outcomeOf = (added: string[], removed: string[] = []) =>
  ({ added: added.map(item), removed: removed.map(item) }) as unknown as Outcome;
const cause = (run: ServiceRun, route = 'POST /stays') => causeOf(run, PLAN, { A: [route], B: [route] });

/** `statuses` has that of the second request in each serial order. */
function race(differences: Difference[], statuses = [201], events: ServiceEvent[] = BOOKING): ServiceRun {
  const responsesWith = (status: number) => [attempt('A', 201), attempt('B', status)];
  const violation = { kind: 'state', when: 'serial', differences } as const;
  return runWith(events, { violation, responses: responsesWith(201), serialResponses: statuses.map(responsesWith) });
}

test.each([
  [
    race([changed('cron', 1, 0), changed('jobs', 2, 1), extra('stays')], [409]),
    'stays',
    'both requests got 201, but in any serial order one gets 409. The cause is a stale read of rooms (an extra row in stays: {"id":2})',
  ],
  [
    race([extra('stays'), changed('rooms', 5, 9)], [409, 201]),
    'rooms',
    'a stale read of rooms loses an update (rooms: n is 5 instead of 9)',
  ],
  [race([changed('jobs', 2, 1)], [201], []), 'jobs', 'a race leaves wrong data (jobs: n is 2 instead of 1)'],
])('the subject, the first row and the harm follow the conflict: %#', (run, subject, harm) => {
  expect([cause(run).subject, describeHarm(run, PLAN, subject)]).toEqual([subject, harm]);
  expect(explainRows(run)[0]).toContain(subject);
  expect(cause(run).symptom).toEqual(cause({ ...run, events: [], serialResponses: [] }).symptom);
});

test('the extra row of the reader leads, even if no recorded request reads its table', () => {
  const got = { id: '?', guest: '0f6b2c1e-77aa-4d03-9c55-31be0a8d4e92', room: '12', note: null };
  const run = race([changed('queue', 2, 1), changed('stays', 1, 3), { ...extra('stays'), got }], [409]);
  const plan = planWith({ usage: { unread: ['stays'], incidental: [], minor: [] } });
  expect(describeHarm(run, plan, causeOf(run, plan, {}).subject)).toContain('an extra row in stays: {"room":"12"}');
});

test('an extra success is shown by the row that it inserted, and not by an earlier counter', () => {
  const run = race([changed('stays', 2, 1), extra('jobs')], [409]);
  expect(cause(run).subject).toBe('jobs');
});

test('the second use of a link is an extra success, although a redirect refuses it', () => {
  const outcome = outcomeOf(['rooms', 'stays'], ['rooms']);
  const stay = { ...extra('stays'), got: { id: '?', agent: '', until: '2030-05-01T10:00:00.02+00:00' } };
  expect(describeHarm({ ...race([extra('rooms'), stay], [302]), outcome }, PLAN, 'rooms')).toBe(
    'both requests got 201, but in any serial order one gets 302. The cause is a stale read of rooms (an extra row in stays)',
  );
});

test('what the other request builds during a held commit precedes the statistics of the reader', () => {
  const sent = (actor: string, ...tables: string[]) =>
    tables.map((table) => statement(actor, 'update', table, { isInTransaction: actor === 'A' }));
  const commit = statement('A', 'commit', 'lines', { verb: 'commit' });
  const events = [statement('A', 'select', 'carts'), ...sent('A', 'lines', 'totals'), HOLD];
  const rest = [...sent('B', 'carts', 'orders', 'totals'), commit];
  const run = race([changed('totals', 2, 5), changed('orders', 2, 5)], [201], [...events, ...rest]);
  expect(cause(run).subject).toBe('orders');
});

test('the stale read is that of the request whose write waited for a job', () => {
  const job = ['select count(*)', 'update'].map((text) => statement('w', text, 'jobs', { isInTransaction: true }));
  const cancel = [statement('A', 'select', 'jobs'), statement('A', 'update', 'jobs', { wasBlocked: true })];
  const events = [...job, HOLD, ...cancel, statement('w', 'commit', 'jobs', { verb: 'commit' })];
  const explanation = explainRun(race([changed('jobs', 1, 0)], [201], events), []);
  expect(explanation.conflict?.text).toContain('A read jobs');
  expect(findingSteps(explanation).map(({ reply }) => reply)).toContain('blocks, later OK');
});

test('a partial write names what a whole request would have added', () => {
  const violation = { kind: 'partial', when: 'serial', differences: [extra('stays')] } as const;
  const run = runWith([], { violation, outcome: outcomeOf(['stays']) });
  markReads(run, [runWith([], { outcome: outcomeOf(['stays', 'bills'], ['holds']) })], PLAN);
  expect(describeHarm(run, PLAN, 'stays')).toBe(
    'a crash leaves a request half done (an extra row in stays: {"id":2}), without its writes to bills and holds',
  );
});

test('a deadlock names its tables and the request that failed', () => {
  const events = [
    statement('B', 'update', 'rooms', { wasBlocked: true }),
    statement('A', 'update', 'stays', { isDeadlock: true }),
  ];
  const errors = [
    { actor: 'A', code: 'deadlock', store: 'db' },
    { actor: 'A', code: 500, request: 'POST /stays', isRepaired: false },
  ] as const;
  expect(describeHarm(runWith(events, { violation: { kind: 'error', when: 'serial', errors } }), PLAN, '')).toBe(
    "two transactions deadlock on rooms and stays (A's POST /stays got 500)",
  );
});

test('the ranks are an extra success, damage to the data that was read, other damage, and a lost count', () => {
  const runs = [
    race([extra('stays')], [409]),
    race([changed('rooms', 0, 1)]),
    race([extra('stays')]),
    race([changed('rooms', 3, 4)]),
  ];
  const ranks = runs.map((run) => cause(run).rank);
  expect(ranks).toEqual([...new Set(ranks)].sort((a, b) => a - b));
});

test('a repeated call is named after its own stub', () => {
  const check = { name: 'twice', when: 'never', sql: '', endpoint: 'bank POST /transfers' } as const;
  const calls = ['mail', 'bank'].map((stub) => ({ stub, method: 'POST', path: '/', route: null }));
  const run = runWith([], { calls, violation: { kind: 'check', check: 'twice', when: 'never', rows: [] } });
  expect(causeOf(run, planWith({ checks: [check] }), {}).subject).toBe('bank');
});

test('the diagram has the commit without which the statements would look serial', () => {
  const commit = statement('A', 'commit', 'stays', { verb: 'commit' });
  const sent = (actor: string) =>
    ['select', 'insert'].map((text) => statement(actor, text, 'stays', { isInTransaction: actor === 'A' }));
  const run = race([extra('stays')], [409], [...sent('A'), deviation('switch', commit), ...sent('B'), commit]);
  expect(findingSteps(explainRun(run, [])).map(({ part, text }) => part ?? text)).toEqual([
    'Stale read',
    'Acts on the stale read',
    'A is held before commit',
    'Other write',
    'Held commit',
  ]);
});

test.each([
  ['the log', [{ actor: 'A', text: 'UNIQUE constraint failed: stays.guest' }], []],
  [
    'the inserted row',
    [],
    [
      { table: 'rooms', added: [{}], removed: [{}] },
      { table: 'stays', added: [{}], removed: [] },
    ],
  ],
])('%s names the table of an error that SQLite hides', (_, log, changes) => {
  const failing = (first: string): ServiceRun => {
    const write = (actor: string) =>
      statement(actor, `update ${first}`, first, { isLocal: true, isInTransaction: true });
    const events = [
      ...['stays', first].map((table) => statement('A', `select ${table}`, table, { isLocal: true })),
      HOLD,
      write('B'),
      statement('B', 'commit', '', { isLocal: true, verb: 'commit', writes: [first, 'stays'], changes }),
      write('A'),
    ];
    const errors = [{ code: 500, actor: 'A', request: 'POST /stays', isRepaired: false }];
    return runWith(events, { log, violation: { kind: 'error', when: 'serial', errors } });
  };
  const { subject, read } = cause(failing('rooms'));
  expect([subject, read]).toEqual(['stays', expect.any(String)]);
  expect(cause(failing('suites'), 'POST /suites').read).toBe(read);
});
