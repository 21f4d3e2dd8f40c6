/** The verdict of a simulated test, and the requirements for `holds`. */

import { unservedTypes } from '../../../../src/engines/harness/checks/conclusion.ts';
import type { Finding } from '../../../../src/engines/harness/checks/finding.ts';
import { NO_TRAFFIC_REMEDY } from '../../../../src/engines/harness/checks/requirements.ts';
import { unusedRoles } from '../../../../src/engines/harness/checks/unused-roles.ts';
import {
  SIMULATED_FAULT_KINDS,
  type SimulatedFaultKind,
} from '../../../../src/engines/harness/drivers/simulated/fault-kinds.ts';
import { raftInvariantNames } from '../../../../src/engines/harness/drivers/simulated/raft-invariants.ts';
import { namesCounted, type Tally } from '../../../../src/engines/harness/drivers/simulated/tally.ts';
import {
  canInject,
  faultNames,
  isNetworkFault,
  preferredFaultName,
} from '../../../../src/engines/harness/faults/kinds.ts';
import { errorCounts } from '../../../../src/engines/harness/operation-log.ts';
import { sendsRequests } from '../../../../src/engines/harness/scenario.ts';
import { casNotes } from '../../../../src/engines/harness/workloads/lin-kv.ts';
import { type Additions, type Answer, addToAnswer, mergeAdditions } from '../../../../src/kernel/answer.ts';
import { formatList, plural } from '../../../../src/kernel/format.ts';
import { formatThousands } from '../../../../src/kernel/format-time.ts';
import { HOOK_NAMES } from '../../../../src/kernel/sandbox.ts';
import { arg, text } from '../../../../src/kernel/text.ts';
import {
  type Exercised,
  holdsIfExercised,
  type Requirement,
  type UnusedInput,
  type Verdict,
  violated,
} from '../../../../src/kernel/verdict.ts';
import { describeFindings } from '../../describe-findings.ts';
import { checkedProperty } from '../../verdict.ts';
import { conformanceNotes, conformanceRequirements, nameOf, unusedLogInput } from './conformance-report.ts';
import { minorityWarnings, reachNotes, spellOutDuration, waiverNotes } from './fault-model-notes.ts';
import type { SimulationOutcome } from './outcome.ts';
import { unusedSteps } from './unused-steps.ts';

const SUCCESSES_MIN = 10;
/** With fewer, the search has hardly begun. */
export const SCHEDULES_MIN = 5;
/** A few undecided schedules are noted; more than this share leave the test without a verdict. */
const UNDECIDED_SHARE_MAX = 0.1;
const MORE_TIME = text`raise ${arg('seconds')} or ${arg('schedules')}`;
const HOOK_REMEDIES = {
  onMessage: 'check the node logs',
  onState: 'make the nodes log their state as one-line JSON objects on standard error',
  onCrash: 'add the fault kill or a crash step, or remove the hook',
} as const;

export function simulationVerdict(outcome: SimulationOutcome): Verdict {
  const evidence = { basis: 'sampled', exercised: exercisedBy(outcome) } as const;
  const [first] = outcome.run.findings;
  if (first !== undefined) return violated({ ...evidence, ...violationAnswer(first, outcome) });
  const verdict = holdsIfExercised({
    ...evidence,
    outcome: holdsOutcome(outcome),
    requires: requirementsOf(outcome),
    unused: unusedInput(outcome),
  });
  if (verdict.verdict === 'holds') return addToAnswer(verdict, coverageNotes(outcome));
  const isUntested = (outcome.tally.held ?? 0) === 0 && outcome.run.historyReport?.verdict === 'unknown';
  return addToAnswer(verdict, { conditions: [isUntested ? outcome.run.historyReport?.answer.outcome : undefined] });
}

function exercisedBy({ tally }: SimulationOutcome): Exercised {
  const faults = SIMULATED_FAULT_KINDS.flatMap((kind) =>
    tally[kind] === undefined ? [] : [[kind, tally[kind]] as const],
  );
  return {
    schedules: tally.schedules ?? 0,
    simulated_seconds: Math.round((tally.simulatedMs ?? 0) / 1_000),
    elections: tally.elections ?? 0,
    answers: tally.ok ?? 0,
    longest_schedule_answers: tally.longest ?? 0,
    acknowledged_writes: tally.acknowledgedWrites ?? 0,
    answers_during_faults: tally.answersDuringFaults ?? 0,
    ...(tally.matchedSteps !== undefined && { logged_steps: tally.matchedSteps }),
    faults: faults.reduce((sum, [, count]) => sum + count, 0),
    ...Object.fromEntries(
      faults.map(([kind, count]) => [`${preferredFaultName(kind).replace('-', '_')}_faults`, count]),
    ),
  };
}

function violationAnswer(first: Finding, outcome: SimulationOutcome): Answer {
  const { run, tally, faults, shrinking, repeats } = outcome;
  const steps = `${plural(run.steps.length, 'step')} on ${plural(run.plan.nodes.length, 'node')}`;
  const found =
    faults === undefined
      ? `The scenario fails with seed ${run.schedule.seed}, after ${plural(tally.schedules ?? 0, 'run')}.`
      : `Found after ${count(tally.schedules, 'simulated schedule')}. The scenario that reproduces it has ${steps}.`;
  const cut = shrinking?.isComplete === false ? 'Shrinking ran out of time.' : undefined;
  const rate = repeats.runs > 1 ? `${repeats.failed} of ${repeats.runs} searches failed.` : undefined;
  const answer = describeFindings(first, run.findings.slice(1), run.plan.nodes);
  return addToAnswer({ answer }, { facts: [found, cut, rate], conditions: waiverNotes(outcome) }).answer;
}

function holdsOutcome(outcome: SimulationOutcome): string {
  const { tally, faults, run, simulator } = outcome;
  const hasInvariantFile = HOOK_NAMES.some((hook) => tally[hook] !== undefined);
  const properties = [
    checkedProperty(run),
    ...(raftInvariantNames(simulator.profile).length > 0 ? ["Raft's invariants"] : []),
    ...(hasInvariantFile ? ['the invariant file'] : []),
    ...(simulator.specification === undefined ? [] : [`the specification ${nameOf(simulator.specification)}`]),
  ];
  const opening = `No violation of ${formatList(properties, 'or')} was found`;
  if (faults === undefined)
    return `${opening}: ${tally.complete} of ${count(tally.schedules, 'run')} completed the scenario.`;
  const sizes = formatList(simulator.sizes.map(String), 'or');
  const elections = tally.elections === 0 ? '' : `, ${count(tally.elections, 'election')}`;
  return (
    `${opening} in ${count(tally.schedules, 'schedule')} on ${sizes} ${sizes === '1' ? 'node' : 'nodes'}. ` +
    `They had ${spellOutDuration(tally.simulatedMs ?? 0)} of simulated time, ${count(tally.ok, 'successful request')}${elections} and ` +
    `${count(exercisedBy(outcome).faults, 'fault')}. Other schedules may still fail.`
  );
}

function unusedInput(outcome: SimulationOutcome): UnusedInput[] {
  const { tally, faults, run } = outcome;
  if ((tally.schedules ?? 0) === 0) return [];
  // In a scenario, a request may be meant to fail.
  const unserved = unservedTypes(
    run.plan.workload,
    namesCounted(tally, 'unserved'),
    new Set(namesCounted(tally, 'served')),
    run.record.operations,
  );
  return [
    ...(faults === undefined ? unusedSteps(outcome) : unserved),
    ...unusedHooks(tally),
    ...unusedLogInput(outcome),
    ...unusedRoleInput(outcome),
  ];
}

/** A short scenario need not involve every role, so the run without faults counts too. */
function unusedRoleInput({ tally, faults, simulator: { plan, profile } }: SimulationOutcome): UnusedInput[] {
  return unusedRoles(plan, {
    isActive: (role) => tally[`role ${role}`] !== undefined || profile.roles.active.includes(role),
    wasUpgraded: (role) => tally[`upgrade ${role}`] !== undefined,
    wasExtended: (role) => tally[`start ${role}`] !== undefined,
    isScenario: faults === undefined,
  });
}

function unusedHooks(tally: Tally): UnusedInput[] {
  const uncalled = HOOK_NAMES.filter((hook) => tally[hook] === 0).map((hook) => ({
    what: `The hook ${hook} in the invariant file was never called`,
    remedy: HOOK_REMEDIES[hook],
  }));
  const others = namesCounted(tally, 'export');
  if (others.length === 0) return uncalled;
  const what = `The invariant file exports ${formatList(others)}, which the simulator does not call`;
  return [...uncalled, { what, remedy: `move each check into ${formatList(HOOK_NAMES, 'or')}, and export only these` }];
}

function requirementsOf(outcome: SimulationOutcome): [Requirement, ...Requirement[]] {
  const { tally, run, faults, isInterrupted } = outcome;
  const { schedules = 0, ok = 0, undecided = 0 } = tally;
  if (isInterrupted) {
    const progress = `${count(schedules, 'schedule')} with ${count(ok, 'successful request')} and no violation`;
    return [{ isMet: false, missing: `The test was interrupted after ${progress}`, remedy: 'run it again' }];
  }
  if (schedules === 0) return [{ isMet: false, missing: 'No schedule finished in time', remedy: MORE_TIME }];
  const { gap } = run.record.conclusion ?? {};
  if (gap !== undefined && (tally.held ?? 0) === 0) return [{ ...gap, isMet: false }];
  if (ok === 0) {
    const missing = `Nothing was checked, because no request succeeded${errorCounts(run.record.operations)}`;
    return [{ isMet: false, missing, remedy: 'look for the cause in the node logs' }];
  }
  return [
    {
      isMet: outcome.simulator.isHealthy,
      missing: 'A node failed in the run without faults that precedes the test, and no schedule repeated that',
      remedy: MORE_TIME,
    },
    ...conformanceRequirements(outcome, UNDECIDED_SHARE_MAX),
    {
      isMet: undecided <= UNDECIDED_SHARE_MAX * schedules,
      missing: `${undecided} of ${count(schedules, 'schedule')} had a million events, a final script that did not end, or a history that the checker could not decide`,
      remedy: 'check the trace for a message storm, or use fewer nodes',
    },
    {
      isMet: (tally.held ?? 0) > 0,
      missing: 'No history tested the guarantee',
      remedy: run.plan.workload.isModule
        ? "let a write succeed, and make the model's step change the state and predict the response"
        : 'let a write succeed',
    },
    ...(faults === undefined ? [scenarioRequirement(outcome)] : searchRequirements(outcome)),
  ];
}

function scenarioRequirement(outcome: SimulationOutcome): Requirement {
  return {
    isMet: outcome.run.schedule.steps.some(sendsRequests) || exercisedBy(outcome).faults !== 0,
    missing: 'The scenario tested nothing, because it sent no request and no fault took effect',
    remedy: 'add a step such as {"do":"load"}',
  };
}

function searchRequirements(outcome: SimulationOutcome): Requirement[] {
  const { tally, simulator } = outcome;
  const { workload, expects, nodes } = simulator.plan;
  const { schedules = 0, ok = 0, acknowledgedWrites = 0, answersDuringFaults = 0, peerMessages } = tally;
  const unused = unusedFaults(outcome).filter((kind) => expects.traffic || peerMessages !== 0 || !isNetworkFault(kind));
  const hasFaults = (exercisedBy(outcome).faults ?? 0) > 0;
  return [
    {
      isMet: schedules >= SCHEDULES_MIN && ok >= SUCCESSES_MIN,
      missing: `Only ${count(schedules, 'schedule')} ran, with ${count(ok, 'successful request')}`,
      remedy: MORE_TIME,
    },
    {
      isMet: workload.isWrite === undefined || acknowledgedWrites > 0,
      missing: 'No write was acknowledged',
      remedy: 'make sure that the clients can write',
    },
    {
      isMet: unused.length === 0 || (!expects.everyFault && hasFaults),
      missing: `The ${faultNames(unused)} never took effect${causeOfUnused(outcome, unused)}`,
      remedy:
        peerMessages === 0
          ? NO_TRAFFIC_REMEDY
          : text`raise ${arg('seconds')} or ${arg('nodes')}, or remove it from ${arg('faults')}`,
    },
    {
      isMet: !hasFaults || !expects.failover || nodes.length <= 2 || answersDuringFaults > 0,
      missing: 'No request succeeded after a fault had begun',
      remedy: text`raise ${arg('seconds')}, or set ${arg('expect_failover', false)} if that is by design`,
    },
  ];
}

function coverageNotes(outcome: SimulationOutcome): Additions {
  const { tally, faults } = outcome;
  const unused = unusedFaults(outcome);
  const conditions = [
    ...(faults === undefined ? [] : casNotes(tally.casAttempts ?? 0, tally.casSuccesses ?? 0)),
    ...(unused.length > 0 ? [`The ${faultNames(unused)} never took effect${causeOfUnused(outcome, unused)}.`] : []),
    ...(faults === undefined && exercisedBy(outcome).faults === 0 ? ['No fault took effect in the scenario.'] : []),
    ...((tally.undecided ?? 0) > 0 ? [`${count(tally.undecided, 'schedule')} had no verdict.`] : []),
  ];
  return mergeAdditions(
    { conditions: minorityWarnings(outcome) },
    conformanceNotes(outcome),
    { conditions },
    reachNotes(outcome),
  );
}

function unusedFaults({ faults, tally, simulator: { plan } }: SimulationOutcome): SimulatedFaultKind[] {
  const planned = (faults?.kinds ?? []).filter((kind) => plan.expects.everyFault || canInject(kind, plan.nodes.length));
  return planned.filter((kind) => tally[kind] === undefined);
}

function causeOfUnused({ tally, simulator }: SimulationOutcome, unused: readonly SimulatedFaultKind[]): string {
  if (tally.peerMessages === 0) return ', because the nodes sent each other no messages';
  const needsLeader = unused.includes('succession') && simulator.profile.leaderTypes.length === 0;
  return needsLeader ? ', because no message type identifies a leader' : '';
}

function count(value: number | undefined, noun: string): string {
  return `${formatThousands(value ?? 0)} ${noun}${value === 1 ? '' : 's'}`;
}
