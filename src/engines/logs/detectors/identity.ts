/**
 * Two nodes that run under one identity: both say so when they start, and both run at the same time.
 *
 * Rules out what one node wrote into several logs (another system, the same start, or one log after the other), and
 * addresses and ports, which each machine has.
 */
import type { IncidentEvent, NodeLog } from '../timeline/incident.ts';
import { type Finding, type Situation, spanOf } from './finding.ts';

const ADDRESS = /^\d{4,5}$|[.:]|^localhost$/;

export function detectSharedIdentity(situation: Situation): readonly Finding[] {
  return [...situation.names.claimedTwice]
    .filter(([name]) => !ADDRESS.test(name))
    .flatMap(([name, nodes]) => sharedBy(name, nodes, situation));
}

function sharedBy(name: string, nodes: readonly number[], { events, writers }: Situation): readonly Finding[] {
  const starts = nodes.flatMap((node) => {
    const start = events.find((event) => event.node === node && event.type === 'process_started');
    return start === undefined ? [] : [start];
  });
  const [first, second] = starts.filter(
    (start) => start.system === starts[0]?.system && (start === starts[0] || isApart(start, starts[0], writers)),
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

/** Whether the logs are of two processes that ran at one time. */
function isApart(start: IncidentEvent, other: IncidentEvent, writers: readonly NodeLog[]): boolean {
  const a = writers[start.node];
  const b = writers[other.node];
  const fromMs = Math.max(a?.firstMs ?? 0, b?.firstMs ?? 0);
  const untilMs = Math.min(a?.lastMs ?? 0, b?.lastMs ?? 0);
  return start.atMs !== other.atMs && fromMs < untilMs;
}
