/**
 * How sure a finding may be called. What a cited line says is stated. What follows from a comparison of logs is
 * computed, unless something could hide the true cause: a member without a log, a log that begins with the trouble, a
 * clock that nothing confirms, or a telling line that no format knows. All else is possible.
 */
import type { Finding, Situation } from './detectors/finding.ts';
import { nameList } from './detectors/wording.ts';
import type { EventType } from './event.ts';
import type { KindOfLine } from './key-lines.ts';
import {
  EDGE_MS,
  LOGS_APART_MS,
  MISSING_LOG_MS,
  MIXED_STEP_MS,
  NODES_MIN,
  SILENT_AS_LONG,
  UNREAD_MS,
} from './thresholds.ts';

import type { NodeLog } from './timeline/incident.ts';
import { spansIn } from './timeline/node-clock.ts';

export type Certainty = 'stated' | 'computed' | 'possible';

export interface Judgement {
  readonly certainty: Certainty;
  /** What would decide it, where it is only possible. */
  readonly wouldDecide?: string | undefined;
}

export function judgeFinding(finding: Finding, situation: Situation, unexplained: readonly KindOfLine[]): Judgement {
  if (finding.basis === 'line') return { certainty: 'stated' };
  if (finding.basis !== 'logs') return { certainty: 'possible', wouldDecide: finding.wouldDecide ?? OTHERS };
  const widest = { ...finding, fromMs: earliestOnset(finding, situation) };
  const doubt = DOUBTS.map((find) => find(widest, situation, unexplained)).find((each) => each !== undefined);
  return doubt === undefined ? { certainty: 'computed' } : { certainty: 'possible', wouldDecide: doubt };
}

/** A quiet node may have failed at any time after its last line, long before its peers noticed. */
export function earliestOnset({ nodes, fromMs, untilMs }: Finding, { disturbances }: Situation): number {
  return disturbances
    .filter((each) => each.fromMs >= fromMs && each.fromMs <= untilMs && nodes.includes(each.node))
    .reduce((earliest, { lastLineMs = earliest }) => Math.min(earliest, lastLineMs), fromMs);
}

/**
 * How often findings were right on cuts of known incidents, see `scripts/judge-logs.ts`: those with a doubt, and
 * those that merely fit.
 */
const CONFIDENCE = { sureMin: 0.9, doubted: 0.65, possible: 0.4 } as const;

export function confidenceOf({ basis, score }: Finding, certainty: Certainty): number {
  if (certainty !== 'possible') return Math.max(score, CONFIDENCE.sureMin);
  return basis === 'logs' ? CONFIDENCE.doubted : CONFIDENCE.possible;
}

/** Who only sees what came of something needs those who saw it begin. */
const OTHERS = 'the logs of the other nodes for that time';

type Doubt = (finding: Finding, situation: Situation, unexplained: readonly KindOfLine[]) => string | undefined;

const DOUBTS: readonly Doubt[] = [
  withoutLog,
  withoutOthers,
  withoutSuccessor,
  beginsTooLate,
  withoutClock,
  ofSeveral,
  unread,
  unreadEdge,
  oftenSilent,
];

/** A member that others miss or follow while it happened, and whose log is not here. */
function withoutLog({ fromMs, untilMs }: Finding, situation: Situation): string | undefined {
  const members = missingMembers(situation);
  const missing = situation.events.flatMap(({ about, timeMs, type }) => {
    const isThen = timeMs >= fromMs - MISSING_LOG_MS && timeMs <= untilMs + MISSING_LOG_MS;
    return isThen && INVOLVED.has(type) && members.has(about) ? [about] : [];
  });
  return missing.length === 0 ? undefined : `the log of ${nameList(missing, situation.names)} for that time`;
}

/** Nodes that others speak of, and that are not another name of a node with a log. */
export function missingMembers({ writers, names }: Situation): ReadonlySet<number> {
  const known = new Set(writers.flatMap(({ writer }) => [...writer.ownNames].map(hostOf)));
  const nodes = [...names.names.keys()].slice(writers.length);
  return new Set(
    nodes.filter((node) => !known.has(hostOf(names.names[node] ?? '')) && !isClientPort(names.names[node] ?? '')),
  );
}

/** With two logs nobody can tell a cut link from a node that was cut off from all. */
function withoutOthers({ mode }: Finding, { writers }: Situation): string | undefined {
  return mode === 'network_partition' && writers.length < NODES_MIN ? 'the logs of the other nodes' : undefined;
}

/** Who led before a node died may have been that node, and then somebody took over. */
function withoutSuccessor({ mode, nodes, fromMs }: Finding, { writers, reigns }: Situation): string | undefined {
  const isLeaderless = nodes.every((node) =>
    [...(writers[node]?.writer.systems.keys() ?? [])].some((system) => LEADERLESS.has(system)),
  );
  if (mode !== 'node_crash' || isLeaderless) return undefined;
  const last = reigns.findLast((reign) => reign.fromMs <= fromMs);
  const mayHaveLed = last === undefined || nodes.includes(last.leader);
  return mayHaveLed ? 'who led before and after that time' : undefined;
}

/** Systems in which every node takes writes. */
const LEADERLESS: ReadonlySet<string> = new Set(['galera', 'cassandra']);

const INVOLVED: ReadonlySet<EventType> = new Set<EventType>([
  'leader_elected',
  'promotion',
  'leader_lost',
  'suspected_down',
  'confirmed_down',
  'member_unreachable',
  'member_left',
]);

function hostOf(name: string): string {
  return name.toLowerCase().replace(/:\d+$/, '');
}

/** The near end of a connection. */
function isClientPort(name: string): boolean {
  return Number(/:(\d+)$/.exec(name)?.[1] ?? 0) >= 32_768;
}

/** Excerpts often begin when the trouble had begun. */
function beginsTooLate({ fromMs, nodes }: Finding, { writers, names }: Situation): string | undefined {
  const late = nodes.filter((node) => {
    const log = writers[node];
    return log?.hasStart === false && fromMs - (log.firstMs ?? fromMs) < EDGE_MS;
  });
  return late.length === 0 ? undefined : `earlier lines of ${nameList(late, names)}`;
}

/** Whether time jumps back in a log as no clock does: several nodes may have written it, whom nothing tells apart. */
export function mayBeMixed({ isReversed, writer: { clock } }: NodeLog): boolean {
  return !isReversed && spansIn(clock.steps).some(({ fromMs, untilMs }) => fromMs - untilMs > MIXED_STEP_MS);
}

function ofSeveral({ mode, nodes }: Finding, { writers, names }: Situation): string | undefined {
  if (mode === 'clock_jump') return undefined;
  const mixed = nodes.filter((node) => {
    const log = writers[node];
    return log !== undefined && mayBeMixed(log);
  });
  return mixed.length === 0 ? undefined : `whether ${nameList(mixed, names)} is one node: time jumps back in its log`;
}

/**
 * A log that begins and ends by as much later than the others was written by a clock that is ahead, or is of another
 * time.
 */
function withoutClock({ nodes }: Finding, { writers, names }: Situation): string | undefined {
  const alone = nodes.filter((node) => {
    const log = writers[node];
    const others = writers.filter((_, other) => other !== node);
    if (log?.firstMs === undefined || log.lastMs === undefined || log.offset.pairs > 0 || others.length === 0)
      return false;
    const beginsMs = log.firstMs - middleOf(others.map(({ firstMs = 0 }) => firstMs));
    const endsMs = log.lastMs - middleOf(others.map(({ lastMs = 0 }) => lastMs));
    return Math.min(Math.abs(beginsMs), Math.abs(endsMs)) > LOGS_APART_MS && beginsMs > 0 === endsMs > 0;
  });
  return alone.length === 0 ? undefined : `whether the clock of ${nameList(alone, names)} was right`;
}

function middleOf(values: readonly number[]): number {
  return [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)] ?? 0;
}

/**
 * A line that no format knows, and whose words suggest another cause. Planned work is no cause while anything is
 * unexplained.
 */
function unread({ fromMs, untilMs, mode }: Finding, { kinds }: Situation, unexplained: readonly KindOfLine[]) {
  const isNear = ({ timeMs }: KindOfLine): boolean =>
    timeMs !== undefined && timeMs >= fromMs - UNREAD_MS && timeMs <= untilMs + UNREAD_MS;
  const isBenign = BENIGN.has(mode);
  const others = isBenign ? [...unexplained, ...kinds.filter(({ reading }) => reading !== undefined)] : unexplained;
  const other = others.find((kind) => (isBenign || kind.reading !== undefined) && isNear(kind));
  return other === undefined ? undefined : 'the lines that are not explained';
}

/** What somebody wanted. */
export const BENIGN: ReadonlySet<string> = new Set(['planned_restart', 'leadership_transfer']);

/**
 * A line that no format knows, where a node fell silent. It may say that somebody stopped the node, or that it ran
 * and missed the others. What it says when it speaks again is natural after a pause too.
 */
function unreadEdge({ mode, nodes, fromMs }: Finding, { kinds }: Situation): string | undefined {
  const isPause = mode === 'process_pause';
  if (!isPause && !OF_SILENCE.has(mode)) return undefined;
  const isEdge = (timeMs: number): boolean => Math.abs(timeMs - fromMs) < EDGE_MS;
  const unknown = kinds.find(
    ({ types, timeMs, nodes: [node = -1], text, reading, level }) =>
      types.size === 0 &&
      timeMs !== undefined &&
      isEdge(timeMs) &&
      nodes.includes(node) &&
      (isPause ? reading !== undefined || level > 1 : STOP.test(text)),
  );
  if (unknown === undefined) return undefined;
  return isPause ? 'whether the node ran all the time' : 'whether somebody stopped the node';
}

/** A node that is silent as long at other times had nothing to say. */
function oftenSilent({ mode, nodes, fromMs, untilMs }: Finding, { writers, names }: Situation): string | undefined {
  if (mode !== 'process_pause') return undefined;
  const often = nodes.filter((node) => {
    const { silences = [] } = writers[node]?.writer.clock ?? {};
    const offsetMs = writers[node]?.offset.offsetMs ?? 0;
    const others = spansIn(silences).filter(
      (other) => other.untilMs - offsetMs < fromMs + EDGE_MS || other.fromMs - offsetMs > untilMs - EDGE_MS,
    );
    return others.some((other) => other.untilMs - other.fromMs > (untilMs - fromMs) * SILENT_AS_LONG);
  });
  return often.length === 0 ? undefined : `the CPU metrics of ${nameList(often, names)} at that time`;
}

const STOP = /shut|stopp?|terminat|exit|signal|closing|bye/i;
const OF_SILENCE: ReadonlySet<string> = new Set(['quorum_loss', 'node_crash', 'node_crash_leader_failover']);
