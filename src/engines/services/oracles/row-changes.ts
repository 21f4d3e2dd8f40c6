/** Compares the rows before and after a migration by their keys. Both states are from one run, so no value is random. */
import { canonicalJson, type Json } from '../../../kernel/canonical-json.ts';
import { groupBy } from '../../../kernel/group-by.ts';
import { jsonOrText } from '../../../kernel/json-or-text.ts';
import type { Catalog } from '../../../kernel/migration.ts';
import type { Row } from '../../../kernel/testbed.ts';
import { mayAccess } from '../model/conflicts.ts';
import type { Overwrite, RowChanges } from '../model/migration-effects.ts';
import type { SentRequest } from '../model/rollout-run.ts';
import { workOf } from '../model/schedule.ts';
import { type Leaf, leavesOf } from './facts.ts';
import { asTimeMs } from './values.ts';

/** A shorter text may be equal to another one by chance. */
const DISTINCTIVE_LENGTH = { field: 4, substring: 8 };
const DOCUMENT_KEY = ['_id'];

export interface StoredState {
  readonly catalog: Catalog;
  /** The tables of the catalog, and the collections of documents. */
  readonly rows: ReadonlyMap<string, readonly Row[]>;
}

/** A value that the row no longer has. */
interface Loss {
  readonly column: string;
  readonly before: Leaf;
  readonly after: Json;
}

export function compareRows(before: StoredState, after: StoredState, requests: readonly SentRequest[]): RowChanges {
  const [overwritten, deleted]: [Overwrite[], string[]] = [[], []];
  for (const [table, rows] of before.rows) {
    const [old, current] = [before.catalog.get(table), after.catalog.get(table)];
    // The comparison of the catalogs reports a removed table or column.
    if (old && (old.isView || current?.isView !== false)) continue;
    const isKept = (column: string): boolean => current?.columns.some(({ name }) => name === column) ?? true;
    const key = old?.key ?? DOCUMENT_KEY;
    const remaining = after.rows.get(table) ?? [];
    if (remaining.length < rows.length) deleted.push(table);
    const losses = lossesOf(rows, remaining, key.every(isKept) ? key : [], isKept);
    if (losses.length === 0) continue;
    const readers = requests.map((request) => shownBy(request, table));
    for (const [column, own] of groupBy(losses, (loss) => loss.column))
      overwritten.push({ table, column, read: firstRead(own, readers) });
  }
  return { overwritten, deleted };
}

/** The rows that have no partner by their key are paired in their order, unless some were deleted. */
function lossesOf(
  before: readonly Row[],
  after: readonly Row[],
  key: readonly string[],
  isKept: (column: string) => boolean,
): Loss[] {
  const columns = key.length > 0 ? key : Object.keys(before[0] ?? {}).filter(isKept);
  const keyOf = (row: Row): string => JSON.stringify(columns.map((column) => textOf(row[column] ?? null)));
  const unpaired = groupBy(after, keyOf);
  const partners = before.map((row) => unpaired.get(keyOf(row))?.pop());
  const others = after.length < before.length ? [] : [...unpaired.values()].flat().reverse();
  return before.flatMap((row, index) => {
    const partner = partners[index] ?? others.pop();
    if (partner === undefined) return [];
    return Object.entries(row).flatMap(([column, value]) =>
      isKept(column) && value !== partner[column] ? lostLeaves(column, value, partner[column] ?? null) : [],
    );
  });
}

/** A backfill of NULL, a further member of a JSON value and another type for the same value lose nothing. */
function lostLeaves(column: string, before: Json, after: Json): Loss[] {
  const [old = [], current = []] = [before, after].map((value) =>
    leavesOf(typeof value === 'string' && /^[[{]/.test(value) ? jsonOrText(value) : value, column),
  );
  const kept = new Set(current.map(({ path, value }) => `${path} ${textOf(value)}`));
  return old.flatMap((leaf) =>
    leaf.value === null || leaf.path.endsWith('.length') || kept.has(`${leaf.path} ${textOf(leaf.value)}`)
      ? []
      : { column, before: leaf, after: current.find(({ path }) => path === leaf.path)?.value ?? null },
  );
}

function textOf(value: Json): string {
  const text = typeof value === 'string' ? value : canonicalJson(value);
  return text.replace(/(?<=^\d{4}-\d\d-\d\d[T ][\d:.]+)(?:Z|\+00(?::00)?)$/, '');
}

function shownBy(request: SentRequest, table: string): Leaf[] {
  const { response } = request;
  return response?.ok && workOf(request).some((statement) => mayAccess(statement, table))
    ? leavesOf(response.body ?? null, '')
    : [];
}

function firstRead(losses: readonly Loss[], readers: readonly (readonly Leaf[])[]): Overwrite['read'] {
  for (const [index, leaves] of readers.entries()) {
    const loss = losses.find(({ before }) => leaves.some((leaf) => shows(leaf, before)));
    if (loss) return { index, before: loss.before.value, after: loss.after };
  }
  return undefined;
}

/** A number, a flag or a short text counts only in a field with the name of its column. */
function shows(field: Leaf, stored: Leaf): boolean {
  const [text, value] = [textOf(field.value), textOf(stored.value)];
  const length = typeof stored.value === 'string' ? value.length : 0;
  if (text === value) return length >= DISTINCTIVE_LENGTH.field || nameOf(field) === nameOf(stored);
  const timeMs = asTimeMs(value);
  return (
    (length >= DISTINCTIVE_LENGTH.substring && text.includes(value)) ||
    (timeMs !== undefined && Math.abs((asTimeMs(text) ?? 0) - timeMs) < 1_000)
  );
}

function nameOf({ path }: Leaf): string {
  return path.replaceAll(/^.*\.|_/g, '').toLowerCase();
}
