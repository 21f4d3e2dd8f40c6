/** Fills the variables and cookies of a client's session into a request of the test file. */
import type { Json } from '../../../kernel/canonical-json.ts';
import { expandVariables, variableText } from '../../../kernel/expand-variables.ts';
import type { BrokerMessage, HttpRequest } from '../../../kernel/testbed.ts';
import type { HttpAction, PublishAction } from '../plans/service-plan.ts';
import { type CookieJar, cookieHeader } from './cookies.ts';

export interface Session {
  readonly variables: Map<string, Json>;
  readonly cookies: CookieJar;
  /** The sessions of the actions that have their own `setup`. */
  readonly byActor?: ReadonlyMap<string, Session>;
  /** The time of day at the end of `setup`, from which the views count their times. */
  readonly epochMs?: number;
}

export function buildRequest(action: HttpAction, session: Session): HttpRequest {
  const { cookies } = session;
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
  if (cookies.size > 0) headers.cookie = cookieHeader(cookies);
  for (const [name, value] of Object.entries(action.headers)) headers[name.toLowerCase()] = expand(value);
  return { method, path: expand(path), headers, body, ...(action.stub !== undefined && { stub: action.stub }) };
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
