/**
 * The plan of a transaction. Every pattern has the same structure: compensatable activities, then a pivot, then
 * activities that are retried until they succeed.
 *
 * - A saga has this structure by definition (C. Richardson, Microservices Patterns, 2018, section 4.3).
 * - In try-confirm-cancel, the tries are compensated by cancels, and the confirms follow once all tries succeed.
 * - In two-phase commit, the prepares are compensated by rollbacks, the commit record is the pivot, and the commits are
 * retried.
 * - With an outbox, the first local transaction is the pivot, and messages to the other participants are retried.
 *
 * The plan fills in defaults for missing settings, and is the only input to a workflow definition.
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
  /** The step that this activity belongs to. Compensations and confirmations refer to it. */
  readonly step: string;
  readonly participant: string;
  readonly kind: StepKind;
  /** The operation called. */
  readonly action: string;
  /** The undo operation, retried until it succeeds; absent if the activity cannot be undone. */
  readonly compensation?: string;
  readonly timeoutMs: number;
  readonly retry: RetryRule;
  /** The same for all attempts. `{transaction}` is a placeholder for the transaction ID. */
  readonly idempotencyKey: string;
}

export interface RetryRule {
  /** Includes the first attempt; absent if retries are unlimited. */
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
      return [...steps.map(tryActivity), ...steps.map(confirmActivity)];
    case '2pc':
    case '3pc':
    case 'paxos_commit':
      return [...steps.map(prepareActivity), decisionActivity(steps), ...steps.map(commitActivity)];
    case 'outbox':
      return outboxSteps(steps).map((step) => activity(step));
    case 'local':
    case 'saga':
    case 'choreographed_saga':
      return steps.map((step) => activity(step));
  }
}

function tryActivity(step: Step): Activity {
  const compensation = step.compensation ?? { name: `cancel ${step.name}` };
  const name = `try ${step.name}`;
  const action = step.action === step.name ? name : step.action;
  return activity({ ...step, name, action, kind: 'compensatable', compensation }, step.name);
}

function confirmActivity(step: Step): Activity {
  const action = step.confirmation?.name ?? `confirm ${step.name}`;
  return activity({ ...step, name: `confirm ${step.name}`, action, kind: 'retriable' }, step.name);
}

function prepareActivity(step: Step): Activity {
  const compensation = { name: `roll back ${step.name}` };
  return activity({ ...step, name: `prepare ${step.name}`, kind: 'compensatable', compensation }, step.name);
}

function decisionActivity([first]: readonly Step[]): Activity {
  const name = 'log the commit';
  const coordinator = {
    participant: 'coordinator',
    action: name,
    dependsOn: [],
    hasExternalEffect: false,
    isKindGiven: true,
  };
  return activity({ ...coordinator, name, kind: 'pivot', ...(first?.timeoutMs && { timeoutMs: first.timeoutMs }) });
}

function commitActivity(step: Step): Activity {
  const name = `commit ${step.name}`;
  return activity({ ...step, name, action: name, kind: 'retriable' }, step.name);
}

function activity(step: Step, stepName = step.name): Activity {
  const { name, participant, kind, action, compensation, timeoutMs = TIMEOUT_MS_DEFAULT } = step;
  const { maxAttempts = ATTEMPTS_DEFAULT } = step;
  return {
    name,
    step: stepName,
    participant,
    kind,
    action,
    ...(kind === 'compensatable' && compensation !== undefined ? { compensation: compensation.name } : {}),
    timeoutMs,
    // Nothing is undone after the pivot, so retries are unlimited.
    retry: kind === 'compensatable' ? { maxAttempts, ...BACKOFF } : BACKOFF,
    idempotencyKey: `{transaction}:${name}`,
  };
}
