/** Words the states that Kubernetes and metrics show, as sentences and as rows. They are facts, and none is called a cause. */

import type { ObservedState } from '../../src/engines/logs/measure/signals/observed-states.ts';
import { isCrashState } from '../../src/engines/logs/measure/signals/observed-states.ts';
import type { SignalMeasurements } from '../../src/engines/logs/measure/signals/signal-measurements.ts';
import { ONE_INCIDENT_MS } from '../../src/engines/logs/model/thresholds.ts';
import type { Span } from '../../src/engines/logs/model/time-index.ts';
import { around } from '../../src/engines/logs/model/time-index.ts';
import type { ClusterState } from '../../src/engines/logs/table/kubernetes/cluster-table.ts';
import type { Trouble } from '../../src/engines/logs/table/kubernetes/observation.ts';
import { namespaceOf } from '../../src/engines/logs/table/signals/series-services.ts';
import { present } from '../../src/kernel/answer.ts';
import { defined } from '../../src/kernel/defined.ts';
import { formatList, plural } from '../../src/kernel/format.ts';
import { formatThousands } from '../../src/kernel/format-time.ts';
import { quote, type Text, text } from '../../src/kernel/text.ts';
import { nameIn } from './change-report.ts';
import { shorten } from './query/line-text.ts';
import type { LogReport } from './schema.ts';
import { describePeriod, describeTimes } from './times.ts';

const MESSAGE_LENGTH_MAX = 160;

function clauseOf(state: ObservedState, hasNamespaces: boolean): Text {
  const { trouble, head, objects, restarts, events, isLoop } = state;
  const service = `${nameIn(state.service) || 'a target'}${hasNamespaces && state.namespace ? ` in ${nameIn(state.namespace)}` : ''}`;
  const isPod = head.origin === 'metric' ? trouble !== 'down' && trouble !== 'started' : head.object.startsWith('Pod/');
  const count = objects.filter((name) => name !== state.service).length;
  const who =
    count === 0 || !(isPod || head.origin === 'metric')
      ? service
      : `${plural(count, isPod ? 'pod' : 'instance')} of ${service}`;
  const was = count > 1 && who !== service ? 'were' : 'was';
  const message = quote(shorten(head.message.replaceAll('"', "'"), MESSAGE_LENGTH_MAX));
  const why = head.origin === 'metric' ? (head.reason ? ` (${nameIn(head.reason)})` : '') : text`: ${message}`;
  const stated =
    head.origin === 'status' ? head.message : trouble === 'exited' && head.reason !== 'Error' ? head.reason : '';
  const detail = stated === '' ? '' : ` (${nameIn(stated)})`;
  const times = restarts === 0 ? '' : `, with ${plural(restarts, 'restart')}`;
  const loop = `${isLoop ? ' in a restart loop' : ''}${times}`;
  const clauses: Readonly<Record<Trouble, Text>> = {
    oom_killed: `${who} ${was} OOM-killed${detail}${loop}`,
    exited: `${who} exited with an error${detail}${loop}`,
    restart_loop: `${who} ${was} in a restart loop${times}`,
    restarted: `${who} restarted ${restarts === 1 ? 'once' : `${formatThousands(restarts)} times`}`,
    not_ready: `${who} ${was} not ready`,
    stopped: `${service} was scaled to zero`,
    ended: `all metrics of ${service} ended, while others went on`,
    started: `${who} started again`,
    down: `${who} ${was} down for Prometheus (up=0)`,
    evicted: text`${who} ${was} evicted${why}`,
    probe_failed: text`${who} failed ${plural(events, 'probe')}${why}`,
    pull_failed: text`${who} could not pull an image${why}`,
    cannot_start: text`${who} could not start${why}`,
    unschedulable: text`${who} could not be scheduled${why}`,
    node_condition: `the node ${nameIn(state.service)} ${head.reason === 'NotReady' ? 'was' : 'had'} ${nameIn(head.reason)}`,
    rollout: text`${service} rolled out ${head.reason}: ${quote(shorten(head.message, 2 * MESSAGE_LENGTH_MAX))}`,
    warning: text`${who} had the warning ${nameIn(head.reason)}${why}`,
    alert: `the alert ${nameIn(head.reason)} fired${state.service && ` for ${service}`}`,
    none: '',
  };
  return clauses[trouble];
}

/** The status of a pod has only its last exit, so earlier ones have no time. */
function describeWhen(state: ObservedState): string {
  if (state.head.origin !== 'status' || state.restarts <= state.objects.length) return describePeriod(state);
  if (state.isOngoing && state.events > 0) return `At least ${describeTimes(state)}`;
  const [first, last] = [state.fromMs, state.untilMs].map((ms) =>
    describeTimes({ ...around(ms, 0), isOngoing: false }),
  ) as [string, string];
  return state.events === 0 || first === last ? `Most recently ${last}` : `At least ${describeTimes(state)}`;
}

const TROUBLES_MAX = 3;
const BEFORE_MS = 5 * ONE_INCIDENT_MS;
/** A rollout of the troubled workload itself may be this much earlier. */
const OWN_BEFORE_MS = 60 * ONE_INCIDENT_MS;

/** Returns the worst states, or those around the impact, with the rollouts just before them. Oldest first. */
export function statedStates({ states }: SignalMeasurements, impact: Span | undefined): readonly ObservedState[] {
  const isRoutine = ({ trouble }: ObservedState): boolean => trouble === 'rollout' || trouble === 'started';
  const isAround = (state: ObservedState): boolean =>
    impact === undefined ||
    (state.untilMs > impact.fromMs - BEFORE_MS && state.fromMs < impact.untilMs + ONE_INCIDENT_MS);
  const candidates = states.filter((state) => !isRoutine(state) && isAround(state));
  const troubles = candidates.filter(({ isOld }) => isOld === candidates[0]?.isOld).slice(0, TROUBLES_MAX);
  const isBefore = ({ fromMs }: Span, later: Span | undefined, ms: number): boolean =>
    later !== undefined && fromMs > later.fromMs - ms && fromMs <= later.fromMs + ONE_INCIDENT_MS;
  const routine = states.filter(isRoutine);
  const before = routine.filter(
    (state) =>
      isBefore(state, impact, BEFORE_MS) ||
      (state.trouble === 'rollout' &&
        troubles.some(
          (each) =>
            each.service === state.service &&
            each.namespace === state.namespace &&
            isBefore(state, each, OWN_BEFORE_MS),
        )),
  );
  const latest =
    troubles.length === 0 && impact === undefined
      ? routine.filter(({ trouble }) => trouble === 'rollout').slice(0, 1)
      : [];
  // A failed probe may be the reason for an exit.
  const probes = states.filter(
    ({ trouble, service }) =>
      trouble === 'probe_failed' && troubles.some((each) => isCrashState(each) && each.service === service),
  );
  return [...new Set([...troubles, ...probes.slice(0, 1)]), ...before.slice(0, 2), ...latest].sort(
    (a, b) => a.fromMs - b.fromMs,
  );
}

export function hasSeveralNamespaces({ states, signals }: SignalMeasurements): boolean {
  return (
    new Set([...states.map(({ namespace }) => namespace), ...signals.series.map(namespaceOf)].filter(Boolean)).size > 1
  );
}

export function describeStates(measured: SignalMeasurements, impact: Span | undefined): readonly Text[] {
  const { states } = measured;
  const stated = statedStates(measured, impact);
  const hasNamespaces = hasSeveralNamespaces(measured);
  const further = states.filter((each) => !stated.includes(each) && each.trouble !== 'started').length;
  return [
    ...stated.map((state) => text`${describeWhen(state)}, ${clauseOf(state, hasNamespaces)}.`),
    further === 0
      ? ''
      : `The exports show ${plural(further, `${stated.length > 0 ? 'further ' : ''}change`)} of state${stated.length > 0 ? '' : ' at other times'}.`,
  ];
}

type Row = NonNullable<LogReport['digest']>[number];

export function stateFields(state: ObservedState): Pick<Row, 'trend' | 'service' | 'count' | 'nodes' | 'excerpt'> {
  const { trouble, head, objects, restarts, events, isLoop } = state;
  const trend = isLoop
    ? 'restart_loop'
    : trouble === 'oom_killed' || trouble === 'restarted' || trouble === 'none'
      ? 'exited'
      : trouble;
  return {
    trend,
    ...defined({ service: nameIn(state.service) || undefined }),
    count: state.observations,
    nodes: trouble === 'rollout' ? [] : objects.map(nameIn),
    excerpt: shorten(
      `${present([head.reason, head.message]).join(': ')}${restarts > 0 ? `; ${plural(restarts, 'restart')}` : events > 1 ? `; ${events} times` : ''}`,
      2 * MESSAGE_LENGTH_MAX,
    ),
  };
}

export function describeObjects({ read, unread }: ClusterState): { readonly read: string; readonly unread: string } {
  const list = (counts: ReadonlyMap<string, number>): string =>
    formatList(
      [...counts]
        .slice(0, 8)
        .map(([kind, count]) => `${formatThousands(count)} ${nameIn(kind) || 'object'}${count === 1 ? '' : 's'}`),
    );
  return {
    read: read.size === 0 ? '' : list(read),
    unread:
      unread.size === 0
        ? ''
        : `Of Kubernetes' objects, ${list(unread)} ${unread.size === 1 && [...unread.values()][0] === 1 ? 'was' : 'were'} not examined.`,
  };
}
