/** Joins what events, statuses and metrics show of one trouble of one workload. */

import { ONE_INCIDENT_MS } from '../../model/thresholds.ts';
import { hullOf, type Span } from '../../model/time-index.ts';
import type { Observation, Trouble } from '../../table/kubernetes/observation.ts';

export interface ObservedState extends Span, Pick<Observation, 'trouble' | 'namespace' | 'service'> {
  /** The observation that says most. */
  readonly head: Observation;
  /** The pods, nodes or targets that show the trouble of `head`. */
  readonly objects: readonly string[];
  readonly observations: number;
  readonly restarts: number;
  readonly events: number;
  readonly isLoop: boolean;
  readonly isOngoing: boolean;
  /** It ended long before the latest observation. */
  readonly isOld: boolean;
}

/** Most severe first. */
const BY_SEVERITY: readonly Trouble[] = [
  ...([
    'oom_killed',
    'exited',
    'restart_loop',
    'node_condition',
    'down',
    'evicted',
    'restarted',
    'pull_failed',
  ] as const),
  ...([
    'cannot_start',
    'unschedulable',
    'stopped',
    'not_ready',
    'probe_failed',
    'alert',
    'ended',
    'rollout',
    'warning',
    'started',
  ] as const),
];
const CRASHES: ReadonlySet<Trouble> = new Set(['oom_killed', 'exited', 'restart_loop', 'restarted']);
/** Observations that are further apart belong to separate incidents. */
const GAP_MS = 30 * ONE_INCIDENT_MS;

const OLD_MS = 6 * 60 * ONE_INCIDENT_MS;

export function isCrashState({ trouble }: Pick<Observation, 'trouble'>): boolean {
  return CRASHES.has(trouble);
}

/** Returns the current ones first, then the most severe, and among equals the latest. */
export function joinObservations(all: readonly Observation[]): readonly ObservedState[] {
  const keyOf = (each: Observation): string => {
    const hasReason = /^(?:rollout|warning|alert|node_condition)$/.test(each.trouble);
    return [each.namespace, each.service, isCrashState(each) || each.trouble, hasReason && each.reason].join('\n');
  };
  const latestMs = all.reduce((latest, { untilMs }) => Math.max(latest, untilMs), 0);
  const troubled = all.filter(({ trouble }) => trouble !== 'none').sort((a, b) => a.fromMs - b.fromMs);
  return [...Map.groupBy(troubled, keyOf).values()]
    .flatMap((own) => {
      let [episode, untilMs] = [0, Number.NEGATIVE_INFINITY];
      const episodes = Map.groupBy(own, (each) => {
        if (each.fromMs > untilMs + GAP_MS) episode++;
        untilMs = Math.max(untilMs, each.untilMs);
        return episode;
      });
      return [...episodes.values()].map((each) => stateOf(each, latestMs));
    })
    .sort(
      (a, b) =>
        Number(a.isOld) - Number(b.isOld) ||
        severityOfState(a) - severityOfState(b) ||
        b.untilMs - a.untilMs ||
        (a.service < b.service ? -1 : 1),
    );
}

function severityOfState({ trouble }: Pick<Observation, 'trouble'>): number {
  return BY_SEVERITY.indexOf(trouble);
}

function stateOf(own: readonly Observation[], latestMs: number): ObservedState {
  const head = own.reduce((best, each) =>
    (severityOfState(each) - severityOfState(best) ||
      Number(each.origin === 'metric') - Number(best.origin === 'metric') ||
      best.message.length - each.message.length) < 0
      ? each
      : best,
  );
  const nameOf = ({ object }: Observation): string => object.replace(/^\w+\//, '');
  const sum = (some: readonly Observation[]): number => some.reduce((all, { count }) => all + count, 0);
  const ofStatuses = Map.groupBy(
    own.filter(({ origin }) => origin === 'status'),
    nameOf,
  ).values();
  const restarts = Math.max(
    sum(own.filter(({ origin }) => origin === 'metric')),
    ofStatuses.reduce((all, same) => all + Math.max(...same.map(({ count }) => count)), 0),
  );
  const { trouble, namespace, service } = head;
  return {
    ...hullOf(own),
    ...{ trouble, namespace, service, head },
    objects: [...new Set(own.filter((each) => each.trouble === trouble).map(nameOf))].filter(Boolean).sort(),
    observations: own.length,
    restarts: isCrashState(head) ? restarts : 0,
    events: sum(own.filter(({ origin }) => origin === 'event')),
    isLoop: own.some((each) => each.trouble === 'restart_loop'),
    isOngoing: own.some(({ isOngoing }) => isOngoing),
    isOld: own.every(({ isOngoing, untilMs }) => !isOngoing && untilMs < latestMs - OLD_MS),
  };
}
