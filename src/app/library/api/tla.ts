/** `quorate/tla`: model checking of TLA+ and PlusCal, and model-based tests. */
import type { CallOptions, Path, ToolInput, ToolOutput } from './index.ts';

export interface SpecificationInput extends Omit<ToolInput<'check_specification'>, 'path' | 'config' | 'module_path'> {
  /** The file of the module, instead of `specification`. Its `.cfg` and imported modules are found next to it. */
  readonly path?: Path | undefined;
  /** A TLC configuration, or its file. */
  readonly config?: Path | undefined;
  /** More folders to search for imported modules. */
  readonly module_path?: readonly Path[] | undefined;
}

export type SpecificationResult = ToolOutput<'check_specification'>;

/**
 * Checks invariants, temporal properties and deadlock. A specification that does not parse gives the verdict `unknown`,
 * with `errors`. `simulate` checks random behaviors instead of every state, `inductive` checks an inductive invariant,
 * `evaluate` returns the `values` of expressions, and `export` returns `behaviors` as ITF or JSON text.
 *
 * @example
 * const result = await checkSpecification({ path: 'Lock.tla', constants: { N: 3 }, invariants: ['Mutex'] });
 * const { behaviors } = await checkSpecification({ path: 'Lock.tla', simulate: true, count: 10, export: 'itf' });
 */
export declare function checkSpecification(
  input: SpecificationInput,
  options?: CallOptions,
): Promise<SpecificationResult>;

/** The specification of a replay. The limits apply to its search. */
export type ReplayModel = Pick<
  SpecificationInput,
  | 'path'
  | 'specification'
  | 'modules'
  | 'module_path'
  | 'config'
  | 'constants'
  | 'invariants'
  | 'properties'
  | 'constraints'
  | 'check_deadlock'
  | 'use_translation'
  | 'env'
  | 'max_states'
  | 'max_memory_mb'
  | 'time_limit_ms'
>;

/** Variables or arguments by name. Sets and sequences are arrays, functions are objects, and model values are strings. */
// biome-ignore lint/suspicious/noExplicitAny: TLA+ is untyped, and `unknown` would need a cast in every mapping.
export type Values = Record<string, any>;

/** Connects a specification to the code under test. Every function may be async. */
export interface Driver<System> {
  /** Creates a new system for each behavior, in the given initial state. */
  readonly init: (state: Values) => System | Promise<System>;
  /** The call for each action. `next` is the expected state, for an action whose arguments do not determine it. */
  readonly actions: Readonly<Record<string, (system: System, args: Values, next: Values) => unknown>>;
  /** Projects the system to some of the variables. A `Set` is a set, and a `Map` is a function. */
  readonly state: (system: System) => Values | Promise<Values>;
  /** Called after each behavior, also after a mismatch. */
  readonly dispose?: ((system: System) => unknown) | undefined;
}

export interface Mismatch {
  /** Undefined for a mismatch in the initial state. */
  readonly action: string | undefined;
  /** The initial state and the steps up to the mismatch, with the states of the specification. */
  readonly behavior: readonly { readonly action?: string; readonly args: Values; readonly state: Values }[];
  /** `expected` is TLA+ text, and `actual` is JSON text. */
  readonly differences: readonly { readonly path: string; readonly expected: string; readonly actual: string }[];
  /** The exception, if the step threw one. */
  readonly error?: unknown;
}

export interface ReplayResult {
  readonly summary: string;
  readonly verdict: 'holds' | 'violated' | 'unknown';
  readonly transitions: number;
  /** The transitions that the code took. */
  readonly covered: number;
  readonly mismatch?: Mismatch;
}

/**
 * Replays behaviors that cover every transition of a specification, and compares the state after each step.
 *
 * @throws {VerdictError} at a mismatch, with the shortest failing behavior that was found. Its `result` is a `ReplayResult`.
 * @example
 * await replayBehaviors({ path: 'Lock.tla' }, {
 *   init: () => new Lock(),
 *   actions: { Acquire: (lock, { p }) => lock.acquire(p), Release: (lock, { p }) => lock.release(p) },
 *   state: (lock) => ({ holder: lock.holder }),
 * });
 */
export declare function replayBehaviors<System>(
  model: ReplayModel,
  driver: Driver<System>,
  options?: CallOptions,
): Promise<ReplayResult>;

export interface CounterexampleReplay {
  readonly summary: string;
  /** Whether the code followed every step, and a loop once. */
  readonly reproduced: boolean;
  /** The counterexample, one line per step. */
  readonly steps: readonly string[];
  readonly mismatch?: Mismatch;
}

/** Replays the counterexample of a specification, which shows whether the code has the design bug too. */
export declare function replayCounterexample<System>(
  model: ReplayModel,
  driver: Driver<System>,
  options?: CallOptions,
): Promise<CounterexampleReplay>;
