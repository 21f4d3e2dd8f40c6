/**
 * Splits a transaction into the steps that commit atomically and the steps that follow. In patterns with a prepare or
 * try phase, trailing messages and other external effects are excluded from the commit: an outbox performs them after
 * the decision.
 */
import type { PatternName } from './pattern.ts';
import type { Step } from './step.ts';

const TWO_PHASE_PATTERNS: ReadonlySet<PatternName> = new Set(['2pc', '3pc', 'paxos_commit', 'tcc']);

export function decidedPart(
  pattern: PatternName,
  steps: readonly Step[],
): { readonly decided: readonly Step[]; readonly afterwards: readonly Step[] } {
  const end = 1 + steps.findLastIndex(({ hasExternalEffect, kind }) => !hasExternalEffect || kind !== 'retriable');
  return TWO_PHASE_PATTERNS.has(pattern) && end > 0
    ? { decided: steps.slice(0, end), afterwards: steps.slice(end) }
    : { decided: steps, afterwards: [] };
}
