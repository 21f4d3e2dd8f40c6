/** Parses the requests of stubs, and renders their responses. */
import type { Json } from '../../../kernel/canonical-json.ts';
import { jsonOrText } from '../../../kernel/services/json-or-text.ts';
import type { Reply } from '../../../kernel/services/statement.ts';
import type { CannedResponse, HttpRequest } from '../../../kernel/services/testbed.ts';
import type { StubRequest } from './stub-module.ts';

export interface StubResponse {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
}

export interface StubAnswer extends Pick<Reply, 'outcomes' | 'sendsWebhook'> {
  readonly response: StubResponse;
  /** False if the call was rejected before its execution. */
  readonly isRecorded: boolean;
  /** The call is the first with its idempotency key, and its result is saved. */
  readonly isSaved?: boolean;
}

/** Some clients label every body as a form, so JSON is tried first. */
export function parseRequest({ method, path: target, headers, body: text = '' }: HttpRequest): StubRequest {
  const [path = '', query = ''] = target.split(/\?(.*)/);
  const value = jsonOrText(text);
  const isForm = value === text && headers['content-type']?.includes('x-www-form-urlencoded');
  return { method, path, query: formFields(query), headers, body: isForm ? formFields(text) : value, text };
}

/** The order of fields and the random boundary of a multipart body may differ in a retry. */
export function parametersOf({ path, headers, body, text }: StubRequest): Json {
  const boundary = /boundary="?([^";]+)/.exec(headers['content-type'] ?? '')?.[1];
  return [path, boundary === undefined ? body : text.split(boundary)];
}

export function render({ status = 200, headers, json = {}, body }: CannedResponse): StubResponse {
  const type = body === undefined ? 'application/json' : 'text/plain';
  return { status, headers: { 'content-type': type, ...headers }, body: body ?? JSON.stringify(json) };
}

export function errorResponse(status: number, error: Json): StubResponse {
  return render({ status, json: { error } });
}

function formFields(text: string): Record<string, string> {
  return Object.fromEntries(new URLSearchParams(text));
}
