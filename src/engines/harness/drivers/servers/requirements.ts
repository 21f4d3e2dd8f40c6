/** The requirements for `holds` on real servers. A fault is extended until it has met its share of them. */

import { arg, type Text, text } from '../../../../kernel/text.ts';
import type { Requirement } from '../../../../kernel/verdict.ts';
import type { RunSnapshot } from '../../checks/coverage.ts';
import {
  awaitsFirstSuccess,
  expectsService,
  hasAcknowledgedWrite,
  hasTakeover,
  isTrafficExpected,
  toleratesOneFailure,
  writeRequests,
} from '../../checks/coverage.ts';
import { hasKindTakenEffect, possibleSuccessors, tookEffect } from '../../checks/fault-effects.ts';
import { namesOf } from '../../checks/finding.ts';
import type { MoreTime } from '../../checks/requirements.ts';
import {
  anySuccessRequirement,
  everyFaultRequirements,
  failoverRemedy,
  faultNotes,
  kindsWithoutTraffic,
  serviceDuringFaultsRequirement,
  successRequirement,
  trafficRequirement,
  writeRequirement,
} from '../../checks/requirements.ts';
import { faultNames, isNetworkFault } from '../../faults/kinds.ts';
import { successes } from '../../operation-log.ts';
import type { TestRun } from '../../test-plan.ts';
import type { InjectedFault } from '../../test-record.ts';
import { dataNotes, dataRequirements } from './data-coverage.ts';
import { roleHistories, roleNotes } from './role-coverage.ts';
import { untestedLeaders } from './unknown-leader.ts';

/** A fault continues this long after a failover, so that both sides of the partition can diverge. */
const AFTER_TAKEOVER_MS = 500;

const moreTime: MoreTime = () => 'let the test run to its end';

export function serverRequirements(testRun: TestRun): [Requirement, ...Requirement[]] {
  const anySuccess = anySuccessRequirement(
    testRun,
    text`look for the cause in the node logs, or raise ${arg('timeouts.ready')}`,
  );
  if (!anySuccess.isMet) return [anySuccess];
  const { failure } = testRun.record.servers ?? {};
  if (failure !== undefined)
    return [
      { isMet: false, missing: failure, remedy: text`check the node logs, or raise ${arg('timeouts.recovery')}` },
    ];
  // Servers get no fault before their first write.
  if (!hasAcknowledgedWrite(testRun)) return [writeRequirement(testRun)];
  return [
    writeRequirement(testRun),
    ...everyFaultRequirements(testRun, moreTime),
    relayRequirement(testRun),
    successRequirement(testRun),
    failoverRequirement(testRun),
    isolationRequirement(testRun),
    clockRequirement(testRun),
    ...dataRequirements(testRun),
  ];
}

export function serverGapNotes(testRun: TestRun): Text[] {
  return [
    ...faultNotes(testRun, moreTime),
    ...(lacksTakeover(testRun) ? ['No other server took over during a fault, so failover was not tested.'] : []),
    ...roleNotes(testRun),
    ...dataNotes(testRun),
  ];
}

/** Whether a fault that has reached its planned end, `fault.toMs`, should be extended. */
export function needsMoreTime(fault: InjectedFault, testRun: RunSnapshot): boolean {
  if (!tookEffect(fault)) return isTrafficExpected(testRun) && !hasKindTakenEffect(fault.kind, testRun.record.faults);
  if (!expectsService(fault, testRun)) return false;
  if (possibleSuccessors(fault, testRun.plan.nodes.length).length > 0)
    return !hasTakeover({ ...fault, toMs: fault.toMs - AFTER_TAKEOVER_MS }, testRun);
  return isNetworkFault(fault.kind) && awaitsFirstSuccess(fault, testRun);
}

/** Servers can bypass the relays, and then even a default fault tests nothing. */
export function relayRequirement(testRun: TestRun): Requirement {
  const requirement = trafficRequirement(testRun, isTrafficExpected(testRun));
  const { peerTraffic, servers } = testRun.record;
  if (peerTraffic !== 0 || servers?.network?.kind === 'namespaces') return requirement;
  return {
    isMet: requirement.isMet,
    missing: `The ${faultNames(kindsWithoutTraffic(testRun))} hit no traffic, because no server connected to a relay. They probably announce their own addresses`,
    remedy: text`make them use the addresses in {peers} or {cluster}, use network namespaces, or limit ${arg('faults')} to pause and kill`,
  };
}

/** The traffic between servers is opaque, so only a failover shows that the leader's writes had reached a majority. */
function failoverRequirement(testRun: TestRun): Requirement {
  const isExpected = toleratesOneFailure(testRun.plan);
  const remedy = failoverRemedy('timeouts.failover');
  const isolating = isolatingFaults(testRun);
  for (const { leaders, faults } of roleHistories(testRun)) {
    if (leaders.length !== 1 || !faults.some((fault) => isolating.includes(fault))) continue;
    const missing = `Failover was not tested, because ${namesOf(testRun, leaders)} remained the leader`;
    return { isMet: !isExpected, missing, remedy };
  }
  const writers = [...new Set(successes(writeRequests(testRun)).map(({ node }) => node))];
  if (writers.length !== 1 || !lacksTakeover(testRun)) return serviceDuringFaultsRequirement(testRun, remedy);
  const longestMs = Math.max(...isolating.map(({ fromMs, toMs }) => toMs - fromMs));
  return {
    isMet: !isExpected,
    missing:
      `Failover was not tested, because ${namesOf(testRun, writers)} acknowledged every write and no other server ` +
      `took over during a fault of ${Math.round(longestMs / 1_000)} s`,
    remedy,
  };
}

function clockRequirement({ record }: TestRun): Requirement {
  const skews = record.faults.filter(({ kind }) => kind === 'clock-skew');
  return {
    isMet: skews.length === 0 || skews.some(({ messagesAffected }) => messagesAffected > 0),
    missing:
      'The fault clock-skew had no effect, because no server read the wall clock through the C library, which Go and static programs bypass',
    remedy: 'remove the fault',
  };
}

function isolationRequirement(testRun: TestRun): Requirement {
  const untested = untestedLeaders(testRun.plan, testRun.record, testRun.record.servers?.leaders ?? []);
  return {
    isMet: untested.length === 0,
    missing: `The leader is unknown, and no partition isolated ${namesOf(testRun, untested)}`,
    remedy: 'add a leader command',
  };
}

function isolatingFaults({ plan, record }: TestRun): InjectedFault[] {
  return record.faults.filter((fault) => tookEffect(fault) && possibleSuccessors(fault, plan.nodes.length).length > 0);
}

function lacksTakeover(testRun: TestRun): boolean {
  const faults = isolatingFaults(testRun);
  return faults.length > 0 && !faults.some((fault) => hasTakeover(fault, testRun));
}
