/**
 * Named fault scenarios, each of which yields a fault list for a cluster of any size. Start times are fractions of the
 * run, and durations scale with the protocol's failure detection time.
 */
import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { Milliseconds } from '../../../kernel/units.ts';
import type { Fault, NodeSelector } from '../../protocols/kit/fault.ts';

export interface ScenarioOptions {
  readonly nodeCount: number;
  readonly durationMs: Milliseconds;
  readonly timeScaleMs: Milliseconds;
}

export interface Scenario {
  readonly name: string;
  /** One sentence. */
  readonly description: string;
  readonly faults: (setting: ScenarioOptions) => readonly Fault[];
}

export const SCENARIOS: readonly Scenario[] = [
  { name: 'none', description: 'no faults', faults: () => [] },
  {
    name: 'one-node-down',
    description: 'a follower crashes and restarts',
    faults: (setting) => [crash(setting, ['follower'])],
  },
  {
    name: 'leader-down',
    description: 'the leader crashes and restarts',
    faults: (setting) => [crash(setting, ['leader'])],
  },
  {
    name: 'leader-lost',
    description: 'the leader crashes permanently',
    faults: (setting) => [crash(setting, ['leader'], { isPermanent: true })],
  },
  {
    name: 'f-nodes-down',
    description: 'f nodes, including the leader, crash; a majority survives',
    faults: (setting) => [crash(setting, ['minority'])],
  },
  {
    name: 'f-plus-one-nodes-down',
    description: 'f + 1 nodes crash, so the quorum is lost, and all restart',
    faults: (setting) => [crash(setting, firstNodes(Math.floor((setting.nodeCount - 1) / 2) + 1))],
  },
  {
    name: 'minority-partition',
    description: 'a minority without the leader is partitioned from the rest',
    faults: (setting) => [partition(setting, ['other-minority'])],
  },
  {
    name: 'majority-partition',
    description: 'the leader is partitioned with a minority, so the majority must elect a new leader',
    faults: (setting) => [partition(setting, ['minority'])],
  },
  {
    name: 'split-brain',
    description: 'the leader is isolated from all nodes, but clients can still reach it',
    faults: (setting) => [partition(setting, ['leader'])],
  },
  {
    name: 'asymmetric-partition',
    description: 'the leader can receive messages but cannot send them',
    faults: (setting) => [partition(setting, ['leader'], { direction: 'outbound' })],
  },
  {
    name: 'deaf-leader',
    description: 'the leader can send messages but cannot receive them',
    faults: (setting) => [partition(setting, ['leader'], { direction: 'inbound' })],
  },
  {
    name: 'partial-partition',
    description: 'the leader and one follower cannot reach each other, while all others reach both',
    faults: (setting) => [partition(setting, ['leader'], { from: ['follower'] })],
  },
  {
    name: 'flapping-link',
    description: "a follower's connectivity flaps",
    faults: (setting) => [partition(setting, ['follower'], { flapPeriodMs: Math.max(1, setting.timeScaleMs * 1.5) })],
  },
  {
    name: 'leader-flapping',
    description: 'each new leader is isolated soon after its election',
    faults: leaderFlapping,
  },
  {
    name: 'slow-leader',
    description: 'everything the leader sends is delayed',
    faults: (setting) => [{ kind: 'slow', ...middle(setting), nodes: ['leader'], delayMs: setting.timeScaleMs / 2 }],
  },
  {
    name: 'slow-follower',
    description: 'everything one follower sends is delayed',
    faults: (setting) => [{ kind: 'slow', ...middle(setting), nodes: ['follower'], delayMs: setting.timeScaleMs / 2 }],
  },
  {
    name: 'disk-stall',
    description: 'the disk of the leader stalls',
    faults: (setting) => [
      { kind: 'slow-disk', ...middle(setting), nodes: ['leader'], delayMs: setting.timeScaleMs * 2 },
    ],
  },
  {
    name: 'clock-skew',
    description: "the leader's clock runs at half speed",
    faults: (setting) => [{ kind: 'clock', ...middle(setting), nodes: ['leader'], rate: 0.5, jumpMs: 0 }],
  },
  {
    name: 'clock-jump',
    description: 'the clock of one node jumps ahead',
    faults: (setting) => [{ kind: 'clock', ...middle(setting), nodes: [0], rate: 1, jumpMs: setting.timeScaleMs * 20 }],
  },
  {
    name: 'pause',
    description: 'the leader pauses, as in a long garbage collection, and then resumes',
    faults: (setting) => [{ kind: 'pause', ...middle(setting), nodes: ['leader'] }],
  },
  {
    name: 'message-loss',
    description: '20% of messages are lost',
    faults: (setting) => [link(setting, { lossProbability: 0.2 })],
  },
  {
    name: 'message-duplication',
    description: '33% of messages are duplicated',
    faults: (setting) => [link(setting, { duplicationProbability: 0.33, delayMs: setting.timeScaleMs })],
  },
  {
    name: 'message-reordering',
    description: '50% of messages are delayed and reordered',
    faults: (setting) => [link(setting, { reorderingProbability: 0.5, delayMs: setting.timeScaleMs })],
  },
  {
    name: 'replication-lag',
    description: 'one follower falls behind and catches up',
    faults: (setting) => [{ kind: 'slow', ...middle(setting), nodes: ['follower'], delayMs: setting.timeScaleMs * 5 }],
  },
  {
    name: 'stale-reads',
    description: 'the leader pauses for a long time, a new leader is elected, and clients read from the old leader',
    faults: (setting) => [
      { kind: 'pause', ...middle(setting), nodes: ['leader'] },
      { ...partition(setting, ['leader']), atMs: setting.durationMs * 0.6, untilMs: setting.durationMs * 0.85 },
    ],
  },
  {
    name: 'crash-during-recovery',
    description: 'a node crashes, and crashes again while it recovers',
    faults: crashDuringRecovery,
  },
  {
    name: 'amnesia',
    description: 'a follower restarts with an empty disk',
    faults: (setting) => [crash(setting, ['follower'], { losesDisk: true })],
  },
  {
    name: 'torn-write',
    description: 'the leader crashes in the middle of a write',
    faults: (setting) => [crash(setting, ['leader'], { tornWrite: true })],
  },
  { name: 'rolling-restart', description: 'every node restarts, one at a time', faults: rollingRestart },
  {
    name: 'coordinator-crash',
    description: 'the leader or coordinator crashes repeatedly',
    faults: coordinatorCrashes,
  },
];

/** The faults of a scenario. An unknown name fails with the list of valid names. */
export function scenarioFaults(name: string, setting: ScenarioOptions): readonly Fault[] {
  const scenario = SCENARIOS.find((each) => each.name === name);
  if (scenario !== undefined) return scenario.faults(setting);
  return fail('input/invalid', {
    message: 'unknown scenario',
    path: 'scenario',
    received: renderReceived(name),
    expected: `swarm or one of ${SCENARIOS.map((each) => each.name).join(', ')}`,
    nextStep: 'Pass e.g. "scenario":"majority-partition", or list the faults explicitly.',
  });
}

/** From 20% to 50% of the run. */
function middle({ durationMs }: ScenarioOptions) {
  return { atMs: durationMs * 0.2, untilMs: durationMs * 0.5 };
}

interface CrashOptions {
  readonly losesDisk?: boolean;
  readonly tornWrite?: boolean;
  readonly isPermanent?: boolean;
}

function crash(setting: ScenarioOptions, nodes: readonly NodeSelector[], options: CrashOptions = {}): Fault {
  const { losesDisk = false, tornWrite = false, isPermanent = false } = options;
  const { atMs, untilMs } = middle(setting);
  return { kind: 'crash', atMs, ...(isPermanent ? {} : { untilMs }), nodes, losesDisk, tornWrite };
}

type Partition = Fault & { readonly kind: 'partition' };

function partition(
  setting: ScenarioOptions,
  nodes: readonly NodeSelector[],
  options: Partial<Partition> = {},
): Partition {
  return { kind: 'partition', ...middle(setting), nodes, direction: 'both', ...options };
}

type Link = Fault & { readonly kind: 'link' };

function link(setting: ScenarioOptions, options: Partial<Link>): Link {
  const noEffects = { lossProbability: 0, duplicationProbability: 0, reorderingProbability: 0, delayMs: 0 };
  return { kind: 'link', ...middle(setting), ...noEffects, ...options };
}

function firstNodes(count: number): number[] {
  return Array.from({ length: count }, (_, node) => node);
}

/** Repeats a fault as often as fits, with enough time in between for a new election. */
function repeated({ durationMs, timeScaleMs }: ScenarioOptions, each: (atMs: number, index: number) => Fault): Fault[] {
  const gapMs = timeScaleMs * 4;
  const count = Math.max(1, Math.min(40, Math.floor((durationMs * 0.6) / gapMs)));
  return Array.from({ length: count }, (_, index) => each(durationMs * 0.2 + index * gapMs, index));
}

function leaderFlapping(setting: ScenarioOptions): Fault[] {
  return repeated(setting, (atMs) => ({
    ...partition(setting, ['leader']),
    atMs,
    untilMs: atMs + setting.timeScaleMs * 2,
  }));
}

function coordinatorCrashes(setting: ScenarioOptions): Fault[] {
  return repeated(setting, (atMs) => ({
    ...crash(setting, ['leader']),
    atMs,
    untilMs: atMs + setting.timeScaleMs * 2,
  }));
}

function rollingRestart(setting: ScenarioOptions): Fault[] {
  const spanMs = (setting.durationMs * 0.6) / setting.nodeCount;
  return firstNodes(setting.nodeCount).map((node) => {
    const atMs = setting.durationMs * 0.2 + node * spanMs;
    return { ...crash(setting, [node]), atMs, untilMs: atMs + spanMs * 0.6 };
  });
}

function crashDuringRecovery(setting: ScenarioOptions): Fault[] {
  const { durationMs, timeScaleMs } = setting;
  const restartMs = durationMs * 0.35;
  const secondCrashMs = restartMs + Math.min(durationMs * 0.05, Math.max(1, timeScaleMs * 0.05));
  return [
    { ...crash(setting, [0]), untilMs: restartMs },
    { ...crash(setting, [0]), atMs: secondCrashMs, untilMs: secondCrashMs + timeScaleMs * 2 },
  ];
}
