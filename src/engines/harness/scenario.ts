/**
 * The scenario language. People write scenarios, the search generates them, and the shrinker reduces them, so one
 * interpreter runs all three. Field names are those of the scenario file.
 */
import type { FileOperation } from '../../kernel/simulated-disk.ts';
import type { Value } from '../histories/history.ts';
import type { Latency } from './network.ts';

export type Scalar = string | number | boolean | null;

export const STEP_COUNT_MAX = 10_000;
export const STEP_MS_MAX = 3_600_000;
export const DISK_FAULTS = ['EIO', 'ENOSPC', 'corrupt'] as const;

export interface Step {
  readonly do: Action;
  readonly node?: string | undefined;
  readonly nodes?: readonly string[] | undefined;
  readonly as?: string | undefined;
  readonly followers?: readonly string[] | undefined;
  readonly groups?: readonly (readonly string[])[] | undefined;
  readonly key?: string | number | undefined;
  readonly expected?: string | number | undefined;
  readonly value?: string | number | undefined;
  readonly body?: Readonly<Record<string, Value>> | undefined;
  readonly session?: number | undefined;
  readonly outcome?: 'ok' | 'error' | 'pending' | undefined;
  readonly from?: string | undefined;
  readonly to?: string | undefined;
  readonly type?: string | undefined;
  readonly where?: Readonly<Record<string, Scalar>> | undefined;
  readonly count?: number | undefined;
  readonly probability?: number | undefined;
  readonly skip?: number | undefined;
  readonly offset_ms?: number | undefined;
  readonly drift?: number | undefined;
  readonly error?: (typeof DISK_FAULTS)[number] | undefined;
  readonly copy?: boolean | undefined;
  readonly power_loss?: boolean | undefined;
  readonly after?: FileOperation | undefined;
  readonly ms?: number | undefined;
  readonly optional?: boolean | undefined;
}

export type StepField = Exclude<keyof Step, 'do' | 'optional'>;

const MATCH = ['from', 'to', 'type', 'where'] as const;
const RULE = [...MATCH, 'count', 'probability', 'skip'] as const;
const OPERATION = ['node', 'ms', 'outcome'] as const;

/** The fields that each action accepts. Every action also accepts `optional`. */
export const ACTION_FIELDS = {
  wait_for_leader: ['as', 'followers', 'nodes', 'ms'],
  elect: ['node', 'ms'],
  timeout: ['node'],
  write: [...OPERATION, 'key', 'value', 'count'],
  read: [...OPERATION, 'key'],
  cas: [...OPERATION, 'key', 'expected', 'value'],
  request: [...OPERATION, 'body', 'session'],
  load: ['node', 'count', 'ms'],
  partition: ['groups', 'from', 'to'],
  heal: [],
  hold: [...RULE, 'copy'],
  release: [...MATCH, 'count'],
  drop: RULE,
  duplicate: [...RULE, 'ms'],
  delay: [...RULE, 'ms'],
  wait_for_message: [...MATCH, 'count', 'ms'],
  crash: ['node', 'nodes', 'power_loss', 'ms', 'to', 'type', 'where', 'after', 'skip'],
  restart: ['node'],
  stop: ['node', 'ms'],
  start: ['node'],
  upgrade: ['node', 'ms'],
  pause: ['node'],
  resume: ['node'],
  advance: ['ms'],
  expect_progress: [],
  clock: ['node', 'offset_ms', 'drift'],
  disk: ['node', 'error', 'count'],
} as const;

export type Action = keyof typeof ACTION_FIELDS;
export const ACTIONS = Object.keys(ACTION_FIELDS) as [Action, ...Action[]];

/** Node references that are resolved when the step runs. */
export const LEADER = 'leader';
export const FOLLOWER = 'follower';
/** In `to` of `crash` and `wait_for_message`: any client. */
export const CLIENT = 'client';

/** The parameters of one run, other than its steps. */
export interface Setup {
  readonly seed: number;
  readonly nodes: number;
  readonly latency: Latency;
  readonly keys: number | undefined;
}

/** A scenario with a seed: it determines one run exactly. */
export interface Schedule extends Setup {
  readonly steps: readonly Step[];
}

export function sendsRequests({ do: action }: Step): boolean {
  return ['write', 'read', 'cas', 'request', 'load', 'expect_progress'].includes(action);
}

/** Whether the crash happens right after a matching send, instead of immediately. */
export function isCrashAfterSend({ do: action, to, type, where }: Step): boolean {
  return action === 'crash' && (to ?? type ?? where) !== undefined;
}

/** Whether the crash waits for a send or a file operation. */
export function isDeferredCrash(step: Step): boolean {
  return isCrashAfterSend(step) || step.after !== undefined;
}
