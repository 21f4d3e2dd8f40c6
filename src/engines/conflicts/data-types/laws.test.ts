import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { canonicalJson, type Json } from '../../../kernel/canonical-json.ts';
import { type Clock, holdsClock, joinClocks, NO_CLOCK, withEntry } from '../../protocols/vector-clock.ts';
import { FAMILIES, type FamilyName } from '../script/families.ts';
import { type KnownUpdate, knownUpdates, knows, type Script } from '../script/known-updates.ts';
import { playScript } from '../script/play-script.ts';
import type { Step } from '../script/steps.ts';
import { type CataloguedType, DATA_TYPES } from './catalogue.ts';
import { type Known, replicaOf, updateOf, type ValueNumbers, valueNumbers } from './replica-of.ts';
import type { ReplicatedType } from './replicated-type.ts';

const NODES = ['A', 'B', 'C'];

/** Updates of few elements by three nodes, so that they meet, and merges. */
const scriptOf = (family: FamilyName): fc.Arbitrary<Script> =>
  fc.array(fc.tuple(fc.nat(2), fc.nat(4), fc.nat(2), fc.nat(6)), { minLength: 6, maxLength: 24 }).map((moves) =>
    knownUpdates(
      moves.map(([node, kind, choice, place], index): Step => {
        const id = `e${index + 1}`;
        const at = NODES[index < 3 ? index : node] ?? '';
        if (index >= 3 && kind <= 1) return { id, node: at, action: 'merge', peer: NODES[choice] ?? '' };
        const { actions } = FAMILIES[family];
        const action = actions[kind === 4 ? actions.length - 1 : 0] ?? 'write';
        const value =
          family === 'counter' ? choice + 1 : family === 'text' ? String.fromCharCode(97 + index) : `x${choice}`;
        return { id, node: at, action, value, key: `k${choice}`, ...(place < 5 ? { index: place } : {}) };
      }),
    ),
  );

const numbersFor = ({ updates }: Script): ValueNumbers =>
  valueNumbers(updates.flatMap(({ value = null, key = '' }) => [value, key]));

type AnyType = ReplicatedType<unknown, unknown>;

describe.each(Object.entries(DATA_TYPES))('%s', (_, { family, type: catalogued }) => {
  const type = catalogued as unknown as AnyType;

  test('merging is commutative, associative and idempotent', () => {
    fc.assert(
      fc.property(scriptOf(family), (script) => {
        const [a, b, c] = statesOf(script, type) as [Known<unknown>, Known<unknown>, Known<unknown>];
        const merge = (one: Known<unknown>, other: Known<unknown>): Known<unknown> => ({
          state: type.merge(one.state, other.state, one.clock, other.clock),
          clock: joinClocks(one.clock, other.clock),
        });
        expect(merge(a, b)).toEqual(merge(b, a));
        expect(merge(merge(a, b), c)).toEqual(merge(a, merge(b, c)));
        expect(merge(merge(a, b), b)).toEqual(merge(a, b));
      }),
      { seed: 1, numRuns: 50 },
    );
  });

  test('effects in any causal order, whatever comes twice, give what merging states gives', () => {
    fc.assert(
      fc.property(scriptOf(family), fc.infiniteStream(fc.nat(999)), (script, draws) => {
        const values = numbersFor(script);
        const { merged, converges } = playScript(script, () => replicaOf(type, values) as never);
        expect(converges).toBe(true);
        expect(type.read(delivered(effectsOf(script, type, values), type, draws), values.list)).toEqual(merged);
      }),
      { seed: 2, numRuns: 50 },
    );
  });
});

function statesOf(script: Script, type: AnyType): Known<unknown>[] {
  const values = numbersFor(script);
  const replicas = NODES.map(() => replicaOf(type, values));
  for (const move of script.moves) {
    if (move.kind === 'update') replicas[move.update.number]?.update(move.update);
    else replicas[move.into]?.merge(replicas[move.from]?.snapshot() as Known<unknown>);
  }
  return replicas.map((replica) => replica.snapshot());
}

interface Delivery {
  readonly update: KnownUpdate;
  readonly effect: unknown;
}

/** What each maker sent: its replica has whatever it knew, by effects alone. */
function effectsOf({ updates }: Script, type: AnyType, values: ValueNumbers): Delivery[] {
  const deliveries: Delivery[] = [];
  for (const update of updates) {
    const known = deliveries.filter((earlier) => knows(update, earlier.update));
    const state = known.reduce((all, each) => applied(all, each, type, values), type.empty);
    const isOffered = type.actions.includes(update.action);
    deliveries.push({ update, effect: isOffered ? type.prepare(state, updateOf(update, values)) : undefined });
  }
  return deliveries;
}

function applied(state: unknown, { update, effect }: Delivery, type: AnyType, values: ValueNumbers): unknown {
  return effect === undefined ? state : type.apply(state, effect, updateOf(update, values));
}

/** Drawn from all that is under way, again and again: early ones wait, repeated ones are dropped. */
function delivered(deliveries: readonly Delivery[], type: AnyType, draws: Iterator<number>): unknown {
  let state = type.empty;
  let clock: Clock = NO_CLOCK;
  const total = deliveries.length;
  for (let count = 0; count < total; ) {
    const delivery = deliveries[(draws.next().value as number) % total] as Delivery;
    const { number, ordinal, context } = delivery.update;
    if ((clock[number] ?? 0) !== ordinal - 1 || !holdsClock(clock, context)) continue;
    state = applied(state, delivery, type, valueNumbers([]));
    clock = withEntry(clock, number, ordinal);
    count += 1;
  }
  return state;
}

const inOrder = (values: readonly (Json | undefined)[]): Json[] =>
  [...new Set(values.map((value) => value ?? null))].sort((one, other) =>
    canonicalJson(one) < canonicalJson(other) ? -1 : 1,
  );

/** Updates that no other one knew among those that `ends` them. */
function standing(
  updates: readonly KnownUpdate[],
  ends: (later: KnownUpdate, earlier: KnownUpdate) => boolean,
): KnownUpdate[] {
  return updates.filter((update) => !updates.some((other) => knows(other, update) && ends(other, update)));
}

const additions = (updates: readonly KnownUpdate[]): KnownUpdate[] => updates.filter(({ action }) => action === 'add');
const sameValue = (one: KnownUpdate, other: KnownUpdate): boolean => one.value === other.value;
const observedRemove = (updates: readonly KnownUpdate[]): Json =>
  inOrder(
    additions(standing(updates, (later, earlier) => later.action === 'remove' && sameValue(later, earlier))).map(
      ({ value }) => value,
    ),
  );
const sumOf = (updates: readonly KnownUpdate[], action: string): number =>
  updates.reduce((sum, update) => sum + (update.action === action ? Number(update.value) : 0), 0);

/** The final contents, derived only from who knew what. */
const BY_DEFINITION: Readonly<Record<string, (updates: readonly KnownUpdate[]) => Json>> = {
  or_set: observedRemove,
  or_set_with_tombstones: observedRemove,
  two_phase_set: (updates) => {
    const removed = updates.filter(
      (update) =>
        update.action === 'remove' &&
        additions(updates).some((other) => sameValue(other, update) && knows(update, other)),
    );
    return inOrder(
      additions(updates)
        .filter((update) => !removed.some((other) => sameValue(other, update)))
        .map(({ value }) => value),
    );
  },
  lww_element_set: (updates) => {
    const last = (value: Json | undefined): KnownUpdate | undefined =>
      updates
        .filter((update) => update.value === value)
        .reduce((one, other) => (other.stampMs > one.stampMs ? other : one));
    return inOrder(updates.map(({ value }) => value).filter((value) => last(value)?.action === 'add'));
  },
  g_set: (updates) => inOrder(additions(updates).map(({ value }) => value)),
  g_counter: (updates) => sumOf(updates, 'increment'),
  pn_counter: (updates) => sumOf(updates, 'increment') - sumOf(updates, 'decrement'),
  mv_register: (updates) => {
    const values = inOrder(standing(updates, () => true).map(({ value }) => value));
    return values.length > 1 ? values : (values[0] ?? null);
  },
  or_map: (updates) => {
    const fields = standing(updates, (later, earlier) => later.key === earlier.key).filter(
      ({ action }) => action === 'set',
    );
    const keys = inOrder(fields.map(({ key }) => key)) as string[];
    return Object.fromEntries(
      keys.map((key) => {
        const values = inOrder(fields.filter((field) => field.key === key).map(({ value }) => value));
        return [key, values.length > 1 ? values : (values[0] ?? null)];
      }),
    );
  },
};

test.each(Object.keys(BY_DEFINITION))('%s shows what its definition says', (name) => {
  const { family, type } = DATA_TYPES[name] as CataloguedType;
  fc.assert(
    fc.property(scriptOf(family), (script) => {
      const { merged } = playScript(script, () => replicaOf(type, numbersFor(script)) as never);
      expect(merged).toEqual(BY_DEFINITION[name]?.(script.updates));
    }),
    { seed: 3, numRuns: 100 },
  );
});
