/**
 * Accepts settings under the names that the targets write, such as `maxAttempts`, `perTryTimeout: 2s` or
 * `retryOn: 5xx`. Whatever it cannot translate stays as it is, so the schema rejects it.
 */

import { statusCodes } from '../../src/engines/retry/targets/http-errors.ts';
import { errorsNamed } from '../../src/engines/retry/targets/native-errors.ts';
import { envoyErrors } from '../../src/engines/retry/targets/proxy-retry-on.ts';
import { fail } from '../../src/kernel/failure.ts';
import { parseDurationMs } from '../../src/kernel/parse-duration.ts';
import { args, text } from '../../src/kernel/text.ts';
import { type RetryRequest, retryRequestSchema } from './schema.ts';

type Fields = Readonly<Record<string, unknown>>;
/** Undefined if the value has no certain meaning. */
type Reader = (value: unknown) => number | undefined;
type Meaning = readonly [argument: keyof RetryRequest, read: Reader];

const number: Reader = (value) => (/^-?\d+(?:\.\d+)?$/.test(String(value)) ? Number(value) : undefined);
const retries: Reader = (value) => {
  const count = number(value);
  return count === undefined || count < 0 ? count : count + 1;
};

/** A bare number needs `unitMs`, because the targets count in different units. */
function duration(unitMs?: number): Reader {
  return (value) => {
    const bare = /^\d*\.?\d+$/.test(String(value)) ? Number(value) * (unitMs ?? Number.NaN) : Number.NaN;
    const ms = parseDurationMs(value) ?? bare;
    return Number.isNaN(ms) ? undefined : Number(ms.toPrecision(12));
  };
}

const ATTEMPTS: Meaning = ['max_attempts', number];
const RETRIES: Meaning = ['max_attempts', retries];

/** The names are in lowercase, without separators. */
const MEANINGS: readonly (readonly [names: string, meaning: Meaning])[] = [
  ['maxattempts maximumattempts totalmaxattempts proxynextupstreamtries', ATTEMPTS],
  ['retries numretries maxretries maxretryattempts retrymax total backofflimit maxretriesperrequest', RETRIES],
  ['initialbackoff baseinterval backoff waitduration initialinterval', ['initial_delay_ms', duration()]],
  ['initialdelayms retrybackoffms mintimeout', ['initial_delay_ms', duration(1)]],
  ['backofffactor waitinitial intervalseconds retrybackoff', ['initial_delay_ms', duration(1000)]],
  ['maxbackoff maxinterval maximuminterval exponentialmaxwaitduration', ['max_delay_ms', duration()]],
  ['maxdelayms retrybackoffmaxms maxtimeout', ['max_delay_ms', duration(1)]],
  ['backoffmax waitmax maxdelayseconds retrybackoffmax', ['max_delay_ms', duration(1000)]],
  [
    'backoffmultiplier exponentialbackoffmultiplier backoffcoefficient backoffrate factor waitexpbase',
    ['multiplier', number],
  ],
  ['randomizedwaitfactor randomizationfactor', ['jitter', number]],
  ['pertrytimeout backendrequest starttoclosetimeout proxyreadtimeout', ['attempt_timeout_ms', duration()]],
  ['attempttimeoutms requesttimeoutms', ['attempt_timeout_ms', duration(1)]],
  ['scheduletoclosetimeout proxynextupstreamtimeout', ['deadline_ms', duration()]],
  ['deadlinems deliverytimeoutms maxretrytime commandtimeout', ['deadline_ms', duration(1)]],
  ['activedeadlineseconds', ['deadline_ms', duration(1000)]],
  ['hedgingdelay', ['hedge_after_ms', duration()]],
  ['tokenratio', ['retry_budget', number]],
];

/** Names whose meaning depends on the target. */
const TARGET_MEANINGS: readonly (readonly [name: string, targets: RegExp, meaning: Meaning])[] = [
  ['attempts', /^(?:istio|gateway.?api)$/i, RETRIES],
  ['limit', /^got$/i, RETRIES],
  ['timeout', /^(?:got|axios.*)$/i, ['attempt_timeout_ms', duration(1)]],
  ['attempts', /^(?:stamina|bullmq)$/i, ATTEMPTS],
  ['maxattempts', /^(?:cockatiel|step.?functions)$/i, RETRIES],
  ['timeout', /^(?:istio|envoy|grpc.*)$/i, ['deadline_ms', duration()]],
];

const ERROR_LISTS =
  'retryon retryablestatuscodes retriablestatuscodes nonfatalstatuscodes statusforcelist statuscodes errorcodes codes retryexceptions retryfor includes autoretryfor errorequals proxynextupstream'.split(
    ' ',
  );

export function translateTargetNames(given: Fields): Record<string, unknown> {
  const translated = translateFields(given, itemsOf(given.targets).map(String));
  return Array.isArray(given.layers)
    ? { ...translated, layers: given.layers.map((layer) => translateLayer(layer, String(given.operation))) }
    : translated;
}

function translateLayer(layer: unknown, operation: string): unknown {
  if (typeof layer !== 'object' || layer === null || Array.isArray(layer)) return layer;
  const translated = translateFields(layer as Fields, itemsOf((layer as Fields).target).map(String));
  // The layers see each other's statuses, so the kinds of error are too coarse for them.
  const items = Object.entries(layer).flatMap(([name, value]) =>
    ERROR_LISTS.includes(normalized(name)) ? itemsOf(value) : [],
  );
  const { statuses = [], names = [] } = Object.groupBy(items.map(String), (item) =>
    /^5\d\d$/.test(item) ? 'statuses' : 'names',
  );
  const isEnvoy =
    /^(?:envoy|istio)$/i.test(String(translated.target)) && names.some((name) => /-|^(?:reset|cancelled)$/.test(name));
  const named = names.flatMap((name) => (isEnvoy ? envoyErrors(name, operation) : undefined) ?? errorsNamed(name));
  // The schema rejects a name that is still unknown.
  const unknown = names.filter((name) => errorsNamed(name).length === 0 && name !== 'retriable-status-codes');
  if (isEnvoy && named.length + statuses.length > 0)
    translated.retry_on = [...new Set([...named, ...statuses.flatMap(errorsNamed), ...unknown])];
  if (statuses.length === 0) return translated;
  const implied = [named.includes('unavailable') ? ['connect_failure'] : [], translated.retry_on].flat();
  const exact = [...statuses.map(Number), ...statusCodes(named)];
  return { ...translated, retry_on: [...new Set(implied)], retry_statuses: [...new Set(exact)] };
}

function translateFields(given: Fields, targets: readonly string[]): Record<string, unknown> {
  const translated = new Map<string, unknown>();
  const errorLists = Object.keys(given).filter((name) => ERROR_LISTS.includes(normalized(name)));
  for (const [name, value] of Object.entries(given)) {
    if (errorLists.includes(name)) continue;
    const [argument, read] = meaningOf(name, targets) ?? [];
    const converted = read?.(value);
    // A second name for the same argument is left to the schema too.
    const isFree = argument !== undefined && !(argument in given) && !translated.has(argument);
    if (isFree && converted !== undefined) translated.set(argument, converted);
    else translated.set(name, value);
  }
  if (errorLists.length > 0) translated.set('retry_on', errorsIn(errorLists.map((name) => given[name])));
  return Object.fromEntries(translated);
}

function meaningOf(name: string, targets: readonly string[]): Meaning | undefined {
  if (name in retryRequestSchema.shape) return undefined;
  const key = normalized(name);
  const general = MEANINGS.find(([names]) => names.split(' ').includes(key))?.[1];
  const meanings = new Set(
    targets.map(
      (target) => TARGET_MEANINGS.find(([each, pattern]) => each === key && pattern.test(target))?.[2] ?? general,
    ),
  );
  const [meaning = general] = meanings;
  if (key === 'attempts' && (meaning === undefined || meanings.size > 1)) failOnAttempts();
  return meanings.size > 1 ? undefined : meaning;
}

function failOnAttempts(): never {
  return fail('input/invalid', {
    message: 'the name has more than one meaning',
    path: 'attempts',
    expected: 'max_attempts, which includes the first call, whereas attempts in Istio and the Gateway API does not',
    nextStep: text`For the first call and three retries, set ${args({ max_attempts: 4 })}.`,
  });
}

/** Returns an empty value as it is, because that stands for an omitted argument. */
function errorsIn(lists: readonly unknown[]): unknown {
  const items = lists.flatMap(itemsOf);
  if (items.length === 0) return lists[0];
  // This condition of Envoy only refers to the status codes, which must then be listed too.
  const hasCodes = items.some((item) => number(item) !== undefined);
  const named = items.filter((item) => !(hasCodes && item === 'retriable-status-codes'));
  const errors = named.flatMap((item): readonly unknown[] => {
    const kinds = typeof item === 'string' || typeof item === 'number' ? errorsNamed(String(item)) : [];
    return kinds.length === 0 ? [item] : kinds;
  });
  return [...new Set(errors)];
}

/** A host may send a list as JSON in a string. NGINX separates its conditions by spaces. */
function itemsOf(value: unknown): unknown[] {
  if (Array.isArray(value)) return value.flatMap((item) => (typeof item === 'string' ? itemsOf(item) : [item]));
  if (typeof value !== 'string') return typeof value === 'number' ? [value] : [];
  const parts = value.split(/[,[\]"']/).map((part) => part.trim());
  return parts.flatMap((part) => (errorsNamed(part).length > 0 ? [part] : part.split(/\s+/))).filter(Boolean);
}

function normalized(name: string): string {
  return name.toLowerCase().replaceAll(/[-_.]/g, '');
}
