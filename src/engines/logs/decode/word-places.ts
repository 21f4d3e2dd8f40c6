/**
 * Reads the facts of a frequent kind of line from its bytes. Hashing a shape already finds each word with a digit, and
 * lines of one shape have a fact in the same words. Changing each word of one line in turn shows which those are.
 */

import { UNITS_MS } from '../../../kernel/parse-duration.ts';
import { borrowMessage } from '../syntax/line-head.ts';
import { SHAPE_LENGTH_MAX } from '../syntax/message-shape.ts';
import type { DecodedLine, RequestFacts } from './decoded-line.ts';

/** The first and the last word of a value. */
type Words = readonly [first: number, last: number];

export interface WordPlaces {
  readonly status: Words | undefined;
  readonly duration: Words | undefined;
  readonly trace: Words | undefined;
  /** The words of the route and the service, such as `v1`, and those whose digits say that a fact is missing. */
  readonly constants: readonly { readonly word: number; readonly bytes: Buffer }[];
  /** The words of the route that are ids, and in another line may be a version. */
  readonly ids: readonly number[];
  /** The words that would be a further fact if they had one of these forms. */
  readonly guards: readonly { readonly word: number; readonly forms: number }[];
  readonly unitMs: number | undefined;
  readonly example: RequestFacts;
  readonly words: number;
}

const WORDS_MAX = 100;

/** A value of each fact. The bits of `formsOf` have this order. */
export const FACT_VALUES = ['200', '1ms', '1'.padEnd(32, 'a')];

function formsOf(text: Buffer, from: number, until: number): number {
  return (until - from === 3 ? 1 : 0) | (text[until - 1] === LETTER_S ? 2 : 0) | (until - from >= 8 ? 4 : 0);
}

export function countFacts({ trace, traceHash, status, durationMs }: RequestFacts = {}): number {
  return Number((trace ?? traceHash) !== undefined) + Number(status !== undefined) + Number(durationMs !== undefined);
}

/** `read` gives the facts of a message of this kind. There is no result if they are not whole words. */
export function findWordPlaces(
  line: DecodedLine,
  read: (message: string) => RequestFacts | undefined,
): WordPlaces | undefined {
  const { head, shapeHash, kind } = line;
  const message = borrowMessage(head);
  const example = read(message);
  const isPlain = kind.example === undefined && message.length === head.end - head.messageAt;
  if (!isPlain || example === undefined || message.length > SHAPE_LENGTH_MAX || shapeHash.words > WORDS_MAX)
    return undefined;
  const spans = Array.from({ length: shapeHash.words }, (_, word) =>
    [0, 1].map((side) => (shapeHash.bounds[2 * word + side] as number) - head.messageAt),
  );
  const all = [...spans.keys()];
  const texts = spans.map((span) => message.slice(...span));
  const readWith = (word: number, text: string): RequestFacts | undefined =>
    read(message.slice(0, spans[word]?.[0]) + text + message.slice(spans[word]?.[1]));
  const changed = texts.map((text, word) =>
    readWith(
      word,
      text.replaceAll(/\d/g, (digit) => (digit === '1' ? '2' : '1')),
    ),
  );
  const wordsOf = (fact: keyof RequestFacts): number[] => all.filter((word) => changed[word]?.[fact] !== example[fact]);
  const facts = ['status', 'durationMs', 'trace'] as const;
  const [status, duration, trace] = facts.map((fact): Words | undefined => {
    const words = example[fact] === undefined ? [] : wordsOf(fact);
    return words.length === 0 ? undefined : [words[0] as number, words.at(-1) as number];
  });
  const missing = facts.filter((fact) => example[fact] === undefined);
  const fixed = new Set((['service', 'route', 'bareDuration', ...missing] as const).flatMap(wordsOf));
  const ids = example.route?.includes('<*>')
    ? all.filter((word) => readWith(word, 'v1')?.route !== example.route && texts[word]?.[0] !== 'v')
    : [];
  const addsFact = (word: number, value: string): boolean =>
    missing.some((fact) => readWith(word, value)?.[fact] !== undefined);
  const guards = all
    .filter(
      (word) =>
        !fixed.has(word) && ![status, duration, trace].some((range) => range && range[0] <= word && word <= range[1]),
    )
    .map((word) => ({
      word,
      forms: FACT_VALUES.reduce((bits, value, at) => bits | (addsFact(word, value) ? 1 << at : 0), 0),
    }))
    .filter(({ forms }) => forms !== 0);
  const amount = duration && Number(message.slice(spans[duration[0]]?.[0], spans[duration[1]]?.[1]));
  // A value that states its unit is no number. Otherwise the example shows the unit, unless it is zero.
  const unitMs = Object.values(UNITS_MS).find((unit) => amount && roundMs(amount * unit) === example.durationMs);
  const constants = [...fixed].map((word) => ({ word, bytes: Buffer.from(texts[word] as string) }));
  const places = {
    status,
    duration,
    trace,
    constants,
    ids,
    guards,
    unitMs,
    example: structuredClone(example),
    words: shapeHash.words,
  };
  const first = factsInWords(line, places);
  const traceHash = example.trace === undefined ? undefined : traceHashOf(example.trace);
  const isRight = first?.status === example.status && first?.durationMs === example.durationMs;
  return isRight && first !== undefined && first.traceHash === traceHash && example.bareDuration === undefined
    ? places
    : undefined;
}

/** Returns undefined for a line that is unusual in any way. */
export function factsInWords(
  { head: { text }, shapeHash: { bounds, words } }: DecodedLine,
  places: WordPlaces,
): RequestFacts | undefined {
  const { example } = places;
  if (words !== places.words) return undefined;
  for (const { word, bytes } of places.constants) {
    const from = bounds[2 * word] as number;
    if (bounds[2 * word + 1] !== from + bytes.length) return undefined;
    for (let at = 0; at < bytes.length; at++) if (text[from + at] !== bytes[at]) return undefined;
  }
  for (const word of places.ids) if (text[bounds[2 * word] as number] === LETTER_V) return undefined;
  for (const { word, forms } of places.guards)
    if ((formsOf(text, bounds[2 * word] as number, bounds[2 * word + 1] as number) & forms) !== 0) return undefined;
  let status: number | undefined;
  let durationMs: number | undefined;
  let traceHash: number | undefined;
  if (places.status !== undefined) {
    const from = bounds[2 * places.status[0]] as number;
    const until = bounds[2 * places.status[1] + 1] as number;
    status = amountAt(text, from, until, 1);
    if (until - from !== 3 || !(status >= 100 && status < 600)) return undefined;
  }
  if (places.duration !== undefined) {
    const until = bounds[2 * places.duration[1] + 1] as number;
    durationMs = amountAt(text, bounds[2 * places.duration[0]] as number, until, places.unitMs ?? Number.NaN);
    if (Number.isNaN(durationMs)) return undefined;
  }
  if (places.trace !== undefined) {
    const from = bounds[2 * places.trace[0]] as number;
    const until = bounds[2 * places.trace[1] + 1] as number;
    // An id may consist of zeros, which says that there is none.
    if (until - from !== example.trace?.length || (text[from] === ZERO && text[until - 1] === ZERO)) return undefined;
    let hash = FNV.offset;
    for (let at = from; at < until; at++) hash = Math.imul(hash ^ (text[at] as number), FNV.prime);
    traceHash = finishTraceHash(hash);
  }
  const { service, route } = example;
  return { service, trace: undefined, status, durationMs, bareDuration: undefined, route, traceHash };
}

const [POINT, ZERO, LETTER_M, LETTER_S, LETTER_V] = [46, 48, 109, 115, 118];

/** Reads a decimal number, which may end in `ms` or `s`. Returns NaN for anything else. */
function amountAt(text: Buffer, from: number, until: number, bareUnit: number): number {
  let [value, divisor, at] = [0, 0, from];
  for (; at < until; at++) {
    const digit = (text[at] as number) - ZERO;
    if (digit >= 0 && digit <= 9) {
      value = 10 * value + digit;
      divisor *= 10;
    } else if (text[at] === POINT && divisor === 0) divisor = 1;
    else break;
  }
  const isMs = until - at === 2 && text[at] === LETTER_M;
  const stated = text[until - 1] !== LETTER_S ? Number.NaN : isMs ? 1 : until - at === 1 ? 1000 : Number.NaN;
  return roundMs((value / (divisor || 1)) * (at === until ? bareUnit : stated));
}

export function roundMs(ms: number): number {
  return Math.round(ms * 1e6) / 1e6;
}

export const FNV = { offset: 0x811c9dc5 | 0, prime: 0x01000193 } as const;

/** FNV-1a in 31 bits, and never 0. Among a million traces, a few hundred pairs share a hash, which changes no comparison. */
export function traceHashOf(text: string): number {
  let hash = FNV.offset;
  for (let at = 0; at < text.length; at++) hash = Math.imul(hash ^ text.charCodeAt(at), FNV.prime);
  return finishTraceHash(hash);
}

export function finishTraceHash(hash: number): number {
  return (hash ^ (hash >>> 15)) & 0x7fffffff || 1;
}
