/** Parses a recorded request into an action, and rewrites the values in its path, headers and body. */
import type { Json } from '../../../kernel/canonical-json.ts';
import { jsonOrText } from '../../../kernel/services/json-or-text.ts';
import type { HttpRequest } from '../../../kernel/services/testbed.ts';
import { parseCookies } from '../execution/clients/cookies.ts';
import { mapPartTexts } from '../execution/clients/multipart.ts';
import type { ClientRequest, HttpAction, Uploads } from '../model/service-plan.ts';
import { isObject } from '../model/success.ts';
import { extractUploads } from './uploads.ts';

/** These describe the recorded connection or the cache of its client. */
const DROPPED_HEADER =
  /^(?::|sec-|proxy-|(?:host|connection|keep-alive|content-length|(?:accept|transfer)-encoding|te|expect|priority|pragma|cache-control|if-modified-since|upgrade.*)$)/;
const CONSTANT_HEADER = /^(?:accept.*|content-type|user-agent|origin|referer)$/i;
/** A part of a multipart body with one line, an XML element, or an argument in GraphQL, JSON, a form or a URL. */
const EMBEDDED_FIELD =
  /(?<=; name="([^"]{1,80})"\r\n\r\n)[^\r]+|(?<=\b(\w{1,80})"?: ?")[^"\\]+|(?<=\b(\w{1,80})"?: ?)\d+\b|(?<=(?:^|[&?])([\w-]{1,80})=)[^&\s"]+|(?<=<([\w:-]{1,80})>)[^<\n]+(?=<\/)/g;

export interface Field {
  readonly place: 'path' | 'query' | 'header' | 'cookie' | 'body';
  /** For a segment of the path, the previous segment. */
  readonly name: string;
  readonly value: string;
  /** The JSON type, if the value is a whole member of a JSON body. */
  readonly type?: string;
}

/** Returns undefined to keep the value. */
type Rewrite = (field: Field) => string | undefined;

/** Escapes dollar signs, because an action expands variables. The files of the request are added to `uploads`. */
export function toAction(request: HttpRequest, uploads: Uploads = new Map()): HttpAction {
  const { method, path, headers: all, body } = request;
  const escaped = (text: string): string => text.replaceAll(/\$(?!SERVICE_URL)/g, '$$$$');
  const kept = Object.entries(all).filter(
    ([name]) => !DROPPED_HEADER.test(name) && !(name === 'if-none-match' && method === 'GET'),
  );
  const headers = Object.fromEntries(
    kept.map(([name, value]) => [name, escaped(name === 'referer' ? value.replace(/\?.*/, '') : value)]),
  );
  const action = { method, path: escaped(path), headers };
  const upload = extractUploads(request, uploads);
  if (upload?.multipart !== undefined) {
    delete headers['content-type'];
    return { ...action, multipart: mapPartTexts(upload.multipart, escaped) };
  }
  if (upload !== undefined || !body) return { ...action, ...upload };
  const type = headers['content-type'] ?? '';
  // A number with this many digits would lose precision.
  const json = /[:,[]\s*-?\d{16}/.test(body) ? body : jsonOrText(body);
  if (typeof json === 'object')
    return {
      ...action,
      json: mapJson(json, '', ({ value, type: each }) => (each === 'string' ? escaped(value) : undefined)),
    };
  const fields = type.includes('x-www-form-urlencoded') && body.includes('=') ? [...new URLSearchParams(body)] : [];
  const form = Object.fromEntries(fields.map(([name, value]) => [name, escaped(value)]));
  const isForm = fields.length > 0 && Object.keys(form).length === fields.length;
  return isForm ? { ...action, form } : { ...action, body: escaped(body) };
}

export function rewriteFields<Action extends HttpAction>(action: Action, rewrite: Rewrite): Action {
  const { cookies, json, form, body, multipart } = action;
  const [path = '', query = ''] = action.path.split(/(\?.*)/s);
  const embedded = (text: string, place: Field['place']): string =>
    text.replace(EMBEDDED_FIELD, (value, ...names) => rewrite({ place, name: names.find(Boolean), value }) ?? value);
  const inBody: Rewrite = (field) =>
    rewrite(field) ?? (field.type === 'number' ? undefined : embedded(field.value, 'body'));
  const segments = path
    .split('/')
    .map((value, index, all) => rewrite({ place: 'path', name: all[index - 1] ?? '', value }) ?? value);
  return {
    ...action,
    path: segments.join('/') + embedded(query, 'query'),
    headers: mapValues(action.headers, (name, value) => rewriteHeader(name, value, rewrite)),
    cookies: cookies && mapValues(cookies, (name, value) => rewrite({ place: 'cookie', name, value }) ?? value),
    json: json && mapJson(json, '', inBody),
    form: form && mapValues(form, (name, value) => inBody({ place: 'body', name, value }) ?? value),
    body: body && embedded(body, 'body'),
    multipart: multipart?.map(({ text, ...part }) => ({
      ...part,
      text: text && (inBody({ place: 'body', name: part.name, value: text }) ?? text),
    })),
  };
}

/** Also offers the texts that have no fields of their own: a whole body or query, a referrer, and a message. */
export function rewriteTexts(request: ClientRequest, rewrite: Rewrite): ClientRequest {
  if ('command' in request) return request;
  const whole = (place: Field['place'], name: string, value: string): string =>
    rewrite({ place, name, value }) ?? value;
  const http = 'message' in request ? { ...request, method: '', path: '', headers: request.message.headers } : request;
  // An outer text is rewritten before the fields that it contains, which then need a second pass.
  const { path, headers, cookies, json, form, body, multipart } = rewriteFields<HttpAction>(
    rewriteFields<HttpAction>(http, rewrite),
    rewrite,
  );
  const boundary = /boundary=(\S+)/.exec(JSON.stringify(headers).replaceAll('"', ' '))?.[1] ?? '\0';
  const content = {
    json,
    body: body
      ?.split(boundary)
      .map((part) => whole('body', 'body', part))
      .join(boundary),
  };
  if ('message' in request) return { ...request, ...content, message: { ...request.message, headers } };
  return {
    ...request,
    ...content,
    cookies,
    form,
    multipart,
    path: path.replaceAll(/(?<=[?&](?:([^=&]*)=|(?=[^=&]*(?:&|$))))[^&]+/g, (value, name = 'query') =>
      whole('query', name, value),
    ),
    headers: mapValues(headers, (name, value) => (/^referer$/i.test(name) ? whole('path', name, value) : value)),
  };
}

export function fieldsOf(request: ClientRequest): Field[] {
  const fields = new Map<string, Field>();
  rewriteTexts(request, (field) => void fields.set(JSON.stringify(field), field));
  return [...fields.values()];
}

function rewriteHeader(header: string, text: string, rewrite: Rewrite): string {
  if (CONSTANT_HEADER.test(header)) return text;
  if (/^cookie$/i.test(header))
    return parseCookies(text)
      .map(([name, value]) => `${name}=${rewrite({ place: 'cookie', name, value }) ?? value}`)
      .join('; ');
  const [, scheme = '', value = ''] = /^([A-Za-z]+ )?(.*)/s.exec(text) ?? [];
  return scheme + (rewrite({ place: 'header', name: header, value }) ?? value);
}

function mapJson(json: Json, name: string, rewrite: Rewrite): Json {
  if (Array.isArray(json)) return json.map((item) => mapJson(item, name, rewrite));
  if (isObject(json)) return mapValues(json, (key, value) => mapJson(value, key, rewrite));
  if (typeof json !== 'string' && typeof json !== 'number') return json;
  const text = rewrite({ place: 'body', name, value: String(json), type: typeof json });
  return typeof json === 'number' && /^\d+$/.test(text ?? '') ? Number(text) : (text ?? json);
}

function mapValues<Value>(
  record: Readonly<Record<string, Value>>,
  map: (key: string, value: Value) => Value,
): Record<string, Value> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(key, value)]));
}
