/** Reads the facts about writes and locks by which a scan of a change judges a lost guard. */
import { guardKeywordsOf } from '../../../kernel/services/guard-keywords.ts';
import type { Clauses, Condition, Verb } from '../../../kernel/services/statement.ts';

/** The modes below an exclusive lock, the weakest first. */
const WEAK_LOCKS = [/\bfor key share\b/, /\bshare\b|_lock_shared\b/, /\bfor no key update\b/];
const WHERE = /\bwhere\b(.*?)(?=\breturning\b|$)/d;
const CONSTANT = String.raw`(?:\?|\$\d+|-?[\d.]+|null|true|false|now\(\)|current_timestamp)(?:::\w+)?`;
const CONSTANT_ASSIGNMENTS = new RegExp(String.raw` set(?:,? ?[\w.]+ ?= ?${CONSTANT})+(?: where| returning|$)`);
/** A name that is no qualifier, function, type or parameter. */
const COLUMN = /(?<![:@$\p{L}\w])[\p{L}_][\p{L}\w]*(?![\p{L}\w]|["`]?\.|\()/gu;
const LUA_STRING_OR_COMMENT = /(?:--)?\[(=*)\[.*?\]\1\]|--[^\n]*|'(?:[^'\\]|\\.)*'|"(?:[^"\\]|\\.)*"/gs;
const MONGODB_TESTS: Readonly<Record<string, Condition['test']>> = {
  $ne: 'differs',
  $nin: 'differs',
  $not: 'differs',
  $gt: 'range',
  $gte: 'range',
  $lt: 'range',
  $lte: 'range',
};

/** `code` is `command` in lowercase, with its quoted names hidden and its offsets unchanged. */
export function sqlGuardsOf(code: string, command: string, verb: Verb): Clauses {
  const weakness = WEAK_LOCKS.findIndex((pattern) => pattern.test(code));
  const [start, end] = (verb === 'query' ? undefined : WHERE.exec(code)?.indices?.[1]) ?? [0, 0];
  const predicates = command
    .slice(start, end)
    .toLowerCase()
    .split(/\b(?:and|or|where|order by)\b/);
  const conditions = predicates.flatMap((predicate) =>
    [...new Set(predicate.match(COLUMN))].map((name) => ({ name, test: testOf(predicate) })),
  );
  return {
    ...(conditions.length > 0 && { conditions }),
    ...(verb === 'update' && !CONSTANT_ASSIGNMENTS.test(code) && { isComputed: true }),
    ...(weakness >= 0 && { lockStrength: weakness - WEAK_LOCKS.length }),
  };
}

function testOf(predicate: string): Condition['test'] {
  if (/<>|!=|\bnot\b/.test(predicate)) return 'differs';
  return /(?<![->])[<>]|\bbetween\b/.test(predicate) ? 'range' : 'equals';
}

/** The conditions of a MongoDB filter. The `_id` only selects the document. */
export function filterConditionsOf(filter: unknown): Condition[] {
  return Object.entries(Object(filter)).flatMap(([name, value]): Condition[] => {
    if (name.startsWith('$') && Array.isArray(value)) return value.flatMap(filterConditionsOf);
    const operator = Object.keys(Object(value)).find((key) => Object.hasOwn(MONGODB_TESTS, key));
    return name === '_id' ? [] : [{ name, test: MONGODB_TESTS[operator ?? ''] ?? 'equals' }];
  });
}

export function scriptConditionsOf(source: string): Condition[] {
  return guardKeywordsOf(source.replace(LUA_STRING_OR_COMMENT, ' ')).map((name) => ({ name, test: 'keyword' }));
}
