/** Failures caused by the executor (cancellation, timeout, queueing, crashes) rather than by the tool. */
import type { Failure, Result } from '../../kernel/failure.ts';

type FailedCall = Extract<Result<never>, { ok: false }>;

export function cancelledCall(toolName: string): FailedCall {
  return failed({
    code: 'call/cancelled',
    message: `the call to ${toolName} was canceled before it finished`,
    nextStep: 'Retry the call. If it took too long, set a smaller time_limit_ms or reduce the input.',
  });
}

export function timedOutCall(toolName: string, limitMs: number): FailedCall {
  return failed({
    code: 'call/overdue',
    message: `${toolName} timed out after ${limitMs} ms`,
    expected: `a result within ${limitMs} ms, including time in the queue`,
    nextStep: 'Reduce the input, set a smaller time_limit_ms, or send fewer concurrent calls.',
  });
}

export function queueFullCall(toolName: string, waitingMax: number): FailedCall {
  return failed({
    code: 'call/queue_full',
    message: `${toolName} was not started: ${waitingMax} calls are already waiting`,
    expected: `at most ${waitingMax} waiting calls`,
    nextStep: 'Wait for a call to finish, then retry.',
  });
}

/** `waitMs` is how long the calls ahead may occupy all threads. */
export function longWaitCall(toolName: string, waitMs: number, callTimeMaxMs: number): FailedCall {
  const seconds = Math.ceil(waitMs / 1000);
  return failed({
    code: 'call/queue_full',
    message: `${toolName} was not started: the calls ahead may occupy all threads for another ${seconds} s`,
    expected: `a wait plus time_limit_ms of at most ${callTimeMaxMs} ms`,
    nextStep: `Retry in ${seconds} s, or now with a smaller time_limit_ms.`,
  });
}

export function lateStartCall(toolName: string, queuedMs: number): FailedCall {
  return failed({
    code: 'call/queue_full',
    message: `${toolName} was not started: too little time is left after ${Math.round(queuedMs / 1000)} s in the queue`,
    nextStep: 'Retry the call, and send fewer concurrent calls.',
  });
}

export function crashedCall(toolName: string, reason: string): FailedCall {
  return failed({
    code: 'internal/invariant',
    message: `the worker that ran ${toolName} crashed: ${reason.slice(0, 300)}`,
    nextStep: 'This is a bug in quorate, not in your input. Please report it with the input; other calls still work.',
  });
}

function failed(failure: Failure): FailedCall {
  return { ok: false, failure };
}
