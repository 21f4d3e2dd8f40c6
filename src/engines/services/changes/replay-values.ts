/** Hashes the values of a replay, and marks those that may be random. */
import { canonicalJson, fingerprint } from '../../../kernel/canonical-json.ts';
import type { Mask } from '../../../kernel/services/secret-mask.ts';
import type { Exchange } from '../model/schedule.ts';
import type { Step } from '../recording/step.ts';

/** Precedes the hash of a word that may be an id, a token or a port. */
export const ID_MARK = '#';
export const TIME = /\b\d{4}-\d\d-\d\d(?:[T ][\d:.]+)?|(?<![\w+/-])\d{9,}(?:\.\d+)?(?![\w+/-])/g;
const WORD = /([\w+/-]+=*)/;
const MAY_BE_ID = /^(?=.{4})(?:.*\d|.+[A-Z])|^.{20}/;
const HASH_LENGTH = 8;

/** The hash of each possible id of a text, and of each part between them. */
export type Values = readonly string[];

interface ValueReader {
  readonly valuesOf: (text: string) => Values;
  readonly varies: (exchange: Exchange) => boolean;
}

/** `copies` has the repetitions of one request. */
export function valueReaderOf(copies: readonly Step[], mask: Mask): ValueReader {
  const repeated = copies.map((each) => new Set(mask(textsOf(each).join(' ')).split(WORD)));
  const mayBeId = (word: string): boolean => MAY_BE_ID.test(word) || repeated.some((words) => !words.has(word));
  const valuesOf = (text: string): Values => hashValues(mask(text.replace(TIME, '')), mayBeId);
  const shapes = copies.map(({ work }) => new Set(work.map(shapeOf)));
  const varies = (exchange: Exchange): boolean => shapes.some((each) => !each.has(shapeOf(exchange)));
  return { valuesOf, varies };
}

function shapeOf({ text }: Exchange): string {
  return text
    .replace(TIME, '')
    .split(WORD)
    .filter((part) => !MAY_BE_ID.test(part))
    .join('');
}

function textsOf({ work, delta }: Step): string[] {
  const rows = [...delta.added, ...delta.removed].map(({ row }) => canonicalJson(row));
  return [...work.map(({ text }) => text), ...rows].map((text) => text.replace(TIME, ''));
}

function hashValues(text: string, mayBeId: (word: string) => boolean): Values {
  const values: string[] = [];
  let plain = '';
  for (const [index, part] of text.split(WORD).entries())
    if (index % 2 === 1 && mayBeId(part)) {
      values.push(hashOf(plain), ID_MARK + hashOf(part));
      plain = '';
    } else plain += part;
  return [...values, hashOf(plain)];
}

export function hashOf(text: string): string {
  return fingerprint(text).slice(0, HASH_LENGTH);
}
