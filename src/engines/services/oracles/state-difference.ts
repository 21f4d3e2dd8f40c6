/**
 * Compares two states up to a renaming of their ids, by color refinement (Weisfeiler and Leman, 1968). Equivalent states
 * never differ. Different states can look equal only if their references form regular graphs.
 */
import { fingerprint } from '../../../kernel/canonical-json.ts';
import { groupBy } from '../../../kernel/group-by.ts';

const ROUNDS = 3;
/** Unicode reserves these delimiters for internal use. */
const ID = /\ufdd0[^\ufdd1]*\ufdd1([^\ufdd2]*)\ufdd2/g;

/** The rows that a run added to the seed and removed from it, as lines. */
export interface State {
  readonly added: readonly string[];
  readonly removed: readonly string[];
}

export interface Difference {
  readonly extra: readonly string[];
  readonly missing: readonly string[];
}

/** Marks a value in a line as an id, which may be renamed within its namespace. */
export function markId(namespace: string, value: string): string {
  return `\ufdd0${namespace}\ufdd1${value}\ufdd2`;
}

export function eraseIds(line: string): string {
  return line.replace(ID, '?');
}

/** Differences in content take precedence, because one changes the colors of all related rows. */
export function stateDifference(state: State, other: State): Difference {
  const own = [...state.added, ...other.removed].map(eraseIds);
  const others = [...other.added, ...state.removed].map(eraseIds);
  const content = { extra: subtract(own, others), missing: subtract(others, own) };
  if (content.extra.length + content.missing.length > 0) return content;
  const [left, right] = [colored(state), colored(other)];
  const only = (lines: typeof left, rest: typeof left): string[] =>
    subtract(lines, rest, ({ color }) => color).map(({ line }) => line.replace(ID, '$1'));
  return { extra: only(left, right), missing: only(right, left) };
}

function colored({ added, removed }: State): { readonly line: string; readonly color: string }[] {
  const lines = [...subtract(added, removed), ...subtract(removed, added).map((line) => `removal of ${line}`)];
  let rows = lines.map((line) => ({ line, ids: [...(line.match(ID) ?? [])], color: eraseIds(line) }));
  for (let round = 0; round < ROUNDS; round++) {
    const uses = rows.flatMap(({ ids, color }) =>
      ids.map((id, index) => ({ id, use: `${index} ${ids.indexOf(id)} ${color}` })),
    );
    const colors = new Map(
      [...groupBy(uses, ({ id }) => id)].map(([id, group]) => [id, fingerprint(group.map(({ use }) => use).sort())]),
    );
    rows = rows.map((row) => ({ ...row, color: row.line.replace(ID, (id) => String(colors.get(id))) }));
  }
  return rows;
}

/** The difference of two multisets. */
export function subtract<Item>(
  items: readonly Item[],
  others: readonly Item[],
  keyOf: (item: Item) => string = String,
): Item[] {
  const remaining = groupBy(others, keyOf);
  return items.filter((item) => remaining.get(keyOf(item))?.pop() === undefined);
}
