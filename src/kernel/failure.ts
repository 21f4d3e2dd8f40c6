/**
 * Operating failures: what a caller can cause, and can fix.
 *
 * A failure is a plain value with a stable `domain/reason` code from the registry below. Inside an engine it travels as
 * one typed exception, thrown by {@link fail}; at every boundary {@link attempt} turns it back into a value. A broken
 * invariant of ours is something else: see `invariant.ts`.
 */

/** Every failure code with its one line of documentation. Codes are public: they are added, never renamed. */
export const FAILURE_CODES = {
  'agent/answer_refused':
    "The model's answer does not have the requested form, or makes a claim that the tools refute.",
  'agent/no_key': 'Asking a model needs an API key, and none is set.',
  'agent/key_refused': 'The API does not accept the key, or the key lacks permission.',
  'agent/request_refused': 'The API does not accept the request, for example because it does not have the model.',
  'agent/unavailable': 'The API is overloaded, unreachable or limiting requests, and retrying does not help.',
  'agent/unreadable_script': 'The file given in place of a model is not a scenario, or has no turns left.',
  'agent/unreadable_transcript':
    'The transcript of a conversation is missing or damaged, so the conversation cannot be resumed.',
  'answer/too_large': 'The answer exceeds the size limit even after every list was stored as a run.',
  'availability/invalid_probability': 'A probability, such as an availability, is outside [0, 1].',
  'availability/too_large': 'The exact computation would exceed its limit; the message names the limit.',
  'call/cancelled': 'The call was cancelled before it finished.',
  'call/overdue': 'The call did not finish in time and was stopped; time in the queue counts.',
  'call/queue_full': 'Too many calls are waiting, or the calls ahead may take too long for this one to finish in time.',
  'eval/no_cases': 'No folder, topic or case with that name has evaluation questions.',
  'eval/unreadable_case': 'A file of cases does not follow its format; the message names the case and the field.',
  'eval/unreadable_results': 'A file does not hold evaluation results, or is damaged.',
  'file/changed': 'An input file of a sweep kept changing while its jobs ran.',
  'file/not_allowed': 'The file is outside the folders that the operator allowed, or the operator allowed none.',
  'file/unreadable': 'A file does not exist, cannot be read, or is damaged.',
  'file/unwritable': 'A file cannot be written, for example because it or its folder is read-only.',
  'handoff/loop': 'The question would return to an agent that has already had it.',
  'handoff/too_deep': 'The question has been handed over as often as is allowed.',
  'handoff/unknown_agent': 'There is no agent with that name; the message lists the known ones.',
  'history/broken': 'Events of a history cannot be paired into operations; the message names the lines.',
  'history/empty': 'The text does not contain a history.',
  'history/too_large': 'A history has more operations than fit in memory; the message names the limit.',
  'history/unknown_format': 'The text is in none of the known history formats.',
  'history/unreadable': 'A history does not follow its format; the path gives line and column.',
  'host/name_taken': 'The host already has a different server with that name; the message shows both.',
  'host/not_installed': 'The folder where the host keeps its settings does not exist.',
  'host/unfit_program': 'The host could not start this copy of quorate, or not for long; the message says why.',
  'http/body_too_large': 'The request body exceeds the limit; the message names the limit.',
  'http/busy': 'The server is already handling as many calls, or as many bytes of requests, as it can.',
  'http/draining': 'The server is shutting down and takes no new calls.',
  'http/forbidden_host': 'The Host header names a host that this server does not answer for (DNS rebinding).',
  'http/forbidden_origin': 'The Origin header names a web page that is not allowed to use this server.',
  'http/issuer_unreachable': 'The keys of the token issuer cannot be fetched, so the token cannot be verified.',
  'http/method_not_allowed': 'The path exists, but not for this HTTP method.',
  'http/not_found': 'Nothing is served at this path.',
  'http/rate_limited': 'The client sends requests faster than the server accepts them from one address.',
  'http/too_slow': 'The request did not arrive within the time limit.',
  'http/unauthorized': 'The request has no access token, or one that is not valid here.',
  'http/unprotected': 'The server would be reachable from other machines without a token; it refuses to start.',
  'http/unreadable': 'The bytes received are not an HTTP request, or its headers are too large.',
  'http/unsupported_media_type': 'The request body is not declared as uncompressed application/json.',
  'input/invalid': 'An argument has the wrong type or is out of range.',
  'input/missing': 'A required argument, or one of a set of alternatives, is absent.',
  'input/conflict': 'Two arguments contradict each other.',
  'input/too_large': 'An argument exceeds a named limit.',
  'input/unknown_tool': 'There is no tool with that name.',
  'input/unparsable': 'The input is not valid JSON, JSON lines or key=value text.',
  'internal/invariant': 'A broken invariant of quorate itself; please report it with the input hash and seed.',
  'library/not_installed':
    'The answer needs a library that is not part of quorate; the message says how to install it.',
  'model/bad_expression':
    'An expression over a state does not parse, or names something that does not exist; the message points to it.',
  'model/bad_value': 'In some state, an expression meets a value of the wrong type.',
  'model/expression_limit': 'An expression is longer, deeper or costlier than a named limit allows.',
  'model/foreign_checkpoint': 'The checkpoint comes from another version, which explores differently.',
  'model/unknown_checkpoint': 'No checkpoint with that id is stored: it never existed, expired, or was damaged.',
  'program/not_allowed': 'The operator did not allow programs to be started, or not from there.',
  'program/not_started': 'A program cannot be started; the message says why.',
  'queue/full': 'The queue of a sweep has no memory left for more jobs.',
  'queue/name_taken': 'Another sweep uses this name in the queue.',
  'queue/unreachable': 'The server that holds the queue of a sweep does not answer, or refuses the login.',
  'queue/worker_mismatch':
    'A queue worker has other input files than the machine that submitted the sweep, or is too old to report them.',
  'quorum/infeasible': 'No construction or quorum system of the requested kind exists for these sizes.',
  'quorum/syntax': 'A quorum expression does not parse; the message points at the column.',
  'quorum/unknown_node': 'An expression names a node that is not among the nodes.',
  'run/invalid_cursor': 'The cursor does not belong to this part of the run.',
  'run/not_found': 'No run with that id is stored: it never existed, or expired.',
  'run/unknown_part': 'The run has no part with that name.',
  'run/store_unavailable': 'The run store cannot be read or written.',
  'simulation/foreign_token': 'The replay token is damaged, or comes from another version.',
  'solution/infeasible':
    'No protocol can satisfy the stated problem; the message names the theorem and what would work.',
  'time/exceeded': 'The time limit ended the search before there was anything to report.',
} as const;

export type FailureCode = keyof typeof FAILURE_CODES;

/** What went wrong, what was received, and one concrete next step. All strings are safe to show. */
export interface Failure {
  readonly code: FailureCode;
  /**
   * One clause without the received value. It stands between the code and the path, so it begins in lower case, unless
   * with a name, and has no full stop at the end. A test checks all sources for that.
   */
  readonly message: string;
  /** Path into the input, e.g. `nodes[2].capacity`; absent when the input as a whole is meant. */
  readonly path?: string;
  /** What was received, as bounded text. */
  readonly received?: string;
  /** What would have been accepted. */
  readonly expected?: string;
  /** One thing to do next, ideally a call that works. */
  readonly nextStep: string;
}

export type Result<T> = { readonly ok: true; readonly value: T } | { readonly ok: false; readonly failure: Failure };

/** The exception in which a {@link Failure} travels inside an engine. */
export class FailureError extends Error {
  override readonly name = 'FailureError';
  readonly failure: Failure;

  constructor(failure: Failure) {
    super(`${failure.code}: ${failure.message}`);
    this.failure = failure;
  }
}

/** Ends the current call with a failure. */
export function fail(code: FailureCode, details: Omit<Failure, 'code'>): never {
  throw new FailureError({ code, ...details });
}

/** Runs `action`; a failure becomes a value, anything else that is thrown (a bug) passes through. */
export function attempt<T>(action: () => T): Result<T> {
  try {
    return { ok: true, value: action() };
  } catch (error) {
    if (error instanceof FailureError) return { ok: false, failure: error.failure };
    throw error;
  }
}

const RECEIVED_LENGTH_MAX = 120;

/** Renders a received value for a message: JSON, at most 120 characters, with `NaN` and friends kept readable. */
export function renderReceived(value: unknown): string {
  const text = typeof value === 'number' ? String(value) : (JSON.stringify(value) ?? String(value));
  return text.length <= RECEIVED_LENGTH_MAX
    ? text
    : `${text.slice(0, RECEIVED_LENGTH_MAX)}… (${text.length} characters)`;
}

/** The text of a failure for a person or a model: three lines, or more if the received value is a drawing. */
export function renderFailure(failure: Failure): string {
  const at = failure.path === undefined ? '' : ` (at ${failure.path})`;
  return [
    `${failure.code}: ${failure.message}${at}`,
    ...receivedAndExpected(failure),
    `Next: ${failure.nextStep}`,
  ].join('\n');
}

/** On one line, unless it has a caret pointing at the text above. */
function receivedAndExpected({ received, expected }: Failure): string[] {
  const got = received === undefined ? [] : [`got ${received}`.replace(' \n', '\n')];
  const parts = [...got, ...(expected === undefined ? [] : [`expected ${expected}`])];
  if (received?.includes('\n') === true) return parts;
  return parts.length === 0 ? [] : [parts.join('; ')];
}
