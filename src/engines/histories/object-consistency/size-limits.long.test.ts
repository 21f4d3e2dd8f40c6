/** Small random histories are padded beyond the size limits. The exact check of the small history is the oracle. */
import { describe, expect, it } from 'vitest';
import { caseCount } from '../../../../scripts/testdata/test-size.ts';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import type { History, Operation, Value } from '../history.ts';
import { checkBySearch } from '../linearizability/explain-violation.ts';
import { checkLinearizability } from '../linearizability/linearizability.ts';
import { interpretAll, partitionHistory } from '../linearizability/partition.ts';
import { type ModelSpec, modelOf } from '../models/catalog.ts';
import { RANDOM_OBJECTS, randomHistory } from '../testdata/random-histories.ts';
import { checkObjectConsistency } from './check-object-consistency.ts';
import { conflictIn, findLinearConflict, registerSuspects } from './linear-checks.ts';
import { ObjectChecker, OPERATIONS_MAX } from './object-checker.ts';
import { findObjectConflicts } from './object-conflicts.ts';
import { OBJECT_MODELS, type ObjectModel } from './object-models.ts';
import { SEARCHED_VIEWS, searchSequentialOrder, searchViews, viewsUnsupportedReason } from './object-views.ts';

const WEAKER = OBJECT_MODELS.filter((model) => model !== 'linearizable');
const REGISTERS: ModelSpec = { name: 'cas-register' };
/** Set HISTORIES for more. */
const HISTORIES = Number(process.env.HISTORIES ?? caseCount(1_000));

type Step = Pick<Operation, 'process' | 'f'> & Partial<Pick<Operation, 'key' | 'input' | 'output' | 'outcome'>>;

/** Each step completes before the next is invoked, or stays open. */
function historyOf(steps: readonly Step[]): History {
  const operations = steps.map((step, id): Operation => {
    const times = { invoked: 2 * id, completed: step.outcome === 'open' ? Infinity : 2 * id + 1, invokedLine: id + 1 };
    return { id, key: 'x', input: null, output: null, outcome: 'ok', ...times, ...step };
  });
  return { operations, processes: ['a', 'b', 'c', 'd', 'padding'], remarks: [] };
}

/** Inserts updates that nobody observes, which change no verdict. */
function padded(steps: readonly Step[], count: number, f: string): History {
  const padding = Array.from({ length: count }, (_, input): Step => ({ process: 4, key: 'padding', f, input }));
  return historyOf([...steps.slice(0, 2), ...padding, ...steps.slice(2)]);
}

/** Reads usually return one of the last writes, and rarely a later one or a value that nobody wrote. */
function randomSteps(rng: Prng, isUnique: boolean): Step[] {
  const drafts = Array.from({ length: 5 + rng.nextInt(8) }, (_, index) => ({
    process: rng.nextInt(4),
    key: rng.nextInt(2),
    f: ['read', 'read', 'read', 'write', 'write', 'cas'][rng.nextInt(6)] as string,
    value: isUnique ? index : rng.nextInt(4),
  }));
  const crashed = new Set<number>();
  return drafts.flatMap(({ process, key, f, value }, index): Step[] => {
    if (crashed.has(process)) return [];
    const visible = drafts.slice(0, rng.nextInt(20) === 0 ? undefined : index);
    const values = [null, ...visible.filter((each) => each.key === key && each.f !== 'read').map((each) => each.value)];
    const seen = rng.nextInt(50) === 0 ? -1 : (values.at(-1 - (rng.nextInt(3) % values.length)) ?? null);
    if (f === 'read') return [{ process, key, f, output: seen }];
    if (rng.nextInt(8) === 0) crashed.add(process);
    return [
      { process, key, f, input: f === 'cas' ? [seen, value] : value, outcome: crashed.has(process) ? 'open' : 'ok' },
    ];
  });
}

describe('registers above the size limit', () => {
  it('have no false violation, and with unique values every causal violation is found', () => {
    const rng = createPrng(3);
    const [all, found] = [new Map<ObjectModel, number>(), new Map<ObjectModel, number>()];
    for (let index = 0; index < HISTORIES; index++) {
      const isUnique = index % 3 !== 0;
      const steps = randomSteps(rng, isUnique);
      const small = new ObjectChecker(historyOf(steps), REGISTERS);
      const large = new ObjectChecker(padded(steps, 2_001, 'write'), REGISTERS);
      expect(large.isOversized).toBe(true);
      for (const model of WEAKER) {
        const [exact, result] = [small.check(model, stepBudget(1e6)), large.check(model, stepBudget(1e6))];
        const isViolated = exact.verdict === 'violated';
        const allowed = !isViolated
          ? ['unknown']
          : isUnique && model === 'causal'
            ? ['violated']
            : ['violated', 'unknown'];
        if (!allowed.includes(result.verdict)) expect({ model, steps, verdict: result.verdict }).toEqual(allowed);
        if (isUnique && isViolated) all.set(model, 1 + (all.get(model) ?? 0));
        if (isUnique && result.verdict === 'violated') found.set(model, 1 + (found.get(model) ?? 0));
      }
    }
    for (const model of WEAKER) expect(found.get(model), model).toBeGreaterThan(0.8 * (all.get(model) ?? Infinity));
  });

  const write = (process: number, key: string, input: Value): Step => ({ process, key, f: 'write', input });
  const read = (process: number, key: string, output: Value): Step => ({ process, key, f: 'read', output });

  it.each<[string, ObjectModel, readonly Step[]]>([
    ['an unwritten value', 'sequential', [write(0, 'x', 1), read(1, 'x', 1), read(1, 'x', 7)]],
    ['an unwritten value', 'causal', [write(0, 'x', 1), write(0, 'x', 1), read(1, 'x', 7)]],
    ['a missed own write', 'read-your-writes', [write(0, 'x', 1), write(0, 'x', 2), read(0, 'x', 1)]],
    ['a return to the initial value', 'monotonic-reads', [write(0, 'x', 1), read(1, 'x', 1), read(1, 'x', null)]],
    ['reordered writes', 'monotonic-writes', [write(0, 'x', 1), write(0, 'x', 2), read(1, 'x', 2), read(1, 'x', 1)]],
    ['a missed earlier write', 'pram', [write(0, 'x', 1), write(0, 'y', 1), read(1, 'y', 1), read(1, 'x', null)]],
    [
      'an effect before its cause',
      'causal',
      [write(0, 'x', 1), read(1, 'x', 1), write(1, 'y', 1), read(2, 'y', 1), read(2, 'x', null)],
    ],
  ])('%s violates %s with the same witness on both sides of the limit', (_, consistency, steps) => {
    const [below, above] = [1_900, 2_100].map((count) => {
      const { violation } = checkObjectConsistency(
        padded(steps, count, 'write'),
        { model: REGISTERS, consistency },
        stepBudget(1e7),
      );
      return { model: violation?.model, sentence: violation?.sentence.replace(/line \d+/g, '') };
    });
    expect(below?.model).toBeDefined();
    expect(above).toEqual(below);
  });
});

describe('a return to the initial value after repeated values', () => {
  it('is reported by the scans only if the exact check confirms it', () => {
    const rng = createPrng(13);
    let found = 0;
    for (let index = 0; index < HISTORIES; index++) {
      const value = (): Value => (rng.nextInt(8) === 0 ? null : rng.nextInt(4) === 0 ? 2 : 1);
      const steps = Array.from({ length: 6 }, (_, at): Step => {
        const process = rng.nextInt(3);
        const kind = rng.nextInt(6);
        if (kind < 3) return { process, f: 'read', output: kind === 0 ? null : value() };
        const outcome = rng.nextInt(6) === 0 ? 'open' : 'ok';
        const update = kind === 3 ? { f: 'cas', input: [value(), value()] } : { f: 'write', input: value() };
        return { process: outcome === 'open' ? 10 + at : process, outcome, ...update };
      });
      const small = new ObjectChecker(historyOf(steps), REGISTERS);
      const parts = registerSuspects(interpretAll(historyOf(steps).operations, modelOf(REGISTERS)), modelOf(REGISTERS));
      for (const model of WEAKER) {
        if (!parts?.some((part) => conflictIn(part, model) !== undefined)) continue;
        found += 1;
        const { verdict } = small.check(model, stepBudget(1e6));
        if (verdict !== 'violated') expect({ model, steps, verdict }).toBeUndefined();
      }
    }
    expect(found).toBeGreaterThan(HISTORIES / 2);
  });

  it.each(['monotonic-reads', 'causal', 'sequential'] as const)('violates %s', (model) => {
    const rounds = Array.from({ length: 1_100 }, (_, at): Step[] => [
      { process: 0, f: 'write', input: at % 5 },
      { process: 1, f: 'read', output: at % 5 },
    ]);
    const checker = new ObjectChecker(historyOf([...rounds.flat(), { process: 1, f: 'read' }]), REGISTERS);
    expect(checker.check(model, stepBudget(1e7)).verdict).toBe('violated');
  });
});

describe('other objects', () => {
  it('the search confirms each conflict of the linear scan', () => {
    const rng = createPrng(5);
    const headlines = new Set<string>();
    for (const object of Array.from({ length: HISTORIES }, () => RANDOM_OBJECTS).flat()) {
      const model = modelOf(object.spec);
      const { operations } = randomHistory(rng, object, { operations: 7, processes: 2, openOneIn: 6, faultyOneIn: 1 });
      // Without one of the operations, a result may have no source.
      const dropped = rng.nextInt(2 * operations.length);
      const actions = interpretAll(operations.toSpliced(dropped, 1), model);
      const hasViews = viewsUnsupportedReason(actions, model) === undefined;
      for (const { violates, headline } of findObjectConflicts(actions, model)) {
        headlines.add(headline);
        const views = SEARCHED_VIEWS.filter((view) => hasViews && violates.includes(view));
        const results = views.map((view) => searchViews(view, actions, model, stepBudget(1e6)));
        for (const { verdict } of [...results, searchSequentialOrder(actions, model, [], stepBudget(1e6))])
          if (verdict !== 'violated') expect({ actions, violates, verdict }).toBeUndefined();
      }
    }
    // The next test covers the order conflicts, which these histories rarely have.
    expect(
      [...headlines].filter((each) => !each.endsWith('out of order')),
      'every other kind',
    ).toHaveLength(9);
  });

  const step = (f: string, input: Value, output: Value = null, process = 0): Step => ({ process, f, input, output });

  it.each(['fifo-queue', 'stack'] as const)('the search confirms each order conflict of a %s', (name) => {
    const rng = createPrng(7);
    const model = modelOf({ name });
    const [put, take] = name === 'stack' ? (['push', 'pop'] as const) : (['enqueue', 'dequeue'] as const);
    const headlines = new Set<string>();
    for (let index = 0; index < 5 * HISTORIES; index++) {
      const contents: number[] = [];
      const steps = Array.from({ length: 8 }, (_, at): Step => {
        const process = rng.nextInt(3) === 0 ? 1 : 0;
        if (contents.length > 0 && rng.nextInt(2) === 0)
          return step(take, null, contents.splice(rng.nextInt(contents.length), 1)[0], process);
        contents.push(rng.nextInt(5) === 0 ? 0 : at);
        return step(put, contents.at(-1) as number, null, process);
      });
      const open: Step[] = index % 2 === 0 ? [] : [{ process: 2, f: take, outcome: 'open' }];
      const actions = interpretAll(historyOf([...open, ...steps]).operations, model);
      for (const { violates, headline } of findObjectConflicts(actions, model)) {
        const views = SEARCHED_VIEWS.filter((view) => violates.includes(view));
        const results = views.map((view) => searchViews(view, actions, model, stepBudget(1e6)));
        for (const { verdict } of [...results, searchSequentialOrder(actions, model, [], stepBudget(1e6))])
          if (verdict !== 'violated') expect({ steps, violates, verdict }).toBeUndefined();
        headlines.add(headline);
      }
    }
    expect(headlines.size, 'every kind of order conflict').toBe(name === 'stack' ? 1 : 2);
  });

  it.each<[ModelSpec['name'], ObjectModel, readonly Step[]]>([
    ['set', 'causal', [step('add', 1), step('read', null, [1, 2])]],
    ['set', 'read-your-writes', [step('add', 1), step('read', null, [])]],
    ['set', 'monotonic-reads', [step('add', 1, null, 1), step('contains', 1, true), step('read', null, [])]],
    ['counter', 'causal', [step('add', 1), step('read', null, 2)]],
    ['counter', 'read-your-writes', [step('add', 1), step('read', null, 0)]],
    ['counter', 'monotonic-reads', [step('add', 1, null, 1), step('read', null, 1), step('read', null, 0)]],
    ['fifo-queue', 'pram', [step('enqueue', 1), step('dequeue', null, 2)]],
    [
      'fifo-queue',
      'sequential',
      [step('enqueue', 1), step('enqueue', 2), step('dequeue', null, 2), step('dequeue', null, 1)],
    ],
    [
      'fifo-queue',
      'pram',
      [step('enqueue', 1), step('enqueue', 2), step('dequeue', null, 2, 1), step('dequeue', null, 1, 1)],
    ],
    ['stack', 'sequential', [step('push', 1), step('push', 2), step('pop', null, 1), step('pop', null, 2)]],
    ['unordered-queue', 'pram', [step('enqueue', 1), step('dequeue', null, 1), step('dequeue', null, 1)]],
    ['stack', 'sequential', [step('push', 1), step('pop', null, 1), step('pop', null, 1, 1)]],
    ['fifo-queue', 'sequential', [step('enqueue', 1), step('dequeue', null), step('dequeue', null, null, 1)]],
    ['unordered-queue', 'read-your-writes', [step('enqueue', 1), step('dequeue', null)]],
    [
      'stack',
      'sequential',
      [step('push', 1), step('push', 2), { process: 1, f: 'pop', outcome: 'open' }, step('pop', null)],
    ],
    ['kv', 'sequential', [step('append', 1), step('get', null, [1, 2])]],
    ['list-append', 'sequential', [step('append', 1), step('read', null, [1, 2])]],
    [
      'multi-register',
      'sequential',
      [
        step('txn', [
          ['w', 'x', 1],
          ['r', 'y', 2],
        ]),
      ],
    ],
  ])('a %s violates %s above the size limit: %j', (name, consistency, steps) => {
    const update = name === 'multi-register' ? 'write' : (steps[0]?.f as string);
    const checker = new ObjectChecker(padded(steps, OPERATIONS_MAX, update), { name } as ModelSpec);
    expect(checker.isOversized).toBe(true);
    expect(checker.check(consistency, stepBudget(1e7)).verdict).toBe('violated');
  });
});

it('a linearizability search that reaches its limit still reports an unwritten value', () => {
  const writes = Array.from({ length: 30_000 }, (_, index): Step => ({ process: 0, f: 'write', input: index % 3 }));
  const check = (output: number) =>
    checkLinearizability(historyOf([...writes, { process: 1, f: 'read', output }]), REGISTERS, {}, stepBudget(100));
  expect(check(2).verdict).toBe('unknown');
  expect(check(7).violation).toMatchObject({ culprit: { id: 30_000 }, isUnwritten: true });
});

describe('a search that reaches a limit', () => {
  const open = Array.from({ length: 70 }, (_, at): Step => {
    return { process: 100 + at, f: 'cas', input: [at % 7, (3 * at + 1 + Math.floor(at / 7)) % 7], outcome: 'open' };
  });
  const history = historyOf([
    ...open,
    { process: 1, f: 'write', input: 0 },
    ...Array.from({ length: 38 }, (_, at): Step => ({ process: 1, f: 'read', output: (at * at) % 7 })),
    { process: 0, f: 'write', input: 77 },
    { process: 0, f: 'write', input: 78 },
    { process: 0, f: 'read', output: 77 },
  ]);

  it.each([
    ['steps', {}, 100],
    ['memory', { bytesMax: 1 }, 1e6],
  ])('of %s does not hide a stale read from the linearizability check', (_, options, steps) => {
    const { violation, decidedBy } = checkLinearizability(history, REGISTERS, options, stepBudget(steps));
    expect(decidedBy).toEqual([]);
    expect(violation?.culprit.output).toBe(77);
    expect(violation?.counterexample?.map(({ input, output }) => input ?? output)).toEqual([77, 78, 77]);
  });

  it.each(['read-your-writes', 'causal', 'sequential'] as const)('does not hide a stale read from %s', (model) => {
    expect(new ObjectChecker(history, REGISTERS).check(model, stepBudget(0))).toMatchObject({
      verdict: 'violated',
      operations: [{ input: 77 }, { input: 78 }, { output: 77 }],
    });
  });

  it('has no linear conflict unless the full search is violated, even if a process overlaps itself', () => {
    const rng = createPrng(11);
    let confirmed = 0;
    for (let index = 0; index < HISTORIES; index++) {
      const sizes = { operations: 8, processes: 3, openOneIn: 6, faultyOneIn: 2 };
      const cases = [
        { spec: REGISTERS, ...historyOf(randomSteps(rng, index % 3 !== 0)) },
        ...RANDOM_OBJECTS.map((object) => ({ spec: object.spec, ...randomHistory(rng, object, sizes) })),
      ];
      for (const { spec, operations } of cases) {
        const model = modelOf(spec);
        const merged = index % 2 === 0 ? operations : operations.map((each) => ({ ...each, process: 0 }));
        for (const { actions } of partitionHistory({ operations: merged, processes: [], remarks: [] }, model)) {
          if (findLinearConflict(actions, model) === undefined) continue;
          confirmed += 1;
          const verdict = checkBySearch(actions, model, 1e8, stepBudget(1e7));
          if (verdict !== 'violated') expect({ spec, actions, verdict }).toBeUndefined();
        }
      }
    }
    expect(confirmed).toBeGreaterThan(HISTORIES / 2);
  });
});
