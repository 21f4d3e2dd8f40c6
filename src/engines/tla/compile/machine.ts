/**
 * What compiled expressions work on. Everything that has a value while an expression is evaluated has a slot of its own
 * in one array: the variables of the current and of the next state, bound variables, arguments. So a compiled
 * expression is a closure without arguments, and reading a name is one access.
 *
 * While compiling, the machine notes which slots are read: what reads none is a constant and is evaluated once.
 */
import { invariant } from '../../../kernel/invariant.ts';
import type { Place } from '../syntax/source.ts';
import type { BoundVariable, Declaration, Definition, Expression, Unary, Variable } from '../syntax/syntax-tree.ts';
import { located, WORK_PER_STEP } from '../values/meter.ts';
import { sortOperands } from '../values/order.ts';
import { ValueError } from '../values/value-error.ts';
import { ValueStore } from '../values/value-store.ts';
import type { CallMemory } from './call-memory.ts';

export type Evaluate = () => number;
export type Test = () => boolean;
export type IsMember = (value: number) => boolean;

type Compile<Code> = (machine: Machine, expression: Expression, scope: Scope) => Code;

/** The compiler's mutually recursive entry points. Only compilation calls them; the compiled closures do not. */
export interface Compiler {
  readonly value: Compile<Evaluate>;
  readonly test: Compile<Test>;
  readonly membership: Compile<IsMember>;
}

/** What a name means where it stands; the innermost comes first. */
export interface Names {
  readonly declaration: Declaration;
  readonly binding: Binding;
  readonly outer: Names | undefined;
}

export type Binding =
  /** A bound variable, or an argument that was evaluated. */
  | { readonly kind: 'slot'; readonly slot: number }
  /** An argument or a definition of LET: what it says, where it stands. */
  | ClosedExpression
  /** The same, evaluated when first needed and kept in a slot until the body is entered anew. */
  | (Omit<ClosedExpression, 'kind'> & {
      readonly kind: 'lazy';
      readonly slot: number;
      readonly kept: KeptCode<Evaluate>[];
    })
  /** A definition of LET with parameters: its names mean what they meant there. */
  | DefinitionBinding;

interface DefinitionBinding {
  readonly kind: 'definition';
  /** Set when all definitions of the LET are there: recursive ones name themselves and each other. */
  names: Names | undefined;
}

export interface ClosedExpression {
  readonly kind: 'expression';
  readonly expression: Expression;
  readonly names: Names | undefined;
}

/** Code for a pair of states, named by their first slots. */
export interface KeptCode<Code> {
  readonly current: number;
  readonly next: number;
  readonly code: Code;
  readonly reads: ReadonlySet<number>;
  /** Its share of `Machine.expandedSize` at each use. */
  readonly size: number;
}

/** A recursive operator, compiled once for a pair of states and for what its names mean. */
export interface RecursiveInstance {
  readonly names: Names | undefined;
  readonly operators: readonly Binding[];
  readonly current: number;
  readonly next: number;
  /** Slots of the arguments. */
  readonly parameters: readonly number[];
  /** Slots that a call inside another must leave as they were: from the first to before the last. */
  readonly first: number;
  last: number;
  body: Evaluate | undefined;
  /** Stands for what the body reads as long as that is not known: it is being compiled. */
  readonly unknown: number;
  /** What the body reads besides its arguments. */
  reads: ReadonlySet<number> | undefined;
  memory: CallMemory | undefined;
}

export interface OpenState {
  readonly first: number;
  /** A bit for each variable. */
  readonly assigned: bigint;
  /** An initial state, which has no state before it. */
  readonly isInitial?: true;
  /**
   * Under an ENABLED that came through instances: the slots of their variables, which follow those of the
   * specification's variables and have bits in `assigned` too.
   */
  readonly abstract?: ReadonlyMap<Declaration, number>;
}

export interface Scope {
  readonly names: Names | undefined;
  /** The first slot of the state that variables mean; -1 where only constants are allowed. */
  readonly current: number;
  /** The same for primed variables. */
  readonly next: number;
  /** While successors or initial states are being made: the state that is, and which of its variables have a value. */
  readonly open: OpenState | undefined;
}

/** @ is a name like others. */
export const OLD_VALUE: BoundVariable = {
  kind: 'bound',
  name: '@',
  at: { source: { name: '', text: '' }, start: 0, end: 0 },
};

/** Read by what is not the same each time, or not known yet: so it is not taken for a constant. */
export const CHANGES = -1;
/** Read by a use of a variable that has no value yet. */
export const UNASSIGNED = -2;
/** Read by what cannot be evaluated: its code only says so. */
const FAILED = -3;
/** Less than this by its number: read by a use of a recursive operator that is still being compiled. */
export const RECURSIVE = -10;

const SLOTS = 1 << 18;
/** An estimate for the closures of one compiled expression. */
const BYTES_PER_EXPRESSION = 100;
/** Shared code that stands for more expressions than this is metered. */
const UNMETERED_SIZE_MAX = 4096;

export class Machine {
  readonly store: ValueStore = new ValueStore(sortOperands);
  readonly slots: Int32Array = new Int32Array(SLOTS);
  readonly variables: readonly Variable[];
  readonly compileValue: (expression: Expression, scope: Scope) => Evaluate;
  readonly compileTest: (expression: Expression, scope: Scope) => Test;
  readonly compileMembership: (set: Expression, scope: Scope) => IsMember;
  /** Slots that the code being compiled reads. */
  reads = new Set<number>();
  /** How many equal successors the step being made stands for. */
  weight = 1;
  /** Errors name the innermost expression: costs time, so it is done only when one is to be explained. */
  private isTraced = false;
  /** Code of definitions without parameters, which many places use. */
  readonly keptValues = new Map<Definition, KeptCode<Evaluate>[]>();
  readonly keptTests = new Map<Definition, KeptCode<Test>[]>();
  readonly instances = new Map<Definition, RecursiveInstance[]>();
  /** The same for functions whose ways to be true are counted. */
  readonly countingInstances = new Map<Definition, RecursiveInstance[]>();
  /** One element was drawn where others could have been: what holds, holds for those. */
  isSampled = false;
  /** Where x' = e stands although x' has a value already: it only compares. */
  readonly repeated: { readonly variable: string; readonly at: Place }[] = [];
  /** What TLCSet wrote. */
  readonly registers = new Map<number, number>();
  /** What TLCGet tells of the search, e.g. "level". */
  readonly measures: Record<string, number> & { level: number } = {
    level: 0,
    diameter: 1,
    distinct: 0,
    generated: 0,
    queue: 0,
  };
  /** Recursive operators compiled so far. */
  recursions = 0;
  /** Code that only reads a slot: what uses it can read the slot itself, which saves a call. */
  readonly slotReaders = new WeakMap<Evaluate, number>();
  /** The same for f[a]: the slots of f and of a. */
  readonly appliedSlots = new WeakMap<Evaluate, readonly [number, number]>();
  /** Code that gives the same value each time. */
  readonly constants = new WeakSet<Evaluate>();
  /** Expressions compiled so far, with shared code counted at each use. */
  expandedSize = 0;
  private readonly code = { bytes: 0 };
  private used = 0;

  constructor(variables: readonly Variable[], appearance: readonly string[], compiler: Compiler) {
    this.compileValue = compiler.value.bind(undefined, this);
    this.compileTest = compiler.test.bind(undefined, this);
    this.compileMembership = compiler.membership.bind(undefined, this);
    this.variables = variables;
    this.store.meter.track(this.code);
    for (const name of appearance) this.store.nameNumber(name);
  }

  /** The first of `count` new slots. */
  allocate(count: number): number {
    this.used += count;
    if (this.used > SLOTS) throw new ValueError('the specification is too large: its definitions expand without end');
    return this.used - count;
  }

  get nextSlot(): number {
    return this.used;
  }

  /** From now on, code names the place where something goes wrong. */
  trace(): void {
    this.isTraced = true;
    for (const kept of [this.keptValues, this.keptTests, this.instances, this.countingInstances]) kept.clear();
  }

  /**
   * Compiles, and tells which slots the code reads; they count for what is around it too. What it binds itself has
   * slots that are allocated while it is being compiled: those are its own affair.
   */
  noting<Code>(compile: () => Code): { readonly code: Code; readonly reads: ReadonlySet<number> } {
    // Operators are expanded where they are used, so the code can be exponentially larger than the text.
    this.store.meter.spend(WORK_PER_STEP);
    this.code.bytes += BYTES_PER_EXPRESSION;
    this.expandedSize += 1;
    const outer = this.reads;
    const first = this.used;
    const reads = new Set<number>();
    this.reads = reads;
    try {
      const code = compile();
      for (const slot of reads) if (slot >= first) reads.delete(slot);
      return { code, reads };
    } finally {
      for (const slot of reads) outer.add(slot);
      this.reads = outer;
    }
  }

  /** An expression that cannot be evaluated is an error only where it is evaluated, as in TLC. */
  compiled<Result>(compile: () => () => Result): () => Result {
    try {
      return compile();
    } catch (error) {
      if (!(error instanceof ValueError)) throw error;
      this.reads.add(FAILED);
      return () => {
        throw error;
      };
    }
  }

  /** Adds the place to what goes wrong, the innermost one. */
  traced<Result>(run: () => Result, at: Place): () => Result {
    if (!this.isTraced) return run;
    return () => {
      try {
        return run();
      } catch (error) {
        if (error instanceof ValueError) error.at ??= at;
        throw error;
      }
    };
  }
}

/** What is kept for a definition, to be added to. */
export function listFor<Kept>(lists: Map<Definition, Kept[]>, definition: Definition): Kept[] {
  const list = lists.get(definition) ?? [];
  lists.set(definition, list);
  return list;
}

/**
 * Code for what may be used again for the same pair of states; undefined where it looks at a state that is still being
 * made, since that changes.
 */
export function reusable<Result>(
  machine: Machine,
  kept: KeptCode<() => Result>[],
  scope: Scope,
  compile: () => () => Result,
): (() => Result) | undefined {
  const { current, next, open } = scope;
  const known = kept.find((each) => each.current === current && each.next === next);
  if (known !== undefined) {
    for (const read of known.reads) machine.reads.add(read);
    machine.expandedSize += known.size;
    return known.code;
  }
  const sizeBefore = machine.expandedSize;
  const { code, reads } = machine.noting(compile);
  const abstract = new Set(open?.abstract?.values());
  const isOfOpenState = (read: number): boolean =>
    open !== undefined && ((read >= open.first && read < open.first + machine.variables.length) || abstract.has(read));
  if ([...reads].some((read) => (read < 0 && read !== FAILED) || isOfOpenState(read))) return undefined;
  const size = machine.expandedSize - sizeBefore;
  if (size <= UNMETERED_SIZE_MAX || reads.size === 0) {
    kept.push({ current, next, code, reads, size: reads.size === 0 ? 1 : size });
    return code;
  }
  // Definitions that each use the previous one twice take exponential time without any loop.
  const metered = (): Result => {
    machine.store.meter.spend(UNMETERED_SIZE_MAX);
    return code();
  };
  kept.push({ current, next, code: metered, reads, size: 1 });
  return metered;
}

/** Code that adds its place to a `LimitError`. It costs a call, so it is for code that runs once or contains a loop. */
export function locating<Result>(run: () => Result, at: Place): () => Result {
  return () => {
    try {
      return run();
    } catch (error) {
      throw located(error, at);
    }
  };
}

export function lookUp(names: Names | undefined, declaration: Declaration): Binding | undefined {
  for (let each = names; each !== undefined; each = each.outer)
    if (each.declaration === declaration) return each.binding;
  return undefined;
}

export function withSlot(scope: Scope, declaration: Declaration, slot: number): Scope {
  return { ...scope, names: { declaration, binding: { kind: 'slot', slot }, outer: scope.names } };
}

/** The position of a variable in a state. */
export function positionOf(machine: Machine, variable: Variable): number {
  const position = machine.variables.indexOf(variable);
  invariant(position >= 0, `the variable ${variable.name} is declared`);
  return position;
}

/** Under a prime, variables mean the next state. */
export function primed({ at }: Unary, scope: Scope): Scope {
  if (scope.next < 0) throw new ValueError('a primed expression may not stand here: there is no next state', at);
  return { ...scope, current: scope.next, next: -1 };
}
