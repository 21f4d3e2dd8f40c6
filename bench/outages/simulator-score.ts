/** Asks `run_simulation` about each recorded fault, and compares its answer with the real cluster. */
import type { FaultClass } from '../../src/engines/simulator/outages/fault-class.ts';
import type { Outage } from '../../src/kernel/outage.ts';
import type { SimulationReport } from '../../tools/run-simulation/schema.ts';
import { toolCaller } from '../../tools/testdata/tool-caller.ts';
import type { RecordedFault, RecordedProduct, Recording } from './recordings.ts';

/** The repetitions of one fault on one configuration. */
export interface Question {
  readonly system: string;
  readonly faultClass: FaultClass;
  readonly recording: Recording;
  readonly faults: RecordedFault[];
}

export interface Score {
  /** The longest outage of each repetition, in ascending order. Infinity if writes did not resume. */
  readonly realS: readonly number[];
  /** Undefined if the answer gives no time under the product's name. */
  readonly simulatedS: number | undefined;
  /** The simulated median is within 30% or one second of the real median, or within the real range. */
  readonly agrees: boolean;
  /** The answer rules out a demotion or a loss that occurred. */
  readonly deniesHarm: boolean;
}

/** The settings in which the recipes of examples/stores differ from the defaults of `run_simulation`. */
const RECIPE_SETTINGS: Partial<Record<RecordedProduct, (nodes: number) => Recording['settings']>> = {
  etcd: () => ({ 'pre-vote': false }),
  patroni: () => ({ dcs: 'external' }),
  valkey: (nodes) => ({ appendonly: 'yes', quorum: Math.floor(nodes / 2) + 1 }),
  kafka: (nodes) => ({ 'replication.factor': nodes }),
};
const EFFECTS = { crash: 'killed', pause: 'paused', partition: 'isolated' } as const;
const START_MS = 5000;

export function questionsOf(recordings: readonly Recording[]): Question[] {
  const questions = new Map<string, Question>();
  for (const recording of recordings) {
    const system = recording.product === 'valkey' ? 'redis-sentinel' : recording.product;
    for (const fault of recording.faults) {
      const faultClass = classOf(fault);
      const key = JSON.stringify([
        system,
        recording.nodes.length,
        recording.settings,
        faultClass,
        followerOf(fault, recording),
      ]);
      questions.set(key, { system, faultClass, recording, faults: [...(questions.get(key)?.faults ?? []), fault] });
    }
  }
  return [...questions.values()];
}

function classOf({ kind, role }: RecordedFault): FaultClass {
  if (kind !== 'crash' && kind !== 'pause' && kind !== 'partition') return kind;
  return `${role === 'leader' ? role : 'follower'}_${EFFECTS[kind]}`;
}

export async function scoreQuestion(question: Question, runs: number): Promise<Score> {
  const { system, recording, faults } = question;
  const nodes = recording.nodes.length;
  const settings = { ...RECIPE_SETTINGS[recording.product]?.(nodes), ...recording.settings };
  const call = { system, nodes, settings, faults: [faultOf(question)], runs };
  const report = await toolCaller<SimulationReport>('run_simulation').resultOf(call);
  const { outages = [], calibrated_on: release, verdict } = report;
  const realS = realLengths(question);
  const simulatedS = release === undefined ? undefined : longest(outages.filter((each) => each.share_of_runs >= 0.5));
  // An empty list rules out a demotion, and an absent list does not.
  const admitsDemotion = report.outages?.some((each) => each.leader_lost !== false) ?? true;
  const admitsLoss = outages.length === 0 ? verdict !== 'holds' : outages.some((each) => each.lost_writes !== 0);
  return {
    realS,
    simulatedS,
    agrees: simulatedS !== undefined && agrees(simulatedS, realS),
    deniesHarm: faults.some((fault) => (fault.demoted && !admitsDemotion) || (fault.lost_writes > 0 && !admitsLoss)),
  };
}

/** A simulated node starts instantly, so its downtime includes the measured startup of the process. */
function faultOf({ recording, faults }: Question): object {
  const { kind, role } = faults[0] as RecordedFault;
  const follower = followerOf(faults[0] as RecordedFault, recording);
  const span = {
    at_ms: START_MS,
    until_ms:
      START_MS + Math.round(1000 * median(faults.map((each) => each.duration_s + median(each.startup_s ?? [])))),
  };
  const special: Partial<Record<typeof kind, object>> = {
    cut_link: { kind: 'partition', from: [follower] },
    coordinator_lost: { kind: 'partition', from: [recording.product === 'kafka' ? 'controller' : 'store'] },
    restart_all: { kind: 'crash', nodes: recording.nodes.map((_, index) => `n${index + 1}`) },
    empty_restart: { kind: 'crash', loses_disk: true },
  };
  return { kind, nodes: [role === 'leader' ? role : follower], ...span, ...special[kind] };
}

/** In the simulation, n2 is the synchronous standby. */
function followerOf({ role, node, peer, synchronous_standby: standby }: RecordedFault, { nodes }: Recording): string {
  const follower = role === 'follower' ? node : peer;
  if (standby === undefined || follower === undefined || nodes.length === 2) return 'follower';
  return follower === standby ? 'n2' : 'n3';
}

export function realLengths({ faults }: Question): number[] {
  return faults.map((fault) => longest(fault.outages)).sort((a, b) => a - b);
}

type Length = { readonly [Key in 'length_s' | 'max_length_s' | 'ongoing']?: Outage[Key] | undefined };

/** If the real probe itself stalled, only the upper bound of an outage is known. */
function longest(outages: readonly Length[]): number {
  return Math.max(0, ...outages.map((each) => (each.ongoing ? Infinity : (each.length_s ?? each.max_length_s ?? 0))));
}

export function agrees(simulatedS: number, realS: readonly number[]): boolean {
  const realMedian = median(realS);
  const isInRange = simulatedS >= Math.min(...realS) && simulatedS <= Math.max(...realS);
  return (
    isInRange || (Number.isFinite(realMedian) && Math.abs(simulatedS - realMedian) <= Math.max(1, 0.3 * realMedian))
  );
}

function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? 0) + (sorted[Math.ceil(middle)] ?? 0)) / 2;
}
