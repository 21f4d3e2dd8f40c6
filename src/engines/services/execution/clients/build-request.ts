/** Fills the variables and cookies of a client's session into a request of the test file. */
import type { Json } from '../../../../kernel/canonical-json.ts';
import { invariant } from '../../../../kernel/invariant.ts';
import { expandVariables, variableText } from '../../../../kernel/services/expand-variables.ts';
import type { BrokerMessage, HttpRequest } from '../../../../kernel/services/testbed.ts';
import type { HttpAction, PublishAction, Uploads } from '../../model/service-plan.ts';
import { type CookieJar, cookieHeader, cookiesFor } from './cookies.ts';
import { describeMultipart, encodeMultipart, MULTIPART_TYPE, mapPartTexts } from './multipart.ts';

export interface Session {
  readonly variables: Map<string, Json>;
  readonly cookies: CookieJar;
  /** The sessions of the actions that have their own `setup`. */
  readonly byActor?: ReadonlyMap<string, Session>;
  /** The time of day at the end of `setup`, from which the views count their times. */
  readonly epochMs?: number;
}

/** Without `uploads`, the request only describes its files. */
export function buildRequest(action: HttpAction, session: Session, uploads?: Uploads): HttpRequest {
  const expand = (text: string): string => fillText(text, session);
  const { method, path, json, form } = action;
  const headers: Record<string, string> = {};
  let body = action.body && expand(action.body);
  if (json !== undefined) {
    headers['content-type'] = 'application/json';
    body = JSON.stringify(fillJson(json, session));
  }
  if (form !== undefined) {
    headers['content-type'] = 'application/x-www-form-urlencoded';
    body = String(
      new URLSearchParams(Object.entries(form).map(([name, value]): [string, string] => [name, expand(value)])),
    );
  }
  if (action.bodyFile !== undefined) headers['content-type'] = 'application/octet-stream';
  const cookies = cookiesFor(session.cookies, expand(path));
  if (cookies.length > 0) headers.cookie = cookieHeader(cookies);
  for (const [name, value] of Object.entries(action.headers)) headers[name.toLowerCase()] = expand(value);
  const request = {
    method,
    path: expand(path),
    headers,
    body,
    ...(action.stub !== undefined && { stub: action.stub }),
  };
  return withUploads(request, action, expand, uploads);
}

function withUploads(
  request: HttpRequest,
  { bodyFile, multipart }: HttpAction,
  expand: (text: string) => string,
  uploads: Uploads | undefined,
): HttpRequest {
  const contentOf = (file: string): Uint8Array => {
    const content = uploads?.get(file);
    invariant(content !== undefined, 'the plan has every uploaded file');
    return content;
  };
  if (bodyFile !== undefined) return { ...request, body: `@${bodyFile}`, chunks: uploads && [contentOf(bodyFile)] };
  if (multipart === undefined) return request;
  const parts = mapPartTexts(multipart, expand);
  return {
    ...request,
    headers: { ...request.headers, 'content-type': MULTIPART_TYPE },
    body: describeMultipart(parts),
    chunks: uploads && encodeMultipart(parts, contentOf),
  };
}

export function buildMessage({ message, json, body = '' }: PublishAction, session: Session): BrokerMessage {
  const fillAll = (texts: BrokerMessage['fields']): BrokerMessage['fields'] =>
    Object.fromEntries(Object.entries(texts).map(([name, text]) => [name, fillText(text, session)]));
  return {
    store: message.store,
    destination: fillText(message.destination, session),
    fields: fillAll(message.fields),
    headers: fillAll(message.headers),
    body: json === undefined ? fillText(body, session) : JSON.stringify(fillJson(json, session)),
    isJson: json !== undefined,
  };
}

/** A string that is just one reference takes the type of the saved value. */
export function fillJson(json: Json, session: Session): Json {
  const fill = (text: string): Json =>
    session.variables.get(/^\$\{?(\w+)\}?$/.exec(text)?.[1] ?? '') ?? fillText(text, session);
  return JSON.parse(JSON.stringify(json), (_, value: Json) => (typeof value === 'string' ? fill(value) : value));
}

export function fillText(text: string, { variables }: Session): string {
  return expandVariables(text, (name) => variableText(variables.get(name)));
}
