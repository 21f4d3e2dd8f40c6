/**
 * Detects crashes and shutdowns, including whether a leader failed over and whether a quorum remained.
 *
 * Partitions, pauses and clean restarts are not reported as crashes; `analysis/node-faults.ts` distinguishes them using
 * the node's own log.
 */
import { ONE_INCIDENT_MS, RECURRENCES_MIN, START_MS } from '../../model/thresholds.ts';
import { hullOf, indexByTimestamp, largest } from '../../model/time-index.ts';
import type { IncidentEvent } from '../../table/timeline/incident.ts';
import type { NodeFault } from '../analysis/node-faults.ts';
import { createSuccessorFinder, type SuccessorFinder } from '../analysis/successors.ts';
import { type Finding, type Situation, withReason } from './finding.ts';
import { formatNodes } from './wording.ts';

/** Computed once for all crashes. */
interface ClusterFacts {
  readonly successorOf: SuccessorFinder;
  /** The main system of each node with a log. */
  readonly systems: readonly (string | undefined)[];
  readonly isQuorumLost: boolean;
}

export function detectNodeFailure(situation: Situation): readonly Finding[] {
  const crashes = situation.faults.filter(({ kind }) => kind === 'crash');
  const stops = cleanStops(situation);
  const facts: ClusterFacts = {
    successorOf: createSuccessorFinder(situation),
    systems: situation.writers.map(({ writer }) => [...writer.systems].sort((a, b) => b[1] - a[1])[0]?.[0]),
    isQuorumLost: situation.events.some(({ type }) => type === 'quorum_lost'),
  };
  return [
    ...crashGroups(crashes).flatMap((group) => crashFinding(group, situation, facts) ?? []),
    ...(stops.length === 0 ? [] : [shutdownFinding(stops, situation)]),
  ];
}

function crashGroups(crashes: readonly NodeFault[]): readonly (readonly NodeFault[])[] {
  const groups: NodeFault[][] = [];
  for (const crash of crashes) {
    const group = groups.at(-1);
    const isSameIncident = group !== undefined && crash.fromMs - (group.at(-1) as NodeFault).fromMs < ONE_INCIDENT_MS;
    if (isSameIncident) group.push(crash);
    else groups.push([crash]);
  }
  return groups;
}

function crashFinding(group: readonly NodeFault[], situation: Situation, facts: ClusterFacts): Finding | undefined {
  const { names } = situation;
  const nodes = [...new Set(group.map(({ node }) => node))];
  const successor = facts.successorOf(group);
  const evidence = uniqueByLine(group.flatMap((crash) => crash.evidence.slice(0, 3)));
  const nodeNames = formatNodes(nodes, names);
  const common = { basis: 'logs' as const, nodes, ...hullOf(group), evidence };
  const members = sameSystemMembers(nodes, facts);
  const down = maxConcurrentlyDown(group.filter(({ node }) => members.includes(node)));
  if (down * 2 >= members.length && members.length > 2) {
    const cause = `${nodeNames} died, leaving ${members.length - down} of ${members.length} nodes: no quorum`;
    return { ...common, mode: 'quorum_loss', score: 0.95, cause };
  }
  if (successor !== undefined) {
    const subject = nodes.length === 1 ? `${nodeNames}, the leader,` : `${nodeNames}, including the leader,`;
    const cause = `${subject} died, after which ${names.names[successor.about]} took over`;
    return {
      ...common,
      mode: 'node_crash_leader_failover',
      score: 0.95,
      cause,
      evidence: uniqueByLine([...evidence, successor]),
    };
  }
  // Without its log, a node that died looks like one that has not been started yet.
  const hasLog = nodes.some((node) => node < situation.writers.length);
  if (evidence[0]?.type === 'process_crashed') {
    // Unless peers lost the node, the exit may be one failed start among many, and its reason is the real cause.
    const basis = evidence.some(({ node }) => !nodes.includes(node)) ? 'logs' : 'hint';
    const cause = `${nodeNames} logged a fatal error and exited`;
    const confirmWith = 'the fatal error and the lines before it';
    return {
      ...common,
      basis,
      mode: 'node_crash',
      score: 0.9,
      cause,
      evidence: evidence.flatMap(withReason),
      ...(basis === 'hint' && { confirmWith, isRestated: true }),
    };
  }
  return hasLog ? { ...common, mode: 'node_crash', score: 0.9, cause: `${nodeNames} died` } : undefined;
}

/** One crash can appear twice: as failed connections and as a leader change. */
function uniqueByLine(evidence: readonly IncidentEvent[]): readonly IncidentEvent[] {
  return [...Map.groupBy(evidence, ({ source, line }) => `${source}:${line}`).values()].flatMap((same) =>
    same.slice(0, 1),
  );
}

/**
 * Returns the nodes with a log that run the same system as `nodes`; an unrecognized log matches any system. If a quorum
 * loss was logged, `nodes` are included even without a log.
 */
function sameSystemMembers(nodes: readonly number[], { systems, isQuorumLost }: ClusterFacts): readonly number[] {
  const nodeSystems = new Set(nodes.map((node) => systems[node]).filter((system) => system !== undefined));
  const isSameSystem = (system: string | undefined): boolean =>
    system === undefined || nodeSystems.size === 0 || nodeSystems.has(system);
  const logged = [...systems.keys()].filter((node) => isSameSystem(systems[node]));
  return isQuorumLost ? [...new Set([...logged, ...nodes])] : logged;
}

/** Returns the maximum number of nodes that were down at the same time. `group` must be sorted by start time. */
function maxConcurrentlyDown(group: readonly NodeFault[]): number {
  const downUntil = new Map<number, number>();
  let max = 0;
  for (const { node, fromMs, untilMs } of group) {
    downUntil.set(node, Math.max(untilMs, downUntil.get(node) ?? untilMs));
    for (const [other, recoveredMs] of downUntil) if (recoveredMs <= fromMs) downUntil.delete(other);
    max = Math.max(max, downUntil.size);
  }
  return max;
}

/** A shutdown that logged no end and was followed by crash recovery was cut short, usually by a supervisor's timeout. */
function cleanStops({ faults, events, meter }: Situation): readonly NodeFault[] {
  const recoveries = indexByTimestamp(
    events.filter(({ details }) => details.kind === 'recovery'),
    ({ node }) => node,
    meter,
  );
  return faults.filter(
    ({ kind, node, fromMs, untilMs, evidence: [stop] }) =>
      kind === 'stop' &&
      (stop?.details.kind === 'stopped' || !recoveries.has(node, { fromMs, untilMs: untilMs + START_MS })),
  );
}

function shutdownFinding(stops: readonly NodeFault[], { names }: Situation): Finding {
  const nodes = [...new Set(stops.map(({ node }) => node))];
  const evidence: readonly IncidentEvent[] = stops.flatMap((stop) => stop.evidence.slice(0, 2));
  // A supervisor that stops a server in a loop causes the same messages as an operator.
  const count = largest([...Map.groupBy(stops, ({ node }) => node).values()], ({ length }) => length);
  const repeats =
    count < RECURRENCES_MIN
      ? ''
      : ` up to ${count} times, which a failing liveness probe or service timeout also causes`;
  const isUnlogged = stops.some((stop) => stop.isUnlogged);
  return {
    mode: 'planned_restart',
    basis: isUnlogged ? 'hint' : 'logs',
    score: 0.8,
    cause: `${formatNodes(nodes, names)} ${isUnlogged ? 'restarted one at a time, as in a rolling restart' : `shut down cleanly${repeats}`}`,
    ...(isUnlogged && { confirmWith: 'whether an operator stopped them, because no line reports a shutdown' }),
    nodes,
    ...hullOf(stops),
    evidence,
  };
}
