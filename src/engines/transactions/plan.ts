/**
 * The plan of a transaction, with the same structure for every pattern: activities that can be undone, then a pivot,
 * then activities that are repeated until they succeed.
 *
 * - A saga has it by definition (C. Richardson, Microservices Patterns, 2018, section 4.3).
 * - Try-confirm-cancel tries with cancels as compensations, and confirms when all have tried.
 * - Two-phase commit prepares with rollbacks as compensations; the commit record is the pivot; the commits are
 *   repeated.
 * - With an outbox the first local transaction is the pivot, and messages to the others are repeated until they have
 *   done their part.
 *
 * A workflow definition needs nothing else. The plan also fills in defaults for missing settings.
 */
import { decidedPart } from './decided-part.ts';
import { outboxSteps } from './outbox-steps.ts';
import type { PatternName } from './pattern.ts';
import type { Step, StepKind } from './step.ts';

export interface TransactionPlan {
  /** kebab-case. */
  readonly name: string;
  readonly pattern: PatternName;
  /** In the order in which they run; names are unique. */
  readonly activities: readonly Activity[];
}

export interface Activity {
  readonly name: string;
  /** The step that it is a part of; compensations and confirmations refer to it. */
  readonly step: string;
  readonly participant: string;
  readonly kind: StepKind;
  /** The operation called. */
  readonly action: string;
  /** The operation that undoes it, repeated until it succeeds; absent if it cannot be undone. */
  readonly compensation?: string;
  readonly timeoutMs: number;
  readonly retry: RetryRule;
  /** The same for all attempts; `{transaction}` stands for the id of the transaction. */
  readonly idempotencyKey: string;
}

export interface RetryRule {
  /** Including the first; absent if it is repeated until it succeeds. */
  readonly maxAttempts?: number;
  readonly initialDelayMs: number;
  readonly maxDelayMs: number;
  readonly multiplier: number;
}

export const TIMEOUT_MS_DEFAULT = 10_000;
const ATTEMPTS_DEFAULT = 5;
const BACKOFF = { initialDelayMs: 50, maxDelayMs: 5000, multiplier: 2 } as const;

export function planTransaction(name: string, pattern: PatternName, steps: readonly Step[]): TransactionPlan {
  const { decided, afterwards } = decidedPart(pattern, steps);
  return {
    name,
    pattern,
    activities: [...activitiesOf(pattern, decided), ...afterwards.map((step) => activity(step))],
  };
}

function activitiesOf(pattern: PatternName, steps: readonly Step[]): Activity[] {
  switch (pattern) {
    case 'tcc':
      return [...steps.map(tried), ...steps.map(confirmed)];
    case '2pc':
    case '3pc':
    case 'paxos_commit':
      return [...steps.map(prepared), decided(steps), ...steps.map(committed)];
    case 'outbox':
      return outboxSteps(steps).map((step) => activity(step));
    case 'local':
    case 'saga':
    case 'choreographed_saga':
      return steps.map((step) => activity(step));
  }
}

function tried(step: Step): Activity {
  const compensation = step.compensation ?? { name: `cancel ${step.name}` };
  const name = `try ${step.name}`;
  const action = step.action === step.name ? name : step.action;
  return activity({ ...step, name, action, kind: 'compensatable', compensation }, step.name);
}

function confirmed(step: Step): Activity {
  const action = step.confirmation?.name ?? `confirm ${step.name}`;
  return activity({ ...step, name: `confirm ${step.name}`, action, kind: 'retriable' }, step.name);
}

function prepared(step: Step): Activity {
  const compensation = { name: `roll back ${step.name}` };
  return activity({ ...step, name: `prepare ${step.name}`, kind: 'compensatable', compensation }, step.name);
}

function decided([first]: readonly Step[]): Activity {
  const name = 'log the commit';
  const coordinator = { participant: 'coordinator', action: name, dependsOn: [], isOutside: false, isKindGiven: true };
  return activity({ ...coordinator, name, kind: 'pivot', ...(first?.timeoutMs && { timeoutMs: first.timeoutMs }) });
}

function committed(step: Step): Activity {
  const name = `commit ${step.name}`;
  return activity({ ...step, name, action: name, kind: 'retriable' }, step.name);
}

function activity(step: Step, partOf = step.name): Activity {
  const { name, participant, kind, action, compensation, timeoutMs = TIMEOUT_MS_DEFAULT } = step;
  const { maxAttempts = ATTEMPTS_DEFAULT } = step;
  return {
    name,
    step: partOf,
    participant,
    kind,
    action,
    ...(kind === 'compensatable' && compensation !== undefined ? { compensation: compensation.name } : {}),
    timeoutMs,
    // After the pivot nothing is undone, so the only way is to keep trying.
    retry: kind === 'compensatable' ? { maxAttempts, ...BACKOFF } : BACKOFF,
    idempotencyKey: `{transaction}:${name}`,
  };
}
