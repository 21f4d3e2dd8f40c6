/** Builds the record of a decoded line: its message, its cause, the facts of a request, and its other fields. */

import { firstLine } from '../syntax/envelope.ts';
import { lastCauseIn } from '../syntax/exception.ts';
import type { Fields } from '../syntax/fields.ts';
import type { LineLayout } from '../syntax/layout.ts';
import type { LevelName } from '../syntax/level.ts';
import { durationMsOf, numberOf } from '../syntax/roles.ts';
import { rolesInText } from '../syntax/text-fields.ts';
import type { DecodedLine } from './decoded-line.ts';
import { LineFields } from './line-fields.ts';

/** The time, the source, the template and the location of a record depend on the other lines, and are in the line index. */
export interface LogRecord {
  /** Set if the entry names its service. */
  readonly service: string | undefined;
  readonly level: LevelName | undefined;
  /** One line. */
  readonly message: string;
  /** The further lines, such as a stack trace. */
  readonly continuation: string | undefined;
  /** The exception at the end of the chain of causes. */
  readonly cause: string | undefined;
  /** The id of the trace or the request. */
  readonly trace: string | undefined;
  readonly status: number | undefined;
  readonly durationMs: number | undefined;
  /** A duration whose unit is unknown. It counts only if there is no `durationMs`. */
  readonly bareDuration: number | undefined;
  /** The method and the path, without its query and with its ids masked: `GET /orders/<*>`. */
  readonly route: string | undefined;
  /** The fields that have no role. */
  readonly fields: Fields;
}

/** `following` has the own text of the lines that continue the record. */
export function recordOf(line: DecodedLine, layout: LineLayout, following: readonly string[] = []): LogRecord {
  const { head, level, rest } = line;
  const fields = new LineFields(line, layout);
  const message = firstLine(fields.message);
  const further = [fields.message.slice(message.length).trim(), fields.text('stack'), rest, ...following];
  const continuation = further.filter(Boolean).join('\n').trimEnd() || undefined;
  const inText = rolesInText(message);
  const duration = fields.text('duration');
  const unitMs = duration === undefined ? undefined : fields.durationUnitMs;
  return {
    service: serviceOf(fields.text('service') ?? head.program),
    level,
    message,
    continuation,
    cause: causeOf(fields, message, continuation, level),
    trace: fields.text('trace') ?? inText.trace,
    status: fields.statusOf(fields.text('status')) ?? inText.status,
    durationMs: durationMsOf(duration, unitMs) ?? inText.durationMs,
    bareDuration: (unitMs === undefined ? numberOf(duration) : undefined) ?? inText.bareDuration,
    route: routeOf(fields.text('method') ?? inText.method, fields.text('route') ?? inText.route),
    fields: fields.others(),
  };
}

export function serviceOf(name: string | undefined): string | undefined {
  return (name?.endsWith('.service') === true ? name.slice(0, -'.service'.length) : name) || undefined;
}

export function routeOf(method: string | undefined, url: string | undefined): string | undefined {
  if (url === undefined || url === '') return undefined;
  const path = url.replace(/^https?:\/\/[^/]*/, '').replace(/[?#].*/s, '') || '/';
  // The version of an API is no id.
  const route = path.replaceAll(/[^/]*\d[^/]*/g, (segment) =>
    /^v\d+(?:\.\d+|[a-z]+\d*)?$/.test(segment) ? segment : '<*>',
  );
  return method === undefined ? route : `${method} ${route}`;
}

function causeOf(
  fields: LineFields,
  message: string,
  continuation: string | undefined,
  level: LevelName | undefined,
): string | undefined {
  const inTrace = continuation === undefined ? undefined : lastCauseIn(`${message}\n${continuation}`);
  if (inTrace !== undefined) return inTrace;
  const stated = [fields.text('errorType'), fields.text('errorMessage')].filter(Boolean).join(': ');
  if (stated !== '' && !/^(?:<?nil>?|null|none|false|true)$/i.test(stated)) return firstLine(stated);
  // An informational line may only mention the name of an exception.
  return level === 'debug' || level === 'info' ? undefined : lastCauseIn(message);
}
