/** Compares a search that skips equivalent schedules with one that runs them all, on a store with rows and transactions. */

import { expect, test } from 'vitest';
import { caseCount } from '../../../../scripts/testdata/test-size.ts';
import { fingerprint } from '../../../kernel/canonical-json.ts';
import { createPrng } from '../../../kernel/prng.ts';
import { meaningOf } from '../../../runtime/services/stores/sql-meaning.ts';
import { type Deviation, type Exchange, exchangesOf, type ServiceEvent } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import { deviation, runWith, statement } from '../testdata/runs.ts';
import { Equivalence } from './equivalence.ts';

const START_MS = 1_800_000_000_000;
/** The rows of table `c` refer to those of table `p` with the same number. */
const PARENTS: Record<string, string[]> = { c: ['p'] };

/** A statement can use these values. `row` has the value of its key, and `rows` those of its table. */
interface Scope {
  readonly row: number;
  readonly rows: readonly number[];
  readonly seen: readonly number[];
  /** The last time, serial id and UUID that the request created. */
  readonly mine: { time: number; id: number; uuid: string };
  /** The clock after the request's previous step, and during this one. */
  readonly clock: { readonly before: number; readonly now: number };
  /** Gives a time or id the name of this statement, which is the same in every schedule. */
  readonly create: (value: number) => number;
  readonly nameOf: (value: number) => number;
  readonly nextId: () => number;
}

interface Effect {
  readonly argument?: number | string;
  readonly reply?: number | string;
  readonly write?: number;
  /** The request learns this result. A value that was created counts by its name and by its order. */
  readonly sees?: number;
}

const compared = (value: number, own: number, { nameOf }: Scope): number => 2 * nameOf(value) + Number(value > own);
const sum = (values: readonly number[]): number => values.reduce((total, each) => total + each, 0);
const get = ({ row }: Scope): Effect => ({ reply: row, sees: row });

/** Each kind of statement, with its template. */
const STATEMENTS = {
  get: ['select', get],
  /** A request that finds the row set commits what it has. */
  stop: ['select', get],
  lock: ['select for update', get],
  set: ['update', ({ seen }) => ({ argument: 1 + sum(seen), write: 1 + sum(seen) })],
  add: ['update', ({ row }) => ({ write: row + 1 })],
  clear: ['update', () => ({ write: 0 })],
  claim: [
    'insert on conflict do nothing',
    ({ row }) => (row ? { reply: 0, sees: 0 } : { reply: 1, sees: 1, write: 1 }),
  ],
  stamp: [
    'update',
    ({ mine, clock, create }) => {
      mine.time = create(clock.before);
      return { argument: mine.time, write: mine.time };
    },
  ],
  touch: [
    'update returning',
    ({ mine, clock, create }) => {
      mine.time = create(clock.now);
      return { reply: mine.time, write: mine.time };
    },
  ],
  /** A trigger or a default sets the time, and the request does not see it. */
  trigger: ['update', ({ clock, create }) => ({ write: create(clock.now) })],
  time: ['select', (scope) => ({ reply: scope.row, sees: compared(scope.row, scope.mine.time, scope) })],
  since: [
    'select count where time > ?',
    ({ rows, mine }) => {
      const count = rows.filter((each) => each > mine.time).length;
      return { argument: mine.time, reply: count, sees: count };
    },
  ],
  latest: [
    'select max(time)',
    ({ rows, nameOf }) => ({ reply: Math.max(0, ...rows), sees: nameOf(Math.max(0, ...rows)) }),
  ],
  top: [
    'select name order by value desc limit 1',
    ({ rows, nameOf }) => ({ reply: nameOf(Math.max(0, ...rows)), sees: nameOf(Math.max(0, ...rows)) }),
  ],
  insert: [
    'insert returning id',
    ({ mine, create, nextId }) => {
      mine.id = create(nextId());
      return { reply: mine.id, write: mine.id };
    },
  ],
  id: ['select', (scope) => ({ reply: scope.row, sees: compared(scope.row, scope.mine.id, scope) })],
  find: ['select by uuid', ({ mine }) => ({ argument: mine.uuid, reply: mine.uuid })],
} satisfies Record<string, [string, (scope: Scope) => Effect]>;

type Kind = keyof typeof STATEMENTS;
/** A key is a table and a row. */
type Operation = readonly [Kind, string] | readonly ['begin' | 'commit'];
type Request = readonly Operation[];

let uuids = 0;

/** Read committed, with row locks and a clock that each step moves. It shares no code with the reduction. */
class Database {
  readonly events: ServiceEvent[] = [];
  readonly data: Record<string, number> = {};
  readonly clients: Record<string, ReturnType<Database['connect']>>;
  hasDeadlock = false;
  nowMs = START_MS - 1;
  private readonly locks = new Map<string, string>();
  /** The locks of foreign keys, as an actor and a key. */
  private readonly sharedLocks = new Set<string>();
  private readonly names = new Map<number, number>();
  private lastId = 1_000;

  constructor(requests: Record<string, Request>) {
    this.clients = Object.fromEntries(Object.entries(requests).map(([name, all]) => [name, this.connect(name, all)]));
  }

  readonly nameOf = (value: number): number => this.names.get(value) ?? value;

  /** Runs the request until its end, a lock that it must wait for, or its statement number `limit`. */
  run(name: string, limit = Infinity): void {
    const client = this.clients[name]!;
    if (client.lastStepMs === 0 && limit > 0) client.lastStepMs = this.step(message(name, 'request'));
    while (client.rest.length > 0 && client.sent < limit) {
      const [kind, key = ''] = client.rest[0]!;
      if (kind !== 'begin' && !this.execute(name, kind, key)) return;
      client.isOpen ||= kind === 'begin';
      client.rest.shift();
      if (kind === 'stop' && client.seen.at(-1)) client.rest = client.isOpen ? [['commit']] : [];
    }
    if (client.rest.length === 0 && !client.isDone) this.step(message(name, 'response'));
    client.isDone = client.rest.length === 0;
  }

  private step(exchange: Exchange): number {
    this.events.push(exchange);
    return ++this.nowMs;
  }

  private connect(actor: string, request: Request) {
    const waiting = undefined as Exchange | undefined;
    const own: Record<string, number> = {};
    const mine = { time: 0, id: 0, uuid: `00000000-0000-4000-8000-a${String(++uuids).padStart(11, '0')}` };
    const state = { sent: 0, lastStepMs: 0, stepMs: 0, isOpen: false, isDone: false };
    return { actor, rest: [...request], seen: [] as number[], own, mine, waiting, ...state };
  }

  private execute(actor: string, kind: Kind | 'commit', key: string): boolean {
    const client = this.clients[actor]!;
    const [template, evaluate] = kind === 'commit' ? [kind, (): Effect => ({})] : STATEMENTS[kind];
    const isRead = template.startsWith('select') && kind !== 'lock';
    const [table = ''] = key;
    const exchange = client.waiting ?? {
      ...message(actor, 'round-trip'),
      name: `${template} ${table}`,
      template,
      text: `${kind} ${key}`,
      position: `${actor} ${client.sent}`,
      isRead,
      ...meaningOf(template),
      reads: table ? [table] : [],
      writes: isRead || !table ? [] : [table],
      parents: PARENTS[table] ?? [],
    };
    if (client.waiting === undefined) client.stepMs = this.step(exchange);
    const visible = { ...this.data, ...client.own };
    const row = visible[key] ?? 0;
    if (!isRead && kind !== 'commit') {
      const isBlocked = !this.lock(actor, key, kind === 'claim' && row > 0);
      client.waiting = isBlocked ? Object.assign(exchange, { wasBlocked: true }) : undefined;
      this.hasDeadlock ||= Object.values(this.clients).every(({ waiting }) => waiting);
      if (isBlocked) return false;
    }
    const { argument, reply, write, sees }: Effect = evaluate({
      ...client,
      row,
      rows: Object.entries(visible).flatMap(([each, value]) => (each[0] === table ? value : [])),
      // The fractions keep the times of two statements apart.
      clock: { before: client.lastStepMs + 0.5, now: client.stepMs },
      create: (value) => this.names.set(value, (actor === 'A' ? 100 : 200) + client.sent) && value,
      nameOf: this.nameOf,
      nextId: () => ++this.lastId,
    });
    if (sees !== undefined) client.seen.push(sees);
    if (write !== undefined) client.own[key] = write;
    client.isOpen &&= kind !== 'commit';
    if (!client.isOpen) this.commit(actor);
    client.sent += 1;
    client.lastStepMs = client.stepMs;
    Object.assign(exchange, {
      text: `${kind} ${key} ${argument}`,
      content: `${reply}`,
      digest: reply ?? 1,
      hasEffect: write !== undefined || kind === 'lock',
      isInTransaction: client.isOpen,
    });
    return true;
  }

  /** Returns false if the other request has a conflicting lock. */
  private lock(actor: string, key: string, onlyWaits: boolean): boolean {
    const rival = actor === 'A' ? 'B' : 'A';
    const parents = (PARENTS[key[0]!] ?? []).map((table) => table + key.slice(1));
    const isTaken = [key, ...parents].some((each) => this.locks.get(each) === rival);
    if (isTaken || this.sharedLocks.has(rival + key)) return false;
    if (onlyWaits) return true;
    this.locks.set(key, actor);
    for (const each of parents) this.sharedLocks.add(actor + each);
    return true;
  }

  private commit(actor: string): void {
    const client = this.clients[actor]!;
    Object.assign(this.data, client.own);
    client.own = {};
    for (const [each, holder] of this.locks) if (holder === actor) this.locks.delete(each);
    for (const each of this.sharedLocks) if (each.startsWith(actor)) this.sharedLocks.delete(each);
  }
}

const MESSAGE = statement('', 'message', '');

function message(actor: string, role: Exchange['role']): Exchange {
  return { ...MESSAGE, actor, role, name: role, text: role };
}

/** Without `point`, the order is serial. */
function simulate(requests: Record<string, Request>, order: string[], point?: number) {
  const [first, second] = order as [string, string];
  const database = new Database(requests);
  const position = fingerprint(`${first} ${point}`);
  const deviations = point === undefined ? [] : [{ kind: 'switch', position, first: [second] } as unknown as Deviation];
  database.run(first, point);
  if (point !== undefined) database.events.push(deviation('switch'));
  for (let turn = 0; turn < 20; turn++) database.run(order[(turn + 1) % 2]!);
  const { data, clients, hasDeadlock, events, nameOf, nowMs } = database;
  const rows = Object.entries(data);
  const added = rows.map(([[resource = ''], value]) => ({ source: resource, resource, row: { value } }));
  const outcome = { added, removed: [], expiring: [], responses: [], serials: {}, startMs: START_MS, endMs: nowMs + 1 };
  const result = hasDeadlock
    ? 'deadlock'
    : JSON.stringify([rows.map(([key, value]) => `${key} ${nameOf(value)}`).sort(), clients.A!.seen, clients.B!.seen]);
  return { result, run: runWith(events, { schedule: { order, deviations }, outcome }) };
}

function accesses(kinds: readonly Kind[], keys: string): Operation[] {
  return kinds.flatMap((kind) => keys.split(' ').map((key): Operation => [kind, key]));
}

function randomRequest(random: ReturnType<typeof createPrng>, operations: readonly Operation[]): Request {
  const pick = <Item>(items: readonly Item[]) => items[random.nextUint32() % items.length]!;
  const some = <Item>(count: number, create: () => Item[]) => Array.from({ length: count }, create).flat();
  const access = (): Operation[] => [pick(operations)];
  return some(pick([1, 2, 3]), (): Operation[] =>
    pick([true, false]) ? access() : [['begin'], ...some(pick([1, 2, 3, 4]), access), ['commit']],
  );
}

/** Returns the results that the reduced search misses, and the numbers of schedules. */
function compare(requests: Record<string, Request>, isDescending: boolean) {
  const orders = [
    ['A', 'B'],
    ['B', 'A'],
  ];
  const serial = orders.map((order) => simulate(requests, order));
  const actions = ['A', 'B'].map((actor) => ({ actor, identity: actor }));
  const plan = { actions, testbed: { stores: {} } } as unknown as ServicePlan;
  const equivalence = new Equivalence(
    plan,
    serial.map(({ run }) => run),
  );
  const all = orders.flatMap((order, index) =>
    exchangesOf(serial[index]!.run.events)
      .filter(({ actor, role }) => actor === order[0] && role === 'round-trip')
      .map((_, point) => simulate(requests, order, point)),
  );
  const executed = (isDescending ? all.toReversed() : all).filter(({ run }) => {
    if (equivalence.covers(run.schedule)) return false;
    equivalence.add(run);
    return true;
  });
  const found = new Set([...serial, ...executed].map(({ result }) => result));
  return {
    missed: all.flatMap(({ result }) => (found.has(result) ? [] : result)),
    results: found.size,
    serialResults: new Set(serial.map(({ result }) => result)).size,
    all: all.length,
    executed: executed.length,
  };
}

const PLAIN: Kind[] = ['get', 'get', 'set', 'set', 'add', 'lock', 'clear', 'stop'];
const TIMES: Kind[] = ['stamp', 'touch', 'trigger', 'time', 'since', 'latest', 'top'];

test.each<[string, Operation[][]]>([
  ['numbers', ['x1 x2', 'x1 x2 y1', 'x1 x2 x3 y1 y2 z1'].map((keys) => accesses(PLAIN, keys))],
  ['times', ['t1 t2', 't1 t2 t3 u1'].map((keys) => [...accesses(TIMES, keys), ...accesses(['get', 'set'], 'x1 x2')])],
  ['ids', ['s1 s2', 's1 s2 s3 s4'].map((keys) => [...accesses(['insert', 'id', 'top', 'find'], keys), ['get', 'x1']])],
  ['conditional inserts', ['x1 x2', 'x1 x2 y1'].map((keys) => accesses(['claim', 'claim', ...PLAIN], keys))],
  ['foreign keys', ['p1 p2 c1 c2', 'p1 c1 x1 y1'].map((keys) => accesses(['get', 'set', 'add', 'lock'], keys))],
])('random transactions with %s reach every final state, read and deadlock of one preemption', (_, families) => {
  const failures: string[] = [];
  const total = { all: 0, executed: 0 };
  for (let seed = 0; seed < caseCount(3_000); seed++) {
    const random = createPrng(seed);
    const operations = families[(seed >> 1) % families.length]!;
    const requests = { A: randomRequest(random, operations), B: randomRequest(random, operations) };
    const { missed, all, executed } = compare(requests, seed % 2 === 0);
    if (missed.length > 0)
      failures.push(`${requests.A.join(' ')} | ${requests.B.join(' ')} misses ${missed[0]} with seed ${seed}`);
    total.all += all;
    total.executed += executed;
  }
  expect(failures.sort((a, b) => a.length - b.length).slice(0, 8)).toEqual([]);
  expect(total.executed / total.all).toBeLessThan(0.6);
});

test('a page view needs no schedule if it reads other rows than a transaction writes', () => {
  const A: Request = [['begin'], ['get', 'x1'], ['set', 'x1'], ['set', 'y1'], ['commit']];
  expect(
    compare(
      {
        A,
        B: [
          ['get', 'x2'],
          ['get', 'y2'],
        ],
      },
      false,
    ).executed,
  ).toBe(0);
  expect(
    compare(
      {
        A,
        B: [
          ['get', 'x1'],
          ['get', 'y1'],
        ],
      },
      false,
    ).executed,
  ).toBe(1);
});

/** Parses a request such as `begin get,x1 commit`. */
const parse = (text: string) => text.split(' ').map((each) => each.split(',')) as unknown as Request;

test.each([
  ['reads its own time', 'begin touch,t1 time,t1 get,x1 commit', 'touch,t2', 1],
  ['reads by its own UUID', 'find,s1 find,s1', 'insert,s2', 0],
  ['compares its own time with rows that have none', 'stamp,t1 since,x1 since,x1', 'add,x1', 0],
  [
    'writes tables that no foreign key connects with the others',
    'begin add,x1 add,y1 commit',
    'begin add,p1 add,c1 commit',
    0,
  ],
])('a request that %s does not depend on the other', (_, A, B, executed) => {
  expect(compare({ A: parse(A), B: parse(B) }, true)).toMatchObject({ missed: [], executed });
});

test.each([
  ['counts the rows since its own time', 'stamp,u1 since,t1', 'touch,t2'],
  ['reads the latest time, which is its own in both serial orders', 'begin touch,t1 latest,t1 commit', 'touch,t2'],
  ["compares the other's time with its own", 'touch,u1 time,t1', 'touch,t1'],
  ["compares the other's id with its own", 'begin insert,s1 id,s2 commit', 'insert,s2'],
  ['replaces the time that a trigger set', 'begin trigger,t1 top,t1 trigger,t1 commit', 'touch,t2'],
  [
    'blocks the other between two times',
    'begin since,t2 stamp,t2 trigger,t1 time,t2 commit',
    'since,t2 begin stamp,t2 top,t2 commit stamp,t1',
  ],
  ['reads the row with the greatest id', 'begin insert,s1 top,s1 commit', 'insert,s2'],
])('a request that %s has a result that no serial order has', (_, A, B) => {
  const { missed, serialResults, results } = compare({ A: parse(A), B: parse(B) }, false);
  expect(missed).toEqual([]);
  expect(results).toBeGreaterThan(serialResults);
});
