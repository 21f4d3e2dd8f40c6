/** Runs scenarios on real Maelstrom nodes. The harness routes their messages, so steps can act on single messages. */

import { isOneGroup } from '../../deployment.ts';
import { handlerOf, whyUnsupported } from '../../faults/fault-table.ts';
import type { LiveRun } from '../real-time/live-run.ts';
import {
  type FindLeader,
  PERFORMED,
  type ScenarioSupport,
  type Stage,
  whyNoFileTrigger,
} from '../real-time/real-time-driver.ts';
import { LeaderTracker } from '../simulated/leader-tracker.ts';
import type { Packet } from '../simulated/packet.ts';
import { UNKNOWN_PROFILE } from '../simulated/profile.ts';
import { recognizeProtocol } from '../simulated/recognize-protocol.ts';
import { NODE_FAULTS } from './fault-actions.ts';
import { MessageRouter } from './message-router.ts';
import { nodeGroupOf } from './node-group.ts';

/** Long enough for several elections with split votes, at the 2 to 4 s of a slow Raft. */
const TIMEOUT_MS = 20_000;
/** Long enough for several heartbeats. */
const OBSERVATION_MS = 1_200;
/** An election spoils an observation. */
const OBSERVATIONS_MAX = 4;

const movesClock = (): string | undefined => whyUnsupported(NODE_FAULTS, 'clock-jump');

export const NODE_SCENARIOS: ScenarioSupport = {
  steps: {
    wait_for_leader: PERFORMED,
    elect: movesClock,
    timeout: movesClock,
    clock: movesClock,
    disk: () => whyUnsupported(NODE_FAULTS, 'disk-error'),
    write: PERFORMED,
    read: PERFORMED,
    cas: PERFORMED,
    request: PERFORMED,
    load: PERFORMED,
    partition: PERFORMED,
    heal: PERFORMED,
    hold: PERFORMED,
    release: PERFORMED,
    drop: PERFORMED,
    duplicate: PERFORMED,
    delay: PERFORMED,
    wait_for_message: PERFORMED,
    crash: (step) => (step.power_loss === true ? whyUnsupported(NODE_FAULTS, 'power-loss') : whyNoFileTrigger(step)),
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
  requirements: () => [],
  notes: () => [],
};

function openStage(run: LiveRun): Stage {
  const cluster = nodeGroupOf(run);
  const router = new MessageRouter(run);
  cluster.intercept(router);
  let leaders: LeaderTracker | undefined;
  return {
    timeouts: { failoverMs: TIMEOUT_MS, recoveryMs: TIMEOUT_MS },
    mayBeStarting: false,
    isOneGroup: isOneGroup(run.plan),
    messages: router,
    isSpare: (node) => cluster.isSpare(node),
    canUpgrade: (node) => cluster.canUpgrade(node),
    startFault: (kind, target) => {
      const active = handlerOf(NODE_FAULTS, kind)(target, { run, rng: run.rng.fork(kind), untilMs: Infinity });
      if (kind !== 'pause') for (const node of target.processes) leaders?.crashed(node);
      return active;
    },
    identifyLeader: async (isRequired): Promise<FindLeader | string> => {
      leaders = await trackLeaders(run, router, isRequired ? OBSERVATIONS_MAX : 1);
      if (leaders === undefined) return 'no message type identifies a leader in this program';
      return (candidates) => Promise.resolve(candidates.find((node) => node === leaders?.leader));
    },
  };
}

/** Recognizes the leader's messages in the idle cluster, as the simulator does, and then follows them. */
async function trackLeaders(run: LiveRun, router: MessageRouter, attempts: number): Promise<LeaderTracker | undefined> {
  const { nodes, workload, roles = [] } = run.plan;
  // A coordinator's heartbeats look like a leader's, but no other role can take its place.
  if (workload.hasTopology === true || roles.length > 1 || nodes.length === 1) return undefined;
  for (let attempt = 1; attempt <= attempts; attempt++) {
    const idle: Packet[] = [];
    const observer = (packet: Packet): void => {
      if (packet.to >= 0 && packet.to !== packet.from) idle.push(packet);
    };
    router.observers.add(observer);
    await run.until(() => false, OBSERVATION_MS, 'identifying the leader');
    router.observers.delete(observer);
    const protocol = recognizeProtocol({ all: idle, steady: idle, idle }, run.runningNodes().length, false);
    if (protocol.leaderTypes.length === 0) continue;
    const listener = { elected: () => {}, steppedDown: () => {} };
    const leaders = new LeaderTracker(nodes.length, { ...UNKNOWN_PROFILE, ...protocol }, listener);
    for (const packet of idle) leaders.sent(packet);
    router.observers.add((packet) => leaders.sent(packet));
    router.deliveryObservers.add((packet) => leaders.reached(packet));
    return leaders;
  }
  return undefined;
}
