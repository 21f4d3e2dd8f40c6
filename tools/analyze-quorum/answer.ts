/**
 * Assembles the answer of `analyze_quorum`. The outcome states the violated properties, or else what holds and
 * what the verdict leaves out. A weakness that was not asked about follows as a warning, together with its remedy.
 */

import { formatSettings } from '../../src/catalog/products/settings.ts';
import { describeExposure, describePauses, listSteps } from '../../src/deployment/plan/describe-plan.ts';
import type { DecidingDefault } from '../../src/deployment/survival/alternatives.ts';
import {
  describeAssumed,
  describeAssumedSize,
  describeOutage,
  describeSingleFailure,
  evenSizeSentence,
  fatalSites,
  furtherSiteSentence,
  placementAdvice,
  promotionSentence,
  siteLossClause,
} from '../../src/deployment/survival/describe-outage.ts';
import { describeRecovery, describeRemedy } from '../../src/deployment/survival/describe-remedy.ts';
import { describeSizes, describeTolerance } from '../../src/deployment/survival/describe-sizes.ts';
import {
  describeProductChange,
  obstacleOf,
  type ProductChange,
  productChangeOf,
} from '../../src/deployment/survival/product-change.ts';
import { type Property, survivesZoneLoss } from '../../src/deployment/survival/properties.ts';
import {
  domainAssumptions,
  domainKind,
  requiredFailures,
  requiredKinds,
} from '../../src/deployment/survival/requirements.ts';
import { listNames, withAdjacentRemedy } from '../../src/deployment/wording.ts';
import { isExposed } from '../../src/engines/audit/plan/check-plan.ts';
import { type Additions, type Answer, mergeAdditions, minor, present } from '../../src/kernel/answer.ts';
import { formatList, plural, toSentence } from '../../src/kernel/format.ts';
import { arg, joinText, listText, type Text, text } from '../../src/kernel/text.ts';
import type { VerdictStatus } from '../../src/kernel/verdict.ts';
import { requestedFigures, strategyClause } from './describe-figures.ts';
import { asksForStrategy, goalAssumptions } from './describe-strategy.ts';
import type { QuorumFindings } from './findings.ts';
import { nextSteps } from './next-steps.ts';
import type { QuorumRequest } from './schema.ts';
import { voterRemovalOf } from './voter-removal.ts';

export interface Analysis {
  readonly request: QuorumRequest;
  readonly findings: QuorumFindings;
  readonly properties: readonly Property[];
  readonly status: VerdictStatus;
}

/** The part of an answer that depends on the kind of question. Its `outcome` lacks the final period. */
type Draft = Answer;

export function answerOf(analysis: Analysis): Answer {
  const { request, findings, status } = analysis;
  const draft = draftOf(analysis);
  const uncovered = status === 'holds' ? uncoveredRisks(analysis) : [];
  const scope = uncovered.length === 0 ? '' : `The verdict does not cover ${uncovered.join(', or ')}.`;
  const outcome = joinText([text`${draft.outcome}.`, ...requestedFigures(request, findings).map(toSentence), scope]);
  return withAdjacentRemedy({ ...mergeAdditions(draft, commonNotes(analysis)), outcome });
}

function draftOf(analysis: Analysis): Draft {
  const { request, findings } = analysis;
  const change = productChangeOf(request);
  if (change !== undefined) return productChangeDraft(analysis, change);
  if (findings.now !== undefined) return outageDraft(analysis);
  return findings.model.membership === undefined ? healthyDraft(analysis) : jointQuorumDraft(analysis);
}

/** The predicates of the properties with that result, e.g. "survives 1 failure". */
function predicates({ properties }: Analysis, result: boolean, only: (property: Property) => boolean = () => true) {
  return present(properties.map((each) => (each.holds === result && only(each) ? each.predicate : undefined)));
}

/** Violations come first, so that the reader sees the verdict. Empty if the request requires nothing. */
function describeRequirements(analysis: Analysis): Text {
  const failed = listText(predicates(analysis, false));
  const met = listText(predicates(analysis, true, ({ kind }) => kind !== 'intersection'));
  return joinText([failed, met], ', although it ');
}

/** Continues a clause about an outage or a change that succeeds. */
function requirementSuffix(analysis: Analysis): Text {
  const requirements = describeRequirements(analysis);
  const conjunction = predicates(analysis, false).length > 0 ? 'but' : 'and';
  return requirements === '' ? '' : text`, ${conjunction} the cluster ${requirements}`;
}

function healthyDraft(analysis: Analysis): Draft {
  const { findings, properties, status } = analysis;
  const requirements = describeRequirements(analysis);
  const tolerance = findings.structure.failure_tolerance;
  const survival = tolerance === 0 ? 'serves reads and writes while all nodes are up' : describeTolerance(findings);
  const intersects = predicates(analysis, true, ({ kind }) => kind === 'intersection');
  const claim = requirements === '' ? joinText([...intersects, survival], ', and ') : requirements;
  const statesTolerance = requirements === '' || properties.some(({ kind }) => kind === 'failures');
  // The layout of a product is too long for the parentheses.
  const { layout } = findings.model.product?.rules ?? {};
  const sizes = layout === undefined ? describeSizes(findings) : plural(findings.model.system.nodes.length, 'node');
  const advice = status === 'violated' ? violationAdvice(analysis) : warningAdvice(analysis);
  return {
    ...mergeAdditions(advice, {
      conditions: [describeLayout(layout)],
      facts: [statesTolerance ? undefined : `The cluster ${describeTolerance(findings)}.`],
      details: requirements === '' ? [] : intersects.map((predicate) => minor(text`The cluster ${predicate}.`)),
    }),
    outcome: text`The cluster (${sizes}) ${claim}`,
  };
}

function describeLayout(layout: string | undefined): string | undefined {
  return layout && `Replication: ${layout}.`;
}

function preventionOf({ request, findings: { remedies, model } }: Analysis): string | undefined {
  return remedies.prevention && describeRemedy(remedies.prevention, request, model);
}

function violationAdvice(analysis: Analysis): Additions {
  const { request, findings, properties } = analysis;
  const fails = (kind: Property['kind']): boolean =>
    properties.some((each) => each.kind === kind && each.holds === false);
  // The first remark names the setting that allows a split brain.
  if (findings.model.product?.rules.allowsSplitBrain)
    return { ...siteNotes(analysis), remedy: findings.model.remarks?.[0] };
  const placement = placementAdvice(request, findings.model, findings.remedies.placement);
  if (fails('site') && placement !== '') return { remedy: toSentence(placement) };
  const generic = fails('intersection') ? 'enlarge the quorums until they overlap' : undefined;
  const fix = preventionOf(analysis) ?? (fails('strategy') ? 'relax that limit, or add nodes or capacity' : generic);
  return { ...siteNotes(analysis), remedy: fix && `To fix this, ${fix}.` };
}

/** Warns of a single node or site whose loss stops the cluster. */
function warningAdvice(analysis: Analysis): Additions {
  const { request, findings } = analysis;
  const risks = fatalLosses(analysis);
  if (risks.length === 0) return siteNotes(analysis);
  const placement = placementAdvice(request, findings.model, findings.remedies.placement);
  const prevention = preventionOf(analysis);
  const warnings = [
    risks.includes('node') ? describeSingleFailure(findings) : undefined,
    risks.includes('zone') ? `the cluster does not survive the loss of ${fatalSites(request, findings)}` : undefined,
  ];
  const advice =
    placement || (risks.includes('node') && prevention && `to survive a node failure, ${prevention}`) || '';
  return {
    remedy: `Warning: ${present(warnings).join(', and ')}.${advice && ` ${toSentence(advice)}`}`,
    nextSteps: [text`To require surviving a ${formatList(risks, 'or')} loss, add ${arg('survive', risks)}.`],
  };
}

/** The effect of a site loss, unless the first sentence states it. */
function siteNotes({ request, findings, properties }: Analysis): Additions {
  const isStated = properties.some(({ kind }) => kind === 'site');
  const isDetailed = findings.model.product?.rules.siteLoss !== undefined;
  const placement = placementAdvice(request, findings.model, findings.remedies.placement);
  return {
    facts: [
      properties.some(({ kind, holds }) => kind === 'site' && holds)
        ? undefined
        : furtherSiteSentence(request, findings),
      isStated && findings.now === undefined && !isDetailed ? undefined : toSentence(siteLossClause(request, findings)),
    ],
    nextSteps: [
      placement && `The cluster should also survive the loss of any ${domainKind(request)}. ${toSentence(placement)}`,
    ],
  };
}

function outageDraft(analysis: Analysis): Draft {
  const { request, findings } = analysis;
  const { now, remedies, model } = findings;
  const { clause, remedy, warnings, remark } = describeOutage(request, findings);
  const notes = mergeAdditions(
    { conditions: warnings, facts: [remark] },
    membershipNotes(findings),
    siteNotes(analysis),
  );
  // The layout of a product has a sentence of its own.
  const { layout } = model.product?.rules ?? {};
  const sizes = `With all nodes up, the cluster${layout ? '' : ` (${describeSizes(findings)})`} ${describeTolerance(findings)}.`;
  const facts = [...present(notes.facts), model.membership === undefined ? sizes : undefined];
  const prevention = preventionOf(analysis);
  if (!now?.reads || !now.writes) {
    const [writes] = present(analysis.properties.map(({ kind, predicate }) => (kind === 'writes' ? predicate : '')));
    const recovery = remedies.recovery && describeRecovery(remedies.recovery);
    const next = prevention && `To survive this outage next time, ${prevention}`;
    const placement =
      next || !recovery || remedies.placement?.change.kind !== 'none'
        ? ''
        : placementAdvice(request, model, remedies.placement);
    const steps = joinText(
      [recovery, next, placement && `To survive the loss of a ${domainKind(request)}, ${placement}`],
      '. ',
    );
    return {
      ...notes,
      facts,
      nextSteps: placement ? [] : notes.nextSteps,
      outcome: writes === undefined ? clause : text`${clause}. The cluster ${writes}`,
      remedy: remedy ?? (steps && text`${steps}.`),
    };
  }
  const suffix = requirementSuffix(analysis);
  const further = now.further_failures ?? 0;
  const margin = suffix === '' && further > 0 ? `, and ${further} more may fail` : '';
  return {
    ...notes,
    facts,
    conditions: [...present(notes.conditions), describeLayout(layout)],
    outcome: text`${clause}${margin}${suffix}`,
    remedy: degradedRemedy(analysis),
  };
}

/** For an outage in which reads and writes continue. */
function degradedRemedy(analysis: Analysis): string | undefined {
  const { request, findings, status } = analysis;
  const prevention = preventionOf(analysis);
  const restore = `restore ${listNames([...(request.down ?? []), ...(request.behind ?? [])])} before you stop another node`;
  if (status === 'violated')
    return toSentence(`${restore}${prevention ? `. To meet the requirement in such an outage, ${prevention}` : ''}`);
  return findings.now?.further_failures === 0 ? `One more failure can stop reads or writes: ${restore}.` : undefined;
}

function jointQuorumDraft(analysis: Analysis): Draft {
  const { findings } = analysis;
  const isOneStep = findings.model.membership?.one_step_is_safe === true;
  const safety = isOneStep
    ? 'The change is safe in one step, because every old majority intersects every new one'
    : 'The change is safe with joint quorums, which need a majority of the old and of the new members';
  const notes = mergeAdditions(
    isOneStep ? { facts: [duringChange(findings)] } : membershipNotes(findings),
    isOneStep ? undefined : describeOrder(analysis, false),
    siteNotes(analysis),
  );
  return { ...notes, outcome: text`${safety}${requirementSuffix(analysis)}` };
}

function membershipNotes(findings: QuorumFindings): Additions {
  const { membership } = findings.model;
  if (membership === undefined) return {};
  const { one_step_is_safe: isSafe, disjoint_majorities: disjoint } = membership;
  const facts = [duringChange(findings)];
  if (disjoint === undefined) {
    const subject = isSafe ? 'The change is' : 'Only with enough members up is the change';
    return { facts: [`${subject} safe in one step: every old majority intersects every new one.`, ...facts] };
  }
  const majorities = `{${disjoint.old.join(', ')}} and {${disjoint.new.join(', ')}} are disjoint majorities`;
  const warning = `The change is NOT safe in one step, because ${majorities}: use joint consensus, or change one member at a time.`;
  return { facts, conditions: [warning] };
}

function duringChange(findings: QuorumFindings): string {
  return `During the change, the cluster (${describeSizes(findings)}) ${describeTolerance(findings)}.`;
}

function productChangeDraft(analysis: Analysis, change: ProductChange): Draft {
  const { findings, properties } = analysis;
  const { outcome, ...notes } = describeProductChange(change, findings.now);
  const isPossible = properties.every(({ kind, holds }) => kind !== 'change' || holds);
  const order = obstacleOf(change, findings.now) === undefined ? describeOrder(analysis, !isPossible) : undefined;
  // The other results are for joint quorums, which a sequence of single changes does not use.
  if (!isPossible && findings.order !== undefined) return { ...mergeAdditions(notes, order), outcome };
  const facts = [isPossible || properties.some(({ kind }) => kind === 'failures') ? duringChange(findings) : undefined];
  const failed = listText(predicates(analysis, false));
  const suffix = isPossible ? requirementSuffix(analysis) : failed && text`. The cluster also ${failed}`;
  return { ...mergeAdditions(notes, order, { facts }, siteNotes(analysis)), outcome: text`${outcome}${suffix}` };
}

function describeOrder({ request, findings: { order } }: Analysis, isRemedy: boolean): Additions {
  if (order === undefined)
    return { remedy: isRemedy ? 'Change one voter at a time, and let each change finish.' : undefined };
  const { subject, checker, steps, isOptimal, unplaced } = order;
  const [remedy, pauses] = [`Use this order: ${listSteps(steps, 'steps')}`, describePauses(subject, steps)];
  const survived = formatList([...new Set(checker.survival.losses.map(({ kind }) => kind))], 'or');
  const fewest = isOptimal
    ? `No order has fewer such steps${steps.some((each) => isExposed(each) && each.step.action === 'move-leader') ? ', apart from moving the leader' : ''}.`
    : 'The search for an order with fewer such steps did not finish.';
  const exposure = steps.some(isExposed)
    ? `${toSentence(describeExposure(order, steps))} ${fewest}`
    : unplaced === undefined
      ? survived && `After each step of that order, the cluster survives the loss of any ${survived}.`
      : `The order may have exposed steps, because ${unplaced}.`;
  const { from = [], to = [] } = request.membership_change ?? {};
  const unready = [...(request.down ?? []), ...(request.behind ?? [])].filter(
    (name) => to.includes(name) && !from.includes(name),
  );
  const start = unready.length === 0 ? '' : `Begin only when ${listNames(unready)} can run and catch up.`;
  const isLeaderOpen = steps.some(
    ({ step, before }) => step.action === 'move-leader' && before.leaders[0] === undefined,
  );
  const details = [
    isLeaderOpen
      ? 'The leader is not given, so the order moves it to a member that stays. Skip that step if such a member leads.'
      : '',
    subject.model.voting?.learnersMax === 1 ? `${request.product?.title} allows one learner at a time by default.` : '',
    requiredFailures(request) > 1 ? 'The order is checked for one further failure only.' : '',
  ];
  return mergeAdditions(isRemedy ? { remedy, conditions: [exposure] } : { facts: [remedy, exposure] }, pauses, {
    conditions: [start],
    details,
  });
}

/** The single losses that stop a healthy cluster, and that the request does not require it to survive. */
function fatalLosses({ request, findings }: Analysis): ('node' | 'zone')[] {
  if (findings.now !== undefined || findings.model.membership !== undefined) return [];
  const isSiteFatal = survivesZoneLoss(request, findings) === false && requiredKinds(request).length === 0;
  return present([findings.structure.failure_tolerance === 0 ? 'node' : undefined, isSiteFatal ? 'zone' : undefined]);
}

function uncoveredRisks(analysis: Analysis): string[] {
  const { request, findings } = analysis;
  const { model, structure, search, now } = findings;
  const { zones, outer_zones: outerZones } = structure.resilience;
  const fatal = fatalLosses(analysis).map((kind) => (kind === 'zone' ? domainKind(request) : kind));
  return [
    fatal.length > 0 && `${request.no_write_loss ? 'availability after ' : ''}the loss of a ${formatList(fatal, 'or')}`,
    structure.intersection.read_write.holds === false && 'stale reads',
    zones !== 0 && outerZones === 0 && 'the loss of an outer zone',
    model.membership?.one_step_is_safe === false && 'a single-step change',
    !request.no_write_loss && (model.isLed === true || now?.may_lose_writes === true) && 'data loss in a failover',
    search?.exhaustive === false && 'systems that the search did not reach',
  ].filter((each) => each !== false);
}

function commonNotes(analysis: Analysis): Additions {
  const { request, findings } = analysis;
  const { model, now, defaults } = findings;
  const removal = voterRemovalOf(request, findings);
  const isStopped = now !== undefined && !(now.reads && now.writes);
  const [remark, ...otherRemarks] = model.remarks ?? [];
  const hasRequirement =
    now !== undefined || analysis.properties.some(({ kind }) => ['failures', 'site', 'writes'].includes(kind));
  // Without a requirement, the failure tolerance is the answer, so every alternative that changes it is a condition.
  const isDecisive = ({ changesResult }: DecidingDefault): boolean => changesResult || !hasRequirement;
  const stated = [
    ...defaults.filter(isDecisive).flatMap((each) => Object.keys(each.assumed)),
    ...findings.decidingSettings,
  ];
  const unstated = Object.entries(model.product?.defaulted ?? {}).filter(([name]) => !stated.includes(name));
  const assumed = [
    ...defaults.filter(isDecisive).map((each) => describeDefault(each, analysis)),
    ...unstated.map(([name, value]) => `${name}=${value}, the default`),
    findings.keepsWrites ? model.product?.rules.keepsWritesIf : undefined,
    ...domainAssumptions(model.system, request),
    ...(model.scope ?? []).filter((clause) => !findings.decidingSettings.some((name) => clause.startsWith(`${name}=`))),
    removal && 'the nodes fail at once',
    model.isSizeAssumed && hasRequirement ? plural(model.system.nodes.length, 'node') : undefined,
  ];
  const isLostWithSite = findings.keepsWrites === false && model.system.zones.length > 0;
  const strategy = asksForStrategy(request) ? '' : strategyClause(request, findings);
  return {
    conditions: [
      isLostWithSite ? model.product?.rules.losesWritesBecause : undefined,
      describeAssumed(present(assumed)),
      removal?.text,
    ],
    facts: [
      isStopped ? undefined : promotionSentence(request, model),
      // During an outage, a general remark would read as a second explanation of it.
      isStopped ? undefined : remark,
      evenSizeSentence(request, findings),
      toSentence(strategy),
    ],
    details: [
      remark,
      ...otherRemarks,
      describeAssumed(defaults.filter((each) => !isDecisive(each)).map((each) => describeDefault(each, analysis))),
      hasRequirement ? undefined : describeAssumedSize(model),
      ...model.assumptions,
      ...goalAssumptions(request, findings.structure),
      ...methodNotes(analysis),
    ],
    nextSteps: nextSteps(request, findings),
  };
}

/** Omits the alternative if the remedy already recommends it. */
function describeDefault({ assumed, settings, otherwise }: DecidingDefault, { findings }: Analysis): string {
  const advised = findings.remedies.prevention?.settings ?? {};
  const isAdvised = Object.entries(settings).every(([name, value]) => String(advised[name]) === String(value));
  const isUnset = Object.values(assumed).every((value) => value === 'default');
  const given = isUnset ? `${formatList(Object.keys(assumed))} is not set` : formatSettings(assumed);
  return isAdvised ? given : `${given} (${otherwise})`;
}

function methodNotes({ request, findings: { model, availability, now, isStrategyCurrent } }: Analysis) {
  const { nodes, zones } = model.system;
  const fields = formatList(['failure_tolerance', 'resilience', ...(isStrategyCurrent ? [] : ['strategy'])]);
  const alwaysUp = nodes.filter((node) => node.availability === undefined).length;
  const independence =
    zones.length > 0
      ? 'Failures are independent, except that a failed zone takes down everything in it.'
      : 'Nodes fail independently of each other.';
  return [
    now && `The fields ${fields} assume that all nodes are up; \`now\` describes the outage.`,
    request.behind?.length ? 'A replica that is behind counts again once it has caught up.' : undefined,
    availability && independence,
    availability && alwaysUp > 0
      ? `${plural(alwaysUp, 'node')} without an availability: counted as always up.`
      : undefined,
  ];
}
