/**
 * Enumerates and samples the elements of a set from the structure of its expression, so that [Node -> SUBSET Message] is
 * never built. The space of a large filtered set, intersection or difference is a superset, and `mutate` may leave the
 * space, so the caller must test each value.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { bodyOf, type Part } from '../check/formula-parts.ts';
import { bindVariables } from '../compile/binders.ts';
import { integer } from '../compile/built-in-call.ts';
import { sortedFields } from '../compile/function-value.ts';
import type { Evaluate, Machine, Scope } from '../compile/machine.ts';
import { withLazySlots } from '../compile/references.ts';
import { childrenOf } from '../syntax/children.ts';
import { operatorOf } from '../syntax/nodes.ts';
import type { Expression, ExpressionOf } from '../syntax/syntax-tree.ts';
import { domainOf, isFunction } from '../values/functions.ts';
import { partAt } from '../values/order.ts';
import { requireFinite } from '../values/sets.ts';
import { ValueError } from '../values/value-error.ts';
import { INFINITE, KIND, type ValueStore } from '../values/value-store.ts';
import { type Bound, boundsAt, boundsIn, constantOf, rangeOf } from './bounds.ts';

export interface ValueSpace {
  /** An upper bound, which may be infinite. */
  readonly size: number;
  /** Whether a `Bound` has removed values from the space or from a part of it. */
  readonly isBounded?: boolean | undefined;
  /** Stops and returns true when `visit` does. A value may be visited twice. */
  some(visit: (value: number) => boolean): boolean;
  /** Requires a nonempty space. */
  sample(rng: Prng): number;
  /** A value that differs from `value` in one part. */
  mutate(value: number, rng: Prng): number;
}

export interface SpaceContext {
  readonly machine: Machine;
  readonly scope: Scope;
  /** The integer constants of the specification. Sampled integers and lengths include their neighbors. */
  readonly constants: readonly number[];
}

/** A smaller union or filtered set is evaluated, which makes its size exact. */
const EVALUATED_SIZE_MAX = 100_000;
/** Most sampled sets and sequences have fewer than 2^6 elements, and sampled integers are mostly below 2^6. */
const MAGNITUDE_BITS = 6;
/** Larger constants are not tried as lengths. */
const SAMPLED_LENGTH_MAX = 10_000;
/** The enumeration recurses once per element. */
const ENUMERATED_LENGTH_MAX = 500;
/** Random jumps stay below this or the largest constant, so that they rarely cause an overflow. */
const JUMP_MAGNITUDE = 1024;

/** The returned function evaluates the space in the current state. */
export function compileSpace(context: SpaceContext, part: Part, bounds: readonly Bound[] = []): () => ValueSpace {
  const { machine, scope } = context;
  const { store } = machine;
  const body = bodyOf(machine, part, scope);
  const { expression } = body;
  const spaceOf = (each: Expression, within: readonly Bound[] = []): (() => ValueSpace) =>
    compileSpace(context, { ...body, expression: each }, within);
  const whole = compilePart(context, body);
  const evaluated = (): ValueSpace => spaceOfValue(context, whole(), bounds);
  // A set that only the bounds make small cannot be evaluated.
  const exact = (superset: ValueSpace): ValueSpace =>
    superset.size <= EVALUATED_SIZE_MAX && superset.isBounded !== true ? evaluated() : superset;
  switch (expression.kind) {
    case 'function-set': {
      const domain = compilePart(context, { ...body, expression: expression.domain });
      const range = spaceOf(
        expression.range,
        boundsAt(bounds, constantOf(machine, { ...body, expression: expression.domain }, scope)),
      );
      return () => {
        const inputs = requireFinite(store, domain());
        return functionSpace(store, inputs, new Array<ValueSpace>(store.sizeOf(inputs)).fill(range()));
      };
    }
    case 'record-set': {
      // Substitution can make fields share a node, so each field gets a copy that identifies it.
      const fields = expression.fields.map(({ name, value }) => ({ name, value: { ...value } }));
      const { domain, values } = sortedFields(machine, fields, (set) =>
        spaceOf(set, boundsAt(bounds, fields.find(({ value }) => value === set)?.name)),
      );
      return () => functionSpace(store, domain, evaluateAll(values));
    }
    case 'product': {
      const sets = expression.sets.map((set) => spaceOf(set));
      return () => functionSpace(store, store.interval(1, sets.length), evaluateAll(sets));
    }
    case 'filter': {
      const superset = spaceOf(expression.binder.set, [...bounds, ...filterBounds(context, body, expression)]);
      return () => exact(superset());
    }
    case 'unary': {
      if (expression.operator !== 'SUBSET') return evaluated;
      const elements = spaceOf(expression.operand);
      return () => subsetSpace(context, elements());
    }
    case 'binary': {
      const { operator } = expression;
      const left = spaceOf(expression.left, bounds);
      if (operator === '\\') return () => exact(left());
      const right = spaceOf(expression.right, bounds);
      if (operator === '\\cup') return () => exact(unionSpace([left(), right()]));
      return operator === '\\cap' ? () => exact(smallest([left(), right()])) : evaluated;
    }
    default:
      return builtInSpace(context, body, bounds) ?? evaluated;
  }
}

function filterBounds(
  { machine, scope }: SpaceContext,
  part: Part,
  { binder, condition }: ExpressionOf<'filter'>,
): Bound[] {
  const { names } = bindVariables(machine, binder.variables, { ...scope, names: part.names }).scope;
  const bounds = binder.isTuple ? [] : boundsIn(machine, { ...part, expression: condition, names }, scope);
  return bounds.filter(({ subject }) => subject === binder.variables[0]);
}

/** The space of Seq(S) or a .. b. */
function builtInSpace(context: SpaceContext, part: Part, bounds: readonly Bound[]): (() => ValueSpace) | undefined {
  const { store } = context.machine;
  const operator = operatorOf(part.expression);
  const [first, second] = childrenOf(part.expression).map((expression) => ({ ...part, expression })) as [Part, Part];
  if (operator === 'Seq') {
    const elements = compileSpace(context, first);
    return () => sequenceSpace(context, elements(), rangeOf(bounds, true).max);
  }
  if (operator !== '..') return undefined;
  const from = compilePart(context, first);
  const to = compilePart(context, second);
  return () => integerSpace(context, integer(store, from()), integer(store, to()), bounds);
}

export function compilePart({ machine, scope }: SpaceContext, { expression, names, lazySlots }: Part): Evaluate {
  return withLazySlots(machine, lazySlots, machine.compileValue(expression, { ...scope, names }));
}

export function evaluateAll(spaces: readonly (() => ValueSpace)[]): ValueSpace[] {
  return spaces.map((space) => space());
}

export function smallest(spaces: readonly ValueSpace[]): ValueSpace {
  return spaces.reduce((a, b) => (b.size < a.size ? b : a));
}

/** The number of ways to choose one value from each space. */
export function productSize(spaces: readonly ValueSpace[]): number {
  return spaces.some(({ size }) => size === 0) ? 0 : spaces.reduce((product, { size }) => product * size, 1);
}

function spaceOfValue(context: SpaceContext, set: number, bounds: readonly Bound[]): ValueSpace {
  const { store } = context.machine;
  const tag = store.isKind(set, KIND.infinite) ? store.item(set, 0) : undefined;
  if (tag === INFINITE.naturals || tag === INFINITE.integers)
    return integerSpace(
      context,
      tag === INFINITE.integers ? Number.NEGATIVE_INFINITY : 0,
      Number.POSITIVE_INFINITY,
      bounds,
    );
  return listSpace(itemsOf(store, requireFinite(store, set)));
}

export function listSpace(values: readonly number[]): ValueSpace {
  const sample = (rng: Prng): number => pick(values, rng);
  return { size: values.length, some: (visit) => values.some(visit), sample, mutate: (_, rng) => sample(rng) };
}

function integerSpace(
  { machine: { store }, constants }: SpaceContext,
  from: number,
  to: number,
  bounds: readonly Bound[],
): ValueSpace {
  const range = rangeOf(bounds, false);
  const min = Math.max(from, range.min);
  const max = Math.min(to, range.max);
  const size = Math.max(0, max - min + 1);
  const isSmall = size <= 2 ** MAGNITUDE_BITS;
  const landmarks = [...constants, min, max].filter(Number.isFinite);
  const jumpMax = Math.max(JUMP_MAGNITUDE, ...landmarks.map(Math.abs));
  const near = (value: number, rng: Prng): number =>
    store.integer(Math.min(max, 2 ** 31 - 1, Math.max(min, -(2 ** 31), value + rng.nextInt(3) - 1)));
  const sample = (rng: Prng): number => {
    if (isSmall) return store.integer(min + rng.nextInt(size));
    const magnitude = landmarks.length > 0 && rng.nextInt(3) === 0 ? pick(landmarks, rng) : smallNumber(rng);
    return near(min < 0 && rng.nextInt(3) === 0 ? -magnitude : magnitude, rng);
  };
  const mutate = (value: number, rng: Prng): number => {
    if (isSmall || !store.isInteger(value) || rng.nextInt(4) === 0) return sample(rng);
    const before = store.integerOf(value);
    // Jumps of every magnitude approach a boundary that is not a constant, as in 3 * x < 1000.
    const jump = rng.nextInt(2 ** rng.nextInt(Math.ceil(Math.log2(jumpMax)))) * (rng.nextInt(3) - 1);
    return near(Math.abs(before + jump) <= jumpMax ? before + jump : before, rng);
  };
  const some: ValueSpace['some'] = (visit) => {
    for (let each = min; each <= max; each++) if (visit(store.integer(each))) return true;
    return false;
  };
  return { size, isBounded: min > from || max < to, some: Number.isFinite(size) ? some : failInfinite, sample, mutate };
}

/** Functions, records and tuples: `parts` has the space of the value for each element of `domain`. */
function functionSpace(store: ValueStore, domain: number, parts: readonly ValueSpace[]): ValueSpace {
  const build = (values: readonly number[]): number => {
    for (const value of values) store.push(value);
    return store.functionOn(domain, values.length);
  };
  const sample = (rng: Prng): number => build(parts.map((part) => part.sample(rng)));
  return {
    size: productSize(parts),
    isBounded: parts.some(({ isBounded }) => isBounded === true),
    some: (visit) => {
      const values: number[] = [];
      const from = (index: number): boolean =>
        parts[index]?.some((value) => {
          values[index] = value;
          return from(index + 1);
        }) ?? visit(build(values));
      return from(0);
    },
    sample,
    mutate: (value, rng) => {
      if (parts.length === 0 || !isFunction(store, value) || domainOf(store, value) !== domain) return sample(rng);
      const index = rng.nextInt(parts.length);
      return store.replaced(value, index, (parts[index] as ValueSpace).mutate(partAt(store, value, index), rng));
    },
  };
}

export function subsetSpace(context: SpaceContext, elements: ValueSpace): ValueSpace {
  const { store } = context.machine;
  const build = (values: readonly number[]): number => {
    for (const value of values) store.push(value);
    return store.set(values.length);
  };
  return {
    size: 2 ** elements.size,
    isBounded: elements.isBounded,
    some: (visit) => {
      const all: number[] = [];
      elements.some((value) => all.push(value) < 0);
      const from = (index: number, chosen: readonly number[]): boolean =>
        index < 0
          ? visit(build(chosen))
          : from(index - 1, chosen) || from(index - 1, [...chosen, all[index] as number]);
      return from(all.length - 1, []);
    },
    ...collectionSampler(context, KIND.set, elements, build),
  };
}

function sequenceSpace(context: SpaceContext, elements: ValueSpace, lengthMax: number): ValueSpace {
  const { store } = context.machine;
  if (elements.size === 0) return listSpace([store.EMPTY_TUPLE]);
  const build = (values: readonly number[]): number => {
    for (const value of values) store.push(value);
    return store.tuple(values.length);
  };
  const sampler = collectionSampler(context, KIND.tuple, elements, (values) => build(values.slice(0, lengthMax)));
  if (lengthMax > ENUMERATED_LENGTH_MAX) return { size: Number.POSITIVE_INFINITY, some: failInfinite, ...sampler };
  const byLength = Array.from({ length: lengthMax + 1 }, (_, length) =>
    functionSpace(store, store.interval(1, length), new Array<ValueSpace>(length).fill(elements)),
  );
  return { ...unionSpace(byLength), isBounded: true, ...sampler };
}

/** Samples sets or sequences. A mutation adds, removes or changes one element. */
function collectionSampler(
  { machine: { store }, constants }: SpaceContext,
  kind: number,
  elements: ValueSpace,
  build: (values: readonly number[]) => number,
): Pick<ValueSpace, 'sample' | 'mutate'> {
  const lengths = constants.filter((each) => each >= 2 ** (MAGNITUDE_BITS - 1) && each <= SAMPLED_LENGTH_MAX);
  const lengthOf = (rng: Prng): number => {
    const length = lengths.length === 0 ? 0 : pick(lengths, rng);
    // The probability is inverse to the length, which keeps the expected cost constant.
    return length > 0 && rng.nextInt(length) < 4 ? length + rng.nextInt(3) - 1 : smallNumber(rng);
  };
  const sample = (rng: Prng): number =>
    build(Array.from({ length: elements.size === 0 ? 0 : lengthOf(rng) }, () => elements.sample(rng)));
  const mutate = (value: number, rng: Prng): number => {
    if (elements.size === 0 || !store.isKind(value, kind)) return sample(rng);
    const items = itemsOf(store, value);
    const change = items.length === 0 ? 0 : rng.nextInt(3);
    if (change === 0) return build([...items, elements.sample(rng)]);
    const index = rng.nextInt(items.length);
    return build(
      change === 1 ? items.toSpliced(index, 1) : items.with(index, elements.mutate(items[index] as number, rng)),
    );
  };
  return { sample, mutate };
}

export function unionSpace(spaces: readonly ValueSpace[]): ValueSpace {
  const nonempty = spaces.filter(({ size }) => size > 0);
  return {
    size: nonempty.reduce((sum, { size }) => sum + size, 0),
    isBounded: spaces.some(({ isBounded }) => isBounded === true),
    some: (visit) => nonempty.some((space) => space.some(visit)),
    sample: (rng) => pick(nonempty, rng).sample(rng),
    mutate: (value, rng) => pick(nonempty, rng).mutate(value, rng),
  };
}

function failInfinite(): never {
  throw new ValueError('the values of a variable cannot be enumerated because their set is infinite');
}

function itemsOf(store: ValueStore, collection: number): number[] {
  return Array.from({ length: store.sizeOf(collection) }, (_, index) => store.item(collection, index));
}

/** The number of bits is uniform, so small numbers are the most likely. */
function smallNumber(rng: Prng): number {
  return rng.nextInt(2 ** rng.nextInt(MAGNITUDE_BITS + 1));
}

export function pick<Item>(items: readonly Item[], rng: Prng): Item {
  return items[rng.nextInt(items.length)] as Item;
}
