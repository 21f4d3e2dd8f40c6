/**
 * Reads the verb and the clauses of one SQL command. The three dialects share these keywords, and no available parser
 * accepts all of SQLite or MariaDB. The tests compare the result with PostgreSQL's own parser.
 */
import { blankSql, type Dialect, POSTGRES } from '../../../kernel/services/sql/dialect.ts';
import type { Clauses, Lock, Meaning, Verb } from '../../../kernel/services/statement.ts';
import { sqlGuardsOf } from './guard-clauses.ts';

const VERBS: readonly (readonly [RegExp, Verb])[] = [
  [/^(?:select|values|table)\b/, 'query'],
  [/^(?:insert|replace)\b/, 'insert'],
  [/^update\b/, 'update'],
  [/^delete\b/, 'delete'],
  [/^(?:call|do)\b/, 'procedure'],
  [/^(?:create|alter|drop|rename)\b/, 'schema'],
  [/^(?:commit|end)(?: work| transaction)?(?: and .*)?$/, 'commit'],
  [/^(?:rollback|abort)\b(?! prepared)/, 'rollback'],
  [/^listen\b/, 'subscribe'],
  [/^(?:notify|lock|unlock)\b/, 'write'],
];
const MODIFYING_CTE = /\b(?:as|materialized) ?\( ?(?:insert|update|delete|merge)\b/;
const ROW_LOCK = / (?:for (?:no key |key )?(?:update|share)|lock in share mode)\b[^)]*/;
const ADVISORY_LOCK = /\b(?:pg_(try_)?advisory_(?:xact_)?lock(?:_shared)?|get_lock) ?\(/;
const EXISTENCE_GUARD =
  /^insert into [^()]*\([^()]*\) select (?:(?!\b(?:from|select)\b).)* where not exists ?\( ?select\b(?!.*\bselect\b)/;
const ORDERING = /[<>]|&&|\b(?:between|overlaps|max|min|over|distinct on|order by\b.*\b(?:limit|fetch))\b/;
const INEQUALITY = /\b(\w+)["`]? ?(?<!-)[<>]=?(?![<>]) ?(?:["`]?\w+["`]?\.)?["`]?(\w*)/g;
const RELATIVE_ASSIGNMENT = /\b(\w+)["`]? ?= ?\(?[\w"`.]*?\b\1["`]? ?[-+|]/;

/** `command` has no literals or comments, and its white space is collapsed. */
export function meaningOf(command: string, dialect: Dialect = POSTGRES): Meaning {
  // A quoted name is no keyword. The replacements keep all offsets.
  const code = blankSql(command, dialect).replaceAll(/[A-Z]+/g, (word) => word.toLowerCase());
  const verb = verbOf(code);
  const clauses: Clauses = {
    lock: lockOf(code, command),
    ...sqlGuardsOf(code, command, verb),
    conflict: conflictOf(code),
    subquery: subqueryOf(code, verb),
    ordering: ORDERING.test(code) ? [...command.matchAll(INEQUALITY)].flatMap((match) => match.slice(1)) : undefined,
    hasAggregate: /\b(?:count|sum|max|min|exists) ?\(/.test(code),
    isRelative: RELATIVE_ASSIGNMENT.test(command),
    hasReturning: /\breturning\b/.test(code),
    words: [...new Set(command.toLowerCase().match(/[\p{L}_][\p{L}\w]*/gu))],
  };
  return { verb, clauses };
}

function verbOf(code: string): Verb {
  const command = code.replace(/^[( ]+/, '');
  if (!command.startsWith('with ')) return VERBS.find(([pattern]) => pattern.test(command))?.[1] ?? 'unknown';
  if (MODIFYING_CTE.test(command)) return 'unknown';
  let depth = 0;
  for (const [token] of command.matchAll(/[()]|\b(?:select|insert|replace|update|delete|merge)\b/g)) {
    if (token === '(') depth += 1;
    else if (token === ')') depth -= 1;
    else if (depth === 0) return verbOf(token);
  }
  return 'unknown';
}

function lockOf(code: string, command: string): Lock | undefined {
  const [row, advisory] = [ROW_LOCK.exec(code), ADVISORY_LOCK.exec(code)];
  const isTry = /\bskip locked\b/.test(code) || advisory?.[1] !== undefined;
  if (row) return { kind: 'row', isTry, clause: command.slice(row.index, row.index + row[0].length) };
  if (advisory) return { kind: 'advisory', isTry };
  return code.startsWith('lock ') ? { kind: 'table', isTry } : undefined;
}

function conflictOf(code: string): Clauses['conflict'] {
  if (/\b(?:do|on duplicate key) update\b/.test(code)) return 'update';
  if (/^(?:(?:insert|update) or )?replace\b/.test(code)) return 'replace';
  if (/\bdo nothing\b/.test(code)) return 'skip';
  return /^(?:insert|update) (?:\w+ )?ignore\b/.test(code) ? 'ignore' : undefined;
}

function subqueryOf(code: string, verb: Verb): Clauses['subquery'] {
  const hasSubquery = verb === 'query' ? /[^( ] ?\(+ ?select\b/.test(code) : /\bselect\b/.test(code);
  if (!hasSubquery) return undefined;
  return EXISTENCE_GUARD.test(code) ? 'guard' : 'other';
}
