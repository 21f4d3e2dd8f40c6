/**
 * The answer of a simulation. Its outcome gives the verdict together with the worst outage. Counts of events and
 * the shrunk counterexample are only in their fields.
 */

import { calibrationOf } from '../../src/deployment/detector.ts';
import { mainCaveatOf } from '../../src/deployment/guarantees.ts';
import { describeFault } from '../../src/engines/simulator/faults/describe-fault.ts';
import { isEndless } from '../../src/engines/simulator/outages/stalls.ts';
import { DEFAULT_NETWORK } from '../../src/engines/simulator/request.ts';
import { type Additions, type Answer, mergeAdditions, minor } from '../../src/kernel/answer.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { formatList, formatPercent, plural } from '../../src/kernel/format.ts';
import { roundSignificant } from '../../src/kernel/rounding.ts';
import { arg, args, joinText, type Text, text } from '../../src/kernel/text.ts';
import type { Requirement } from '../../src/kernel/verdict.ts';
import { simulationAssumptions } from './assumptions.ts';
import type { Findings, ProductGaps } from './findings.ts';
import { summarizeGivenStates } from './given-states.ts';
import { countFinished } from './invariants.ts';
import { ranWithoutFaults } from './next-calls.ts';
import { type Availability, describeAvailability, describeUnmeasured, explainWriteLoss, titleOf } from './outcome.ts';
import { simulationModelOf } from './product-gaps.ts';
import type { SimulationToolRequest } from './schema.ts';
import {
  hadFailover,
  isQuery,
  isStalled,
  NOT_CALIBRATED,
  requestedFaults,
  rulesOutLoss,
  runsFinished,
} from './verdict.ts';

const SAFETY_ONLY = text`For a verdict on safety alone, set ${arg('safety_only', true)}.`;

/** `unmet` lists the reasons why runs without a violation have no verdict. */
export function simulationAnswer(
  findings: Findings,
  gaps: ProductGaps,
  unmet: readonly Requirement[],
  input: SimulationToolRequest,
): Answer {
  const { outcome, ...result } = describeResult(findings, gaps, unmet);
  const runs = gaps.unmodeled.length > 0 || isStalled(findings) ? {} : describeRuns(findings, input);
  return {
    outcome,
    // Metrics would separate a missing verdict from its reason.
    ...mergeAdditions(result, gaps, unmet.length > 0 ? { ...runs, facts: [] } : runs, {
      details: simulationAssumptions(findings, simulationModelOf(findings)),
      nextSteps: nextStepsOf(findings).map(minor),
    }),
  };
}

function describeResult(findings: Findings, gaps: ProductGaps, unmet: readonly Requirement[]): Answer {
  const availability = gaps.unmodeled.length === 0 ? describeAvailability(findings) : undefined;
  if (findings.example !== undefined) return describeViolation(findings, gaps, availability);
  if (isStalled(findings)) return describeStall(findings, availability);
  const [reason, ...otherReasons] = unmet;
  return reason === undefined
    ? describeSuccess(findings, gaps, availability)
    : describeUnknown(findings, reason, otherReasons, availability);
}

function describeViolation(findings: Findings, { unmodeled }: ProductGaps, availability?: Availability): Answer {
  const { metrics, example, prepared, retryNote } = findings;
  const hasLoss = (metrics.lostWrites?.count ?? 0) > 0;
  const loss = hasLoss ? (availability?.loss ?? explainWriteLoss(findings)) : undefined;
  const subject = `${unmodeled.length > 0 ? 'The model of ' : ''}${subjectOf(findings, availability)}`;
  const violation = listViolations(findings, availability?.lostData);
  const effect = availability === undefined ? '' : ` It ${availability.effect}.`;
  const given = summarizeGivenStates(prepared);
  const finished = runsFinished(findings);
  return {
    outcome: text`${subject} ${violation}.${loss === undefined ? '' : text` The cause of the loss is that ${loss.cause}.`}${effect}`,
    ...mergeAdditions(
      {
        remedy: loss?.remedy ?? 'Read the counterexample to find the step that causes this.',
        facts: [given?.conclusion, causeOf(availability), loss?.detail, retryNote],
        conditions: unmodeled,
        details: [finished.isMet ? undefined : text`${finished.missing}.`],
      },
      availability?.notes,
      { facts: [loss === undefined ? availability?.remedy : undefined] },
      prepared.request.schedule && { facts: [`The schedule reproduces the violation: ${example?.violation.text}.`] },
    ),
  };
}

function describeStall(findings: Findings, measured: Availability | undefined): Answer {
  const { stalls, runs, prepared } = findings;
  const count = stalls?.seeds.length ?? 0;
  const share = count < runs.length ? ` in ${count} of ${plural(runs.length, 'run')}` : '';
  // The cause of another outage would not explain this one.
  const availability = measured?.isOngoing ? measured : undefined;
  const faults = requestedFaults(prepared).filter(isEndless);
  const trigger =
    availability?.trigger ?? `With ${formatList(faults.map((each) => describeFault(each, prepared.names)))}`;
  const subject = `${titleOf(findings)} with ${plural(prepared.request.nodes, 'node')}`;
  return {
    outcome: joinText([`${trigger}, ${subject} stops writes, and they never resume${share}.`, causeOf(availability)]),
    remedy: availability?.remedy,
    facts: [summarizeGivenStates(prepared)?.conclusion],
    conditions: [availability?.isDurable === false ? 'Acknowledged writes can be lost too.' : undefined],
    nextSteps: [SAFETY_ONLY],
  };
}

/** A loss of writes is also the violation of a property, which is not named a second time. */
function listViolations({ invariants, metrics, runs, prepared }: Findings, lostData = 'acknowledged writes'): string {
  const { definition, config } = prepared;
  const { count = 0, runs: lossyRuns = 0 } = metrics.lostWrites ?? {};
  const lossProperty = definition.protocol.properties(config).find((property) => 'findLost' in property);
  const names = invariants
    .filter(({ name, verdict }) => verdict === 'violated' && (count === 0 || name !== lossProperty?.name))
    .map(({ name }) => `"${name}"`);
  const effects = [
    ...(names.length > 0 ? [`violates ${formatList(names)}`] : []),
    ...(count > 0 ? [`loses ${lostData}`] : []),
  ];
  const affected = names.length > 0 ? runs.filter(({ violations }) => violations.length > 0).length : lossyRuns;
  return `${formatList(effects)} in ${affected} of ${plural(runs.length, 'run')}`;
}

function describeSuccess(findings: Findings, { staleReads }: ProductGaps, availability?: Availability): Answer {
  const { prepared, metrics, runs } = findings;
  const subject = subjectOf(findings, availability);
  const isDurable = (availability?.isDurable ?? testedDurability(findings)) && rulesOutLoss(findings);
  const isKept = `violates no ${findings.isSafetyOnly ? 'safety' : 'checked'} property`;
  const safety = `${isDurable ? 'loses no acknowledged write and ' : ''}${isKept}`;
  const given = summarizeGivenStates(prepared);
  const scope = `in ${plural(countFinished(runs), 'run')}${describeFaults(findings)}`;
  const staleCause = staleReads?.cause === undefined ? '' : ` The cause is that ${staleReads.cause}.`;
  const stale = staleReads && `With these settings, reads can be stale.${staleCause}`;
  if (given !== undefined)
    return {
      outcome: `${subject} ${safety} ${scope}. The given states show: ${given.conclusion}`,
      facts: [...given.facts, availability && `${availability.trigger}, it ${availability.effect}.`],
      conditions: [
        isQuery(prepared) ? 'No client writes, so the verdict covers only the given states.' : undefined,
        stale,
      ],
    };
  if (availability === undefined) {
    const lacksFailover = metrics.lostWrites !== undefined && !hadFailover(findings) && !ranWithoutFaults(findings);
    return {
      outcome: `${subject} ${safety} ${scope}${staleReads === undefined ? '' : ', but reads can be stale'}.${staleCause}`,
      remedy: describeUnmeasured(findings),
      conditions: [lacksFailover ? 'No failover happened.' : undefined],
    };
  }
  const { effect, hasOutage, remedy, notes } = availability;
  return {
    outcome: joinText([
      `${subject} ${isKept}, ${hasOutage ? 'but' : 'and'} ${effect}.`,
      isDurable ? 'It loses no acknowledged write.' : '',
      causeOf(availability),
    ]),
    ...mergeAdditions({ remedy, conditions: [stale] }, notes),
  };
}

/** For a calibrated product, the properties of its protocol rule out a loss, even if none of them counts lost writes. */
function testedDurability(findings: Findings): boolean {
  const { metrics, product, runs } = findings;
  const isChecked = metrics.lostWrites !== undefined || calibrationOf(product?.detector) !== undefined;
  return isChecked && hadFailover(findings) && runs.some(({ acknowledgedWrites }) => acknowledgedWrites > 0);
}

/** The outage and the analysis of given states are useful without a verdict, e.g. for a cluster without a quorum. */
function describeUnknown(
  findings: Findings,
  reason: Requirement,
  others: readonly Requirement[],
  availability?: Availability,
): Answer {
  const { missing, remedy } = reason;
  const given = summarizeGivenStates(findings.prepared);
  const conditions = others.map((other) => text`${other.missing}: ${other.remedy}.`);
  const explained = { remedy: text`${missing}: ${remedy}.`, conditions };
  if (given !== undefined) {
    const outcome = `The runs give no verdict, but the given states show: ${given.conclusion}`;
    return { outcome, facts: given.facts, ...explained };
  }
  if (reason === NOT_CALIBRATED && availability !== undefined)
    return {
      outcome: joinText([
        text`${missing}. ${subjectOf(findings, availability)} ${availability.effect}.`,
        causeOf(availability),
      ]),
      ...mergeAdditions(
        availability.remedy === undefined
          ? { remedy: SAFETY_ONLY }
          : { remedy: availability.remedy, nextSteps: [SAFETY_ONLY] },
        { facts: ['The runs violate no safety property.'] },
        availability.notes,
      ),
    };
  const loss = rulesOutLoss(findings) ? undefined : explainWriteLoss(findings);
  if (availability === undefined || findings.measurement?.outages.length === 0) {
    const facts = [loss?.remedy, availability && `${subjectOf(findings, availability)} ${availability.effect}.`];
    return {
      outcome: text`${missing}, so there is no verdict.`,
      ...mergeAdditions({ remedy: text`To get a verdict, ${remedy}.`, conditions, facts }, availability?.notes),
    };
  }
  return {
    outcome: `There is no verdict. ${subjectOf(findings, availability)} ${availability.effect}.`,
    ...mergeAdditions(explained, { facts: [causeOf(availability), availability.remedy] }, availability.notes),
  };
}

/** E.g. "When the leader is killed, etcd with 3 nodes". */
function subjectOf(findings: Findings, availability: Availability | undefined): string {
  const { product, prepared } = findings;
  const { nodes, variant, given } = prepared.request;
  const cluster = `with ${plural(nodes, 'node')}${variant === undefined ? '' : ` and the bug ${variant}`}`;
  return availability === undefined || (given !== undefined && findings.example === undefined)
    ? `${product?.title ?? prepared.definition.title} ${cluster}`
    : `${availability.trigger}, ${titleOf(findings)} ${cluster}`;
}

function describeFaults(findings: Findings): string {
  const { scenario, schedule } = findings.prepared.request;
  if (schedule !== undefined) return ' of the given schedule';
  if (ranWithoutFaults(findings)) return ' without faults';
  return scenario === 'swarm' ? ' under random faults' : ' under these faults';
}

function causeOf(availability: Availability | undefined): Text | undefined {
  return availability?.cause && text`The cause of the outage is that ${availability.cause}.`;
}

/** The measurements and assumptions of runs without a violation. */
function describeRuns(findings: Findings, input: SimulationToolRequest): Additions {
  const { prepared, example, runs } = findings;
  const { protocol, settings, scenario, nodes } = prepared.request;
  const caveat = productCaveat(input, nodes);
  if (example !== undefined) return { details: [caveat && minor(caveat)] };
  const hadNoRandomFault = scenario === 'swarm' && runs.every(({ effectiveFaults }) => effectiveFaults.length === 0);
  // Most locks in use have no fencing, so clean runs with the default would overstate their safety.
  const assumesFencing = protocol === 'lease-lock' && settings.fencing === undefined;
  return mergeAdditions(isQuery(prepared) ? {} : describeMetrics(findings), {
    conditions: [
      assumesFencing
        ? text`The runs assume that the resource checks fencing tokens: without them (${arg('settings.fencing', false)}), a paused holder can still write after its lease expires.`
        : undefined,
      hadNoRandomFault && runsFinished(findings).isMet && !isQuery(prepared)
        ? text`No random fault took effect: raise ${arg('runs')} or ${arg('duration_ms')}.`
        : undefined,
      caveat,
    ],
  });
}

/** The default node count can stand for one shard, which is too small for the rules of the whole product. */
function productCaveat({ deployment, nodes: givenNodes }: SimulationToolRequest, nodes: number): Text {
  const { product } = deployment ?? {};
  if (product === undefined) return '';
  if (givenNodes !== undefined) return mainCaveatOf(product, nodes);
  const caveat = attempt(() => mainCaveatOf(product, nodes));
  return caveat.ok ? caveat.value : '';
}

/** Below this availability, the summary always states it. */
const AVAILABILITY_EXPECTED = 0.5;
const SIGNIFICANT_DIGITS = 3;

function describeMetrics({ metrics, product, prepared, measurement }: Findings): Additions {
  const isAboutProduct = product !== undefined;
  // The outages supersede these figures, and only a calibrated outage gives a time for a product.
  const { availability, failoverMs }: Partial<Findings['metrics']> = isAboutProduct || measurement ? {} : metrics;
  // The default network says nothing about the latency of a product.
  const latencyMs = isAboutProduct && prepared.request.network === DEFAULT_NETWORK ? undefined : metrics.writeLatencyMs;
  const format = (value: number): string => String(Number(value.toPrecision(SIGNIFICANT_DIGITS)));
  // Three digits would round a short outage to 100%.
  const formatShare = (share: number): string =>
    share > 0.999 ? formatPercent(roundSignificant(share)) : `${format(100 * share)}%`;
  const failover = failoverMs === undefined ? '' : `, and a failover took ${format(failoverMs.p50)} ms (median)`;
  const isLow = availability !== undefined && availability.mean < AVAILABILITY_EXPECTED;
  const share =
    availability &&
    `Writes were available ${isLow ? 'only ' : ''}${formatShare(availability.mean)} of the time${failover}.`;
  const latency =
    latencyMs && `Writes took ${format(latencyMs.p50)} ms (median) and ${format(latencyMs.p99)} ms (99th percentile).`;
  return isLow ? { conditions: [share], facts: [latency] } : { facts: [share, latency] };
}

function nextStepsOf(findings: Findings): Text[] {
  const { schedule, given } = findings.prepared.request;
  const diagram = arg('include', ['space_time_svg']);
  if (schedule !== undefined)
    return [
      text`${diagram} renders the schedule. ${arg('include', ['page_html'])} adds an HTML page, and ${arg('include', ['shiviz'])} a ShiViz log.`,
    ];
  return [
    findings.example === undefined
      ? text`Add ${diagram} to draw the reported run.`
      : text`Replay the counterexample with ${diagram} to get a diagram.`,
    ...(given !== undefined && ranWithoutFaults(findings)
      ? [text`Add faults to the same call: ${args({ scenario: 'swarm', runs: 100 })}.`]
      : []),
  ];
}
