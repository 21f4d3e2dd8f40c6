/**
 * Reads the status, the duration, the route and the trace of every line. Building a whole record would take five times
 * as long as the rest of the first pass, so one line of each kind shows where the others have these values. A plan gives
 * the facts of the whole record, whichever line it came from, because any log of a call may be the first to have its kind.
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
import type { DecodedLine, RequestFacts } from './decoded-line.ts';
import { LineFields } from './line-fields.ts';
import { recordOf, routeOf, serviceOf } from './record.ts';
import { countFacts, FACT_VALUES, factsInWords, findWordPlaces, type WordPlaces } from './word-places.ts';

const FACTS = ['trace', 'status', 'durationMs', 'bareDuration', 'route'] as const;

type Reader = (line: DecodedLine, layout: LineLayout) => RequestFacts | undefined;

interface Plan {
  readonly read: Reader;
  /** Undefined if the lines have no facts of their own, or if each needs its whole record. */
  readonly places: Places | undefined;
  words: WordPlaces | undefined;
  /** The number of lines that `words` did not read, and the number at which the next line becomes its example. */
  misses: number;
  learnAt: number;
}

/** Finding the words costs as much as reading `first` lines without them. An example may be unusual, so later ones follow. */
const LEARN = { first: 64, factor: 2 };

export function requestFactsOf(line: DecodedLine, layout: LineLayout): RequestFacts | undefined {
  const { kind, groups, envelopes } = line;
  if (groups !== undefined || layout.roles?.hasFields === true) return recordOf(line, layout);
  kind.memo.plan ??= { ...planFor(line, layout), words: undefined, misses: 0, learnAt: LEARN.first };
  const plan = kind.memo.plan as Plan;
  const { places, words } = plan;
  if (places === undefined || envelopes.some(hasRequest)) return plan.read(line, layout);
  const inWords = words && factsInWords(line, words);
  if (inWords !== undefined) {
    const needsService = inWords.service === undefined && envelopes.length > 0;
    return needsService ? { ...inWords, service: serviceOf(outerText(envelopes, 'service')) } : inWords;
  }
  const facts = plan.read(line, layout);
  if (++plan.misses >= plan.learnAt && line.shapeHash.words >= 0 && countFacts(facts) >= countFacts(words?.example)) {
    plan.learnAt = LEARN.factor * plan.misses;
    plan.words = findWordPlaces(line, (message) => factsAt(places, message, [])) ?? words;
  }
  return facts;
}

/**
 * Says how the other lines of this one's shape get their facts: they have `none`, the places show them, or `requestFactsOf`
 * must read each. Returns undefined while that is open.
 */
export function factPlacesOf(line: DecodedLine): WordPlaces | 'none' | 'each' | undefined {
  const plan = line.kind.memo.plan as Plan | undefined;
  if (plan === undefined) return undefined;
  if (plan.places === undefined) return plan.read === FROM_ENVELOPES ? 'none' : 'each';
  if (plan.words !== undefined) return factsInWords(line, plan.words) && plan.words;
  return plan.learnAt > LEARN.factor ** 2 * LEARN.first ? 'each' : undefined;
}

/** Where the lines of one kind have their values. */
interface Places {
  readonly service: FieldPlace | string | undefined;
  readonly trace: FieldPlace | undefined;
  readonly status: FieldPlace | undefined;
  readonly duration: FieldPlace | undefined;
  readonly route: FieldPlace | undefined;
  readonly method: string | undefined;
  /** Set if the sentence may have a value that no field has. */
  readonly inText: Pick<TextRoles, 'writer'> | undefined;
  readonly fields: Pick<LineFields, 'statusOf' | 'durationUnitMs'>;
}

/** Every fact of a line needs one of these. */
const HINT =
  /\[|" <\*> |id|trace|req|status|code|\bGET |\bP[A-Z]{2,4} |DELETE |HEAD |OPTIONS |dur|took|elapsed|latency|time"| in |service|app|path|ur[il]|route|target|endpoint|<\*>\/<\*>/i;

const FROM_ENVELOPES: Reader = ({ envelopes }) => (envelopes.length === 0 ? undefined : outerFactsOf(envelopes));

const FROM_RECORDS = { read: recordOf, places: undefined };
const NO_OWN_FACTS = { read: FROM_ENVELOPES, places: undefined };

function planFor(line: DecodedLine, layout: LineLayout): Pick<Plan, 'read' | 'places'> {
  // A shape has only the beginning of a long line.
  if (line.head.end - line.head.messageAt > SHAPE_LENGTH_MAX) return FROM_RECORDS;
  if (!HINT.test(line.kind.shape.text)) return NO_OWN_FACTS;
  const { head, kind, shapeHash, level, rest, isMasked } = line;
  // The envelopes differ among the lines of a kind.
  const own = { head, kind, shapeHash, level, rest, isMasked, envelopes: [], groups: undefined, pattern: undefined };
  const places = placesIn(own, layout);
  const { service, trace, status, duration, route, inText } = places;
  if ((service ?? trace ?? status ?? duration ?? route ?? inText) === undefined) return NO_OWN_FACTS;
  const read: Reader = (each) => factsAt(places, borrowMessage(each.head), each.envelopes);
  const [first, example] = [read(own, layout), recordOf(own, layout)];
  return FACTS.every((fact) => first?.[fact] === example[fact]) ? { read, places } : FROM_RECORDS;
}

function placesIn(line: DecodedLine, layout: LineLayout): Places {
  const { kind } = line;
  const fields = new LineFields(line, layout);
  const message = borrowMessage(line.head);
  const placeOfRole = (role: FieldRole): FieldPlace | undefined => {
    const key = fields.keyOf(role) ?? (role === 'service' || role === 'route' ? undefined : fields.numberNamed(role));
    if (key === undefined) return undefined;
    return kind.shape.object === undefined
      ? { label: `${key}=`, skipped: 0 }
      : placeOf(key, fieldsOfJson(message), message);
  };
  const [trace, status, duration] = [placeOfRole('trace'), placeOfRole('status'), placeOfRole('duration')];
  const inText = rolesInText(fields.message);
  // A shape masks the digits of a name, and a kind may mask all of it.
  const isMasked = (value = ''): boolean => kind.example !== undefined && !kind.shape.text.includes(shapeText(value));
  const service = fields.text('service');
  const hasRoute = inText.route !== undefined && fields.text('route') === undefined;
  const addsFact = (roles: TextRoles): boolean =>
    Boolean(roles.writer || (roles.trace && !trace) || (roles.status && !status)) ||
    (roles.durationMs ?? roles.bareDuration) !== undefined;
  // This line may lack a value that others have, as with a trace id of zeros.
  const shape = shapeText(fields.message);
  const others =
    shape === fields.message
      ? []
      : [fields.message.replaceAll('0', '1'), ...FACT_VALUES.map((value) => shape.replaceAll('<*>', value))];
  const needsText = hasRoute || addsFact(inText) || others.some((other) => addsFact(rolesInText(other)));
  return {
    service: /\d/.test(service ?? '') || isMasked(service) ? placeOfRole('service') : service,
    trace,
    status,
    duration,
    route: placeOfRole('route'),
    method: fields.text('method'),
    inText: needsText ? { writer: inText.writer } : undefined,
    fields: { statusOf: fields.statusOf, durationUnitMs: fields.durationUnitMs },
  };
}

/** The line's own fields come first, then those of its envelopes, and then its text. */
function factsAt(places: Places, text: string, envelopes: readonly Entry[]): RequestFacts {
  const { service, trace, status, duration, route, fields } = places;
  const inText = places.inText && rolesInText(text, places.inText.writer);
  const outer = envelopes.length === 0 ? NO_FACTS : outerFactsOf(envelopes);
  const method = places.method ?? inText?.method;
  const length = duration && valueAt(text, duration);
  const bareDuration = fields.durationUnitMs === undefined ? numberOf(length) : undefined;
  return {
    service: serviceOf((typeof service === 'object' ? valueAt(text, service) : service) ?? outer.service),
    trace: (trace && traceOf(valueAt(text, trace))) ?? outer.trace ?? inText?.trace,
    status: (status && fields.statusOf(valueAt(text, status))) ?? outer.status ?? inText?.status,
    durationMs: (duration && durationMsOf(length, fields.durationUnitMs)) ?? outer.durationMs ?? inText?.durationMs,
    bareDuration: bareDuration ?? outer.bareDuration ?? inText?.bareDuration,
    route:
      (route && routeOf(method, valueAt(text, route)?.replaceAll('\\/', '/'))) ??
      outer.route ??
      routeOf(method, inText?.route),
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
