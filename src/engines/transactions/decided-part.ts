/**
 * The part of a transaction that is decided together. In patterns where participants agree before they act, trailing
 * messages and other external effects are not part of it: an outbox takes care of them after the decision.
 */
import type { PatternName } from './pattern.ts';
import type { Step } from './step.ts';

const AGREED: ReadonlySet<PatternName> = new Set(['2pc', '3pc', 'paxos_commit', 'tcc']);

export function decidedPart(
  pattern: PatternName,
  steps: readonly Step[],
): { readonly decided: readonly Step[]; readonly afterwards: readonly Step[] } {
  const end = 1 + steps.findLastIndex(({ isOutside, kind }) => !isOutside || kind !== 'retriable');
  return AGREED.has(pattern) && end > 0
    ? { decided: steps.slice(0, end), afterwards: steps.slice(end) }
    : { decided: steps, afterwards: [] };
}
