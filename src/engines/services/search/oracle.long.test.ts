/** Compares the search with a brute-force enumeration of interleavings, which shares no code with it. */
import { expect, test } from 'vitest';
import { IS_FULL_SIZE } from '../../../../scripts/testdata/test-size.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { Operation, Program } from '../testdata/memory-testbed.ts';
import { search } from '../testdata/search-in-memory.ts';

/** A worker runs its operations once per job in the queue that has its name. */
interface Actor {
  readonly name: string;
  readonly operations: readonly Operation[];
  readonly fetch?: 'pop' | 'take';
}

interface Model {
  readonly rest: Record<string, readonly Operation[]>;
  /** The holder of each lock, and then its waiters. */
  readonly locks: Record<string, readonly string[]>;
  readonly jobs: Record<string, number>;
}

/** The orders of operations with at most `bound` switches away from an actor that could have continued. */
function bruteForce(actors: readonly Actor[], bound: number): Set<string> {
  const traces = new Set<string>();
  const visit = ({ rest, locks, jobs }: Model, trace: string, budget: number, last?: Actor) => {
    const enabled = actors.filter(
      ({ name }) =>
        (rest[name]?.length || jobs[name]) && !Object.values(locks).some((queue) => queue.indexOf(name) > 0),
    );
    if (enabled.length === 0) traces.add(trace);
    for (const actor of enabled) {
      const { name } = actor;
      const cost = Number(actor !== last && enabled.includes(last!));
      if (cost > budget) continue;
      const [operation, ...others] = rest[name]?.length ? rest[name] : actor.operations;
      const [kind, key] = operation!;
      const next = { rest: { ...rest, [name]: others }, locks: { ...locks }, jobs: { ...jobs } };
      if (!rest[name]?.length) next.jobs[name]! -= 1;
      if (kind === 'push') next.jobs[key] = (next.jobs[key] ?? 0) + 1;
      if (kind === 'lock') next.locks[key] = [...(locks[key] ?? []), name];
      if (kind === 'unlock') next.locks[key] = locks[key]!.slice(1);
      visit(next, trace + name, budget - cost, actor);
    }
  };
  const rest = Object.fromEntries(actors.map(({ name, operations, fetch }) => [name, fetch ? [] : operations]));
  visit({ rest, locks: {}, jobs: {} }, '', bound);
  return traces;
}

function programOf({ name, operations, fetch }: Actor): Program {
  return function* () {
    do {
      while (fetch && (yield [fetch, name]) === 0) yield ['sleep', 1_000];
      for (const operation of operations) yield operation;
    } while (fetch);
  };
}

/** The traces of the schedules in which each action has its own replica. */
async function searched(actors: readonly Actor[], bound: number, programs = actors.map(programOf)) {
  const traces = new Set<string>();
  const actions = actors.filter(({ fetch }) => !fetch);
  const record = await search(
    {
      actions: programs.slice(0, actions.length),
      workers: Object.fromEntries(
        actors.flatMap(({ name, fetch }, index) => (fetch ? [[name, programs[index]!]] : [])),
      ),
      finally: ({ trace, data }) => {
        const names = trace.flatMap(({ actor, operation: [kind] }) => (kind === 'pop' || kind === 'take' ? [] : actor));
        if (actions.every(({ name }) => names.includes(name)) && !data.v && !data.w) traces.add(names.join(''));
        return false;
      },
    },
    { bound },
  );
  expect([record.obstacle, record.failure, record.levels.some(({ incomplete }) => incomplete > 0)]).toEqual([
    undefined,
    undefined,
    false,
  ]);
  expect(record.level(bound).isExhausted).toBe(true);
  return traces;
}

function randomActors(seed: number): Actor[] {
  const random = createPrng(seed);
  const pick = <Item>(...items: Item[]) => items[random.nextUint32() % items.length]!;
  const count = pick(2, 2, 2, 3, 3, 3, 3, 4);
  const workers = ['v', 'w'].slice(0, Math.min(count - 1, pick(0, 1, 1, 2)));
  const access = () => pick<Operation>(['get', pick('x', 'y')], ['set', pick('x', 'y'), pick(1, 2)]);
  const body = (): Operation[] => {
    const lock = pick('m', 'm', 'n');
    return pick<Operation[]>(
      [access()],
      [access(), access()],
      [['lock', lock], ...pick([], [access()]), ['unlock', lock]],
    );
  };
  const actions = ['A', 'B', 'C', 'D'].slice(0, count - workers.length).map((name) => ({ name, operations: body() }));
  for (const worker of [...workers, ...workers.slice(pick(0, 2, 2, 2), 1)])
    pick(...actions).operations.splice(pick(0, 1, 3), 0, ['push', worker]);
  return [
    ...actions,
    ...workers.map((name) => ({ name, operations: body(), fetch: pick('pop' as const, 'take' as const) })),
  ];
}

const writers = (names: string, length: number): Actor[] =>
  names
    .split('')
    .map((name) => ({ name, operations: Array.from({ length }, (_, index) => ['set', 'x', index] as const) }));

test.each([
  ['AB', 3, 1, 6],
  ['AB', 3, 2, 14],
  ['ABC', 2, 1, 24],
  ['ABC', 2, 2, 60],
])('%s with %i round trips each and %i preemptions have %i interleavings', async (names, length, bound, count) => {
  const traces = await searched(writers(names, length), bound);
  expect(traces).toEqual(bruteForce(writers(names, length), bound));
  expect(traces.size).toBe(count);
});

test('copies of an action reach every interleaving up to their names', async () => {
  const actors = writers('ABC', 2);
  const program = programOf(actors[0]!);
  const renamed = (trace: string) => trace.replaceAll(/./g, (name) => 'ABC'[[...new Set(trace)].indexOf(name)]!);
  const traces = await searched(actors, 2, [program, program, program]);
  expect(new Set([...traces].map(renamed))).toEqual(new Set([...bruteForce(actors, 2)].map(renamed)));
});

/** All seeds in one test would approach its timeout. */
const SEEDS_PER_TEST = IS_FULL_SIZE ? 100 : 60;
const FIRST_SEEDS = Array.from({ length: IS_FULL_SIZE ? 10 : 1 }, (_, index) => index * SEEDS_PER_TEST);

test.each(FIRST_SEEDS)('random programs from seed %i reach the interleavings of their bound', async (first) => {
  for (let seed = first; seed < first + SEEDS_PER_TEST; seed++) {
    const actors = randomActors(seed);
    const bound = actors.length === 2 ? 2 : 1;
    const [traces, expected] = [await searched(actors, bound), bruteForce(actors, bound)];
    const context = `seed ${seed}: ${JSON.stringify(actors)}`;
    expect(
      [...expected].filter((trace) => !traces.has(trace)),
      context,
    ).toEqual([]);
    // The model leaves out the fetch of a job, and so has fewer free choices.
    if (actors.every(({ fetch }) => !fetch)) expect(traces.size, context).toBe(expected.size);
  }
});
