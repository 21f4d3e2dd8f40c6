/**
 * Executes one call through a chain of retrying layers in virtual time. The call starts together with the outage.
 *
 * Attempts do not influence each other, so each one runs to its end recursively, also after its caller has given up.
 * Messages take no time, and a timeout wins a tie, because its timer started first.
 */
import { invariant } from '../../kernel/invariant.ts';
import type { RetryableError } from './policy.ts';
import type { WaitRange } from './wait-range.ts';

export interface Layer {
  readonly attempts: number;
  /** The wait before attempt `retry` + 1. Only decorrelated jitter uses the previous wait. */
  readonly wait: (retry: number, previousMs: number) => WaitRange;
  readonly retriedErrors: readonly RetryableError[];
  /** Infinity if there is none, like the deadline. */
  readonly attemptTimeoutMs: number;
  readonly deadlineMs: number;
  /** The layer checks its deadline only between attempts. */
  readonly deadlineLetsAttemptsHang: boolean;
  /** The layer stops when its caller disconnects. */
  readonly isCancellable: boolean;
  /** The errors that the caller sees as another one, such as a proxy's 502 for a refused connection. */
  readonly responses: Readonly<Partial<Record<RetryableError, RetryableError>>>;
}

export interface ServerOutage {
  /** How an attempt fails during the outage. With `timeout`, it hangs forever. All other errors return at once. */
  readonly error: RetryableError;
  readonly lengthMs: number;
  /** The duration of an attempt after the outage. */
  readonly latencyMs: number;
  /** The last layer stays disconnected for up to `delayMs` after the outage. With `waitsForReady`, an attempt waits for it. */
  readonly reconnection?: { readonly delayMs: number; readonly waitsForReady: boolean };
}

export interface ServerAttempt {
  readonly atMs: number;
  /** The user still waits for the result of this attempt. */
  readonly isAwaited: boolean;
  /** The server received the request, so it may have taken effect. */
  readonly isReceived: boolean;
}

/** Why a layer gave up, and the last error that it saw. */
export interface Surrender {
  readonly cause: 'attempts' | 'deadline' | 'unretried_error';
  readonly error: RetryableError;
}

export interface ChainRun {
  /** Infinity if the call hangs. */
  readonly endMs: number;
  /** That of the first layer. Absent if the call succeeds. */
  readonly failure?: Surrender;
  /** In the order of their times. */
  readonly attempts: readonly ServerAttempt[];
  /** The indices of the layers that made a retry. */
  readonly retryingLayers: readonly number[];
  /** The cause of an attempt for which nobody waits. */
  readonly abandoned?: Abandonment;
}

/** A layer that continues after its caller has disconnected. */
export interface Abandonment {
  readonly layer: number;
  readonly atMs: number;
}

interface Reply {
  readonly atMs: number;
  readonly error?: RetryableError;
  readonly failure?: Surrender;
}

interface Caller {
  /** When it disconnects. */
  readonly leavesMs: number;
  /** The earliest disconnection that it or one of its callers ignores. */
  readonly ignored: Abandonment;
}

export function runChain(
  layers: readonly Layer[],
  outage: ServerOutage,
  pickMs: (range: WaitRange) => number,
): ChainRun {
  const attempts: ServerAttempt[] = [];
  const retrying = new Set<number>();
  let abandoned: Abandonment | undefined;
  const recoveryMs = outage.lengthMs + pickMs({ minMs: 0, maxMs: outage.reconnection?.delayMs ?? 0 });

  const callServer = (startMs: number, { leavesMs, ignored }: Caller): Reply => {
    const atMs = outage.reconnection?.waitsForReady ? Math.max(startMs, recoveryMs) : startMs;
    if (atMs >= leavesMs) return { atMs: Infinity };
    const isUp = atMs >= recoveryMs;
    if (atMs >= ignored.atMs) abandoned ??= ignored;
    attempts.push({ atMs, isAwaited: atMs < ignored.atMs, isReceived: isUp || outage.error !== 'connect_failure' });
    if (isUp) return { atMs: atMs + outage.latencyMs };
    return outage.error === 'timeout' ? { atMs: Infinity } : { atMs, error: outage.error };
  };

  const callLayer = (index: number, startMs: number, caller: Caller): Reply => {
    const layer = layers[index];
    if (layer === undefined) return callServer(startMs, caller);
    const cancelledMs = layer.isCancellable ? caller.leavesMs : Infinity;
    const isEarlier = !layer.isCancellable && caller.leavesMs < caller.ignored.atMs;
    const ignored = isEarlier ? { layer: index, atMs: caller.leavesMs } : caller.ignored;
    const deadlineMs = startMs + layer.deadlineMs;
    const stopMs = Math.min(cancelledMs, layer.deadlineLetsAttemptsHang ? Infinity : deadlineMs);
    const giveUp = (atMs: number, cause: Surrender['cause'], error: RetryableError): Reply => ({
      atMs,
      error: layer.responses[error] ?? error,
      failure: { cause, error },
    });
    let nowMs = startMs;
    let waitMs = 0;
    for (let attempt = 1; ; attempt++) {
      if (attempt > 1) retrying.add(index);
      const leavesMs = Math.min(stopMs, nowMs + layer.attemptTimeoutMs);
      const reply = callLayer(index + 1, nowMs, { leavesMs, ignored });
      const error = reply.atMs < leavesMs ? reply.error : 'timeout';
      nowMs = Math.min(reply.atMs, leavesMs);
      if (error === undefined) return { atMs: nowMs };
      if (nowMs >= stopMs) return giveUp(nowMs, 'deadline', error);
      if (attempt === layer.attempts) return giveUp(nowMs, 'attempts', error);
      if (!layer.retriedErrors.includes(error)) return giveUp(nowMs, 'unretried_error', error);
      waitMs = pickMs(layer.wait(attempt, waitMs));
      const endMs = Math.min(stopMs, Math.max(nowMs, deadlineMs));
      if (nowMs + waitMs >= endMs) return giveUp(endMs, 'deadline', endMs === stopMs ? 'timeout' : error);
      nowMs += waitMs;
    }
  };

  invariant(layers.length > 0, 'a chain has a layer');
  const { atMs: endMs, failure } = callLayer(0, 0, { leavesMs: Infinity, ignored: { layer: 0, atMs: Infinity } });
  return {
    endMs,
    ...(failure && { failure }),
    attempts: attempts.sort((a, b) => a.atMs - b.atMs),
    retryingLayers: [...retrying].sort((a, b) => a - b),
    ...(abandoned && { abandoned }),
  };
}
