/**
 * Sagas: settings, messages, and the state of the orchestrator and the services.
 *
 * Step i of a saga runs on service i. The first step debits an account, and each later step credits a share to its own
 * account with the same key, so the deltas of a complete saga sum to zero. The orchestrator runs one saga per client at
 * a time, so a service can discard its record of a client's earlier saga when the next one arrives.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { MessagesOf } from '../kit/messages.ts';
import type { NodeState, Output, Step } from '../protocol.ts';
import { choice, type DeclaredValues, decimal, integer, MINUTE_MS } from '../settings.ts';

export const SETTINGS = {
  isolation: choice('isolation', ['commutative', 'semantic_lock'])(
    'selects how concurrent sagas are isolated: commutative compensations, or a semantic lock on the account until the saga ends',
  ),
  retryMs: integer('retry_ms', 300, [1, MINUTE_MS])('is how long the orchestrator waits before it retries a step'),
  stepRounds: integer(
    'step_rounds',
    3,
    [1, 1000],
  )(
    'is the number of full retry intervals after which an unanswered step counts as failed and the saga is compensated',
  ),
  pivot: integer(
    'pivot',
    0,
    [0, 25],
  )('is the 1-based step after which the saga can no longer be compensated; 0 for none'),
  refusalFraction: decimal(
    'refusal_fraction',
    0.4,
    [0, 1],
  )('is the fraction of the sagas with reads (read_fraction of all) in which one step is rejected'),
};

export interface SagaConfig extends DeclaredValues<typeof SETTINGS> {
  readonly services: number;
  /** Whether a compensation restores the balance from before the step, instead of reversing the step's delta. */
  readonly restoresBalance: boolean;
  /** Whether a compensation that arrives before its step leaves a marker. */
  readonly leavesMarks: boolean;
  readonly isIdempotent: boolean;
}

export const OPENING_BALANCE = 100;
const CREDIT_AMOUNT = 10;

/** The amount that a step adds to its account. */
export function deltaOf({ services }: SagaConfig, step: number): number {
  return step === 0 ? -CREDIT_AMOUNT * (services - 1) : CREDIT_AMOUNT;
}

export interface Saga {
  readonly client: number;
  readonly number: number;
  readonly key: number;
  /** The 1-based service that rejects its step, or 0 for none. */
  readonly refusedBy: number;
}

export interface RunningSaga extends Saga {
  readonly phase: 'forward' | 'backward' | 'releasing' | 'completed' | 'compensated';
  /** The step that is being done, undone or released. */
  readonly step: number;
  readonly rounds: number;
}

/** A service's record of a client's latest saga. */
export interface StepRecord extends Saga {
  readonly status:
    | 'done'
    /** Executed, and the semantic lock has been released. */
    | 'released'
    | 'refused'
    | 'undone'
    /** Compensated before it was executed, so it must never run. */
    | 'void';
  /** The balance before the step. */
  readonly before: number;
}

export interface OrchestratorState extends NodeState<SagaConfig> {
  readonly role: 'orchestrator';
  readonly isTicking: boolean;
  /** The latest saga of each client. */
  readonly sagas: readonly RunningSaga[];
}

export interface ServiceState extends NodeState<SagaConfig> {
  readonly role: 'service';
  /** Indexed by key. Keys past the end have the opening balance. */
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

/**
 * From the pivot on, an unanswered step is never abandoned, because the saga must continue if the step was executed.
 */
export function canCompensate({ step }: RunningSaga, { pivot }: SagaConfig): boolean {
  return pivot === 0 || step + 1 < pivot;
}

export function isOver({ phase }: RunningSaga): boolean {
  return phase === 'completed' || phase === 'compensated';
}

export function balanceOf({ balances }: ServiceState, key: number): number {
  return balances[key] ?? OPENING_BALANCE;
}

/** For example, `S2.7` is the seventh saga of client 2. */
export function nameOf({ client, number }: { readonly client: number; readonly number: number }): string {
  return `S${client}.${number}`;
}
