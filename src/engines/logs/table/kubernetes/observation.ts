/** One fact about the state of a workload, from Kubernetes' objects or from a metric. Several may show the same trouble. */
import { timeMsOf } from '../../input/signals/json-samples.ts';
import type { Span } from '../../model/time-index.ts';

/** `none` is a normal event. A `warning` is one whose reason quorate does not know. */
export type Trouble =
  | 'oom_killed'
  | 'exited'
  | 'restart_loop'
  | 'evicted'
  | 'probe_failed'
  | 'pull_failed'
  | 'cannot_start'
  | 'unschedulable'
  | 'node_condition'
  | 'not_ready'
  | 'stopped'
  | 'ended'
  | 'down'
  | 'restarted'
  | 'started'
  | 'alert'
  | 'rollout'
  | 'warning'
  | 'none';

export interface Observation extends Span {
  readonly trouble: Trouble;
  readonly namespace: string;
  /** The workload, or the node. */
  readonly service: string;
  /** Such as `Pod/orders-5d8f-x2k4p`. */
  readonly object: string;
  readonly reason: string;
  /** Without credentials. */
  readonly message: string;
  /** The repetitions of an event, or the restarts of a container. */
  readonly count: number;
  readonly origin: 'event' | 'status' | 'metric';
  /** It still held when the export ended. */
  readonly isOngoing?: boolean;
  readonly file: number;
  readonly line: number;
}

export type Fact = Pick<Observation, 'trouble' | 'reason' | 'message' | 'fromMs' | 'untilMs' | 'count' | 'isOngoing'>;

export function firstTimeOf(...values: readonly unknown[]): number {
  return values.map((value) => timeMsOf(value)).find((ms) => ms > 0) ?? Number.NaN;
}
