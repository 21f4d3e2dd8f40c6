/**
 * A testable requirement on a program's settings: the calls to make, the behavior of the upstream servers, and the
 * expected outcome. Case files call it a `wish`.
 *
 * Without `fails_with`, the servers respond successfully. The time limits are those stated in the question;
 * `ended_after_ms_max` gets `LATE_MS` of slack for busy machines.
 */
import * as z from 'zod';

const ms = z.number().min(0).max(60_000);
const count = z.int().min(1).max(1000);

const scenarioSchema = z.strictObject({
  /** `GET`, `POST`, or a gRPC method such as `orders.OrderService/Place`. */
  call: z.string().min(1),
  /** The number of concurrent calls. */
  calls: count.default(1),
  /** The failure: an HTTP status, a gRPC status, `silence` (no response), or `refusal` (connection refused). */
  fails_with: z.string().min(1).optional(),
  /** The number of failing attempts per call. If absent, attempts fail for `fails_for_ms`, or else forever. */
  failures: count.optional(),
  fails_for_ms: ms.optional(),
  /** The latency of a successful response. */
  answer_ms: ms.default(0),
});

const expectationSchema = z.strictObject({
  succeeds: z.boolean().optional(),
  attempts_max: count.optional(),
  /** Summed over all calls. */
  attempts_in_all_max: count.optional(),
  ended_after_ms_max: ms.optional(),
  /** Limits on each backoff delay and on a call's total delay, for programs whose delays are observable. */
  wait_ms_max: ms.optional(),
  waits_in_all_ms_max: ms.optional(),
});

export const requirementSchema = z.strictObject({
  /** The requirement as worded in the question. */
  wish: z.string().min(1),
  when: scenarioSchema,
  sees: expectationSchema,
});

export type Requirement = z.output<typeof requirementSchema>;
export type Scenario = z.output<typeof scenarioSchema>;

/** The observed outcome of a call. */
export interface ObservedCall {
  readonly succeeded: boolean;
  /** The number of attempts that reached a server. */
  readonly attempts: number;
  readonly endedAfterMs: number;
  /** The HTTP status, if any. */
  readonly status?: number | undefined;
  readonly waitsMs?: readonly number[];
}

const LATE_MS = 100;

/** The failure for a 1-based attempt number, or undefined if the attempt succeeds. */
export function failureOf(
  { fails_with: failure, failures, fails_for_ms: forMs }: Scenario,
  attempt: number,
  sinceMs: number,
): string | undefined {
  const isOver = failures !== undefined ? attempt > failures : forMs !== undefined && sinceMs >= forMs;
  return isOver ? undefined : failure;
}

/** Describes how the calls violate the requirement; undefined if they meet it. */
export function violationOf({ sees }: Requirement, calls: readonly ObservedCall[]): string | undefined {
  const maxOf = (select: (call: ObservedCall) => number): number => Math.max(...calls.map(select));
  const failed = calls.filter(({ succeeded }) => !succeeded).length;
  if (sees.succeeds === true && failed > 0) {
    const { attempts, endedAfterMs } = calls.find(({ succeeded }) => !succeeded) as ObservedCall;
    const subject = calls.length === 1 ? 'the call failed' : `${failed} of ${calls.length} calls failed, the first`;
    return `${subject} after ${Math.round(endedAfterMs)} ms and ${countOf(attempts, 'attempt')}`;
  }
  if (sees.succeeds === false && failed < calls.length) return 'the call succeeded';
  const totalAttempts = calls.reduce((sum, { attempts }) => sum + attempts, 0);
  const figures: readonly (readonly [string, number, number | undefined])[] = [
    ['attempts for one call', maxOf(({ attempts }) => attempts), sees.attempts_max],
    ['attempts in total', totalAttempts, sees.attempts_in_all_max],
    ['ms until completion', maxOf(({ endedAfterMs }) => endedAfterMs - LATE_MS), sees.ended_after_ms_max],
    ['ms in one wait', maxOf(({ waitsMs = [] }) => Math.max(0, ...waitsMs)), sees.wait_ms_max],
    ['ms of waiting in total', maxOf(({ waitsMs = [] }) => sum(waitsMs)), sees.waits_in_all_ms_max],
  ];
  const exceeded = figures.find(([, observed, limit]) => limit !== undefined && observed > limit);
  return exceeded && `${Math.ceil(exceeded[1])} ${exceeded[0]}, expected at most ${exceeded[2]}`;
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}

function countOf(number: number, noun: string): string {
  return `${number} ${noun}${number === 1 ? '' : 's'}`;
}
