import { expect, test } from 'vitest';
import type { Row } from '../../../kernel/services/testbed.ts';
import type { Exchange, ServiceEvent } from '../model/schedule.ts';
import { markReads } from '../oracles/serial-reads.ts';
import { deviation, planWith, runWith, sqlCheck, statement } from '../testdata/runs.ts';
import { checkedResources, findConflict } from './conflict.ts';

const a = (text: string, fields: Partial<Exchange> = {}, table = 't'): Exchange => statement('A', text, table, fields);
const b = (text: string, fields: Partial<Exchange> = {}, table = 't'): Exchange => statement('B', text, table, fields);
const change = (from: Row, to: Row, table = 't') => ({ changes: [{ table, removed: [from], added: [to] }] });
const [HOLD, LOSS] = [deviation('switch'), deviation('lose-response')];
const [OPEN, COMMIT, CALL] = [{ isInTransaction: true }, { verb: 'commit' }, { verb: 'call', target: 'api' }] as const;
const FAILED = { isError: true, hasEffect: false };

/** The anomaly, and the indexes of the two statements and of the reader's write. */
function conflictOf(events: ServiceEvent[], checked = ['t', 'api']): string {
  const { anomaly = 'unnamed', statements, staleRead } = findConflict(runWith(events), new Set(checked)) ?? {};
  return statements
    ? `${anomaly} ${[...statements, ...(staleRead ? [staleRead.next] : [])].map((each) => events.indexOf(each)).join(' ')}`
    : 'none';
}

test.each<[string, ServiceEvent[]]>([
  ['lost update 0 3 4', [a('select'), HOLD, b('select'), b('update t set n = 1'), a('update t set n = 1')]],
  [
    'lost update 0 2 3',
    [
      a('select'),
      deviation('pause'),
      b('update 1', change({ n: 0 }, { n: 1 })),
      a('update 2', change({ n: 1 }, { n: 2 })),
    ],
  ],
  [
    'lost update 0 2 3',
    [
      a('get t'),
      HOLD,
      b('update t 1', change({ key: 't' }, { key: 't', n: 1 }, 'kv')),
      a('update t 2', change({ key: 't', n: 1 }, {}, 'kv')),
    ],
  ],
  [
    'write skew 0 3 4',
    [a('select'), HOLD, b('select'), b('update 1', change({ id: 1 }, {})), a('update 2', change({ id: 2 }, {}))],
  ],
  ['unnamed 0 2 3', [a('select'), HOLD, b('update 1', change({ id: 1 }, {})), a('update 2', change({ id: 2 }, {}))]],
  [
    'unnamed 0 3 4',
    [a('select'), HOLD, b('select'), b('update 1', change({ id: 1 }, {})), a('update 2', change({ id: 2 }, {}, 'u'))],
  ],
  [
    'unnamed 0 2 3',
    [a('select'), HOLD, b('update t set "sum" = ("t"."sum" - 1)'), a('update t set "sum" = ("t"."sum" - 1)')],
  ],
  ['unnamed 0 2 3', [a('select'), HOLD, b('update'), a('update', FAILED)]],
  ['unnamed 0 2 3', [a('select'), HOLD, b('delete'), a('delete')]],
  ['unnamed 0 2 3', [a('select'), HOLD, b('delete'), a('insert')]],
  ['unnamed 0 2 3', [a('select'), HOLD, b('insert'), a('insert', {}, 'u')]],
  ['unnamed 0 2 3', [a('select', {}, 'u'), HOLD, b('insert', {}, 'u'), a('insert', {}, 'u')]],
  ['check then insert 1 3 5', [a('select'), a('select'), HOLD, b('insert'), a('update'), a('insert', FAILED)]],
  [
    'check then insert 1 5 6',
    [
      a('select count(*)', { inSerial: 'different' }),
      a('select', { inSerial: 'different' }),
      a('select', { inSerial: 'same' }),
      a('select count(*)', { inSerial: 'absent' }),
      HOLD,
      b('insert'),
      a('insert'),
    ],
  ],
  ['check then insert 0 3 4', [a('select count(*)'), a('select'), HOLD, b('insert'), a('insert')]],
  [
    'check then insert 1 4 6',
    [a('select', {}, 'u'), a('select'), HOLD, b('insert', {}, 'u'), b('insert'), a('insert', {}, 'u'), a('insert')],
  ],
  ['check then insert 1 2 1', [HOLD, a('insert select', OPEN), b('insert select'), a('implicit commit', COMMIT)]],
  ['check then insert 2 0 3', [b('insert', OPEN), HOLD, a('select'), a('insert'), b('commit', COMMIT)]],
  ['none', [HOLD, a('select'), a('insert'), b('select'), b('insert')]],
  ['none', [a('select'), HOLD, b('insert', OPEN), b('rollback', { hasEffect: false }), a('insert')]],
  ['none', [a('select'), HOLD, b('insert', { target: 'kv' }), b('insert', { isSignificant: false }), a('insert')]],
  [
    'none',
    [
      a('select'),
      HOLD,
      b('select n for update', { ...OPEN, hasEffect: true, writes: ['t'] }),
      b('commit', COMMIT),
      a('insert'),
    ],
  ],
  ['none', [b('update', OPEN), HOLD, a('select', { wasBlocked: true }), b('commit', COMMIT), a('update')]],
  ['duplicate effect 1 3', [LOSS, a('POST /c', CALL, 'api'), a('POST /d', CALL, 'api'), b('POST /c', CALL, 'api')]],
  [
    'duplicate effect 2 4',
    [a('select', {}, 'u'), HOLD, b('POST /c', CALL, 'api'), b('insert', {}, 'u'), a('POST /c', CALL, 'api')],
  ],
  ['none', [LOSS, a('POST /c', CALL, 'api'), a('POST /c', { ...CALL, hasEffect: false }, 'api')]],
  ['none', [LOSS, a('POST /c', CALL, 'mail'), a('POST /c', CALL, 'mail')]],
  ['duplicate effect 1 3', [LOSS, a('insert'), b('insert'), a('insert')]],
  ['duplicate effect 1 2', [LOSS, a('update t set n=n+1'), a('update t set n=n+1')]],
  ['none', [LOSS, a('update t set n = 1'), a('update t set n = 1')]],
  ['none', [HOLD, a('insert'), a('insert')]],
  ['duplicate effect 1 2', [LOSS, ...[1, 2].map((key) => a(`POST /c (key ${key}q7Zr4Tn6w8Lk9Vd3)`, CALL, 'api'))]],
  [
    'deadlock 1 4',
    [
      b('x', { wasBlocked: true }),
      b('y', { wasBlocked: true }),
      b('z', { wasBlocked: true, target: 'kv' }),
      b('w'),
      a('y', { ...FAILED, isDeadlock: true, wasBlocked: true }),
    ],
  ],
])('case %#: %s', (expected, events) => {
  expect(conflictOf(events)).toBe(expected);
});

test('a race is found in the middle of thousands of statements, and without known tables', () => {
  const noise = Array.from({ length: 3_000 }, () => a('select', {}, 'u'));
  expect(conflictOf([...noise, a('select'), HOLD, b('insert'), a('insert'), ...noise], [])).toBe(
    'check then insert 3000 3002 3003',
  );
});

test.each<[object, string[]]>([
  [{ check: 'c' }, ['shop.orders', 'api']],
  [{ rows: ['quorate.kv {"key":"Cart:1"}'] }, ['Cart:1']],
  [{ kind: 'error' }, ['order']],
  [{ kind: 'state', differences: [{ resource: 'orders' }] }, ['shop.orders']],
])('%j is about %j', (fields, expected) => {
  const events = [
    a('select', {}, 'shop.orders'),
    a('insert', FAILED, 'order'),
    a('update', {}, 'Cart:1'),
    a('POST', CALL, 'api'),
  ];
  const run = runWith(events, { violation: { kind: 'check', check: '', when: 'never', rows: [], ...fields } });
  expect([...checkedResources(run, [sqlCheck('select from Orders, quorate.calls')])]).toEqual(expected);
});

test('of two jobs, the one that missed its row has the stale read', () => {
  const job = (id: number, reply: string): Exchange =>
    statement('worker', `select * from t where id = ${id}`, 't', { reply });
  const call = (): Exchange => statement('worker', 'insert', 'api', CALL);
  const [missed, found] = [job(1, 'SELECT 0'), job(2, 'SELECT 1 (2)')];
  const run = runWith([a('insert', OPEN), HOLD, missed, found, call(), a('commit', COMMIT)]);
  markReads(run, [runWith([job(1, 'SELECT 1 (1)'), job(2, 'SELECT 1 (2)')])], planWith({ workers: ['worker'] }));
  expect(findConflict(run, new Set(['api']))?.statements[0]).toBe(missed);
});
