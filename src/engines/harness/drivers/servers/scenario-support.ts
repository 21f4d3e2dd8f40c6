/** Runs scenarios on real servers. Their traffic is opaque, so steps act on links and processes only. */

import { invariant } from '../../../../kernel/invariant.ts';
import { isOneGroup } from '../../deployment.ts';
import { handlerOf, whyUnsupported } from '../../faults/fault-table.ts';
import { isCrashAfterSend } from '../../scenario.ts';
import type { LiveRun } from '../real-time/live-run.ts';
import { PERFORMED, type ScenarioSupport, type Stage, whyNoFileTrigger } from '../real-time/real-time-driver.ts';
import { dataNotes, dataRequirements } from './data-coverage.ts';
import { SERVER_FAULTS } from './fault-actions.ts';
import { relayRequirement } from './requirements.ts';
import { ServerGroup } from './server-group.ts';
import { firstClientRole } from './server-roles.ts';

const movesClock = (): string | undefined => whyUnsupported(SERVER_FAULTS, 'clock-jump');
const needsMessages = (): string | undefined => whyUnsupported(SERVER_FAULTS, 'duplicate');

export const SERVER_SCENARIOS: ScenarioSupport = {
  steps: {
    wait_for_leader: PERFORMED,
    elect: movesClock,
    timeout: movesClock,
    clock: movesClock,
    disk: () => whyUnsupported(SERVER_FAULTS, 'disk-error'),
    write: PERFORMED,
    read: PERFORMED,
    cas: PERFORMED,
    request: PERFORMED,
    load: PERFORMED,
    partition: PERFORMED,
    heal: PERFORMED,
    hold: needsMessages,
    release: needsMessages,
    drop: needsMessages,
    duplicate: needsMessages,
    delay: needsMessages,
    wait_for_message: needsMessages,
    crash: (step) => (isCrashAfterSend(step) ? needsMessages() : whyNoFileTrigger(step)),
    restart: PERFORMED,
    stop: PERFORMED,
    start: PERFORMED,
    upgrade: PERFORMED,
    pause: PERFORMED,
    resume: PERFORMED,
    advance: PERFORMED,
    expect_progress: PERFORMED,
  },
  open: openStage,
  requirements: (testRun) => [
    // A short partition may find the links idle, but servers that bypass the relays cannot be partitioned at all.
    ...(testRun.record.peerTraffic === 0 ? [relayRequirement(testRun)] : []),
    ...dataRequirements(testRun),
  ],
  notes: dataNotes,
};

function openStage(run: LiveRun): Stage {
  const { cluster: group } = run;
  invariant(group instanceof ServerGroup, 'the run has servers');
  const { roles } = group;
  const { timeouts } = group.plan;
  const withLeader = roles.filter(({ leader }) => leader !== undefined);
  const mainRole = withLeader.find(({ servesClients }) => servesClients) ?? withLeader[0] ?? firstClientRole(roles);
  const afterMs = (limitMs: number): number => run.nowMs() + limitMs;
  return {
    timeouts,
    mayBeStarting: roles.some(({ ready }) => ready === undefined),
    isOneGroup: isOneGroup(run.plan),
    replicasOf: (node) => group.membersOf(node === undefined ? mainRole : group.roleOf(node)),
    isSpare: (node) => group.isSpare(node),
    canUpgrade: (node) => group.canUpgrade(node),
    startFault: (kind, target) =>
      handlerOf(SERVER_FAULTS, kind)(target, {
        group,
        programs: run.services.programs,
        rng: run.rng.fork(kind),
        churn: run.churnEnvironment(Infinity),
        stepDeadlineMs: () => afterMs(timeouts.recoveryMs),
        onFailure: (text) => group.journal.recordError('not-ready', target.targetNode, text),
      }),
    identifyLeader: () =>
      Promise.resolve(
        mainRole.leader === undefined
          ? 'the writes do not identify a leader, and the test file has no leader command'
          : (candidates) => group.askForLeader(candidates),
      ),
    awaitReady: (limitMs) => group.awaitReady(afterMs(limitMs), () => group.hasExited()),
  };
}
