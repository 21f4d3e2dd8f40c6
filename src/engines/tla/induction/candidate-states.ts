/**
 * Generates the candidate states of an invariant. Conjuncts such as x \in S, x \subseteq S and x = e give the values of
 * each variable, in whatever order they are written. Variables are assigned one at a time, and a conjunct is tested as
 * soon as its variables have values, which prunes the enumeration. The caller tests the complete invariant.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { bodyOf, type Part, partOf, predicateConjuncts } from '../check/formula-parts.ts';
import type { Model } from '../check/model.ts';
import { testOf } from '../check/properties.ts';
import { variableOf } from '../compile/aliases.ts';
import type { Test } from '../compile/machine.ts';
import type { Variable } from '../syntax/syntax-tree.ts';
import { WORK_PER_STEP } from '../values/meter.ts';
import { evaluationError, ValueError } from '../values/value-error.ts';
import { type Bound, boundsIn, integerConstantsIn } from './bounds.ts';
import {
  compilePart,
  compileSpace,
  evaluateAll,
  listSpace,
  productSize,
  type SpaceContext,
  smallest,
  subsetSpace,
  unionSpace,
  type ValueSpace,
} from './value-space.ts';

interface BoundedContext extends SpaceContext {
  /** The bounds on all variables. */
  readonly bounds: readonly Bound[];
}

/** The assignment of one variable. */
interface Level {
  readonly position: number;
  readonly space: () => ValueSpace;
  /** Whether the space depends on the variables of earlier levels. */
  readonly isDependent: boolean;
  /** The conjuncts that can be tested from this level on. */
  readonly tests: Test[];
}

/** Candidates are written to the model's `next` slots, where state predicates read them. */
export class CandidateStates {
  /** The number of assignments before pruning. It is an estimate if the values of a variable depend on another. */
  readonly size: number;
  private readonly model: Model;
  private readonly levels: readonly Level[];

  /** `example` satisfies the invariant. Throws a `ValueError` if no conjunct gives the values of a variable. */
  constructor(model: Model, invariant: Part, example: Int32Array) {
    const { machine, successor: scope, next, behavior } = model;
    const predicates = [invariant, ...model.specification.checked.constraints.map(partOf)];
    const constants = integerConstantsIn(
      machine,
      [...predicates, ...(behavior === undefined ? [] : [behavior.next])],
      scope,
    );
    const bounds = predicates.flatMap((each) => boundsIn(machine, each, scope));
    const conjuncts = predicateConjuncts(machine, invariant, scope);
    machine.slots.set(example, next);
    this.model = model;
    this.levels = levelsOf({ machine, scope, constants, bounds }, invariant, conjuncts, next);
    this.size = productSize(this.levels.map(({ space }) => space()));
    for (const conjunct of conjuncts) {
      const { code, reads } = machine.trackReads(() => testOf(machine, conjunct, scope));
      const last = this.levels.findLastIndex(({ position }) => reads.has(next + position));
      const isPure = [...reads].every((slot) => slot >= 0);
      if (isPure && last < this.levels.length - 1) this.levels[last]?.tests.push(code);
    }
  }

  /** Stops and returns true when `visit` does. `visit` may overwrite the `next` slots. */
  some(visit: () => boolean): boolean {
    const { machine, next } = this.model;
    const state = new Int32Array(this.levels.length);
    const from = (index: number): boolean => {
      const level = this.levels[index];
      if (level === undefined) return visit();
      return level.space().some((value) => {
        machine.store.meter.spend(WORK_PER_STEP);
        state[level.position] = value;
        machine.slots.set(state, next);
        return this.passes(level) && from(index + 1);
      });
    };
    return from(0);
  }

  /** Draws a random state, or changes a few variables of `base`. Returns false if the state is pruned. */
  draw(rng: Prng, base: Int32Array | undefined): boolean {
    const { levels } = this;
    const { machine, next } = this.model;
    machine.store.meter.spend(WORK_PER_STEP);
    const changed = Array.from({ length: levels.length === 0 ? 0 : 1 + rng.nextInt(3) }, () =>
      rng.nextInt(levels.length),
    );
    return levels.every((level, index) => {
      const space = level.space();
      if (space.size === 0) return false;
      // The value of a dependent variable may not be in its new space.
      const isKept = base !== undefined && (!level.isDependent || (space.size > 1 && rng.nextInt(2) === 0));
      let value = isKept ? (base[level.position] as number) : space.sample(rng);
      for (const each of changed) if (each === index) value = space.mutate(value, rng);
      machine.slots[next + level.position] = value;
      return this.passes(level);
    });
  }

  private passes({ tests }: Level): boolean {
    const { store } = this.model.machine;
    const { depth } = store;
    try {
      return tests.every((holds) => holds());
    } catch (error) {
      // A conjunct may have no value unless an earlier one is true. The complete invariant then decides.
      evaluationError(error);
      store.depth = depth;
      return true;
    }
  }
}

/** Orders the variables so that the space of each one depends only on earlier ones. Constant spaces are preferred. */
function levelsOf(context: BoundedContext, invariant: Part, conjuncts: readonly Part[], first: number): Level[] {
  const { machine } = context;
  const open = machine.variables.map((variable, position) => ({
    position,
    options: conjuncts.flatMap((conjunct) => {
      const { code, reads } = machine.trackReads(() => spaceIn(context, conjunct, variable));
      return code === undefined ? [] : [{ code, reads: [...reads] }];
    }),
  }));
  const levels: Level[] = [];
  const unassigned = (): typeof open =>
    open.filter(({ position }) => levels.every((each) => each.position !== position));
  for (const { position, options } of open) {
    const constants = options.filter(({ reads }) => reads.length === 0).map(({ code }) => code);
    if (constants.length === 0) continue;
    const space = smallest(evaluateAll(constants));
    levels.push({ position, space: () => space, isDependent: false, tests: [] });
  }
  while (levels.length < open.length) {
    const isAssigned = (slot: number): boolean => levels.some(({ position }) => first + position === slot);
    const [level] = unassigned().flatMap(({ position, options }) =>
      options.filter(({ reads }) => reads.every(isAssigned)).map(({ code }) => ({ position, space: code })),
    );
    if (level === undefined) {
      const names = unassigned().map(({ position }) => machine.variables[position]?.name);
      throw new ValueError(
        `the inductive invariant does not say which values ${names.join(', ')} can have`,
        invariant.expression.at,
        `Add a conjunct such as ${names[0]} \\in S or ${names[0]} \\subseteq S for every variable, e.g. TypeOK /\\ Inv.`,
      );
    }
    levels.push({ ...level, isDependent: true, tests: [] });
  }
  return levels;
}

/** A superset of the values of `variable` that satisfy `part`, if its form gives one. */
function spaceIn(context: BoundedContext, part: Part, variable: Variable): (() => ValueSpace) | undefined {
  const { machine, scope } = context;
  const body = bodyOf(machine, part, scope);
  const { expression, names } = body;
  if (expression.kind === 'and') {
    for (const item of expression.items) {
      const space = spaceIn(context, { ...body, expression: item }, variable);
      if (space !== undefined) return space;
    }
    return undefined;
  }
  if (expression.kind === 'or') {
    const spaces = expression.items.map((item) => spaceIn(context, { ...body, expression: item }, variable));
    return spaces.every((space) => space !== undefined) ? () => unionSpace(evaluateAll(spaces)) : undefined;
  }
  if (expression.kind !== 'binary' || variableOf({ expression: expression.left, names }, undefined) !== variable)
    return undefined;
  const right = { ...body, expression: expression.right };
  if (expression.operator === '=') {
    const value = compilePart(context, right);
    return () => listSpace([value()]);
  }
  if (expression.operator !== '\\in' && expression.operator !== '\\subseteq') return undefined;
  if (expression.operator === '\\in')
    return compileSpace(
      context,
      right,
      context.bounds.filter(({ subject }) => subject === variable),
    );
  const elements = compileSpace(context, right);
  return () => subsetSpace(context, elements());
}
