/** Decides whether the logs of a cluster without any finding show that it was healthy. */

import { namesLeader } from '../model/event.ts';
import { ENDED_EARLY_MS, FAILED_ELECTIONS_MIN, NODES_MIN, START_MS } from '../model/thresholds.ts';
import { indexByTimestamp } from '../model/time-index.ts';
import { type IncidentEvent, isExcerpt } from '../table/timeline/incident.ts';
import { readyTimes } from './analysis/readiness.ts';
import { missingMembers } from './certainty.ts';
import type { Situation } from './detectors/finding.ts';
import { formatNodes } from './detectors/wording.ts';
import type { Diagnosis } from './rank-findings.ts';

/** Has one finding if the logs show a single stable leader, and is empty otherwise. */
export function healthyFindings(situation: Situation): readonly Diagnosis[] {
  const { events, fromMs = 0, untilMs = 0 } = situation;
  const leaders = events.filter(isAboutLeader);
  const gap = findEvidenceGap(situation);
  const isDoubted = isExcerpt(situation) && gap !== undefined && events.some(isDoubtful);
  if (leaders.length === 0 || isDoubted || hasUnstableLeader(situation)) return [];
  const elected = leaders.filter(namesLeader);
  const nodes = [...new Set(events.map(({ node }) => node))];
  const evidence = (elected.length > 0 ? elected : leaders).slice(0, 3);
  const common = { mode: 'healthy', basis: 'hint', nodes, fromMs, untilMs, evidence, consequences: [] } as const;
  return [
    gap === undefined
      ? { ...common, score: 0.9, certainty: 'computed', cause: 'the members of the cluster logged no failure' }
      : { ...common, score: 0.5, certainty: 'possible', cause: 'these lines report no failure', confirmWith: gap },
  ];
}

function isAboutLeader({ type }: IncidentEvent): boolean {
  return type === 'leader_elected' || type === 'became_follower' || type === 'view_change';
}

/** Event kinds of a voluntary step-down. */
const VOLUNTARY_KINDS: ReadonlySet<string | undefined> = new Set(['requested', 'released']);

function hasUnstableLeader(situation: Situation): boolean {
  const [first] = situation.leaderships;
  const readyAt = readyTimes(situation);
  const hasChanged = situation.leaderships.some(
    ({ group, leader, fromMs }) =>
      group === first?.group && leader !== first.leader && fromMs >= (readyAt[leader] ?? 0),
  );
  return hasChanged || involuntaryStepDowns(situation).length > 0 || leaderlessTerms(situation).length > 0;
}

/** A shutdown, or a cluster state in which some data is unavailable, may be the reason that an excerpt was chosen. */
function isDoubtful({ type, details: { kind = '' } }: IncidentEvent): boolean {
  return type === 'shutdown_requested' || ['RED', 'fail', 'non_primary'].includes(kind);
}

/** A replica that loads its data at startup logs the same message as a demoted primary, although it never led. */
function involuntaryStepDowns({ events, meter }: Situation): readonly IncidentEvent[] {
  const starts = indexByTimestamp(
    events.filter(({ type }) => type === 'process_started'),
    ({ node }) => node,
    meter,
  );
  return events.filter(
    ({ type, node, timeMs, details }) =>
      type === 'leader_stepped_down' &&
      !VOLUNTARY_KINDS.has(details.kind) &&
      !starts.has(node, { fromMs: timeMs - START_MS, untilMs: timeMs }),
  );
}

/**
 * Finds consecutive terms without a leader, each a failed election. Logs that include the node's startup are skipped.
 */
function leaderlessTerms({ events, writers }: Situation): readonly IncidentEvent[] {
  const terms = new Map<string, IncidentEvent[]>();
  for (const event of events) {
    const { node, system, type, details } = event;
    const name = `${node} ${system} ${details.group}`;
    if (namesLeader(event)) terms.delete(name);
    if (type !== 'term_advanced' || details.term === undefined || writers[node]?.hasStart === true) continue;
    const before = terms.get(name) ?? [];
    if (before.at(-1)?.details.term !== details.term) terms.set(name, [...before, event]);
    if (before.length >= FAILED_ELECTIONS_MIN) return [...before, event];
  }
  return [];
}

/** Returns the missing evidence that prevents ruling out a failure: the start or end of a log, or a member's log. */
function findEvidenceGap(situation: Situation): string | undefined {
  const { writers, names, untilMs = 0 } = situation;
  const late = writers.find(({ hasStart }) => !hasStart);
  if (late !== undefined) return `the earlier lines of ${late.name}`;
  const ended = writers.find(({ lastMs = untilMs }) => untilMs - lastMs > ENDED_EARLY_MS);
  if (ended !== undefined) return `whether ${ended.name} was still running after its log ended`;
  const missing = missingMembers(situation);
  if (missing.size > 0) return `the log of ${formatNodes([...missing], names)}`;
  return writers.length < NODES_MIN ? 'the logs of the other nodes' : undefined;
}
