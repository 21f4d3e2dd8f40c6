/** Finds the parentheses of a statement, because SQLite keeps expressions only in its text. */
import { blankSql, SQLITE } from '../../../../kernel/services/sql/dialect.ts';

/** A pair of parentheses. */
interface Group {
  /** The token before it, in lowercase. */
  readonly keyword: string;
  /** Its text between commas. */
  readonly items: string[];
  /** The text after it. */
  readonly rest: string;
  readonly depth: number;
}

export function groupsOf(sql: string): Group[] {
  const groups: Group[] = [];
  const open: { readonly keyword: string; readonly items: string[]; start: number }[] = [];
  let previous = '';
  for (const { 0: token, index } of blankSql(sql, SQLITE).matchAll(/'+|\w+|[(),]/g)) {
    const inner = open.at(-1);
    if (token === '(') open.push({ keyword: previous.toLowerCase(), items: [], start: index + 1 });
    else if (inner && (token === ',' || token === ')')) {
      inner.items.push(sql.slice(inner.start, index).trim());
      inner.start = index + 1;
      if (token === ')' && open.pop()) groups.push({ ...inner, rest: sql.slice(index + 1), depth: open.length });
    }
    previous = token;
  }
  return groups;
}
