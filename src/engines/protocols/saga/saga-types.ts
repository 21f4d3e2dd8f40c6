/**
 * What the orchestrator of sagas and its services know and say.
 *
 * Step i of a saga is at service i. The first takes money from an account, every other puts a part of it into its
 * account of the same key, so the deltas of a whole saga add up to nothing. The orchestrator runs one saga of a client
 * at a time: when a client's next saga arrives, its earlier ones are over, and what a service remembers of them may go.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import type { NodeState, Output, Step } from '../protocol.ts';
import { choice, type DeclaredValues, decimal, integer, MINUTE_MS } from '../settings.ts';

export const SETTINGS = {
  isolation: choice('isolation', ['commutative', 'semantic_lock'])(
    'protects other sagas: compensations that commute, or a semantic lock on the account until the saga ends',
  ),
  retryMs: integer('retry_ms', 300, [1, MINUTE_MS])('is how long the orchestrator waits before it repeats a step'),
  stepRounds: integer(
    'step_rounds',
    3,
    [1, 1000],
  )('is the number of whole retry intervals after which a silent step counts as failed, and the saga goes back'),
  pivot: integer(
    'pivot',
    0,
    [0, 25],
  )('is the step after which the saga only goes forward, the first being 1; 0 for none'),
  refusalFraction: decimal(
    'refusal_fraction',
    0.4,
    [0, 1],
  )('is the fraction of the sagas with reads (read_fraction of all) in which one step is refused'),
};

export interface SagaConfig extends DeclaredValues<typeof SETTINGS> {
  readonly services: number;
  /** A compensation puts back the balance that the step had found. */
  readonly restoresBalance: boolean;
  /** A compensation that comes before its step leaves a mark. */
  readonly leavesMarks: boolean;
  readonly isIdempotent: boolean;
}

export const OPENING_BALANCE = 100;
const PART = 10;

/** What step `step` adds to its account. */
export function deltaOf({ services }: SagaConfig, step: number): number {
  return step === 0 ? -PART * (services - 1) : PART;
}

export interface Saga {
  readonly client: number;
  readonly number: number;
  readonly key: number;
  /** 1-based service that refuses its step; 0 for none. */
  readonly refusedBy: number;
}

export interface RunningSaga extends Saga {
  readonly phase: 'forward' | 'backward' | 'releasing' | 'completed' | 'compensated';
  /** The step that is being done, undone or released. */
  readonly step: number;
  readonly rounds: number;
}

/** What a service remembers of the newest saga of a client. */
export interface StepRecord extends Saga {
  readonly status:
    | 'done'
    /** Done, and the saga is over. */
    | 'released'
    | 'refused'
    | 'undone'
    /** Compensated before it was done: it must not be done any more. */
    | 'void';
  /** The balance that the step found. */
  readonly before: number;
}

export interface OrchestratorState extends NodeState<SagaConfig> {
  readonly role: 'orchestrator';
  readonly isTicking: boolean;
  /** The newest of each client. */
  readonly sagas: readonly RunningSaga[];
}

export interface ServiceState extends NodeState<SagaConfig> {
  readonly role: 'service';
  /** By key; those beyond the end have the opening balance. */
  readonly balances: readonly number[];
  readonly records: readonly StepRecord[];
}

export type SagaState = OrchestratorState | ServiceState;

export type SagaMessage = MessagesOf<{
  do: { saga: Saga };
  undo: { saga: Saga };
  release: { saga: Saga };
  done: { client: number; number: number };
  refused: { client: number; number: number };
  busy: { client: number; number: number };
  undone: { client: number; number: number };
  released: { client: number; number: number };
}>;

export type SagaDurable =
  | { readonly role: 'orchestrator'; readonly sagas: readonly RunningSaga[] }
  | { readonly role: 'service'; readonly balances: readonly number[]; readonly records: readonly StepRecord[] };

export type SagaOutput = Output<SagaMessage, SagaDurable>;
export type SagaStep = Step<SagaState, SagaMessage, SagaDurable>;

export function orchestratorOf({ services }: SagaConfig): NodeIndex {
  return services;
}

/** From the pivot on a silent step is not given up: if it was done, the saga must go on. */
export function mayGoBack({ step }: RunningSaga, { pivot }: SagaConfig): boolean {
  return pivot === 0 || step + 1 < pivot;
}

export function isOver({ phase }: RunningSaga): boolean {
  return phase === 'completed' || phase === 'compensated';
}

export function balanceOf({ balances }: ServiceState, key: number): number {
  return balances[key] ?? OPENING_BALANCE;
}

/** `S2.7`: the seventh of client 2. */
export function nameOf({ client, number }: { readonly client: number; readonly number: number }): string {
  return `S${client}.${number}`;
}
