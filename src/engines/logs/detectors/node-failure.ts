/**
 * Nodes that went away: died or were stopped; whether one of them led and was replaced, and whether enough were left.
 *
 * Rules out a network partition and a standstill (`analysis/disturbances.ts` looks at the node's own log), and
 * orderly restarts.
 */
import { groupBy } from '../../../kernel/group-by.ts';
import type { Disturbance } from '../analysis/disturbances.ts';
import { createSuccessorFinder, type SuccessorFinder } from '../analysis/successors.ts';
import { hullOf } from '../analysis/time-index.ts';
import { STARTED_AGAIN } from '../event.ts';
import { ONE_INCIDENT_MS, RETURNS_MIN } from '../thresholds.ts';
import type { IncidentEvent } from '../timeline/incident.ts';
import type { Finding, Situation } from './finding.ts';
import { nameList } from './wording.ts';

/** Computed once for all crashes. */
interface ClusterFacts {
  readonly successorOf: SuccessorFinder;
  /** The main system of each node with a log. */
  readonly systems: readonly (string | undefined)[];
  readonly isQuorumLost: boolean;
}

export function detectNodeFailure(situation: Situation): readonly Finding[] {
  const crashes = situation.disturbances.filter(({ kind }) => kind === 'crash');
  const stops = situation.disturbances.filter(({ kind }) => kind === 'stop');
  const facts: ClusterFacts = {
    successorOf: createSuccessorFinder(situation),
    systems: situation.writers.map(({ writer }) => [...writer.systems].sort((a, b) => b[1] - a[1])[0]?.[0]),
    isQuorumLost: situation.events.some(({ type }) => type === 'quorum_lost'),
  };
  return [
    ...crashGroups(crashes.filter((crash) => !isKnownByForm(crash))).map((group) => crashed(group, situation, facts)),
    ...startedAgain(crashes.filter(isKnownByForm), situation),
    ...(stops.length === 0 ? [] : [stopped(stops, situation)]),
  ];
}

/** No format knows the lines of this start, so that an orderly stop would not be known either. */
export function isKnownByForm({ evidence }: Disturbance): boolean {
  return evidence.every(({ statement }) => statement === STARTED_AGAIN);
}

/** What looks like a start once may be chance, but not when it comes back again and again. */
function startedAgain(starts: readonly Disturbance[], { names }: Situation): readonly Finding[] {
  if (starts.length === 0) return [];
  const nodes = [...new Set(starts.map(({ node }) => node))];
  const who = nameList(nodes, names);
  const isOften = starts.length >= RETURNS_MIN;
  const cause = isOften
    ? `${who} started again ${starts.length} times${nodes.length > 1 ? ' in all' : ''}, judging by what the log says each time`
    : `${who} ${nodes.length > 1 ? 'seem' : 'seems'} to have started again: after a silence the log went on as it had begun`;
  return [
    {
      mode: 'node_crash',
      basis: isOften ? 'logs' : 'hint',
      score: isOften ? 0.7 : 0.5,
      cause,
      nodes,
      ...hullOf(starts),
      evidence: starts.flatMap(({ evidence }) => evidence.slice(0, 1)).slice(0, 5),
      wouldDecide: isOften ? 'the last lines before each start' : `what ended ${who}, if it did`,
    },
  ];
}

function crashGroups(crashes: readonly Disturbance[]): readonly (readonly Disturbance[])[] {
  const groups: Disturbance[][] = [];
  for (const crash of crashes) {
    const group = groups.at(-1);
    const isTogether = group !== undefined && crash.fromMs - (group.at(-1) as Disturbance).fromMs < ONE_INCIDENT_MS;
    if (isTogether) group.push(crash);
    else groups.push([crash]);
  }
  return groups;
}

function crashed(group: readonly Disturbance[], situation: Situation, facts: ClusterFacts): Finding {
  const { names } = situation;
  const nodes = [...new Set(group.map(({ node }) => node))];
  const successor = facts.successorOf(group);
  const evidence = eachLineOnce(group.flatMap((crash) => crash.evidence.slice(0, 3)));
  const who = nameList(nodes, names);
  const common = { basis: 'logs' as const, nodes, ...hullOf(group), evidence };
  const members = membersLike(nodes, facts);
  const down = together(group.filter(({ node }) => members.includes(node)));
  if (down * 2 >= members.length && members.length > 2) {
    const cause = `${who} died, leaving ${members.length - down} of ${members.length} nodes: no quorum`;
    return { ...common, mode: 'quorum_loss', score: 0.95, cause };
  }
  if (successor !== undefined) {
    const cause = `${who}, the leader, died; ${names.names[successor.about]} took over`;
    return {
      ...common,
      mode: 'node_crash_leader_failover',
      score: 0.95,
      cause,
      evidence: eachLineOnce([...evidence, successor]),
    };
  }
  // Without its log, a node that died looks like one that has not been started yet.
  const hasLog = nodes.some((node) => node < situation.writers.length);
  if (hasLog) return { ...common, mode: 'node_crash', score: 0.9, cause: `${who} died` };
  const cause = `${who} refused connections: the process was not running, or listens at another address`;
  return { ...common, basis: 'hint', mode: 'node_crash', score: 0.7, cause, wouldDecide: `the log of ${who}` };
}

/** One crash may show as two: in the links that broke, and in the leader that was replaced. */
function eachLineOnce(evidence: readonly IncidentEvent[]): readonly IncidentEvent[] {
  return [...groupBy(evidence, ({ source, line }) => `${source}:${line}`).values()].flatMap((same) => same.slice(0, 1));
}

/**
 * Those that run the same system as the nodes, among those with a log; a log that says nothing known may be of any.
 * The nodes themselves count without a log where the quorum is said to be lost.
 */
function membersLike(nodes: readonly number[], { systems, isQuorumLost }: ClusterFacts): readonly number[] {
  const theirs = new Set(nodes.map((node) => systems[node]).filter((system) => system !== undefined));
  const isLike = (system: string | undefined): boolean =>
    system === undefined || theirs.size === 0 || theirs.has(system);
  const logged = [...systems.keys()].filter((node) => isLike(systems[node]));
  return isQuorumLost ? [...new Set([...logged, ...nodes])] : logged;
}

/** The most nodes that were away at one time; `group` is sorted by start. */
function together(group: readonly Disturbance[]): number {
  const awayUntil = new Map<number, number>();
  let most = 0;
  for (const { node, fromMs, untilMs } of group) {
    awayUntil.set(node, Math.max(untilMs, awayUntil.get(node) ?? untilMs));
    for (const [other, backMs] of awayUntil) if (backMs <= fromMs) awayUntil.delete(other);
    most = Math.max(most, awayUntil.size);
  }
  return most;
}

function stopped(stops: readonly Disturbance[], { names }: Situation): Finding {
  const nodes = [...new Set(stops.map(({ node }) => node))];
  const evidence: readonly IncidentEvent[] = stops.flatMap((stop) => stop.evidence.slice(0, 2));
  return {
    mode: 'planned_restart',
    basis: 'logs',
    score: 0.8,
    cause: `${nameList(nodes, names)} shut down cleanly`,
    nodes,
    ...hullOf(stops),
    evidence,
  };
}
