/** The requirements for a `holds` verdict on one run, and notes on the run's coverage gaps. */

import {
  hasAcknowledgedWrite,
  hasEnoughSuccesses,
  hasKindTakenEffect,
  hasServers,
  hasSuccessDuringNetworkFault,
  hasTakeover,
  possibleSuccessors,
  requestsSinceFirstFault,
  requiresTraffic,
  responsesNeeded,
  successes,
  successesDuring,
  toleratesOneFailure,
  tookEffect,
  writeRequests,
} from '../../src/engines/harness/checks/coverage.ts';
import { namesOf, type TestRun } from '../../src/engines/harness/checks/finding.ts';
import {
  canInject,
  durationToFit,
  type FaultKind,
  isNetworkFault,
  NODES_MIN,
  preferredFaultName,
} from '../../src/engines/harness/faults/schedule.ts';
import type { ClientOperation } from '../../src/engines/harness/operation-log.ts';
import type { InjectedFault } from '../../src/engines/harness/test-record.ts';
import { formatList, plural } from '../../src/kernel/format.ts';
import { groupBy } from '../../src/kernel/group-by.ts';
import type { Requirement } from '../../src/kernel/verdict.ts';
import { dataNotes, dataRequirements } from './servers/data-coverage.ts';

export function requirementsOf(testRun: TestRun): [Requirement, ...Requirement[]] {
  const { operations } = testRun.record;
  const anySuccess = {
    isMet: successes(operations).length > 0,
    missing: `Nothing was checked, because no request succeeded${errorCounts(operations)}`,
    remedy: `look for the cause in the node logs${hasServers(testRun.plan) ? ', or raise timeouts.ready' : ''}`,
  };
  // Faults begin after the first success, so every other requirement would repeat this one.
  if (!anySuccess.isMet) return [anySuccess];
  const { failure } = testRun.record.servers ?? {};
  if (failure !== undefined)
    return [{ isMet: false, missing: failure, remedy: 'check the node logs, or raise timeouts.recovery' }];
  // Servers get no fault before their first write.
  if (hasServers(testRun.plan) && !hasAcknowledgedWrite(testRun)) return [writeRequirement(testRun)];
  const omitted = testRun.plan.expects.everyFault ? omittedKinds(testRun) : [];
  return [
    writeRequirement(testRun),
    ...omitted.map(({ reason, remedy }) => ({ isMet: false, missing: `The requested ${reason}`, remedy })),
    trafficRequirement(testRun),
    successRequirement(testRun),
    failoverRequirement(testRun),
    ...dataRequirements(testRun),
  ];
}

/** Sentences for the summary of `holds`. */
export function coverageNotes(testRun: TestRun): string[] {
  const missed = kindsWithoutTraffic(testRun);
  const cause = testRun.record.peerTraffic === 0 ? ', because the nodes sent each other no messages' : '';
  const silent = testRun.record.faults.filter((fault) => isSilent(fault, testRun));
  return [
    ...omittedKinds(testRun).map(({ reason, remedy }) => `The default ${reason}: ${remedy}.`),
    ...(missed.length > 0 ? [`The ${faultNames(missed)} hit no traffic${cause}.`] : []),
    ...(silent.length > 0 ? [`No request succeeded during ${plural(silent.length, 'fault')}.`] : []),
    ...(lacksTakeover(testRun) ? ['No other server took over during a fault, so failover was not tested.'] : []),
    ...dataNotes(testRun),
  ];
}

function writeRequirement(testRun: TestRun): Requirement {
  return {
    isMet: hasAcknowledgedWrite(testRun),
    missing: `No write was acknowledged${errorCounts(writeRequests(testRun))}`,
    remedy: 'make sure that the clients can write',
  };
}

interface Omission {
  readonly reason: string;
  readonly remedy: string;
}

/** The planned fault kinds that never ran, grouped by cause. */
function omittedKinds({ plan, record }: TestRun): Omission[] {
  const kinds = plan.faults.filter((fault) => typeof fault === 'string');
  const omitted = [...new Set(kinds)].filter((kind) => !record.faults.some((fault) => fault.kind === kind));
  const isPossible = (kind: FaultKind): boolean => canInject(kind, plan.nodes.length);
  const impossible = omitted.filter((kind) => !isPossible(kind));
  const unscheduled = omitted.filter(isPossible);
  const omissions: Omission[] = [];
  if (impossible.length > 0) {
    omissions.push({
      reason: `${faultNames(impossible)} cannot run on ${plural(plan.nodes.length, 'node')}`,
      remedy: `set nodes to at least ${Math.max(...impossible.map((kind) => NODES_MIN[kind]))}`,
    });
  }
  if (unscheduled.length > 0) {
    const seconds = Math.ceil(durationToFit(kinds.filter(isPossible), plan.expects.everyFault) / 1_000);
    omissions.push({
      reason: `${faultNames(unscheduled)} did not fit into the run`,
      remedy: hasServers(plan) ? 'run quorate test, which has no time limit' : `set seconds to at least ${seconds}`,
    });
  }
  return omissions;
}

function kindsWithoutTraffic({ record: { faults } }: TestRun): FaultKind[] {
  return [...new Set(faults.map(({ kind }) => kind))].filter((kind) => !hasKindTakenEffect(kind, faults));
}

function trafficRequirement(testRun: TestRun): Requirement {
  const missed = kindsWithoutTraffic(testRun);
  const isMet = missed.length === 0 || !requiresTraffic(testRun);
  const missing = `The ${faultNames(missed)} hit no traffic`;
  if (testRun.record.peerTraffic !== 0) return { isMet, missing, remedy: 'raise seconds or rate' };
  if (hasServers(testRun.plan) && testRun.record.servers?.network?.kind !== 'namespaces') {
    return {
      isMet,
      missing: `${missing}, because no server connected to a relay; they probably announce their own addresses`,
      remedy:
        'make them use the addresses in {peers} or {cluster}, use network namespaces, or limit faults to pause and kill',
    };
  }
  return {
    isMet,
    missing: `${missing}, because the nodes sent each other no messages`,
    remedy: 'limit faults to pause and kill, or set expect_traffic=false if that is by design',
  };
}

/** Reports the first of three shortfalls, because each usually implies the next. */
function successRequirement(testRun: TestRun): Requirement {
  const { operations, isStalled = false } = testRun.record;
  const remedy = 'check the node logs, raise seconds or rate, or use a less busy machine';
  const requireSuccesses = (requests: readonly ClientOperation[], when: string): Requirement => ({
    isMet: hasEnoughSuccesses(requests),
    missing:
      `Only ${successes(requests).length} of ${plural(requests.length, 'request')} succeeded${when}, ` +
      `and a verdict needs ${responsesNeeded(requests.length)}${errorCounts(requests)}`,
    remedy,
  });
  const sinceFault = requestsSinceFirstFault(testRun) ?? operations;
  const unmet = [requireSuccesses(operations, ''), requireSuccesses(sinceFault, ' after the first fault began')].find(
    ({ isMet }) => !isMet,
  );
  return unmet ?? { isMet: !isStalled, missing: 'The nodes stopped responding before the end of the run', remedy };
}

function failoverRequirement(testRun: TestRun): Requirement {
  const { plan, record } = testRun;
  const isExpected = toleratesOneFailure(plan);
  const longer = hasServers(plan) ? 'timeouts.failover' : 'seconds';
  const remedy = `raise ${longer}, which lets faults last longer, or set expect_failover=false if that is by design`;
  const { leaders = [] } = record.servers ?? {};
  if (leaders.length === 1 && isolatingFaults(testRun).length > 0) {
    const missing = `Failover was not tested, because ${namesOf(testRun, leaders)} remained the leader`;
    return { isMet: !isExpected, missing, remedy };
  }
  const writers = [...new Set(successes(writeRequests(testRun)).map(({ node }) => node))];
  if (writers.length === 1 && lacksTakeover(testRun)) {
    const longestMs = Math.max(...isolatingFaults(testRun).map(({ fromMs, toMs }) => toMs - fromMs));
    return {
      isMet: !isExpected,
      missing:
        `Failover was not tested, because ${namesOf(testRun, writers)} acknowledged every write and no other server ` +
        `took over during a fault of ${Math.round(longestMs / 1_000)} s`,
      remedy,
    };
  }
  const hasNetworkFault = record.faults.some((fault) => isNetworkFault(fault.kind) && tookEffect(fault));
  return {
    isMet: !isExpected || !plan.expects.everyFault || !hasNetworkFault || hasSuccessDuringNetworkFault(testRun),
    missing: 'No request succeeded during any network fault',
    remedy,
  };
}

function isolatingFaults({ plan, record }: TestRun): InjectedFault[] {
  return record.faults.filter((fault) => tookEffect(fault) && possibleSuccessors(fault, plan.nodes.length).length > 0);
}

/** Applies only to servers. For Maelstrom nodes, the messages show whether each request reached a majority. */
function lacksTakeover(testRun: TestRun): boolean {
  const faults = isolatingFaults(testRun);
  return hasServers(testRun.plan) && faults.length > 0 && !faults.some((fault) => hasTakeover(fault, testRun));
}

/** With fewer requests, all of them may have gone to nodes that could not respond. */
const REQUESTS_MIN = 20;

/** Whether no request succeeded during the fault, although some nodes were running. */
function isSilent(fault: InjectedFault, { record: { operations }, plan }: TestRun): boolean {
  const { fromMs, toMs, target } = fault;
  const requests = operations.filter(({ startMs }) => fromMs <= startMs && startMs < toMs).length;
  const hasSurvivors = target.processes.length < plan.nodes.length;
  return (
    tookEffect(fault) && hasSurvivors && requests >= REQUESTS_MIN && successesDuring(fault, operations).length === 0
  );
}

/** `fault partition`, `faults partition and pause`. */
function faultNames(kinds: readonly FaultKind[]): string {
  return `${kinds.length === 1 ? 'fault' : 'faults'} ${formatList(kinds.map(preferredFaultName))}`;
}

const ERRORS_LISTED_MAX = 3;

/** The most frequent errors in parentheses, e.g. ` (298 × "permission denied")`; empty without errors. */
export function errorCounts(operations: readonly ClientOperation[]): string {
  const errors = operations.flatMap(({ error }) => error ?? []);
  const counts = [...groupBy(errors, (text) => text)]
    .sort(([, a], [, b]) => b.length - a.length)
    .map(([text, group]) => `${group.length} × ${JSON.stringify(text)}`);
  const others = counts.length > ERRORS_LISTED_MAX ? [plural(counts.length - ERRORS_LISTED_MAX, 'other error')] : [];
  return counts.length === 0 ? '' : ` (${[...counts.slice(0, ERRORS_LISTED_MAX), ...others].join(', ')})`;
}
