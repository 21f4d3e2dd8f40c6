/**
 * Reads the status, the duration, the route and the trace of every line. Building a whole record would take five times
 * as long as the rest of the first pass, so the first line of each kind shows where the others have these values.
 */

import type { Entry } from '../syntax/envelope.ts';
import type { FieldRole } from '../syntax/field-names.ts';
import { textOf } from '../syntax/fields.ts';
import { type FieldPlace, fieldsOfJson, placeOf, valueOffset } from '../syntax/json-line.ts';
import type { LineLayout } from '../syntax/layout.ts';
import { borrowMessage } from '../syntax/line-head.ts';
import { SHAPE_LENGTH_MAX, shapeText } from '../syntax/message-shape.ts';
import { durationMsOf, numberOf, statusOf, unitMsOf } from '../syntax/roles.ts';
import { rolesInText, type TextRoles } from '../syntax/text-fields.ts';
import type { DecodedLine } from './line-decoder.ts';
import { LineFields } from './line-fields.ts';
import { recordOf, routeOf, serviceOf } from './record.ts';
import { type Facts, readerOfWords } from './word-places.ts';

const FACTS = ['trace', 'status', 'durationMs', 'bareDuration', 'route'] as const;
export type RequestFacts = Facts;

type Reader = (line: DecodedLine, layout: LineLayout) => RequestFacts | undefined;

interface Plan {
  read: Reader;
  lines: number;
  /** The number of lines after which the plan is made again. */
  replanAt: number;
  /** The most facts that a line has had. */
  factsMax: number;
}

/** The text of a first line may lack a value that later ones have, as a trace id of zeros does. */
const REPLAN = { first: 20, factor: 10, last: 2000 };

export function requestFactsOf(line: DecodedLine, layout: LineLayout): RequestFacts | undefined {
  const { kind, groups } = line;
  if (groups !== undefined || layout.roles?.hasFields === true) return recordOf(line, layout);
  kind.plan ??= { read: planFor(line, layout, false), lines: 0, replanAt: REPLAN.first, factsMax: 0 };
  const plan = kind.plan as Plan;
  const facts = plan.read(line, layout);
  if (plan.replanAt > REPLAN.last) return facts;
  const count = countFacts(facts);
  plan.factsMax = Math.max(plan.factsMax, count);
  // An unusual line, which lacks a value, is no example.
  if (++plan.lines < plan.replanAt || count < plan.factsMax) return facts;
  plan.read = planFor(line, layout, plan.replanAt > REPLAN.first);
  plan.replanAt *= REPLAN.factor;
  return plan.read(line, layout);
}

function countFacts(facts: RequestFacts | undefined): number {
  if (facts === undefined) return 0;
  const { trace, traceHash, status, durationMs } = facts;
  return Number((trace ?? traceHash) !== undefined) + Number(status !== undefined) + Number(durationMs !== undefined);
}

/** Where the lines of one kind have their values. */
interface Places {
  readonly service: FieldPlace | string | undefined;
  readonly trace: FieldPlace | undefined;
  readonly status: FieldPlace | undefined;
  readonly duration: FieldPlace | undefined;
  readonly route: string | undefined;
  readonly isRouteField: boolean;
  /** A shape masks the digits that a route keeps, as in `/v1/`. */
  readonly segments: readonly RegExp[];
  /** Set if the sentence has a value that no field has. */
  readonly inText: TextRoles | undefined;
  readonly fields: Pick<LineFields, 'statusOf' | 'durationUnitMs'>;
}

/** Every fact of a line needs one of these. */
const HINT =
  /\[|" <\*> |id|trace|req|status|code|\bGET |\bP[A-Z]{2,4} |DELETE |HEAD |OPTIONS |dur|took|elapsed|latency|time"| in |service|app|path|ur[il]|route|target|endpoint|<\*>\/<\*>/i;

const FROM_ENVELOPES: Reader = ({ envelopes }) => (envelopes.length === 0 ? undefined : outerFactsOf(envelopes));

function planFor(line: DecodedLine, layout: LineLayout, isFrequent: boolean): Reader {
  // A shape has only the beginning of a long line.
  if (line.head.end - line.head.messageAt > SHAPE_LENGTH_MAX) return recordOf;
  if (!HINT.test(line.kind.shape.text)) return FROM_ENVELOPES;
  const { head, kind, shapeHash, level, rest, isMasked } = line;
  // The envelopes differ among the lines of a kind.
  const own = { head, kind, shapeHash, level, rest, isMasked, envelopes: [], groups: undefined };
  const places = placesIn(own, layout);
  if (places === undefined) return recordOf;
  const { service, trace, status, duration, route, inText } = places;
  if ((service ?? trace ?? status ?? duration ?? route ?? inText) === undefined) return FROM_ENVELOPES;
  const read: Reader = (each) => factsAt(places, borrowMessage(each.head), each.envelopes) ?? recordOf(each, layout);
  const [first, example] = [read(own, layout), recordOf(own, layout)];
  if (!FACTS.every((fact) => first?.[fact] === example[fact])) return recordOf;
  // A field that this line leaves empty has a place, but shows no word.
  const isComplete = (!trace || example.trace) && (!status || example.status) && (!duration || example.durationMs);
  const inWords = isFrequent && isComplete ? readerOfWords(own, (message) => factsAt(places, message, [])) : undefined;
  if (inWords === undefined) return read;
  return (each) => {
    const facts = each.envelopes.some(hasRequest) ? undefined : inWords(each);
    if (facts === undefined) return read(each, layout);
    const needsService = facts.service === undefined && each.envelopes.length > 0;
    return needsService ? { ...facts, service: serviceOf(outerText(each.envelopes, 'service')) } : facts;
  };
}

/** Returns undefined if the lines of this kind differ in their route. */
function placesIn(line: DecodedLine, layout: LineLayout): Places | undefined {
  const { kind } = line;
  const fields = new LineFields(line, layout);
  const message = borrowMessage(line.head);
  const placeOfRole = (role: FieldRole): FieldPlace | undefined => {
    const key = fields.keyOf(role) ?? (role === 'service' ? undefined : fields.numberNamed(role));
    if (key === undefined) return undefined;
    return kind.shape.object === undefined
      ? { label: `${key}=`, skipped: 0 }
      : placeOf(key, fieldsOfJson(message), message);
  };
  const [trace, status, duration] = [placeOfRole('trace'), placeOfRole('status'), placeOfRole('duration')];
  const inText = rolesInText(fields.message);
  // A shape masks the digits of a name, and a kind may mask all of it.
  const isMasked = (value = ''): boolean => kind.example !== undefined && !kind.shape.text.includes(shapeText(value));
  const [service, path] = [fields.text('service'), fields.text('route') ?? inText.route];
  if (isMasked(path)) return undefined;
  const route = routeOf(fields.text('method') ?? inText.method, path);
  const hasDuration = (inText.durationMs ?? inText.bareDuration) !== undefined;
  const hasRoute = inText.route !== undefined && fields.text('route') === undefined;
  const needsText = inText.writer || hasRoute || (inText.trace && !trace) || (inText.status && !status) || hasDuration;
  return {
    service: /\d/.test(service ?? '') || isMasked(service) ? placeOfRole('service') : service,
    trace,
    status,
    duration,
    route,
    isRouteField: fields.text('route') !== undefined,
    segments: segmentsOf(route, message),
    inText: needsText ? inText : undefined,
    fields: { statusOf: fields.statusOf, durationUnitMs: fields.durationUnitMs },
  };
}

function segmentsOf(route: string | undefined, message: string): readonly RegExp[] {
  const kept = (route?.match(/\/\w*\d\w*/g) ?? []).map((segment) => new RegExp(`${segment}\\b`));
  // Another line may have a version where this one has an id.
  return route?.includes('<*>') === true && !/\/v\d/.test(message) ? [/^(?!.*\/v\d)/] : kept;
}

/** The line's own fields come first, then those of its envelopes, and then its text. */
function factsAt(places: Places, text: string, envelopes: readonly Entry[]): RequestFacts | undefined {
  const { service, trace, status, duration, fields } = places;
  for (const segment of places.segments) if (!segment.test(text)) return undefined;
  const inText = places.inText && rolesInText(text, places.inText.writer ?? null);
  const outer = envelopes.length === 0 ? NO_FACTS : outerFactsOf(envelopes);
  const length = duration && valueAt(text, duration);
  const bareDuration = fields.durationUnitMs === undefined ? numberOf(length) : undefined;
  return {
    service: serviceOf((typeof service === 'object' ? valueAt(text, service) : service) ?? outer.service),
    trace: (trace && traceOf(valueAt(text, trace))) ?? outer.trace ?? inText?.trace,
    status: (status && fields.statusOf(valueAt(text, status))) ?? outer.status ?? inText?.status,
    durationMs: (duration && durationMsOf(length, fields.durationUnitMs)) ?? outer.durationMs ?? inText?.durationMs,
    bareDuration: bareDuration ?? outer.bareDuration ?? inText?.bareDuration,
    route: places.isRouteField ? places.route : (outer.route ?? places.route),
  };
}

function hasRequest({ keys }: Entry): boolean {
  return (keys.trace ?? keys.status ?? keys.duration ?? keys.route) !== undefined;
}

const NO_FACTS: RequestFacts = {};

function outerFactsOf(envelopes: readonly Entry[]): RequestFacts {
  const service = serviceOf(outerText(envelopes, 'service'));
  if (!envelopes.some(hasRequest)) return { service };
  const duration = outerText(envelopes, 'duration');
  const unitMs = unitMsOf(envelopes.findLast(({ keys }) => keys.duration !== undefined)?.keys.duration ?? '');
  return {
    service,
    trace: outerText(envelopes, 'trace'),
    status: statusOf(outerText(envelopes, 'status')),
    durationMs: durationMsOf(duration, unitMs),
    bareDuration: unitMs === undefined ? numberOf(duration) : undefined,
    route: routeOf(outerText(envelopes, 'method'), outerText(envelopes, 'route')),
  };
}

/** The innermost envelope wins. */
function outerText(envelopes: readonly Entry[], role: FieldRole): string | undefined {
  const entry = envelopes.findLast(({ keys }) => keys[role] !== undefined);
  return entry && textOf(entry.fields.get(entry.keys[role] as string));
}

function traceOf(value: string | undefined): string | undefined {
  return value?.[0] === '0' || value === '-' ? (/[^0-]/.test(value) ? value : undefined) : value || undefined;
}

const [SPACE, QUOTE, COMMA, CLOSING_BRACE] = [32, 34, 44, 125];

function valueAt(text: string, place: FieldPlace): string | undefined {
  let from = valueOffset(text, 0, place);
  if (from < 0) return undefined;
  if (text.charCodeAt(from) === SPACE) from++;
  if (text.charCodeAt(from) === QUOTE) return text.slice(from + 1, text.indexOf('"', from + 1));
  let until = from;
  for (let code = text.charCodeAt(until); code > SPACE && code !== COMMA && code !== CLOSING_BRACE;)
    code = text.charCodeAt(++until);
  return text.slice(from, until);
}
