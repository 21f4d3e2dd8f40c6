/** Derives the pattern that extracts a token from the adjacent text in a page or a stub call. */
import type { Row } from '../../../kernel/services/testbed.ts';
import { readFromCalls, textOf } from '../execution/clients/save.ts';
import { maskValues } from '../model/masks.ts';
import type { SaveSource } from '../model/service-plan.ts';
import type { Field } from './request-fields.ts';

const CONTEXT_LENGTHS = [8, 16, 32, 64, 128];
const LINK_TOKEN_LENGTH_MIN = 16;
const TOKEN_PUNCTUATION = '%.~+/=:|';
const TOKEN = /^[\w%.~+/=:|-]+$/;

/** The stub calls that one request caused. A browser's recording has none. */
export interface Calls {
  readonly recorded: readonly Row[] | undefined;
  readonly live: readonly Row[];
}

/** The candidates, from the shortest context. The caller verifies that one selects the token. */
export function patternsFor(token: string, text: string): string[] {
  const start = TOKEN.test(token) ? wordIndexOf(token, text) : -1;
  if (start < 0) return [];
  // The next token may have other punctuation, but not the character that ends this one.
  const end = text[start + token.length] ?? ' ';
  const value = token.includes(end)
    ? `([\\w${TOKEN_PUNCTUATION}-]*[\\w=-])`
    : `([\\w${TOKEN_PUNCTUATION.replace(end, '')}-]+)`;
  const contexts = CONTEXT_LENGTHS.map((length) => escapePattern(text.slice(Math.max(0, start - length), start)));
  // The context may have an id of its own, as in /reset/USER/TOKEN.
  const general = contexts.map((context) =>
    context.replaceAll(/[\w-]+/g, (word) => (maskValues(word) === word ? word : '[\\w-]+')),
  );
  return [...contexts, ...general].map((context) => context + value);
}

/** The `save` source that gives the token in the recorded calls, and any value in the live ones. */
export function sourceInCalls(token: string, field: Field, { recorded, live }: Calls): SaveSource | undefined {
  const candidates = (recorded ?? live).flatMap(({ stub, body = null }) =>
    (recorded === undefined ? linkPatterns(token, field) : patternsFor(token, textOf(body))).map((match) => ({
      stub: textOf(stub ?? null),
      match,
    })),
  );
  return candidates.find(
    (source) =>
      (recorded === undefined || readFromCalls(source, recorded) === token) &&
      readFromCalls(source, live) !== undefined,
  );
}

/** Without the recorded mail, a live link must have a token of the same length under the same name. */
function linkPatterns({ length }: string, { place, name }: Field): string[] {
  if (name === '' || length < LINK_TOKEN_LENGTH_MIN) return [];
  const before = place === 'path' ? `/${escapePattern(name)}/` : `[?&;#]${escapePattern(name)}=`;
  return [`://\\S*?${before}([\\w%.~:-]{${length - 5},${length + 3}}[\\w=-])(?![\\w-])`];
}

/** Prefers an occurrence that is not the middle of a longer word or number. */
function wordIndexOf(token: string, text: string): number {
  const index = text.search(new RegExp(`(?<![^\\W_])${escapePattern(token)}(?![^\\W_])`));
  return index < 0 ? text.indexOf(token) : index;
}

function escapePattern(text: string): string {
  return text.replaceAll(/[$()*+.?[\\\]^{|}]/g, '\\$&');
}
