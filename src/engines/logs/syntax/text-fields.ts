/** Finds the fields of a line of text: logfmt pairs, a trailing JSON object, a request as servers log it, and a trace id. */

import { UNITS_MS } from '../../../kernel/parse-duration.ts';
import { flatten, parseObject } from './fields.ts';
import { objectStart } from './json-line.ts';
import { durationMsOf, numberOf, statusOf } from './roles.ts';
import { TEXT_WRITERS, type TextWriter } from './writers.ts';

const PAIR = /(?<![^\s,;([{])([A-Za-z_][\w.-]{0,60})=(?:"((?:[^"\\]|\\.)*)"|([^\s,;)\]}]*))/g;
const LOGFMT = /^[\w.-]+=(?:"(?:[^"\\]|\\.)*"|\S*) +[\w.-]+=/;
const NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d*[1-9])?$/;
const DIGITS_MAX = 15;

/** Whether the line consists of `key=value` pairs. */
export function isLogfmt(line: string): boolean {
  return LOGFMT.test(line);
}

/** An object after a prefix may be a payload or a peer's reply, so it counts only if it begins like a request. */
const REQUEST_OBJECT =
  /(?<=^[^{]{1,300})\{(?=[^{]{0,300}"(?:method|path|url|route|httpMethod|requestPath)":)(?=.{0,2000}"status(?:_?[cC]ode)?":)/;

export function pairsIn(text: string): Map<string, unknown> {
  const objectAt = Math.max(objectStart(text), text.endsWith('}') ? text.search(REQUEST_OBJECT) : -1);
  const object = objectAt < 0 ? undefined : parseObject(text.slice(objectAt));
  if (object !== undefined) return flatten(object);
  const fields = new Map<string, unknown>();
  if (!text.includes('=')) return fields;
  for (const [, key = '', quoted, bare = ''] of text.matchAll(PAIR)) {
    if (!fields.has(key)) fields.set(key, quoted === undefined ? numberOrText(bare) : unescaped(quoted));
  }
  return fields;
}

/** A value becomes a number only if no digit is lost, so that a long id or the version 1.10 stays text. */
export function numberOrText(text: string): number | string {
  return text.length <= DIGITS_MAX && NUMBER.test(text) ? Number(text) : text;
}

const ESCAPES: Readonly<Record<string, string>> = { n: '\n', t: '\t', r: '' };

function unescaped(text: string): string {
  return text.replaceAll(/\\(["\\ntr])/g, (_, character: string) => ESCAPES[character] ?? character);
}

export interface TextRoles {
  readonly writer: TextWriter | undefined;
  readonly trace: string | undefined;
  readonly method: string | undefined;
  readonly route: string | undefined;
  readonly status: number | undefined;
  readonly durationMs: number | undefined;
  readonly bareDuration: number | undefined;
}

/** The common log format, and the shorter forms of development servers: `GET /cart 200 12ms`. */
const REQUEST =
  /\b(GET|POST|PUT|PATCH|DELETE|HEAD|OPTIONS) +"?((?:\/|https?:\/\/)[^\s"]*)(?: HTTP\/[\d.]+)?"?(?: +(?:- |=> )?([1-5]\d\d)\b(?![.\d]| ?m?s\b))?/;
/** A server also logs the status of a request with another method, or with a malformed line. */
const ANY_REQUEST = /(?:^|\s)- \S+ +(?:\[\] )?"(?:[^"\\]|\\.){0,2000}" ([1-5]\d\d) (?:\d+|-)(?: |$)/;
const AMOUNT = String.raw`(\d+(?:\.\d+)? ?(?:[nuµμm]?s))(?:ec(?:onds?)?)?\b`;
const LABELED_DURATION = new RegExp(
  String.raw`\b(?:took|duration|elapsed|latency|(?:completed|finished|done) in):? +${AMOUNT}`,
  'i',
);
const ANY_DURATION = new RegExp(`[ (]${AMOUNT}`);
const TRACE = /(?:trace|request|correlation)[-_ ]?id\W{1,3}(?=[\w-]*[1-9])([\w-]{8,})|\b(req-[\da-f-]{36})/i;
/** The logging contexts of Python, Rails and Spring put the id in brackets, without a label. */
const BRACKETED_ID = /\[(?:[\w-]+,)?(?=[\da-f-]*[1-9])([\da-f]{32}|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12})[\],-]/;
/** Every line of a known writer has a status, or a sign that it has none. */
const WRITER_HINT = /[ |](?:\d{3}|-1|0|-)[ )]/;

/** `known` is the writer of similar lines. */
export function rolesInText(text: string, known?: TextWriter): TextRoles {
  const mayHaveWriter = known === undefined && WRITER_HINT.test(text);
  const writer = mayHaveWriter ? TEXT_WRITERS.find(({ pattern }) => pattern.test(text)) : known;
  const groups = writer?.pattern.exec(text)?.groups;
  const trace = groups?.trace ?? traceIn(text);
  if (groups !== undefined) {
    const { method, route, status, duration } = groups;
    const unitMs = writer?.unit && UNITS_MS[writer.unit];
    const [durationMs, bareDuration] = [durationMsOf(duration, unitMs), unitMs ? undefined : numberOf(duration)];
    return { writer, trace, method, route, status: statusOf(status), durationMs, bareDuration };
  }
  const request = REQUEST.exec(text);
  const status = request?.[3] ?? ANY_REQUEST.exec(text)?.[1];
  const after = request === null || status === undefined ? '' : text.slice(request.index + request[0].length);
  const duration = (ANY_DURATION.exec(after) ?? LABELED_DURATION.exec(text))?.[1];
  return {
    writer: undefined,
    trace,
    method: request?.[1],
    route: request?.[2],
    status: status === undefined ? undefined : Number(status),
    durationMs: duration === undefined ? undefined : durationMsOf(duration, undefined),
    bareDuration: undefined,
  };
}

function traceIn(text: string): string | undefined {
  const trace = TRACE.exec(text) ?? BRACKETED_ID.exec(text);
  return trace?.[1] ?? trace?.[2];
}
