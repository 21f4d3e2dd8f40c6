/**
 * Explains why no step from a state matches a line. The action is compiled again with every conjunct observed. Of all
 * the ways to satisfy it, the one that came furthest is reported: the logged state, a conjunct, or the arguments.
 */
import type { Part } from '../check/formula-parts.ts';
import type { Model } from '../check/model.ts';
import type { Generate } from '../compile/actions.ts';
import type { Evaluate, Machine, Scope } from '../compile/machine.ts';
import { ACTION, levelOf } from '../names/levels.ts';
import { childrenOf } from '../syntax/children.ts';
import type { Span } from '../syntax/source.ts';
import type { Expression } from '../syntax/syntax-tree.ts';
import { renderValue } from '../values/render-value.ts';
import { NO_VALUE } from '../values/value-store.ts';
import { type CallHooks, compileCalls, valueOrNone } from './action-calls.ts';
import { expressionText } from './expression-text.ts';
import {
  argumentIndex,
  fieldsBesideUnknown,
  hasWrongType,
  isObserved,
  type Observation,
  valueAtPath,
} from './match-value.ts';

/** The step that a log line describes, with its names resolved. */
export interface Expectation {
  readonly action: string | undefined;
  readonly args: readonly Observation[];
  readonly state: readonly Observation[];
}

export type Reason = FalseConjunct | Mismatch;

export interface FalseConjunct {
  readonly kind: 'conjunct';
  readonly at: Span;
  readonly text: string;
  /** The values of its operands and names, by source text. */
  readonly values: Readonly<Record<string, string>>;
}

export interface Mismatch {
  readonly kind: 'argument' | 'state';
  readonly observation: Observation;
  /** The first few values that the specification allows. Empty if the path does not exist. */
  readonly possible: string[];
  /** Whether the JSON type of the logged value fits none of them. */
  hasWrongType: boolean;
  /** The fields of the record, if the path has a field that occurs nowhere in the specification. */
  readonly existingFields: readonly string[] | undefined;
}

const VALUE_LENGTH_MAX = 300;
const VALUES_MAX = 8;
/** A higher stage is closer to a match. Within a stage, the number of satisfied conjuncts or fields decides. */
const STAGE = { beforeCall: 0, argument: 1e6, conjunct: 2e6, state: 3e6 } as const;

export class StepExplainer {
  private readonly model: Model;
  private readonly next: Part;
  private readonly compiled = new Map<string | undefined, Generate>();
  private expected: Expectation = { action: undefined, args: [], state: [] };
  private best: { readonly rank: number; readonly reason: Reason } | undefined;
  private satisfied = 0;
  /** The rank of a false conjunct while the arguments are still being tested; undefined afterward. */
  private callRank: number | undefined;
  /** A false guard in front of the call. It only matters if the call then has the logged arguments. */
  private falseGuard: FalseConjunct | undefined;

  constructor(model: Model, next: Part) {
    this.model = model;
    this.next = next;
  }

  /** Undefined if no conjunct is false and no field differs, as when the call is in a branch that is not taken. */
  explain(states: readonly Int32Array[], expected: Expectation): Reason | undefined {
    const { machine, current } = this.model;
    const { action } = expected;
    const generate = this.compiled.get(action) ?? compileCalls(this.model, this.next, action, this.hooks());
    this.compiled.set(action, generate);
    this.expected = expected;
    this.best = undefined;
    for (const state of states) {
      machine.slots.set(state, current);
      this.satisfied = 0;
      this.callRank = action === undefined ? undefined : STAGE.beforeCall;
      this.falseGuard = undefined;
      if (action === undefined) this.compare('state', expected.state, ({ index }) => state[index] as number);
      generate();
    }
    return this.reason;
  }

  private get reason(): Reason | undefined {
    return this.best?.reason;
  }

  private hooks(): CallHooks {
    const { machine, next } = this.model;
    return {
      call: (values, body, isLast, parameters) => () => {
        const indexOf = (observation: Observation): number => argumentIndex(observation, parameters);
        if (this.expected.args.some((each) => indexOf(each) < 0)) return false;
        const args = this.expected.args.filter((each) => indexOf(each) < values.length);
        if (!this.compare('argument', args, (each) => valueOrNone(machine, values[indexOf(each)] as Evaluate)))
          return false;
        const { falseGuard, callRank } = this;
        if (falseGuard !== undefined) return this.record(STAGE.conjunct, () => falseGuard);
        // An empty leading \E ranks between the arguments that matched and the next one.
        this.callRank = isLast ? undefined : STAGE.argument + args.length - 0.5;
        body();
        this.callRank = callRank;
        return false;
      },
      step: () => {
        this.compare('state', this.expected.state, ({ index }) => machine.slots[next + index] as number);
        return false;
      },
      conjunct: ({ expression, scope, isBeforeCall }, compile, then) => {
        const describe = describer(machine, expression, scope);
        let continuations = 0;
        let rest: Generate | undefined;
        const generate = compile((inner) => {
          const continuation = then(inner);
          rest = continuation;
          return () => {
            continuations += 1;
            this.satisfied += 1;
            continuation();
            this.satisfied -= 1;
            return false;
          };
        });
        const isOuterGuard = isBeforeCall && levelOf(expression) < ACTION;
        return () => {
          const before = continuations;
          generate();
          if (continuations > before) return false;
          if (isOuterGuard && rest !== undefined) this.skipGuard(describe, rest);
          return this.record(this.callRank ?? STAGE.conjunct + this.satisfied, describe);
        };
      },
    };
  }

  /** Continues past a false guard, to learn the arguments of the call behind it. What follows may have no value. */
  private skipGuard(describe: () => FalseConjunct, rest: Generate): void {
    const { falseGuard, satisfied } = this;
    this.falseGuard ??= describe();
    valueOrNone(this.model.machine, () => Number(rest()));
    this.falseGuard = falseGuard;
    this.satisfied = satisfied;
  }

  private record(rank: number, reason: () => Reason): false {
    if (this.best === undefined || rank > this.best.rank) this.best = { rank, reason: reason() };
    return false;
  }

  /** Whether all observations match. Otherwise records the first that does not. */
  private compare(
    kind: Mismatch['kind'],
    observations: readonly Observation[],
    rootOf: (observation: Observation) => number,
  ): boolean {
    const { machine, specification } = this.model;
    const { store } = machine;
    for (const [matched, observation] of observations.entries()) {
      const root = rootOf(observation);
      if (root === NO_VALUE) return false;
      if (isObserved(store, observation, root)) continue;
      this.record(STAGE[kind] + matched, () => ({
        kind,
        observation,
        possible: [],
        hasWrongType: false,
        existingFields: fieldsBesideUnknown(store, observation, root, specification.internOrder),
      }));
      const { reason } = this;
      const value = valueAtPath(store, root, observation.path);
      if (reason?.kind !== kind || reason.observation !== observation || value === NO_VALUE) return false;
      const { possible } = reason;
      reason.hasWrongType =
        (possible.length === 0 || reason.hasWrongType) &&
        hasWrongType(store, observation.logged, value, specification.internOrder);
      const text = renderValue(store, value, VALUE_LENGTH_MAX);
      if (possible.length < VALUES_MAX && !possible.includes(text)) possible.push(text);
      return false;
    }
    return true;
  }
}

export function renderState({ store, variables }: Machine, state: Int32Array): Readonly<Record<string, string>> {
  return Object.fromEntries(
    variables.map(({ name }, position) => [name, renderValue(store, state[position] as number, VALUE_LENGTH_MAX)]),
  );
}

/** Compiles the parts of a conjunct whose values show why it is false. */
function describer(machine: Machine, expression: Expression, scope: Scope): () => FalseConjunct {
  const parts = new Map<string, Evaluate>();
  const visit = (part: Expression, isOperand: boolean): void => {
    const isAccess = isAccessPath(part);
    if (isAccess || (isOperand && !LITERALS.has(part.kind))) {
      const text = expressionText(part);
      if (!parts.has(text))
        parts.set(
          text,
          machine.deferErrors(() => machine.compileValue(part, scope)),
        );
    }
    if (isAccess && part.kind === 'apply') for (const each of part.arguments) visit(each, false);
    else if (!isAccess) for (const each of childrenOf(part)) visit(each, false);
  };
  if (expression.kind === 'quantified') for (const { set } of expression.binders) visit(set, true);
  const hasOperands = expression.kind === 'binary' || expression.kind === 'name';
  if (isAccessPath(expression)) visit(expression, false);
  else for (const part of childrenOf(expression)) visit(part, hasOperands);
  return () => {
    const values = [...parts].flatMap(([text, evaluate]) => {
      // A name that is bound inside the conjunct has no value here.
      const value = valueOrNone(machine, evaluate);
      const rendered = value === NO_VALUE ? text : renderValue(machine.store, value, VALUE_LENGTH_MAX);
      return rendered === text ? [] : [[text, rendered] as const];
    });
    return {
      kind: 'conjunct',
      at: expression.at,
      text: expressionText(expression),
      values: Object.fromEntries(values.slice(0, VALUES_MAX)),
    };
  };
}

const LITERALS: ReadonlySet<Expression['kind']> = new Set(['number', 'string', 'boolean', 'lambda']);

/** A name, possibly primed, with any indexes and fields: log'[n].term. */
function isAccessPath(expression: Expression): boolean {
  if (expression.kind === 'apply') return isAccessPath(expression.function);
  if (expression.kind === 'field') return isAccessPath(expression.record);
  if (expression.kind === 'unary') return expression.operator === "'" && isAccessPath(expression.operand);
  return expression.kind === 'name' && expression.arguments.length === 0;
}
