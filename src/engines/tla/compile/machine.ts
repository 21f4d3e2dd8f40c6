/**
 * The runtime state of compiled expressions. Every value that is live during evaluation has a slot in one array: the
 * variables of the current and next state, bound variables and arguments. A compiled expression is therefore a closure
 * without arguments (`code.ts`), and reading a name is one array access.
 *
 * During compilation, the machine tracks which slots are read. Code that reads no slot is constant and is evaluated
 * once.
 */
import { invariant } from '../../../kernel/invariant.ts';
import type { ExternalInputs } from '../names/specification.ts';
import type { Span } from '../syntax/source.ts';
import type { BoundVariable, Declaration, Definition, Expression, Unary, Variable } from '../syntax/syntax-tree.ts';
import { addLocation, WORK_PER_STEP } from '../values/meter.ts';
import { sortOperands } from '../values/order.ts';
import { ValueError } from '../values/value-error.ts';
import { ValueStore } from '../values/value-store.ts';
import type { CallCache } from './call-cache.ts';
import type { Probe } from './probes.ts';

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

/** The lexical environment, as a linked list with the innermost binding first. */
export interface Names {
  readonly declaration: Declaration;
  readonly binding: Binding;
  readonly outer: Names | undefined;
}

export type Binding =
  /** A bound variable, or an argument that was evaluated. */
  | { readonly kind: 'slot'; readonly slot: number }
  /** An argument or LET definition: an expression with its environment. */
  | ClosedExpression
  /** Like `ClosedExpression`, but evaluated on first use and cached in a slot until the body is reentered. */
  | (Omit<ClosedExpression, 'kind'> & {
      readonly kind: 'lazy';
      readonly slot: number;
      readonly cache: CachedCode<Evaluate>[];
    })
  /** A LET definition with parameters, closed over the environment of the LET. */
  | DefinitionBinding;

interface DefinitionBinding {
  readonly kind: 'definition';
  /** Set after all definitions of the LET are bound, because recursive definitions refer to each other. */
  names: Names | undefined;
}

export interface ClosedExpression {
  readonly kind: 'expression';
  readonly expression: Expression;
  readonly names: Names | undefined;
}

/** Cached code for a pair of states, which are identified by their first slots. */
export interface CachedCode<Code> {
  readonly current: number;
  readonly next: number;
  readonly code: Code;
  readonly reads: ReadonlySet<number>;
  /** The amount that each use of this code adds to `Machine.expandedSize`. */
  readonly size: number;
}

/** A recursive operator, compiled once per pair of states and environment. */
export interface RecursiveInstance {
  readonly names: Names | undefined;
  readonly operators: readonly Binding[];
  readonly current: number;
  readonly next: number;
  readonly isPrimed: Scope['isPrimed'];
  /** Slots of the arguments. */
  readonly parameters: readonly number[];
  /** The slots that a nested call must save and restore: `first` inclusive to `last` exclusive. */
  readonly first: number;
  last: number;
  body: Evaluate | undefined;
  /** A placeholder for the body's read set while the body is being compiled. */
  readonly unknown: number;
  /** The slots that the body reads, other than its arguments. */
  reads: ReadonlySet<number> | undefined;
  callCache: CallCache | undefined;
}

export interface OpenState {
  readonly first: number;
  /** A bit mask of the assigned variables. */
  readonly assigned: bigint;
  /** Set for an initial state, which has no predecessor. */
  readonly isInitial?: true;
  /**
   * Under an ENABLED that was imported through instances: the slots of the instances' variables. They follow the
   * specification's variables and also have bits in `assigned`.
   */
  readonly abstract?: ReadonlyMap<Declaration, number>;
}

export interface Scope {
  readonly names: Names | undefined;
  /** The first slot of the state that unprimed variables refer to; -1 where only constants are allowed. */
  readonly current: number;
  /** The first slot of the state that primed variables refer to. */
  readonly next: number;
  /** The state under construction and its assigned variables, while successors or initial states are generated. */
  readonly open: OpenState | undefined;
  /** Set under a prime, where TLCGet("level") is one more than in the step's first state. */
  readonly isPrimed?: true;
}

export interface JsonFile {
  readonly name: string;
  readonly value: number;
  /** For ndJsonDeserialize, the line number of each element. */
  readonly lines: readonly number[];
}

/** @ is bound like any other variable. */
export const OLD_VALUE: BoundVariable = {
  kind: 'bound',
  name: '@',
  at: { source: { name: '', text: '' }, start: 0, end: 0 },
};

/** Pseudo-slot read by volatile expressions, so that they are not folded as constants. */
export const VOLATILE = -1;
/** Pseudo-slot read by a reference to an unassigned variable. */
export const UNASSIGNED = -2;
/** Pseudo-slot read by an expression that failed to compile, whose code only throws the error. */
const FAILED = -3;
/** Pseudo-slots from this number downward are read by calls of recursive operators that are still being compiled. */
export const RECURSIVE = -10;

const SLOTS = 1 << 18;
/** An estimate for the closures of one compiled expression. */
const BYTES_PER_EXPRESSION = 100;
/** Shared code that expands to more expressions than this is metered. */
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
  /** The number of identical successors that the current step represents. */
  weight = 1;
  /** Whether errors record the innermost expression. This is slow, so it is only enabled to explain an error. */
  private isTraced = false;
  /** Cached code of parameterless definitions. */
  readonly valueCache = new Map<Definition, CachedCode<Evaluate>[]>();
  testCache = new Map<Definition, CachedCode<Test>[]>();
  readonly instances = new Map<Definition, RecursiveInstance[]>();
  /** Like `instances`, for functions whose witnesses are counted. */
  readonly countingInstances = new Map<Definition, RecursiveInstance[]>();
  /** The vacuity probes of the property that is being compiled. */
  probes: ReadonlyMap<Expression, Probe> | undefined;
  /** Whether a random operator was used, so that the result only covers the sampled values. */
  isSampled = false;
  /** Set during simulation: the maximum number of steps, and the seed of the current step for random operators. */
  simulation: { readonly depth: number; stepSeed: number } | undefined;
  /** The first distinct values of Print and PrintT, as text. */
  readonly printed = new Map<number | string, string>();
  /** Occurrences of x' = e where x' is already assigned, so that they only compare. */
  readonly repeated: { readonly variable: string; readonly at: Span }[] = [];
  /** The values written by TLCSet. */
  readonly registers = new Map<number, number>();
  /** The search statistics that TLCGet reads, e.g. "level". */
  readonly statistics: Record<string, number> & { level: number } = {
    level: 0,
    diameter: 1,
    distinct: 0,
    generated: 0,
    queue: 0,
  };
  /** Whether TLCSet("exit", TRUE) was evaluated. */
  isExitRequested = false;
  /** During the liveness check: the length of the search queue after the current state was explored. */
  queueLength: (() => number) | undefined;
  inputs: ExternalInputs | undefined;
  /** The files that the specification has read. */
  readonly jsonFiles = new Map<string, JsonFile>();
  /** Recursive operators compiled so far. */
  recursions = 0;
  /** Closures that always return the same value. */
  readonly constants = new WeakSet<Evaluate>();
  /** Expressions compiled so far, with shared code counted at each use. */
  expandedSize = 0;
  private readonly code = { bytes: 0 };
  private used = 0;

  constructor(variables: readonly Variable[], internOrder: readonly string[], compiler: Compiler) {
    this.compileValue = compiler.value.bind(undefined, this);
    this.compileTest = compiler.test.bind(undefined, this);
    this.compileMembership = compiler.membership.bind(undefined, this);
    this.variables = variables;
    this.store.meter.track(this.code);
    for (const name of internOrder) this.store.internName(name);
  }

  /** The first of `count` new slots. */
  allocate(count: number): number {
    this.used += count;
    if (this.used > SLOTS)
      throw new ValueError('the specification is too large: expanding its definitions exceeds the limit');
    return this.used - count;
  }

  get nextSlot(): number {
    return this.used;
  }

  /** Makes code that is compiled from now on add source locations to its errors. */
  trace(): void {
    this.isTraced = true;
    for (const cache of [this.valueCache, this.testCache, this.instances, this.countingInstances]) cache.clear();
  }

  /**
   * Runs `compile` and returns the slots that the code reads, which are also added to the enclosing read set. Slots
   * that are allocated during `compile` are local to the code and are excluded.
   */
  trackReads<Code>(compile: () => Code): { readonly code: Code; readonly reads: ReadonlySet<number> } {
    // Operators are expanded where they are used, so the code can be exponentially larger than the text.
    this.store.meter.spend(WORK_PER_STEP);
    // Compiled code keeps the handles of its literals.
    this.store.pin();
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

  /** Compiles a property with its probes. Its tests are not shared, because other users would set the probes too. */
  withProbes<Code>(probes: Machine['probes'], compile: () => Code): Code {
    const { testCache } = this;
    this.probes = probes;
    this.testCache = new Map();
    try {
      return compile();
    } finally {
      this.probes = undefined;
      this.testCache = testCache;
    }
  }

  /** Defers a compile error until the expression is evaluated, as in TLC. */
  deferErrors<Result>(compile: () => () => Result): () => Result {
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

  /** When tracing is on, adds the innermost source location to evaluation errors. */
  traced<Result>(run: () => Result, at: Span): () => Result {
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

/** The mutable cache entry list for a definition, created on demand. */
export function listFor<Entry>(lists: Map<Definition, Entry[]>, definition: Definition): Entry[] {
  const list = lists.get(definition) ?? [];
  lists.set(definition, list);
  return list;
}

/**
 * Compiles code once per pair of states and caches it. Returns undefined if the code reads the state under
 * construction, which changes between uses.
 */
export function compileCached<Result>(
  machine: Machine,
  cache: CachedCode<() => Result>[],
  scope: Scope,
  compile: () => () => Result,
): (() => Result) | undefined {
  const { current, next, open } = scope;
  const cached = cache.find((each) => each.current === current && each.next === next);
  if (cached !== undefined) {
    for (const read of cached.reads) machine.reads.add(read);
    machine.expandedSize += cached.size;
    return cached.code;
  }
  const sizeBefore = machine.expandedSize;
  const { code, reads } = machine.trackReads(compile);
  const abstract = new Set(open?.abstract?.values());
  const isOpenStateSlot = (read: number): boolean =>
    open !== undefined && ((read >= open.first && read < open.first + machine.variables.length) || abstract.has(read));
  if ([...reads].some((read) => (read < 0 && read !== FAILED) || isOpenStateSlot(read))) return undefined;
  const size = machine.expandedSize - sizeBefore;
  if (size <= UNMETERED_SIZE_MAX || reads.size === 0) {
    cache.push({ current, next, code, reads, size: reads.size === 0 ? 1 : size });
    return code;
  }
  // Definitions that each use the previous one twice take exponential time without any loop.
  const metered = (): Result => {
    machine.store.meter.spend(UNMETERED_SIZE_MAX);
    return code();
  };
  cache.push({ current, next, code: metered, reads, size: 1 });
  return metered;
}

/** Adds a source location to a `LimitError`. It costs a call, so use it for code that runs once or contains a loop. */
export function withLocation<Result>(run: () => Result, at: Span): () => Result {
  return () => {
    try {
      return run();
    } catch (error) {
      throw addLocation(error, at);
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

/** The scope under a prime, where variables refer to the next state. */
export function primed({ at }: Unary, scope: Scope): Scope {
  if (scope.next < 0) throw new ValueError('a primed expression is not allowed here: there is no next state', at);
  return { ...scope, current: scope.next, next: -1, isPrimed: true };
}
