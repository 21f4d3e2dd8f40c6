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
    expected: 'a result soon after time_limit_ms',
    nextStep: 'Reduce the input, or send fewer concurrent calls.',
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
    expected: `a free thread well within the ${callTimeMaxMs} ms of a call`,
    nextStep: `Retry in ${seconds} s, or now with a smaller time_limit_ms.`,
  });
}

export function notStartedCall(toolName: string, queuedMs: number): FailedCall {
  return failed({
    code: 'call/queue_full',
    message: `${toolName} was not started: no thread became free within ${Math.round(queuedMs / 1000)} s`,
    nextStep: 'Retry the call, and send fewer concurrent calls.',
  });
}

/** Why a job cannot continue in the background, and what helps. */
export interface JobLimit {
  readonly cause: string;
  readonly nextStep: string;
}

/** `setting` is the operator's option, and `ownJobs` has the tools of the client's running jobs. */
export function jobLimit(setting: 'jobs' | 'jobs_per_client', value: number, ownJobs: readonly string[]): JobLimit {
  if (value === 0)
    return {
      cause: 'the server runs no background jobs (jobs=0)',
      nextStep: 'The operator can raise jobs or call_seconds with --limit.',
    };
  const wait =
    ownJobs.length === 0
      ? 'Retry later'
      : `Repeat your unfinished calls (${ownJobs.join(', ')}) until one ends, then retry`;
  return {
    cause: `the server is at its limit of background jobs (${setting}=${value})`,
    nextStep: `${wait}. The operator can raise the limit with --limit.`,
  };
}

export function jobLimitCall(toolName: string, { cause, nextStep }: JobLimit): FailedCall {
  return failed({
    code: 'call/job_limit',
    message: `${toolName} did not finish within the call, and was stopped: ${cause}`,
    nextStep,
  });
}

export function crashedCall(toolName: string, reason: string): FailedCall {
  return failed({
    code: 'internal/invariant',
    message: `the worker that ran ${toolName} crashed: ${reason.slice(0, 300)}`,
    nextStep: 'This is a bug in quorate, not in your input. Please report it with the input; other calls still work.',
  });
}

export function reasonOf(error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  return message.trim().replaceAll(/\s+/g, ' ');
}

function failed(failure: Failure): FailedCall {
  return { ok: false, failure };
}
