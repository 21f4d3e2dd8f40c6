/** Compares a search that skips equivalent schedules with one that runs them all, on a store with rows and transactions. */
import { expect, test } from 'vitest';
import { caseCount } from '../../../../scripts/testdata/test-size.ts';
import { fingerprint } from '../../../kernel/canonical-json.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { Deviation, Exchange, ServiceRun } from '../model/schedule.ts';
import type { ServicePlan } from '../model/service-plan.ts';
import { Equivalence } from './equivalence.ts';

/** A key is a table and a row. `set` writes the sum of the values that its request has read, plus one. */
type Operation = readonly ['get' | 'set' | 'add' | 'lock' | 'clear' | 'stop', string] | readonly ['begin' | 'commit'];
type Request = readonly Operation[];

/** Read committed, with row locks. It shares no code with the reduction. */
class Database {
  readonly events: object[] = [];
  readonly data: Record<string, number> = {};
  readonly clients: Record<string, ReturnType<Database['connect']>>;
  hasDeadlock = false;
  private readonly locks = new Map<string, string>();

  constructor(requests: Record<string, Request>) {
    this.clients = Object.fromEntries(Object.entries(requests).map(([name, all]) => [name, this.connect(name, all)]));
  }

  /** Runs the request until its end, a lock that it must wait for, or its statement number `limit`. */
  run(name: string, limit = Infinity): void {
    const client = this.clients[name]!;
    while (client.rest.length > 0 && client.sent < limit) {
      const [kind, key = ''] = client.rest[0]!;
      if (kind !== 'begin' && !this.execute(name, kind, key)) return;
      client.isOpen ||= kind === 'begin';
      client.rest.shift();
      // A request that finds the row set commits what it has.
      if (kind === 'stop' && client.seen.at(-1)) client.rest = client.isOpen ? [['commit']] : [];
    }
    if (client.rest.length === 0 && !client.isDone) this.events.push(message(name, 'response'));
    client.isDone = client.rest.length === 0;
  }

  private connect(actor: string, request: Request) {
    const waiting = undefined as object | undefined;
    const own: Record<string, number> = {};
    return { actor, rest: [...request], sent: 0, seen: [] as number[], own, isOpen: false, isDone: false, waiting };
  }

  private execute(actor: string, kind: string, key: string): boolean {
    const client = this.clients[actor]!;
    const isRead = kind === 'get' || kind === 'stop';
    const [table] = key;
    const value = { set: 1 + client.seen.reduce((sum, each) => sum + each, 0), clear: 0 }[kind];
    const verb = { get: 'select', stop: 'select', lock: 'select for update', commit: 'commit' }[kind] ?? 'update';
    const exchange = client.waiting ?? {
      ...message(actor, 'round-trip'),
      name: `${verb} ${table}`,
      template: verb,
      text: `${kind} ${key} ${value}`,
      position: `${actor} ${client.sent}`,
      isRead,
      isCommit: kind === 'commit',
      reads: table ? [table] : [],
      writes: isRead || !table ? [] : [table],
    };
    if (client.waiting === undefined) this.events.push(exchange);
    if (!isRead && kind !== 'commit') {
      client.waiting =
        (this.locks.get(key) ?? actor) === actor ? undefined : Object.assign(exchange, { wasBlocked: true });
      this.hasDeadlock ||= Object.values(this.clients).every(({ waiting }) => waiting);
      if (client.waiting) return false;
      this.locks.set(key, actor);
    }
    const old = client.own[key] ?? this.data[key] ?? 0;
    const returnsRow = isRead || kind === 'lock';
    if (returnsRow) client.seen.push(old);
    else if (kind !== 'commit') client.own[key] = value ?? old + 1;
    client.isOpen &&= kind !== 'commit';
    if (!client.isOpen) {
      Object.assign(this.data, client.own);
      client.own = {};
      for (const [each, holder] of this.locks) if (holder === actor) this.locks.delete(each);
    }
    client.sent += 1;
    Object.assign(exchange, { digest: returnsRow ? old : 1, isInTransaction: client.isOpen });
    return true;
  }
}

function message(actor: string, role: string) {
  return { kind: 'exchange', actor, role, target: 'db', name: role, atMs: 0, isSignificant: true, connection: 1 };
}

/** Without `point`, the order is serial. */
function simulate(requests: Record<string, Request>, order: string[], point?: number) {
  const [first, second] = order as [string, string];
  const database = new Database(requests);
  const position = fingerprint(`${first} ${point}`);
  const deviations = point === undefined ? [] : [{ kind: 'switch', position, first: [second] } as unknown as Deviation];
  database.run(first, point);
  if (point !== undefined) database.events.push({ kind: 'deviation' });
  for (let turn = 0; turn < 20; turn++) database.run(order[(turn + 1) % 2]!);
  const { data, clients, hasDeadlock, events } = database;
  const result = hasDeadlock
    ? 'deadlock'
    : JSON.stringify([Object.entries(data).map(String).sort(), clients.A!.seen, clients.B!.seen]);
  return { result, run: { schedule: { order, deviations }, events } as unknown as ServiceRun };
}

function randomRequest(random: ReturnType<typeof createPrng>, keys: readonly string[]): Request {
  const pick = <Item>(items: readonly Item[]) => items[random.nextUint32() % items.length]!;
  const some = <Item>(count: number, create: () => Item[]) => Array.from({ length: count }, create).flat();
  const access = (): Operation[] => [
    [pick(['get', 'get', 'set', 'set', 'add', 'lock', 'clear', 'stop'] as const), pick(keys)],
  ];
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
    (serial[index]!.run.events as Exchange[])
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
    all: all.length,
    executed: executed.length,
  };
}

test('random transactions reach every final state, read and deadlock of one preemption', () => {
  const failures: string[] = [];
  const total = { all: 0, executed: 0 };
  for (let seed = 0; seed < caseCount(9_000); seed++) {
    const random = createPrng(seed);
    const keys = [
      ['x1', 'x2'],
      ['x1', 'x2', 'y1'],
      ['x1', 'x2', 'x3', 'y1', 'y2', 'z1'],
    ][seed % 3]!;
    const requests = { A: randomRequest(random, keys), B: randomRequest(random, keys) };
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
