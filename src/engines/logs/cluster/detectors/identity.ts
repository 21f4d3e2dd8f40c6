/** Detects nodes with a wrong identity: the same as that of another node, or that of another cluster. */
import { HEURISTIC_STATEMENT } from '../../model/event.ts';
import type { IncidentEvent, NodeLog } from '../../table/timeline/incident.ts';
import { type Finding, type Situation, spanOf } from './finding.ts';
import { formatNodes } from './wording.ts';

const ADDRESS = /^\d{4,5}$|[.:]|^localhost$/;

/**
 * Detects two nodes that run concurrently and log the same identity at startup.
 *
 * Ignores one node that wrote several logs (different systems, the same startup, or consecutive logs). Also ignores
 * addresses and ports, which can be the same on every machine.
 */
export function detectSharedIdentity(situation: Situation): readonly Finding[] {
  return [...situation.names.duplicateClaims]
    .filter(([name]) => !ADDRESS.test(name))
    .flatMap(([name, nodes]) => sharedIdentityFindings(name, nodes, situation));
}

function sharedIdentityFindings(
  name: string,
  nodes: readonly number[],
  { events, writers }: Situation,
): readonly Finding[] {
  const starts = nodes.flatMap((node) => {
    const start = events.find((event) => event.node === node && event.type === 'process_started');
    return start === undefined ? [] : [start];
  });
  const [first, second] = starts.filter(
    (start) =>
      start.system === starts[0]?.system && (start === starts[0] || areConcurrentProcesses(start, starts[0], writers)),
  );
  if (first === undefined || second === undefined) return [];
  const [one, other] = [first, second].map(({ node }) => writers[node]?.name);
  return [
    {
      mode: 'membership_mistake',
      basis: 'logs',
      score: 0.9,
      cause: `${one} and ${other} both run as member ${name}`,
      nodes: [first.node, second.node],
      ...spanOf([first, second]),
      evidence: [first, second],
    },
  ];
}

/** Whether the logs belong to two distinct processes that ran concurrently. */
function areConcurrentProcesses(start: IncidentEvent, other: IncidentEvent, writers: readonly NodeLog[]): boolean {
  const a = writers[start.node];
  const b = writers[other.node];
  const fromMs = Math.max(a?.firstMs ?? 0, b?.firstMs ?? 0);
  const untilMs = Math.min(a?.lastMs ?? 0, b?.lastMs ?? 0);
  return start.atMs !== other.atMs && fromMs < untilMs;
}

/**
 * Each node logs its cluster id when it starts or joins. The most recent ids are compared, so a node that was wiped and
 * re-added is not reported.
 */
export function detectSeparateClusters({ events, names }: Situation): readonly Finding[] {
  const last = new Map<number, IncidentEvent>();
  for (const event of events) if (event.details.kind === 'cluster_id') last.set(event.node, event);
  const idEvents = [...last.values()];
  const ids = [...new Set(idEvents.map(({ details }) => details.group))];
  const [smallest = [], ...others] = ids
    .map((id) => idEvents.filter(({ details }) => details.group === id))
    .sort((a, b) => a.length - b.length);
  if (others.length === 0) return [];
  const formatMembers = (members: readonly IncidentEvent[]): string =>
    formatNodes(
      members.map(({ node }) => node),
      names,
    );
  return [
    {
      mode: 'unsafe_bootstrap',
      basis: idEvents.some(({ statement }) => statement === HEURISTIC_STATEMENT) ? 'hint' : 'line',
      score: 0.95,
      cause: `${formatMembers(smallest)} formed a separate cluster from ${formatMembers(others.flat())}: their cluster ids differ`,
      nodes: [...last.keys()],
      ...spanOf(idEvents),
      evidence: [smallest, ...others].flatMap((members) => members.slice(0, 1)),
      confirmWith: 'whether they are meant to be one cluster',
    },
  ];
}
