/**
 * What a workflow engine, a framework or a database needs to carry out a plan. Each target has its own file beside this
 * one and is listed in `catalogue.ts`.
 */
import type { PatternName } from '../pattern.ts';
import type { Activity, TransactionPlan } from '../plan.ts';

export interface DefinitionTarget {
  /** The name for callers, e.g. `step-functions`. */
  readonly name: string;
  readonly title: string;
  readonly format: 'json' | 'yaml' | 'xml' | 'typescript' | 'sql';
  /** The patterns that it supports. */
  readonly patterns: readonly PatternName[];
  /** The parser or engine that checks the output in the tests, e.g. `asl-validator 4.0`. */
  readonly validatedBy: string;
  /** The whole file. */
  emit(this: void, plan: TransactionPlan): string;
  /** What the target cannot express, or expresses differently. */
  warn(this: void, plan: TransactionPlan): readonly string[];
}

/** Patterns in which one orchestrator calls the activities in sequence, which every workflow engine supports. */
export const ORCHESTRATED: readonly PatternName[] = ['saga', 'tcc', 'outbox'];

/** What every engine expects of the participants. */
export const CONTRACT =
  'Each call names the transaction, the step and an idempotency key. Participants record them in the local transaction that does the work: ' +
  'a repeated call is answered but has no effect, undoing a step that never ran has no effect, and a step that arrives after its undo is refused.';

/** Some services refuse a key that was used for another request (Stripe), so a compensation has its own. */
export function undoKey({ idempotencyKey }: Activity): string {
  return `${idempotencyKey}:undo`;
}

/** Names the activities that stay done if a later one fails. */
export function warnOfLeftovers({ activities }: TransactionPlan): string[] {
  const lastRefusable = activities.findLastIndex(({ kind }) => kind !== 'retriable');
  const left = activities.filter(({ kind, compensation }, index) => {
    return compensation === undefined && (index < lastRefusable || kind === 'compensatable');
  });
  const names = left.map(({ name }) => JSON.stringify(name)).join(', ');
  return left.length === 0 ? [] : [`Nothing undoes ${names} if the transaction fails; see lint.`];
}
