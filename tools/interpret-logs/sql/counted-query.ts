/**
 * Rewrites a query that only aggregates the table `logs`, so that it runs on one row for each combination of the values that
 * it reads. Such a row has the number of its records, and their first and last time. Any query that these rules do not
 * cover runs on the records.
 */

export const COUNT_COLUMNS = { _records: 'INTEGER', _first: 'TEXT', _last: 'TEXT' } as const;

export interface CountedQuery {
  readonly sql: string;
  /** The step to which `time` may be rounded down; infinite if only its minimum and maximum are read. */
  readonly stepMs: number;
}

const TOKEN = /--.*|\/\*[\s\S]*?\*\/|'(?:[^']|'')*'|"[^"]*"|`[^`]*`|\[[^\]]*\]|[\w$.\u0080-\uffff]+|<[=>]|[>!=]=|\S/g;
const WEIGHTED = ['count', 'sum', 'total', 'avg'];
/** No other aggregate may precede a parenthesis, and no function whose result varies. */
const BEFORE_PARENTHESIS = new Set([
  ...WEIGHTED,
  ...'min max round abs cast coalesce ifnull nullif iif lower upper length instr replace substr printf format'.split(
    ' ',
  ),
  ...'strftime date regexp_extract select distinct filter where by having in and or not is between when then else'.split(
    ' ',
  ),
]);
const EXCLUDED = /^(?:with|union|intersect|except|values|join|over|window|all|oid|_\w*|rowid|["`[].*)$|\.[a-z_]/s;

export function countedQueryOf(sql: string): CountedQuery | undefined {
  const matches = [...sql.matchAll(TOKEN)].filter(([text]) => !/^(?:--|\/\*)/.test(text));
  const words = matches.map(([text]) => (text.startsWith("'") ? text : text.toLowerCase()));
  const code = words.map((word) => (word.startsWith("'") ? "'" : word)).join(' ');
  const isSimple =
    /^select (?:(?!\b(?:select|from)\b).)* from logs(?: (?:where|group|having|order|limit) (?:(?!\b(?:select|from)\b).)*)?$/s.test(
      code,
    ) &&
    /^select distinct |\bgroup by |^(?:(?! from ).)*\b(?:(?:count|sum|total|avg) \(|(?:min|max) \( \w+ \))/s.test(
      code,
    ) &&
    !/\bin [^(]/.test(code) &&
    words.every(
      (word, at) =>
        !EXCLUDED.test(word) && (words[at + 1] !== '(' || !/^[a-z]/.test(word) || BEFORE_PARENTHESIS.has(word)),
    );
  const steps = words.flatMap((word, at) => (word === 'time' ? [stepOfUse(words, at)] : []));
  if (!isSimple || steps.includes(0)) return undefined;
  const tokens = matches.map(([text], at) =>
    words[at] === 'time' && isExtreme(words, at) ? (words[at - 2] === 'min' ? '_first' : '_last') : text,
  );
  // An operator of several characters is several tokens, so the spaces stay as they are.
  const spaced = tokens.map((text, at) => {
    const [{ index, 0: own }, next] = [matches[at] as RegExpExecArray, matches[at + 1]];
    return next?.index === index + own.length ? text : `${text} `;
  });
  const weighted = withWeights(words, spaced);
  return weighted === undefined ? undefined : { sql: weighted, stepMs: Math.min(...steps) };
}

function isExtreme(words: readonly string[], at: number): boolean {
  return /^(?:min|max) \( time \)$/.test(words.slice(Math.max(0, at - 2), at + 2).join(' '));
}

/** The text of a time has its minute within 16 characters, and its second within 19. */
function stepOfLength(length: number): number {
  return length <= 16 ? 60_000 : length <= 19 ? 1000 : 0;
}

/** Returns 0 if this use may need the exact time. */
function stepOfUse(words: readonly string[], at: number): number {
  if (isExtreme(words, at)) return Number.POSITIVE_INFINITY;
  const [before, after] = [words.slice(Math.max(0, at - 4), at).join(' '), `${words.slice(at + 1, at + 7).join(' ')} `];
  const [, start, length] = (/\bsubstr \($/.test(before) && /^, ([1-9]\d?) , (\d+) \)/.exec(after)) || [];
  if (start !== undefined) return stepOfLength(Number(start) + Number(length) - 1);
  if (/\bdate \($/.test(before) && after.startsWith(')')) return 60_000;
  const [, format] = (after.startsWith(')') && /\bstrftime \( '((?:%[YmdHMS]|[^%'])*)' ,$/.exec(before)) || [];
  if (format !== undefined) return format.includes('%S') ? 1000 : 60_000;
  // The first characters decide a comparison with shorter text.
  const [, ...bounds] =
    (/(?:^| )(?:where|and|or|when|\()$/.test(before) &&
      /^(?:[<>]=?|between '([^']*)' and) '([^']*)' (?:$|\)|(?:and|or|then|group|having|order|limit) )/.exec(after)) ||
    [];
  return bounds.length === 0
    ? 0
    : stepOfLength(Math.max(...bounds.map((bound: string | undefined) => bound?.length ?? 0)));
}

function withWeights(words: readonly string[], tokens: readonly string[]): string | undefined {
  const closingOf = (open: number): number => {
    for (let at = open, depth = 0; at < words.length; at++) {
      depth += Number(words[at] === '(') - Number(words[at] === ')');
      if (depth === 0) return at;
    }
    return -1;
  };
  let sql = '';
  for (let at = 0; at < words.length; at++) {
    const name = words[at] as string;
    if (!WEIGHTED.includes(name) || words[at + 1] !== '(' || words[at + 2] === 'distinct') {
      sql += tokens[at];
      continue;
    }
    const close = closingOf(at + 1);
    const end = words[close + 1] === 'filter' && words[close + 2] === '(' ? closingOf(close + 2) : close;
    if (close < 0 || end < 0 || words.slice(at, close).includes('order')) return undefined;
    const [argument, filter] = [
      tokens
        .slice(at + 2, close)
        .join('')
        .trim(),
      tokens.slice(close + 1, end + 1).join(''),
    ];
    const count = /^\*?$/.test(argument)
      ? `sum(_records) ${filter}`
      : `sum(iif((${argument}) IS NULL, NULL, _records)) ${filter}`;
    const sum = `${name === 'sum' ? 'sum' : 'total'}(_records * (${argument})) ${filter}`;
    sql += name === 'count' ? ` coalesce(${count}, 0) ` : name === 'avg' ? ` (${sum} / ${count}) ` : ` ${sum} `;
    at = end;
  }
  return sql;
}
