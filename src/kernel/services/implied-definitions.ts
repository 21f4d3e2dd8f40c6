/** Compares constraints, triggers and routines by the rows that they reject, from the server's own definitions. */

import { canRefuse } from './guard-keywords.ts';
import type { Definition } from './migration.ts';
import { blankSql, type Dialect, piecesOf, replaceCode } from './sql/dialect.ts';

/** `keywords` are the guard keywords of a trigger or a routine. */
type Part = Pick<Definition, 'kind' | 'text' | 'columns'> & {
  readonly dialect: Dialect;
  readonly keywords?: readonly string[];
};

const TOKEN = /[\p{L}\w$]+|[<>=!&|~+*/-]+/gu;
const CAST = /::[\w ]+?(?:\[\])?(?=[),]| [^\w ]| AND | OR |$)/g;
/** These words of a unique constraint or index do not change which rows it rejects. */
const INDEX_WORDS = /^(?:primary|unique|key|index|using|btree|asc|desc|background|true|-|\d+)$/;
const DEFAULT_ACTION = / on (?:delete|update) (?:restrict|no action)/g;
const ACTION = / on (?:delete|update) (?:cascade|set null|set default)/g;

export function rejectsRows({ kind, text, dialect, keywords = [] }: Part): boolean {
  if (kind === 'trigger') return keywords.some(canRefuse);
  if (kind === 'column') return /\bunsigned\b/i.test(blankSql(text, dialect));
  return ['unique', 'check', 'foreign key', 'exclusion', 'not null'].includes(kind);
}

/** Whether the `others`, which have the table and the kind of `part`, reject every row that it rejects. */
export function implies(others: readonly Part[], part: Part, rename: (word: string) => string): boolean {
  const tokensOf = (each: Part): string[] => tokenizePart(each).map(rename);
  const textOf = (each: Part): string => tokensOf(each).join(' ').replace(' not valid', '');
  const columnsOf = ({ columns = [] }: Part): string[] => columns.map((name) => rename(name.toLowerCase()));
  switch (part.kind) {
    case 'trigger':
    case 'body':
      return (
        subtract(
          part.keywords ?? [],
          others.flatMap(({ keywords = [] }) => keywords),
        ).length === 0
      );
    case 'unique':
      return others.some((other) => isStricterKey(textOf(other), textOf(part), columnsOf(part)));
    case 'check': {
      const termsOf = (each: Part): string[] => textOf(each).replace('check ', '').split(' and ');
      return termsOf(part).every((term) => others.flatMap(termsOf).includes(term));
    }
    case 'foreign key': {
      const own = textOf(part).replace(DEFAULT_ACTION, '');
      return others.some((each) => [own, own.replace(ACTION, '')].includes(textOf(each).replace(DEFAULT_ACTION, '')));
    }
    case 'exclusion':
      return others.some((each) => tokensOf(each).sort().join() === tokensOf(part).sort().join());
    default:
      return others.some((each) => columnsOf(each).join() === columnsOf(part).join());
  }
}

/** A string is one token without spaces, so that its words are no keywords. */
function tokenizePart({ text: sql, dialect }: Part): string[] {
  const withoutCasts = replaceCode(sql, dialect, CAST, () => '');
  return piecesOf(withoutCasts.toLowerCase(), dialect).flatMap(({ kind, text }) => {
    if (kind === 'comment') return [];
    return kind === 'string' ? text.replaceAll(' ', '\0') : (text.match(TOKEN) ?? []);
  });
}

/** A key is at least as strict as another if it has no further column, and no other predicate. */
function isStricterKey(text: string, other: string, columns: readonly string[]): boolean {
  const [[key = '', predicate], [otherKey = '', otherPredicate]] = [text.split(' where '), other.split(' where ')];
  const [own = [], old = []] = [key, otherKey].map((each) => each.split(' ').filter((word) => !INDEX_WORDS.test(word)));
  return (
    (predicate === undefined || predicate === otherPredicate) &&
    subtract(own, old).length === 0 &&
    subtract(old, own).every((word) => columns.includes(word))
  );
}

/** Removes one occurrence for each of the `others`. */
function subtract(words: readonly string[], others: readonly string[]): string[] {
  const countIn = (list: readonly string[], word: string): number => list.filter((each) => each === word).length;
  return words.filter((word, index) => countIn(words.slice(0, index + 1), word) > countIn(others, word));
}
