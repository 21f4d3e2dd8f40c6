/**
 * A wish about the settings of a program, as something that can be tried: what is sent, how the servers behind the
 * program behave meanwhile, and what has to be seen.
 *
 * A wish without `fails_with` is about good answers. The three limits on times are those of the question; a busy machine
 * may exceed them by `LATE_MS`.
 */
import * as z from 'zod';

const ms = z.number().min(0).max(60_000);
const count = z.int().min(1).max(1000);

const situationSchema = z.strictObject({
  /** `GET`, `POST`, or a method of gRPC, e.g. `orders.OrderService/Place`. */
  call: z.string().min(1),
  /** At the same moment. */
  calls: count.default(1),
  /** What attempts get: an HTTP status, a status of gRPC, `silence`, or `refusal` of the connection. */
  fails_with: z.string().min(1).optional(),
  /** How many attempts of each call fail; absent: as long as `fails_for_ms` says, or all. */
  failures: count.optional(),
  fails_for_ms: ms.optional(),
  /** How long a good answer takes. */
  answer_ms: ms.default(0),
});

const expectationSchema = z.strictObject({
  succeeds: z.boolean().optional(),
  attempts_max: count.optional(),
  /** Of all calls together. */
  attempts_in_all_max: count.optional(),
  ended_after_ms_max: ms.optional(),
  /** Each wait between two attempts, and all waits of a call; only for programs whose waits can be seen. */
  wait_ms_max: ms.optional(),
  waits_in_all_ms_max: ms.optional(),
});

export const wishSchema = z.strictObject({
  /** As the question says it. */
  wish: z.string().min(1),
  when: situationSchema,
  sees: expectationSchema,
});

export type Wish = z.output<typeof wishSchema>;
export type Situation = z.output<typeof situationSchema>;

/** What a call met. */
export interface SeenCall {
  readonly succeeded: boolean;
  /** That reached a server. */
  readonly attempts: number;
  readonly endedAfterMs: number;
  /** Of HTTP. */
  readonly status?: number | undefined;
  readonly waitsMs?: readonly number[];
}

const LATE_MS = 100;

/** What an attempt gets, the first being 1; undefined is a good answer. */
export function failureOf(
  { fails_with: failure, failures, fails_for_ms: forMs }: Situation,
  attempt: number,
  sinceMs: number,
): string | undefined {
  const isOver = failures !== undefined ? attempt > failures : forMs !== undefined && sinceMs >= forMs;
  return isOver ? undefined : failure;
}

/** Why a wish is not fulfilled. */
export function complaintOf({ sees }: Wish, calls: readonly SeenCall[]): string | undefined {
  const most = (of: (call: SeenCall) => number): number => Math.max(...calls.map(of));
  const failed = calls.filter(({ succeeded }) => !succeeded).length;
  if (sees.succeeds === true && failed > 0) {
    const { attempts, endedAfterMs } = calls.find(({ succeeded }) => !succeeded) as SeenCall;
    const which = calls.length === 1 ? 'the call failed' : `${failed} of ${calls.length} calls failed, the first`;
    return `${which} after ${Math.round(endedAfterMs)} ms and ${countOf(attempts, 'attempt')}`;
  }
  if (sees.succeeds === false && failed < calls.length) return 'the call succeeded';
  const inAll = calls.reduce((sum, { attempts }) => sum + attempts, 0);
  const figures: readonly (readonly [string, number, number | undefined])[] = [
    ['attempts of a call', most(({ attempts }) => attempts), sees.attempts_max],
    ['attempts in all', inAll, sees.attempts_in_all_max],
    ['ms until the end', most(({ endedAfterMs }) => endedAfterMs - LATE_MS), sees.ended_after_ms_max],
    ['ms in one wait', most(({ waitsMs = [] }) => Math.max(0, ...waitsMs)), sees.wait_ms_max],
    ['ms in all waits', most(({ waitsMs = [] }) => sum(waitsMs)), sees.waits_in_all_ms_max],
  ];
  const exceeded = figures.find(([, seen, limit]) => limit !== undefined && seen > limit);
  return exceeded && `${Math.ceil(exceeded[1])} ${exceeded[0]}, expected at most ${exceeded[2]}`;
}

export function sum(numbers: readonly number[]): number {
  return numbers.reduce((total, each) => total + each, 0);
}

function countOf(number: number, what: string): string {
  return `${number} ${what}${number === 1 ? '' : 's'}`;
}
