/**
 * Reads the trouble that pods, nodes and events state. The reasons are those of the kubelet, the scheduler and the node
 * controller: https://kubernetes.io/docs/concepts/workloads/pods/pod-lifecycle/
 */

import { isObject } from '../../../../kernel/defined.ts';
import { objectOf, objectsIn, stringOf } from '../../input/signals/json-values.ts';
import { EDGE_MS } from '../../model/thresholds.ts';
import type { JsonObject } from '../../syntax/fields.ts';
import { type Fact, firstTimeOf, type Trouble } from './observation.ts';

const PULL = /^(?:ErrImage\w+|ImagePullBackOff|InvalidImageName|ImageInspectError)$/;
const STARTING = /^(?:ContainerCreating|PodInitializing)$/;

function factAt(ms: number, trouble: Trouble, reason: unknown, message: unknown, count = 1): Fact {
  return { trouble, reason: stringOf(reason), message: stringOf(message), fromMs: ms, untilMs: ms, count };
}

function ongoing(fact: Fact): Fact {
  return { ...fact, isOngoing: true };
}

/** Returns undefined for a reason that is a step of every start, or of a job that has finished. */
export function troubleOfReason(reason: string): Trouble | undefined {
  if (STARTING.test(reason) || reason === 'Completed') return undefined;
  if (reason === 'OOMKilled') return 'oom_killed';
  if (reason === 'CrashLoopBackOff') return 'restart_loop';
  if (reason === 'Evicted') return 'evicted';
  return PULL.test(reason)
    ? 'pull_failed'
    : /^(?:Error|ContainerStatusUnknown|)$/.test(reason)
      ? 'exited'
      : 'cannot_start';
}

export function factsOfPod(pod: JsonObject): readonly Fact[] {
  const { creationTimestamp: created, deletionTimestamp: deleted } = objectOf(pod.metadata);
  const { conditions, containerStatuses, initContainerStatuses, reason, message, phase, startTime } = objectOf(
    pod.status,
  );
  const conditionOf = (name: string): JsonObject => objectsIn(conditions).find(({ type }) => type === name) ?? {};
  const [ready, scheduled] = [conditionOf('Ready'), conditionOf('PodScheduled')];
  const unreadyMs = firstTimeOf(ready.lastTransitionTime, created);
  if (reason === 'Evicted')
    return [
      factAt(firstTimeOf(conditionOf('DisruptionTarget').lastTransitionTime) || unreadyMs, 'evicted', reason, message),
    ];
  if (scheduled.reason === 'Unschedulable')
    return [
      ongoing(
        factAt(
          firstTimeOf(scheduled.lastTransitionTime, created),
          'unschedulable',
          scheduled.reason,
          scheduled.message,
        ),
      ),
    ];
  const ofContainers = [
    ...objectsIn(initContainerStatuses),
    ...objectsIn(containerStatuses),
    ...objectsIn(objectOf(pod.status).ephemeralContainerStatuses),
  ].flatMap((container) => {
    const [state, last] = [objectOf(container.state), objectOf(container.lastState)];
    const restarts = Number(container.restartCount) || 0;
    // A container of a deleted pod ends by the signal that stops it.
    const ends = [deleted === undefined && state.terminated, last.terminated].filter(isObject).flatMap((end) => {
      const trouble =
        end.reason === 'OOMKilled'
          ? 'oom_killed'
          : end.exitCode !== 0
            ? 'exited'
            : restarts > 0
              ? 'restarted'
              : undefined;
      const limit = objectOf(objectOf(containerOf(pod, container.name).resources).limits).memory;
      const detail = `exit code ${stringOf(end.exitCode)}${trouble === 'oom_killed' && limit ? `, memory limit ${stringOf(limit)}` : ''}`;
      return trouble === undefined
        ? []
        : [factAt(firstTimeOf(end.finishedAt) || unreadyMs, trouble, end.reason, detail, restarts)];
    });
    const waiting = objectOf(state.waiting);
    const trouble = waiting.reason === undefined ? undefined : troubleOfReason(stringOf(waiting.reason));
    const sinceMs =
      trouble === 'restart_loop' ? firstTimeOf(objectOf(last.terminated).finishedAt) || unreadyMs : unreadyMs;
    const waits =
      trouble === undefined ? [] : [ongoing(factAt(sinceMs, trouble, waiting.reason, waiting.message, restarts))];
    return [...ends, ...waits];
  });
  if (phase === 'Failed' && (reason !== undefined || ofContainers.length === 0) && deleted === undefined)
    return [
      factAt(
        firstTimeOf(ready.lastTransitionTime, startTime, created),
        /^OutOf|Admission|Affinity/.test(stringOf(reason)) ? 'cannot_start' : 'exited',
        reason,
        [reason, message].map(stringOf).filter(Boolean).join(': ') || 'phase Failed',
        0,
      ),
    ];
  const isUnready =
    /^(?:Running|Pending|Unknown)$/.test(stringOf(phase)) && ready.status === 'False' && deleted === undefined;
  const isExplained = ofContainers.some((each) => each.isOngoing || each.untilMs >= unreadyMs - EDGE_MS);
  return isUnready && !isExplained
    ? [...ofContainers, ongoing(factAt(unreadyMs, 'not_ready', ready.reason, ready.message))]
    : ofContainers;
}

function containerOf(pod: JsonObject, name: unknown): JsonObject {
  const { containers, initContainers } = objectOf(pod.spec);
  return [...objectsIn(containers), ...objectsIn(initContainers)].find((each) => each.name === name) ?? {};
}

/** `Ready` should be true, and each pressure or problem false. A cloud's own conditions may have either sense. */
export function nodeConditionOf(type: string, status: string): string | undefined {
  if (type === 'Ready') return /^true$/i.test(status) ? undefined : 'NotReady';
  return /^true$/i.test(status) && /Pressure$|Unavailable$|Deadlock$|Problem$|^ReadonlyFilesystem$/.test(type)
    ? type
    : undefined;
}

export function factsOfNode(node: JsonObject): readonly Fact[] {
  return objectsIn(objectOf(node.status).conditions).flatMap(({ type, status, message, lastTransitionTime }) => {
    const reason = nodeConditionOf(stringOf(type), stringOf(status));
    return reason === undefined
      ? []
      : [ongoing(factAt(firstTimeOf(lastTransitionTime), 'node_condition', reason, message))];
  });
}

export function factsOfReplicaSet(replicaSet: JsonObject): readonly Fact[] {
  return objectsIn(objectOf(replicaSet.status).conditions)
    .filter(({ type, status }) => type === 'ReplicaFailure' && status === 'True')
    .map(({ lastTransitionTime, reason, message }) =>
      ongoing(factAt(firstTimeOf(lastTransitionTime), 'cannot_start', reason, message)),
    );
}

const EVENTS: readonly (readonly [trouble: Trouble, reason: RegExp, message?: RegExp])[] = [
  ['restart_loop', /^BackOff$/, /restarting failed container/],
  ['pull_failed', /^(?:Failed|BackOff|InspectFailed|ErrImageNeverPull)$/, /pull|image/i],
  ['probe_failed', /^Unhealthy$/],
  ['unschedulable', /^FailedScheduling$/],
  ['evicted', /^(?:Evicted|Preempted)$/],
  ['evicted', /^TaintManagerEviction$/, /^Marking/],
  ['oom_killed', /^(?:OOMKilling|SystemOOM)$/],
  ['cannot_start', /^Failed(?:Mount|AttachVolume|CreatePodSandBox|Create)?$/],
];
const NODE_EVENT = /^Node(?:(NotReady)|Has(DiskPressure|InsufficientMemory|InsufficientPID))$/;

/** Reads an event of `v1` or of `events.k8s.io/v1`. */
export function factOfEvent(event: JsonObject): Fact {
  const series = objectOf(event.series);
  const [reason, message] = [stringOf(event.reason), stringOf(event.message ?? event.note)];
  const fromMs = firstTimeOf(
    event.firstTimestamp,
    event.deprecatedFirstTimestamp,
    event.eventTime,
    objectOf(event.metadata).creationTimestamp,
  );
  const untilMs = firstTimeOf(series.lastObservedTime, event.lastTimestamp, event.deprecatedLastTimestamp) || fromMs;
  const count = Number(series.count ?? event.count ?? event.deprecatedCount) || 1;
  const times = { message, fromMs: fromMs || untilMs, untilMs, count };
  const [, ...conditions] =
    (objectOf(event.involvedObject ?? event.regarding).kind === 'Node' && NODE_EVENT.exec(reason)) || [];
  if (conditions.length > 0)
    return {
      ...times,
      trouble: 'node_condition',
      reason: conditions.join('').replace(/Insufficient(\w+)/, '$1Pressure'),
    };
  const [trouble] = EVENTS.find(([, own, text]) => own.test(reason) && text?.test(message) !== false) ?? [];
  return { ...times, reason, trouble: trouble ?? (event.type === 'Warning' ? 'warning' : 'none') };
}
