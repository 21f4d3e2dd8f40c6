/** Assembles the answer of `audit_cluster`: the result of the requirements, its remedy, and the premises of the input. */

import { describeAbsent, describeVolatile, unusedSettings, withAdjacentRemedy } from '../../src/deployment/wording.ts';
import { DOMAIN_KINDS, type DomainKind, isOutage } from '../../src/engines/audit/impact.ts';
import { type Answer, present } from '../../src/kernel/answer.ts';
import { capitalize, formatList, plural, toSentence } from '../../src/kernel/format.ts';
import { arg, call, joinText, type Text, text } from '../../src/kernel/text.ts';
import { confirmationSteps, GAPS_QUOTED_MAX, gapsOf, harmlessInput, scopeOf, unprovenLists } from './account.ts';
import type { Audit } from './audit.ts';
import { type Check, describeDecisiveSettings } from './checks.ts';
import { describeNow, describeRestartPlan, namesIn, predictionsOf } from './describe-cluster.ts';
import { describeMaintenance } from './describe-maintenance.ts';
import type { Maintenance } from './maintenance.ts';
import type { AuditRequest } from './schema.ts';

/** The first sentence, and what it covers, so that no fact repeats it. */
interface Opening {
  readonly outcome: Text;
  readonly remedy?: Text | undefined;
  /** The name of the check whose prediction it has; `available_now` for the current state. */
  readonly states?: string;
}

type Predictions = ReadonlyMap<string, string>;

export function answerOf(
  request: AuditRequest,
  audit: Audit,
  checks: readonly Check[],
  kinds: readonly DomainKind[],
  maintenance: Maintenance | undefined,
): Answer {
  const isStopped = isOutage(audit.now.outcome);
  // Every prediction depends on a decisive setting.
  const canPredict = audit.decisiveSettings.length === 0;
  const predictions: Predictions = canPredict ? predictionsOf(audit, kinds) : new Map();
  // During an outage a restart may be the remedy, so the answer does not advise against one.
  const { warnings = [], plan } = isStopped || !canPredict ? {} : describeRestartPlan(audit);
  const failed = checks.find(({ status }) => status === 'violated');
  const isUnknown = failed === undefined && checks.some(({ status }) => status === 'unknown');
  const planned = maintenance && describeMaintenance(maintenance, audit);
  const asked = checks.find(({ name }) => name === 'plan' || name === 'drain');
  const leads = asked !== undefined && planned !== undefined && !isUnknown && (failed ?? asked) === asked;
  const { outcome, remedy, states } = leads
    ? openWithPlan(planned, asked, audit, checks)
    : failed !== undefined
      ? violation(failed, audit, checks, predictions)
      : isUnknown
        ? uncertainty(audit, checks)
        : success(audit, checks, predictions);
  const { subject, state } = describeNow(audit);
  const gaps = gapsOf(audit).slice(0, GAPS_QUOTED_MAX);
  // Data or a quorum that the input omits can add an outage, but cannot remove one.
  const decisiveGaps = failed !== undefined && audit.coveredPart !== undefined ? [] : gaps;
  const [decisiveCaveats, otherCaveats] =
    failed !== undefined && audit.unseenQuorums.length > 0 ? [[], audit.caveats] : [audit.caveats, []];
  const isHolding = failed === undefined && !isUnknown;
  const isAsked = { hosts: request.survive?.includes('host') === true || request.drain === 'host' };
  const ofPlan = planned && joinText([planned.outcome, planned.remedy]);
  const absent = describeAbsent(audit.absentSettings);
  const premises = audit.premisesOfChecks;
  return withAdjacentRemedy({
    outcome,
    remedy,
    conditions: [
      ...(isUnknown ? decisiveGaps : []),
      ...present(absent.conditions),
      ...audit.headlines,
      describeVolatile(audit.volatileSettings),
      ...audit.provisos,
      ...present(asked && planned?.conditions),
      ...decisiveGaps,
      canPredict || isUnknown ? undefined : `No loss is predicted, because ${describeDecisiveSettings(audit)}.`,
      ...(isHolding && !leads ? warnings : []),
      ...decisiveCaveats,
      ...premises
        .filter(({ decides }) => isAsked[decides] || request.plan !== undefined)
        .map(({ sentence }) => sentence),
    ],
    facts: [
      leads || !(asked !== undefined || isAsked.hosts) ? undefined : ofPlan,
      ...present(asked && planned?.facts),
      ...(isHolding || leads ? [] : warnings),
      states === 'available_now' || !isUnknown ? undefined : `${subject}: ${state}.`,
      ...[...predictions].map(([name, clause]) =>
        name === states || (leads && !checks.some((each) => each.name === name)) ? undefined : toSentence(clause),
      ),
      states === 'available_now' ? undefined : `${subject}: ${state}.`,
      ...(asked === undefined ? [isAsked.hosts ? undefined : ofPlan, plan] : []),
    ],
    ignored: [...unusedSettings(audit.unusedSettings), ...harmlessInput(audit)],
    details: [
      ...present(asked === undefined ? planned?.conditions : planned?.details),
      ...otherCaveats,
      ...audit.assumptions,
      ...present(absent.details),
      ...premises.map(({ sentence }) => sentence),
    ],
    nextSteps: [
      ...(asked === undefined ? restartSteps(audit, planned) : present(planned?.nextSteps)),
      ...confirmationSteps(audit),
    ],
  });
}

function restartSteps({ restart }: Audit, drain: Answer | undefined): Text[] {
  return present([
    (restart?.batches.length ?? 0) > 1
      ? 'Before each restart batch, wait until all replicas are in sync, and audit again.'
      : '',
    drain && text`For the steps of the drain, add ${arg('drain', 'host')}.`,
  ]);
}

function openWithPlan({ outcome, remedy }: Answer, asked: Check, audit: Audit, checks: readonly Check[]): Opening {
  const lists = asked.status === 'holds' ? unprovenLists(audit) : '';
  const others = describeOtherChecks(
    checks.filter((each) => each !== asked),
    'Before the first step, the',
  );
  return { outcome: joinText([outcome, ...others, lists && `This covers ${lists}.`]), remedy };
}

function subjectsOf(checks: readonly Check[], status: Check['status']): string {
  return formatList(checks.filter((check) => check.status === status).map(({ subject }) => subject));
}

/** A single requirement needs no name, if the prediction that follows states it. */
function headingOf(checks: readonly Check[], status: 'holds' | 'violated', prediction: string | undefined): string {
  const requested = checks.slice(1);
  const result = status === 'holds' ? 'met' : 'not met';
  if (requested.length === 1 && prediction) return `The requirement is ${result}`;
  return `The requirement of ${subjectsOf(status === 'holds' ? requested : checks, status)} is ${result}`;
}

/** The requested checks that did not fail, as sentences. */
function describeOtherChecks([, ...requested]: readonly Check[], start = 'The'): string[] {
  const [met, unknown] = [subjectsOf(requested, 'holds'), subjectsOf(requested, 'unknown')];
  return present([
    met && `${start} requirement of ${met} is met.`,
    unknown && `${start} result for ${unknown} is unknown.`,
  ]);
}

/** Follows a heading, and ends with a period. */
function describeState(audit: Audit): string {
  const { subject, state } = describeNow(audit);
  return `${state}. Audited: ${subject}.`;
}

function violation(failed: Check, audit: Audit, checks: readonly Check[], predictions: Predictions): Opening {
  const prediction = predictions.get(failed.name);
  const isOutageOnly = failed.name === 'available_now' && checks.length === 1;
  const heading = isOutageOnly ? 'The cluster is not fully available' : headingOf(checks, 'violated', prediction);
  const tolerance =
    failed.name === 'survives_requested_failures' &&
    `the cluster survives only ${plural(audit.now.margin, 'more failure')}`;
  const scope = gapsOf(audit).length === 0 ? '' : `This covers only ${audit.coveredPart ?? 'what was read'}.`;
  const reason = prediction || tolerance ? `${prediction || tolerance}.` : describeState(audit);
  return {
    outcome: present([`${heading}: ${reason}`, ...describeOtherChecks(checks), scope]).join(' '),
    remedy: remedyOf(failed, audit),
    states: prediction || tolerance ? failed.name : 'available_now',
  };
}

function uncertainty(audit: Audit, checks: readonly Check[]): Opening {
  const reasons = new Set(checks.filter(({ status }) => status === 'unknown').map(({ remedy }) => remedy));
  const scope =
    audit.coveredPart === undefined || gapsOf(audit).length === 0
      ? ''
      : ` The output covers only ${audit.coveredPart}.`;
  return { outcome: `Cannot confirm ${subjectsOf(checks, 'unknown')}: ${[...reasons].join('. Also, ')}.${scope}` };
}

function success(audit: Audit, checks: readonly Check[], predictions: Predictions): Opening {
  const remedy = toSentence(restoration(audit));
  const [, first] = checks;
  if (first === undefined) {
    const outcome = `The cluster is available now${scopeOf(audit)}, which is the only requirement. ${capitalize(describeState(audit))}`;
    return { outcome, remedy, states: 'available_now' };
  }
  const prediction = predictions.get(first.name);
  return {
    outcome: `${headingOf(checks, 'holds', prediction)}${scopeOf(audit)}: ${prediction ? `${prediction}.` : describeState(audit)}`,
    remedy,
    states: prediction ? first.name : 'available_now',
  };
}

function remedyOf({ name }: Check, audit: Audit): Text {
  const restore = restoration(audit);
  if (name === 'available_now') {
    const down = namesIn(audit, ['down']);
    return text`${down === '' ? 'Use' : `Restore ${down}, or use`} ${call('plan_recovery')} for the recovery steps.`;
  }
  if (name === 'fully_replicated') return toSentence(restore);
  if (restore !== '') return `First ${restore}, then audit again.`;
  const impacts =
    name === 'survives_down'
      ? present([audit.ifDown])
      : DOMAIN_KINDS.flatMap((kind) => (kind === 'node' || name === `survives_${kind}_loss` ? audit.losses[kind] : []));
  if (name !== 'survives_requested_failures' && !impacts.some(({ outcome }) => isOutage(outcome)))
    return 'Make writes wait for a replica that stays up.';
  if (audit.now.margin <= 0 || name === 'survives_requested_failures')
    return 'Add replicas or voters to the affected groups first.';
  return name === 'survives_down'
    ? 'Stop fewer nodes at a time.'
    : 'Spread the replicas of each group over more failure domains.';
}

function restoration(audit: Audit): string {
  const names = namesIn(audit, ['down', 'behind']);
  return names === '' ? '' : `bring ${names} back in sync`;
}
