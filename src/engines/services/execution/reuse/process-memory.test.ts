import { expect, test } from 'vitest';
import type { Exchange } from '../../model/schedule.ts';
import { planWith, sqlCheck, statement } from '../../testdata/runs.ts';
import { Housekeeping } from '../time/housekeeping.ts';
import { ProcessMemory } from './process-memory.ts';

const [READ, WRITE] = [statement('A', 'select', 'orders'), statement('A', 'declare', 'queues')];
const INSERT = statement('A', 'insert', 'orders');
const claim = (atMs: number) => ({ ...INSERT, isPoll: true, atMs });
const ROLLBACK = statement('A', 'rollback', '');
const REQUEST = statement('A', 'POST /', '', { role: 'request' });
const response = (status: number) => statement('A', 'to /', '', { role: 'response', hasEffect: false, status });

type Repetition = [name: string, first: Exchange[], second: Exchange[], sql?: string];

/** The findings about the processes after two runs of one request. */
function afterRepetition(first: Exchange[], second: Exchange[], sql = 'select from orders') {
  const plan = planWith({ checks: [sqlCheck(sql)] });
  const memory = new ProcessMemory(() => new Housekeeping());
  memory.compare({ exchanges: first, end: '' }, { exchanges: second, end: '' }, plan, true);
  const obstacles = [memory.obstacleOf(first, plan), memory.staleCache(), memory.hiddenTarget()];
  return { obstacle: obstacles.find((each) => each !== undefined), isCold: memory.isCold(first, plan) };
}

test.each<Repetition>([
  ['a declaration that moves', [READ, WRITE], [WRITE, READ]],
  [
    'one more rollback on a new connection',
    [REQUEST, ROLLBACK, READ, ROLLBACK, INSERT],
    [REQUEST, READ, ROLLBACK, INSERT],
  ],
  ['a declaration that no check reads', [READ, WRITE], [READ]],
  ['a read before a declaration', [READ, WRITE], [WRITE]],
  ['a rollback of a table', [{ ...READ, name: 'rollback', reads: [], writes: ['orders'] }, INSERT], [INSERT]],
])('%s shows only a cold process', (_, first, second) => {
  expect(afterRepetition(first, second)).toEqual({ obstacle: undefined, isCold: true });
});

test.each<Repetition>([
  ['steps of two tasks that swap', [INSERT, { ...READ, task: 9 }], [READ, { ...INSERT, task: 9 }]],
  [
    'routine and insignificant writes',
    [READ, { ...INSERT, isRoutine: true }, { ...INSERT, isSignificant: false }],
    [READ],
  ],
  ['one poll less', [claim(0), claim(60_000), claim(120_000)], [claim(0), claim(60_000)]],
  [
    'a job that is claimed during the request, or after it',
    [REQUEST, claim(0), { ...WRITE, isJob: true }, response(200)],
    [REQUEST, response(200), claim(0), { ...WRITE, isJob: true }],
  ],
])('a warm process may have %s', (_, first, second) => {
  expect(afterRepetition(first, second)).toEqual({ obstacle: undefined, isCold: false });
});

test.each<[obstacle: string, ...Repetition]>([
  ['did not send "insert"', 'a write that moves', [INSERT, READ], [READ, INSERT]],
  ['did not send "insert"', 'polls that stop', [claim(0), claim(60_000)], []],
  ['process A sent "insert" only in a second run', 'one more write', [INSERT], [INSERT, INSERT]],
  ['did not send "declare"', 'a declaration that a check reads', [READ, WRITE], [READ], 'select from QUEUES'],
  ['did not send "declare"', 'a declaration that the request reads', [{ ...READ, reads: ['queues'] }, WRITE], [READ]],
  ['ended differently', 'another status', [response(200)], [response(409)]],
  ['keep the result of "select"', 'a cached read of another store', [{ ...READ, target: 'kv' }, WRITE], [WRITE]],
  ['keep the result of "select"', 'a cached read of a written table', [READ, INSERT], [INSERT]],
])('the obstacle is "%s" after %s', (obstacle, _, first, second, sql) => {
  expect(afterRepetition(first, second, sql).obstacle).toContain(obstacle);
});

test('a write that was never repeated makes the processes unfit', () => {
  expect(new ProcessMemory(() => new Housekeeping()).obstacleOf([READ, INSERT], planWith())).toContain('"insert"');
});

test('the steps of a killed process do not call for a repetition', () => {
  const memory = new ProcessMemory(() => new Housekeeping());
  expect(['A', 'B'].map((killed) => memory.hasNewStep([READ, INSERT], planWith(), [killed]))).toEqual([false, true]);
});

/** `A(` is a request, `A)` its response, and `A` an insert into an embedded store. */
function embeddedRun(steps: string) {
  const exchanges = steps.split(' ').map(([actor = '', mark]): Exchange => {
    if (mark === undefined) return { ...INSERT, actor, isLocal: true };
    return mark === '(' ? statement(actor, `POST /${actor}`, '', { role: 'request' }) : { ...response(200), actor };
  });
  return { exchanges, end: '' };
}

test.each([
  ['A( B( A A) B)', 'A( B( B A) B)', false],
  ['A( B( A) B B)', 'A( B( A) A B)', false],
  ['A( B( A B A) B)', 'A( B( B A) B)', true],
  ['A( A A) B( B)', 'A( A) B( B B)', true],
])('in an embedded store, %s and then %s show process memory: %s', (first, second, expected) => {
  const [plan, memory] = [planWith(), new ProcessMemory(() => new Housekeeping())];
  memory.compare(embeddedRun(first), embeddedRun(second), plan, true);
  expect(memory.memoryOf(embeddedRun(first).exchanges, plan) !== undefined).toBe(expected);
});

test.each([
  { order: 'A( B( A A) B)', isLocal: true, hasRecurred: true, isCache: false },
  { order: 'A( B( A A) B)', isLocal: true, hasRecurred: false, isCache: true },
  { order: 'A( B( A A) B)', isLocal: false, hasRecurred: true, isCache: true },
  { order: 'A( A A) B( B)', isLocal: true, hasRecurred: true, isCache: true },
])('a read that a repetition lacks: %o', ({ order, isLocal, hasRecurred, isCache }) => {
  const [plan, memory] = [planWith(), new ProcessMemory(() => new Housekeeping())];
  const without = embeddedRun(order);
  const withRead = { ...without, exchanges: without.exchanges.toSpliced(1, 0, isLocal ? { ...READ, isLocal } : READ) };
  if (hasRecurred) memory.compare(withRead, withRead, plan, true);
  memory.compare(withRead, without, plan, false);
  expect(memory.staleCache() !== undefined).toBe(isCache);
});

test('a known first use of a worker needs no further control', () => {
  const [plan, memory] = [planWith({}), new ProcessMemory(() => new Housekeeping())];
  const [cold, warm] = [[{ ...READ, reads: ['settings'] }, INSERT], [INSERT]].map((exchanges) => ({
    exchanges,
    end: '',
  }));
  expect(memory.discrepancyOf(cold!, warm!, plan)).toBeDefined();
  memory.compare(cold!, warm!, plan, true, 'sender');
  expect(memory.discrepancyOf(cold!, warm!, plan)).toBeUndefined();
});

test('the startup of a restarted process is no reason for another restart', () => {
  const [plan, memory] = [planWith({}), new ProcessMemory(() => new Housekeeping())];
  expect(memory.obstacleOf([WRITE], plan)).toContain('may remember');
  memory.learnStartup([WRITE]);
  expect(memory.obstacleOf([WRITE], plan)).toBeUndefined();
  expect(memory.obstacleOf([REQUEST, WRITE], plan)).toContain('may remember');
});
