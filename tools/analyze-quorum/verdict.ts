/** The verdict on a quorum system. Each property is decided by an exact computation, so the basis is `proof`. */
import { type Answer, addToAnswer, mergeAdditions, present } from '../../src/kernel/answer.ts';
import { formatList } from '../../src/kernel/format.ts';
import { arg, type Text, text } from '../../src/kernel/text.ts';
import { holdsIfExercised, type Requirement, unknown, type Verdict, violated } from '../../src/kernel/verdict.ts';
import { answerOf } from './answer.ts';
import type { QuorumFindings } from './findings.ts';
import { failuresToSurvive } from './further-losses.ts';
import { quorumOutcomeOf } from './ignored.ts';
import { requireModeledSettings } from './ignored-settings.ts';
import { requirePlacement } from './placement-requirements.ts';
import { productChangeOf } from './product-change.ts';
import { type Property, propertiesOf } from './properties.ts';
import { requiredKinds } from './requirements.ts';
import type { QuorumRequest } from './schema.ts';

/** Any violated property makes the verdict "violated"; otherwise any undecided property makes it inconclusive. */
export function verdictOf(request: QuorumRequest, findings: QuorumFindings): Verdict {
  const { model, now } = findings;
  const all = propertiesOf(request, findings);
  const decided = all.filter(({ holds }) => holds !== undefined);
  const coverage = {
    basis: 'proof',
    exercised: { nodes: model.system.nodes.length, properties: decided.length },
  } as const;
  const requirements = [
    ...requirePlacement(request, findings),
    ...requireCopies(request, findings),
    ...(model.product?.rules.requires ?? []),
  ];
  const unmet = requirements.filter(({ isMet }) => !isMet);
  // An unmet requirement can mean that the number of copies is only assumed.
  const properties = all.filter(({ kind, holds }) => kind !== 'writes' || !holds || unmet.length === 0);
  const isViolated = properties.some(({ holds }) => holds === false);
  const answerAs = (status: Verdict['verdict']): Answer => answerOf({ request, findings, properties, status });
  const change = productChangeOf(request);
  const conditions = unmet.map(({ missing }) => text`${missing}.`);
  if (isViolated) return addToAnswer(violated({ ...coverage, ...answerAs('violated') }), { conditions });
  const asksAboutOutage =
    now !== undefined ||
    request.no_write_loss ||
    failuresToSurvive(request, findings) + requiredKinds(request).length > 0;
  const unmodeled =
    asksAboutOutage && change === undefined ? requireModeledSettings(request, quorumOutcomeOf(request)) : [];
  const requires = [requireDecided(properties), ...unmodeled, ...requirements] as const;
  const [first, ...others] = requires.filter(({ isMet }) => !isMet);
  if (first === undefined) return holdsIfExercised({ ...coverage, ...answerAs('holds'), requires, unused: [] });
  const provisional = answerAs('unknown');
  const reason = text`${first.missing}, so there is no verdict. The following result is provisional. ${provisional.outcome}`;
  return unknown({
    ...coverage,
    ...withoutVerdict(
      provisional,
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

function requireCopies(request: QuorumRequest, { keepsWrites, model }: QuorumFindings): Requirement[] {
  const missing = text`${arg('no_write_loss')} cannot be confirmed, because the model of ${request.system ?? 'this system'} with these settings does not say how many copies an acknowledged write has`;
  const copies = { isMet: keepsWrites !== undefined, missing, remedy: 'look up that number in the manual' };
  return request.no_write_loss ? present([copies, model.product?.rules.flushesWrites]) : [];
}

function requireDecided(properties: readonly Property[]): Requirement {
  const undecided = properties.filter(({ holds }) => holds === undefined).map(({ name }) => name);
  return {
    isMet: undecided.length === 0,
    missing: `The computation stopped before deciding ${formatList(undecided)}`,
    remedy: text`raise ${arg('time_limit_ms')}, or analyze a smaller system`,
  };
}
