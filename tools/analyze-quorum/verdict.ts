/** The verdict on a quorum system. Each property is decided by an exact computation, so the basis is `proof`. */

import type { Property } from '../../src/deployment/survival/properties.ts';
import { judge } from '../../src/deployment/survival/verdict.ts';
import { type Answer, addToAnswer, mergeAdditions, present } from '../../src/kernel/answer.ts';
import { type Text, text } from '../../src/kernel/text.ts';
import { holdsIfExercised, type Requirement, unknown, type Verdict, violated } from '../../src/kernel/verdict.ts';
import { answerOf } from './answer.ts';
import { describeNoStrategy, isStrategyOptional } from './describe-strategy.ts';
import type { QuorumFindings } from './findings.ts';
import type { QuorumRequest } from './schema.ts';

export function verdictOf(request: QuorumRequest, findings: QuorumFindings): Verdict {
  const { status, properties, requirements } = judge(request, findings, strategyProperties(request, findings));
  const decided = properties.filter(({ holds }) => holds !== undefined);
  const exercised = { nodes: findings.model.system.nodes.length, properties: decided.length };
  const coverage = { basis: 'proof', exercised } as const;
  const answer = answerOf({ request, findings, properties, status });
  const [first, ...others] = requirements.filter(({ isMet }) => !isMet);
  if (status === 'violated') {
    const conditions = present([first, ...others]).map(({ missing }) => text`${missing}.`);
    return addToAnswer(violated({ ...coverage, ...answer }), { conditions });
  }
  const requires = requirements as [Requirement, ...Requirement[]];
  if (first === undefined) return holdsIfExercised({ ...coverage, ...answer, requires, unused: [] });
  const reason = text`${first.missing}, so there is no verdict. The following result is provisional. ${answer.outcome}`;
  return unknown({
    ...coverage,
    ...withoutVerdict(
      answer,
      reason,
      text`To get a verdict, ${first.remedy}.`,
      others.map((each) => text`${each.missing}: ${each.remedy}.`),
    ),
  });
}

/** The provisional facts and remedy must not precede the assumption that they rest on. */
function withoutVerdict(provisional: Answer, outcome: Text, remedy: Text, conditions: readonly Text[]): Answer {
  const notes = mergeAdditions(
    { remedy, conditions, details: present(provisional.facts) },
    { ...provisional, facts: [] },
  );
  return { ...notes, outcome };
}

function strategyProperties(request: QuorumRequest, { strategy }: QuorumFindings): Property[] {
  if (isStrategyOptional(request)) return [];
  // Without a verified certificate, optimality is undecided.
  const holds = strategy.feasible === true ? strategy.certificate.verified || undefined : strategy.feasible;
  const predicate = strategy.feasible === false ? text`has no strategy (${describeNoStrategy(strategy)})` : undefined;
  return [{ kind: 'strategy', name: 'optimality of the strategy', holds, predicate }];
}
