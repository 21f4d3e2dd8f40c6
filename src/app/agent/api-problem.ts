/**
 * Failed requests to the API: whether to retry, how long to wait, and what to tell the user.
 */
import type { Failure, FailureCode } from '../../kernel/failure.ts';
import { modelWithoutRetention } from './models.ts';

/** The fields of the SDK's errors that we read; a lost connection has none of them. */
export interface ApiProblem extends Error {
  readonly status?: number | undefined;
  readonly headers?: Headers | undefined;
  /** From the error object in the body; errors inside a stream have nothing else. */
  readonly type?: string | null;
}

/** The HTTP status that each type of error has outside streams and batches. */
export const STATUS_OF_TYPE: Readonly<Record<string, number>> = {
  invalid_request_error: 400,
  authentication_error: 401,
  billing_error: 402,
  permission_error: 403,
  not_found_error: 404,
  request_too_large: 413,
  rate_limit_error: 429,
  api_error: 500,
  timeout_error: 504,
  overloaded_error: 529,
};

/**
 * Whether the connection broke while a response body was read. Node's fetch reports that as `TypeError: terminated`,
 * and the SDK passes it on unwrapped. Any other `TypeError` is a bug.
 */
export function isDroppedConnection(error: unknown): boolean {
  return error instanceof TypeError && error.message === 'terminated';
}

/** The API's own advice comes first: it knows, for example, that a spend limit will not reset in a minute. */
export function mayPass(problem: ApiProblem): boolean {
  const advice = problem.headers?.get('x-should-retry');
  if (advice === 'true') return true;
  if (advice === 'false') return false;
  return isPassing(statusOf(problem));
}

const DELAY_MS_MAX = 30_000;

/** As long as the API asks, however long that is; otherwise exponential, with jitter over the upper half. */
export function delayOf({ headers }: ApiProblem, attempt: number, random: number, nowMs: number): number {
  const seconds = headers?.get('retry-after') ?? '';
  const asked = [
    Number.parseFloat(headers?.get('retry-after-ms') ?? ''),
    /^[\d.]+$/.test(seconds) ? Number(seconds) * 1000 : Date.parse(seconds) - nowMs,
  ].find((ms) => ms > 0);
  return asked ?? Math.min(1000 * 2 ** (attempt - 1), DELAY_MS_MAX) * (0.5 + random / 2);
}

/** One clause for the person waiting. */
export function reasonOf(problem: ApiProblem): string {
  const status = statusOf(problem);
  if (status === undefined) return `the connection failed (${problem.message.slice(0, 200)})`;
  if (status === 429) return 'the API is limiting requests (429)';
  return status === 529 ? 'the API is overloaded (529)' : `the API failed (${status})`;
}

/** `attempts` counts how often the request was sent. */
export function failureOf(problem: ApiProblem, model: string, attempts: number): Failure {
  const status = statusOf(problem);
  const received = problem.message.slice(0, 500);
  const failure = (code: FailureCode, message: string, nextStep: string): Failure => ({
    code,
    message,
    received,
    nextStep,
  });
  if (isPassing(status)) {
    return mayPass(problem)
      ? failure(
          'agent/unavailable',
          `${reasonOf(problem)}, ${attempts} times in a row`,
          'Resume from the transcript later; no results are lost.',
        )
      : failure(
          'agent/unavailable',
          `${reasonOf(problem)}, and says not to retry`,
          'Fix what the API reports, then resume from the transcript.',
        );
  }
  if (status === 401 || status === 403) {
    return failure('agent/key_refused', 'the API does not accept the key', 'Set ANTHROPIC_API_KEY to a valid key.');
  }
  return failure('agent/request_refused', `the API rejected the request to ${model}`, remedyFor(status, model));
}

/** The API's messages are written for people and may change, so the cause is not read from them. */
function remedyFor(status: number | undefined, model: string): string {
  if (status === 404) return 'Use --model to name a model that your key may use.';
  const other = modelWithoutRetention(model);
  if (status !== 400 || other === undefined) return 'Fix what the API reports.';
  return (
    `Fix what the API reports. If it is about data retention: ${model} needs 30 days of it, or an exemption for your ` +
    `organization; --model ${other} does not.`
  );
}

function statusOf({ status, type }: ApiProblem): number | undefined {
  return status ?? (type === undefined || type === null ? undefined : STATUS_OF_TYPE[type]);
}

/** Without a status, the connection or the stream failed. */
function isPassing(status: number | undefined): boolean {
  return status === undefined || status === 408 || status === 409 || status === 429 || status >= 500;
}
