/**
 * The requirements of `holds` for one run, and notes on what a run that holds has not tested.
 */

import type { TrialOperation } from '../../src/engines/harness/clients.ts';
import {
  answered,
  answeredDuring,
  answersNeeded,
  hasAcknowledgedWrite,
  hasAnswerDuringNetworkFault,
  hasEnoughAnswers,
  hasKindTakenEffect,
  hasServers,
  hasTakeover,
  possibleSuccessors,
  requestsSinceFirstFault,
  requiresTraffic,
  toleratesOneFailure,
  tookEffect,
  writeRequests,
} from '../../src/engines/harness/coverage.ts';
import {
  canStrike,
  durationToFit,
  type FaultKind,
  isNetworkFault,
  NODES_MIN,
} from '../../src/engines/harness/faults.ts';
import { namesOf, type Trial } from '../../src/engines/harness/findings/finding.ts';
import type { StruckFault } from '../../src/engines/harness/test-record.ts';
import { listed, plural } from '../../src/kernel/format.ts';
import { groupBy } from '../../src/kernel/group-by.ts';
import type { Requirement } from '../../src/kernel/verdict.ts';

export function requirementsOf(trial: Trial): [Requirement, ...Requirement[]] {
  const { operations } = trial.record;
  const anyAnswer = {
    isMet: answered(operations).length > 0,
    missing: `Nothing was checked, because no request succeeded${errorCounts(operations)}`,
    remedy: 'look for the cause in the log of the nodes',
  };
  // Faults begin after the first success, so every other requirement would repeat this one.
  if (!anyAnswer.isMet) return [anyAnswer];
  const omitted = trial.plan.expects.everyFault ? omittedKinds(trial) : [];
  return [
    writeRequirement(trial),
    ...omitted.map(({ reason, remedy }) => ({ isMet: false, missing: `The requested ${reason}`, remedy })),
    trafficRequirement(trial),
    answersRequirement(trial),
    failoverRequirement(trial),
  ];
}

/** Sentences for the summary of `holds`. */
export function coverageNotes(trial: Trial): string[] {
  const missed = kindsWithoutTraffic(trial);
  const cause = trial.record.peerTraffic === 0 ? ', because the nodes sent each other no messages' : '';
  const silent = trial.record.faults.filter((fault) => isSilent(fault, trial));
  return [
    ...omittedKinds(trial).map(({ reason, remedy }) => `The default ${reason}: ${remedy}.`),
    ...(missed.length > 0 ? [`The ${faultNames(missed)} hit no traffic${cause}.`] : []),
    ...(silent.length > 0 ? [`Nothing was answered during ${plural(silent.length, 'fault')}.`] : []),
    ...(lacksTakeover(trial) ? ['No other server took over during a fault, so failover was not tested.'] : []),
  ];
}

function writeRequirement(trial: Trial): Requirement {
  return {
    isMet: hasAcknowledgedWrite(trial),
    missing: `No write was acknowledged${errorCounts(writeRequests(trial))}`,
    remedy: 'make sure that the clients can write',
  };
}

interface Omission {
  readonly reason: string;
  readonly remedy: string;
}

/** The planned fault kinds that never ran, grouped by cause. */
function omittedKinds({ plan, record }: Trial): Omission[] {
  const kinds = plan.faults.filter((fault) => typeof fault === 'string');
  const omitted = [...new Set(kinds)].filter((kind) => !record.faults.some((fault) => fault.kind === kind));
  const isPossible = (kind: FaultKind): boolean => canStrike(kind, plan.nodes.length);
  const impossible = omitted.filter((kind) => !isPossible(kind));
  const late = omitted.filter(isPossible);
  const omissions: Omission[] = [];
  if (impossible.length > 0) {
    omissions.push({
      reason: `${faultNames(impossible)} cannot run on ${plural(plan.nodes.length, 'node')}`,
      remedy: `set nodes to at least ${Math.max(...impossible.map((kind) => NODES_MIN[kind]))}`,
    });
  }
  if (late.length > 0) {
    const seconds = Math.ceil(durationToFit(kinds.filter(isPossible), plan.expects.everyFault) / 1_000);
    omissions.push({
      reason: `${faultNames(late)} did not fit into the run`,
      remedy: `set seconds to at least ${seconds}`,
    });
  }
  return omissions;
}

function kindsWithoutTraffic({ record: { faults } }: Trial): FaultKind[] {
  return [...new Set(faults.map(({ kind }) => kind))].filter((kind) => !hasKindTakenEffect(kind, faults));
}

function trafficRequirement(trial: Trial): Requirement {
  const missed = kindsWithoutTraffic(trial);
  const isMet = missed.length === 0 || !requiresTraffic(trial);
  const missing = `The ${faultNames(missed)} hit no traffic`;
  if (trial.record.peerTraffic !== 0) return { isMet, missing, remedy: 'raise seconds or rate' };
  if (hasServers(trial.plan)) {
    return {
      isMet,
      missing: `${missing}, because no server connected to a relay; they probably announce their own addresses`,
      remedy: 'make them use the addresses in {peers} or {cluster}, or limit faults to pause and kill',
    };
  }
  return {
    isMet,
    missing: `${missing}, because the nodes sent each other no messages`,
    remedy: 'limit faults to pause and kill, or set expect_traffic to false if that is by design',
  };
}

/** Reports the first of three shortfalls, because each usually implies the next. */
function answersRequirement(trial: Trial): Requirement {
  const { operations, isStalled = false } = trial.record;
  const remedy = 'check the log of the nodes, raise seconds or rate, or use a less busy machine';
  const enough = (requests: readonly TrialOperation[], when: string): Requirement => ({
    isMet: hasEnoughAnswers(requests),
    missing:
      `Only ${answered(requests).length} of ${plural(requests.length, 'request')} succeeded${when}, ` +
      `and a verdict needs ${answersNeeded(requests.length)}${errorCounts(requests)}`,
    remedy,
  });
  const sinceFault = requestsSinceFirstFault(trial) ?? operations;
  const unmet = [enough(operations, ''), enough(sinceFault, ' after the first fault began')].find(
    ({ isMet }) => !isMet,
  );
  return unmet ?? { isMet: !isStalled, missing: 'The nodes stopped answering before the end of the run', remedy };
}

function failoverRequirement(trial: Trial): Requirement {
  const { plan, record } = trial;
  const isExpected = toleratesOneFailure(plan);
  const remedy = 'raise seconds, which lets faults last longer, or set expect_failover to false if that is by design';
  const writers = [...new Set(answered(writeRequests(trial)).map(({ node }) => node))];
  if (writers.length === 1 && lacksTakeover(trial)) {
    const longestMs = Math.max(...isolatingFaults(trial).map(({ fromMs, toMs }) => toMs - fromMs));
    return {
      isMet: !isExpected,
      missing:
        `Failover was not tested, because ${namesOf(trial, writers)} acknowledged every write and no other server ` +
        `took over during a fault of ${Math.round(longestMs / 1_000)} s`,
      remedy,
    };
  }
  const hasNetworkFault = record.faults.some((fault) => isNetworkFault(fault.kind) && tookEffect(fault));
  return {
    isMet: !isExpected || !plan.expects.everyFault || !hasNetworkFault || hasAnswerDuringNetworkFault(trial),
    missing: 'No request succeeded during any network fault',
    remedy,
  };
}

function isolatingFaults({ plan, record }: Trial): StruckFault[] {
  return record.faults.filter((fault) => tookEffect(fault) && possibleSuccessors(fault, plan.nodes.length).length > 0);
}

/** Only for servers: the messages of Maelstrom nodes show whether a majority knew of each answer. */
function lacksTakeover(trial: Trial): boolean {
  const faults = isolatingFaults(trial);
  return hasServers(trial.plan) && faults.length > 0 && !faults.some((fault) => hasTakeover(fault, trial));
}

/** Fewer requests may all have gone to nodes that could not answer. */
const ASKED_MIN = 20;

/** Whether nothing was answered during the fault, although some nodes were running. */
function isSilent(fault: StruckFault, { record: { operations }, plan }: Trial): boolean {
  const { fromMs, toMs, target } = fault;
  const asked = operations.filter(({ startMs }) => fromMs <= startMs && startMs < toMs).length;
  const hasSurvivors = target.processes.length < plan.nodes.length;
  return tookEffect(fault) && hasSurvivors && asked >= ASKED_MIN && answeredDuring(fault, operations).length === 0;
}

/** `fault cut`, `faults cut and pause`. */
function faultNames(kinds: readonly FaultKind[]): string {
  return `${kinds.length === 1 ? 'fault' : 'faults'} ${listed(kinds)}`;
}

const ERRORS_SHOWN_MAX = 3;

/** The most frequent errors in parentheses, e.g. ` (298 × "permission denied")`; empty without errors. */
function errorCounts(operations: readonly TrialOperation[]): string {
  const errors = operations.flatMap(({ error }) => error ?? []);
  const counts = [...groupBy(errors, (text) => text)]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([text, group]) => `${group.length} × ${JSON.stringify(text)}`);
  const others = counts.length > ERRORS_SHOWN_MAX ? [plural(counts.length - ERRORS_SHOWN_MAX, 'other error')] : [];
  return counts.length === 0 ? '' : ` (${[...counts.slice(0, ERRORS_SHOWN_MAX), ...others].join(', ')})`;
}
