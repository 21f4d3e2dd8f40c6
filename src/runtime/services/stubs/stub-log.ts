/** The behavior of the HTTP stubs: they record each call, and replay the response to a repeated `Idempotency-Key`. */
import { isDeepStrictEqual } from 'node:util';
import type { Json } from '../../../kernel/canonical-json.ts';
import { expandVariables } from '../../../kernel/expand-variables.ts';
import { jsonOrText } from '../../../kernel/json-or-text.ts';
import type { CallRow, CannedResponse, HttpRequest, StubSpec } from '../../../kernel/testbed.ts';

interface StubResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export interface StubAnswer {
  readonly response: StubResponse;
  /** False if the call was rejected before its execution. */
  readonly isRecorded: boolean;
}

/** Stripe's answer to a key that repeats with other parameters. */
const KEY_REUSED = errorResponse(400, {
  type: 'idempotency_error',
  message: 'this Idempotency-Key was first used with another body',
});

interface Entry {
  readonly request: HttpRequest;
  readonly row: CallRow;
  readonly response: StubResponse;
  /** Present if a later call with the same scope is a replay. */
  readonly scope: string | undefined;
}

export class StubLog {
  private readonly entries: Entry[] = [];
  private readonly wallMs: () => number;
  private snapshotLength = 0;
  /** Every schedule begins at the time of the snapshot. */
  private snapshotMs = 0;

  constructor(wallMs: () => number) {
    this.wallMs = wallMs;
  }

  /** The calls since the snapshot. */
  calls(): CallRow[] {
    return this.entries.slice(this.snapshotLength).map(({ row }) => row);
  }

  snapshot(): void {
    this.snapshotLength = this.entries.length;
    this.snapshotMs = this.wallMs();
  }

  restore(): void {
    this.entries.length = this.snapshotLength;
  }

  clear(): void {
    this.entries.length = 0;
    this.snapshot();
  }

  answer(stub: string, spec: StubSpec, actor: string, request: HttpRequest): StubAnswer {
    const { method, headers } = request;
    const [path = '', query = ''] = request.path.split(/\?(.*)/);
    const [route = null, canned = {}] = Object.entries(spec).find(([pattern]) => matches(pattern, method, path)) ?? [];
    const key = headers['idempotency-key'] ?? null;
    const scope = key === null || canned.idempotent === false ? undefined : JSON.stringify([stub, method, path, key]);
    const original = scope === undefined ? undefined : this.entries.find((entry) => entry.scope === scope);
    if (original !== undefined && !isDeepStrictEqual(parametersOf(original.request), parametersOf(request)))
      return { response: KEY_REUSED, isRecorded: false };
    const response = original?.response ?? render(canned, `${stub}_${this.entries.length + 1}`);
    const row = {
      seq: this.entries.length - this.snapshotLength + 1,
      at_ms: Math.round(this.wallMs() - this.snapshotMs),
      actor,
      stub,
      method,
      path,
      query: formFields(query),
      headers,
      body: bodyOf(request),
      key,
      replayed: original !== undefined,
      route,
      status: response.status,
      response: jsonOrText(response.body),
    };
    this.entries.push({ request, row, response, scope });
    return { response, isRecorded: true };
  }
}

export function errorResponse(status: number, error: Json): StubResponse {
  return { status, headers: { 'content-type': 'application/json' }, body: JSON.stringify({ error }) };
}

/** The order of fields and the random boundary of a multipart body may differ in a retry. */
function parametersOf(request: HttpRequest): Json | undefined {
  const boundary = /boundary="?([^";]+)/.exec(request.headers['content-type'] ?? '')?.[1];
  return boundary === undefined ? bodyOf(request) : request.body?.split(boundary);
}

function matches(pattern: string, method: string, path: string): boolean {
  const source = pattern.replaceAll(/[^\w*]/g, '\\$&').replaceAll('*', '.*');
  return new RegExp(`^${source}$`).test(pattern.startsWith('/') ? path : `${method} ${path}`);
}

function render({ status = 200, headers, json = { id: '$ID' }, body }: CannedResponse, id: string): StubResponse {
  return {
    status,
    headers: { 'content-type': body === undefined ? 'application/json' : 'text/plain', ...headers },
    body: expandVariables(body ?? JSON.stringify(json), (name) => (name === 'ID' ? id : undefined)),
  };
}

/** Some clients label every body as a form, so JSON is tried first. */
function bodyOf({ headers, body = '' }: HttpRequest): Json {
  const value = jsonOrText(body);
  return value === body && headers['content-type']?.includes('x-www-form-urlencoded') ? formFields(body) : value;
}

function formFields(text: string): Json {
  return Object.fromEntries(new URLSearchParams(text));
}
