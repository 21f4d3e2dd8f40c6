/**
 * Expected failures: errors that a caller can cause and fix.
 *
 * A failure is a plain value with a stable `domain/reason` code from the registry below. Inside an engine, {@link fail}
 * throws it as a typed exception; at each boundary, {@link attempt} converts it back to a value. For internal errors,
 * see `invariant.ts`.
 */
import { maskCredentials, maskedStart } from './credentials/mask.ts';
import type { Advice } from './suggested-call.ts';
import { type Spelling, spellText } from './text.ts';

/** All failure codes, each with a one-line description. Scripts match on them, so a renamed code needs an upgrade step. */
export const FAILURE_CODES = {
  'agent/answer_refused':
    "The model's answer does not have the requested format, or makes a claim that the tools refute.",
  'agent/no_key': 'Querying a model requires an API key, and none is set.',
  'agent/key_refused': 'The API rejected the key.',
  'agent/request_refused': 'The API rejected the request, for example because the model does not exist.',
  'agent/unavailable': 'The API is overloaded, unreachable or rate limiting, and retries did not help.',
  'agent/unreadable_script': 'The script file that replaces the model is not a valid scenario, or has no turns left.',
  'agent/unreadable_transcript': 'The conversation cannot be resumed because its transcript is missing or corrupt.',
  'answer/too_large': 'The result exceeds the size limit even after all of its lists were moved to a stored run.',
  'availability/invalid_probability': 'A probability, such as an availability, is outside [0, 1].',
  'availability/too_large': 'The exact computation would exceed its limit; the message names the limit.',
  'call/cancelled': 'The call was canceled before it finished.',
  'call/job_limit': 'The work needs longer than one call, and too many jobs already run in the background.',
  'call/overdue': 'The tool ran far beyond its time limit, and was stopped.',
  'call/queue_full': 'Too many calls are queued, or the calls ahead may take too long for this call to finish in time.',
  'eval/no_cases': 'No folder, topic or case with that name has evaluation questions.',
  'eval/unreadable_case': 'A case file is malformed; the message names the case and the field.',
  'eval/unreadable_results': 'A file does not contain evaluation results, or is corrupt.',
  'file/changed': 'An input file of a sweep kept changing while its jobs ran.',
  'file/exists': 'An output would replace a file that quorate did not write, or that has changed since.',
  'file/not_allowed': 'The file is outside the directories that the operator allowed, or no directory is allowed.',
  'file/unreadable': 'A file does not exist, cannot be read, or is corrupt.',
  'file/unwritable': 'A file cannot be written, for example because the file or its directory is read-only.',
  'handoff/loop': 'The handoff would return the question to an agent that has already handled it.',
  'handoff/too_deep': 'The question has reached the maximum number of handoffs.',
  'handoff/unknown_agent': 'There is no agent with that name; the message lists the known agents.',
  'history/broken': 'Events of a history cannot be paired into operations; the message names the lines.',
  'history/empty': 'The text does not contain a history.',
  'history/too_large': 'A history has more operations than fit in memory; the message names the limit.',
  'history/unknown_format': 'The input does not match any supported history format.',
  'history/unreadable': 'A history is malformed; the path gives the line and column.',
  'host/name_taken': 'The host already has a different server with that name; the message shows both.',
  'host/not_installed': "The host's settings directory does not exist.",
  'host/unfit_program': 'The host cannot reliably start this installation of quorate; the message says why.',
  'http/body_too_large': 'The request body exceeds the limit; the message names the limit.',
  'http/busy': 'The server is at its limit of concurrent calls or buffered request bytes.',
  'http/draining': 'The server is shutting down and accepts no new calls.',
  'http/forbidden_host': 'The Host header is not on the allowlist (DNS rebinding protection).',
  'http/forbidden_origin': 'The Origin header is not on the allowlist.',
  'http/issuer_unreachable': 'The keys of the token issuer cannot be fetched, so the token cannot be verified.',
  'http/method_not_allowed': 'The path exists, but not for this HTTP method.',
  'http/not_found': 'Nothing is served at this path.',
  'http/rate_limited': 'The client exceeded the per-address request rate limit.',
  'http/too_slow': 'The request did not arrive within the time limit.',
  'http/unauthorized': 'The access token is missing or is not valid for this server.',
  'http/unprotected': 'The server did not start because it would be reachable from other machines without a token.',
  'http/unreadable': 'The bytes received are not an HTTP request, or its headers are too large.',
  'http/unsupported_media_type': 'The request body is not declared as uncompressed application/json.',
  'input/invalid': 'An argument has the wrong type or is out of range.',
  'input/missing': 'A required argument, or one of a set of alternatives, is missing.',
  'input/conflict': 'Two arguments contradict each other.',
  'input/too_large': 'An argument exceeds a named limit.',
  'input/unknown_tool': 'There is no tool with that name.',
  'input/unparsable': 'The input is not valid JSON, JSON lines or key=value text.',
  'internal/invariant': 'An internal invariant of quorate was violated; please report it with the input hash and seed.',
  'library/not_installed':
    'The call requires a library that is not bundled with quorate; the message says how to install it.',
  'linux/unreachable': 'The container or command that runs tests on Linux has failed; the message says why.',
  'model/bad_expression':
    'A state expression has a syntax error or uses an undefined name; the message gives the location.',
  'model/bad_value': 'Evaluating an expression caused a type error in some state.',
  'model/expression_limit': 'An expression exceeds a limit on length, depth or evaluation cost.',
  'model/foreign_checkpoint': 'The checkpoint was written by another version, which explores states differently.',
  'model/unknown_checkpoint': 'No checkpoint with that id is stored: it never existed, has expired, or is corrupt.',
  'program/not_allowed':
    'The operator has not allowed starting programs, or the program is outside the allowed directory.',
  'program/not_simulatable':
    'The arguments need deterministic simulation, which cannot run this program; the message says why.',
  'program/not_started': 'A program cannot be started; the message says why.',
  'queue/full': 'The sweep queue has no memory left for more jobs.',
  'queue/name_taken': 'Another sweep uses this name in the queue.',
  'queue/unreachable': 'The sweep queue server does not respond, or rejected the credentials.',
  'queue/worker_died': 'Each queue worker that took a job died before it had finished.',
  'queue/worker_mismatch':
    'A queue worker has different input files than the machine that submitted the sweep, or is too old to report them.',
  'quorum/infeasible': 'No construction or quorum system of the requested kind exists for these sizes.',
  'quorum/syntax': 'A quorum expression does not parse; the message points at the column.',
  'quorum/unknown_node': 'An expression refers to a node that is not in the node list.',
  'run/invalid_cursor': 'The cursor does not belong to this part of the run.',
  'run/not_found': 'No run with that id is stored: it never existed or has expired.',
  'run/unknown_part': 'The run has no part with that name.',
  'run/store_unavailable': 'The run store cannot be read or written.',
  'simulation/foreign_token': 'The replay token is corrupt or was created by another version.',
  'solution/infeasible':
    'No protocol can satisfy the stated problem; the message names the theorem and what would work.',
  'source/empty_scope': 'No telemetry store has anything for the scope and the period; the message lists the scopes.',
  'source/invalid_file': 'The file that lists the telemetry stores cannot be read, or is not valid.',
  'source/not_configured': 'The call names a scope, but the operator has configured no telemetry store.',
  'source/unavailable': 'Every telemetry store failed; the message gives the reason for each.',
  'time/exceeded': 'The search reached its time limit before it had any result.',
} as const;

export type FailureCode = keyof typeof FAILURE_CODES;

/** An error with the received value and one concrete next step. All strings are safe to display. */
export interface Failure extends Advice {
  readonly code: FailureCode;
  /**
   * One clause, without the received value. It is printed between the code and the path, so it starts in lowercase
   * (except for proper names) and has no trailing period. A test enforces this across all sources.
   */
  readonly message: string;
  /** Path into the input, e.g. `nodes[2].capacity`; absent if the failure concerns the whole input. */
  readonly path?: string;
  /** The received value, truncated. */
  readonly received?: string;
  /** A description of the accepted values. */
  readonly expected?: string;
  /** The valid name that the caller probably meant, if the next step proposes one. */
  readonly suggestion?: string | undefined;
}

export type Result<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly failure: Failure };

/** The exception that carries a {@link Failure} inside an engine. */
export class FailureError extends Error {
  override readonly name = 'FailureError';
  readonly failure: Failure;

  constructor(failure: Failure) {
    super(`${failure.code}: ${failure.message}`);
    const { received } = failure;
    this.failure = received === undefined ? failure : { ...failure, received: maskCredentials(received) };
  }
}

/** Ends the current call with a failure. */
export function fail(code: FailureCode, details: Omit<Failure, 'code'>): never {
  throw new FailureError({ code, ...details });
}

/** Runs `action` and returns a thrown failure as a value. Any other exception is a bug and is rethrown. */
export function attempt<T>(action: () => T): Result<T> {
  try {
    return { ok: true, value: action() };
  } catch (error) {
    if (error instanceof FailureError) return { ok: false, failure: error.failure };
    throw error;
  }
}

const RECEIVED_LENGTH_MAX = 120;

/** Formats a received value as JSON, truncated to 120 characters. `NaN` and `Infinity` are preserved. */
export function renderReceived(value: unknown): string {
  const text = typeof value === 'number' ? String(value) : (JSON.stringify(value) ?? String(value));
  const excerpt = maskedStart(text, RECEIVED_LENGTH_MAX);
  return excerpt.endsWith('…') && text.length > RECEIVED_LENGTH_MAX
    ? `${excerpt} (${text.length} characters)`
    : excerpt;
}

/** The failure as agents and programs receive it. */
export function spellFailure(failure: Failure): Failure & { readonly nextStep: string } {
  return { ...failure, nextStep: spellText(failure.nextStep) };
}

/** Formats a failure as three lines, or more if the received value spans several lines. */
export function renderFailure(failure: Failure, spelling?: Spelling): string {
  const at = failure.path === undefined ? '' : ` (at ${failure.path})`;
  return [
    `${failure.code}: ${failure.message}${at}`,
    ...receivedAndExpected(failure),
    `Next: ${spellText(failure.nextStep, spelling)}`,
  ].join('\n');
}

/** Joins both on one line, unless the received value is a multi-line snippet with a caret. */
function receivedAndExpected({ received, expected }: Failure): string[] {
  const got = received === undefined ? [] : [`got ${received}`.replace(' \n', '\n')];
  const parts = [...got, ...(expected === undefined ? [] : [`expected ${expected}`])];
  if (received?.includes('\n') === true) return parts;
  return parts.length === 0 ? [] : [parts.join('; ')];
}
