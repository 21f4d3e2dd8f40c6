/**
 * Renders any JSON value as human-readable lines: labeled blocks, tables for uniform rows, and bullets for sentences.
 *
 * The layout depends only on the shape of the value, so every tool's result is readable without tool-specific code.
 */
import { defined, isObject } from '../../../kernel/defined.ts';
import { atMargin, bullets, hanging, INDENT, indented, narrower, TEXT_COLUMNS_MIN } from './layout.ts';
import type { Page } from './page.ts';
import { renderTable, type Table } from './table.ts';
import { HARD_SPACE, padEnd, widthOf, withoutControls, wrapText } from './wrap.ts';

type JsonObject = Readonly<Record<string, unknown>>;

/** Significant digits shown for fractions; engines return nine. */
const SIGNIFICANT_DIGITS = 10;
/** A list with a longer item is a list of sentences; names such as `strong-session-serializable` may be longer. */
const WORD_COLUMNS_MAX = 30;
const NAME = /^[a-z-]{1,40}$/;
/** A longer nested object becomes a block. */
const INLINE_COLUMNS_MAX = 72;

/** Text that is meant to be copied: its lines are never wrapped. */
const VERBATIM_FIELDS = new Set(['diagram', 'reproduce', 'origin', 'command', 'replay']);
/** Whole files: never wrapped, never indented, and with their tabs. */
const FILE_FIELDS = new Set(['content']);

/** Fields whose keys are variable names from the user's specification; those keys are printed unchanged. */
const FIELDS_BY_VARIABLE = new Set(['changes', 'with', 'for']);

/** Lines for the value of the field `name`. */
export function renderField(name: string, value: unknown, page: Page): string[] {
  if (FILE_FIELDS.has(name) && typeof value === 'string') return atMargin(['', ...fileLines(value), '']);
  if (VERBATIM_FIELDS.has(name) && typeof value === 'string') return withoutControls(value).trimEnd().split('\n');
  if (FIELDS_BY_VARIABLE.has(name) && isObject(value)) return renderBlock(Object.entries(value), page, withoutControls);
  return renderValue(value, page);
}

function fileLines(text: string): string[] {
  return text.trimEnd().split('\t').map(withoutControls).join('\t').split('\n');
}

/** `latency_ms` → `latency (ms)`, `read_quorums` → `read quorums`. */
export function labelOf(key: string): string {
  return withoutControls(key)
    .replace(/_(ms|s|seconds|hours|bytes)$/, ' ($1)')
    .replaceAll('_', ' ');
}

/** The value on one line, if it is simple enough. */
export function inlineText(value: unknown): string | undefined {
  if (Array.isArray(value)) return inlineList(value);
  if (isObject(value)) return inlineObject(value);
  return scalarText(value);
}

/** `label  value` lines with aligned values; a value that does not fit goes below its label. */
export function renderBlock(
  fields: readonly (readonly [string, unknown])[],
  page: Page,
  formatLabel: (key: string) => string = labelOf,
): string[] {
  const present = fields.filter(([, value]) => value !== undefined && value !== null);
  const labels = present.map(([key]) => formatLabel(key));
  const inline = present.map(([key, value]) => inlineField(key, value));
  const labelWidth = Math.max(0, ...labels.filter((_, index) => inline[index] !== undefined).map(widthOf));
  return present.flatMap(([key, value], index) => {
    const label = labels[index] ?? key;
    const text = inline[index];
    if (text === undefined) {
      return [page.paint('label', label), ...indented(renderField(key, value, narrower(page)))];
    }
    const head = page.paint('label', padEnd(label, labelWidth)) + INDENT;
    if (VERBATIM_FIELDS.has(key)) return [head + text];
    // On a narrow page, long labels leave no room beside them.
    if (labelWidth + INDENT.length + Math.min(TEXT_COLUMNS_MIN, widthOf(text)) > page.columns)
      return [page.paint('label', label), ...hanging(INDENT, INDENT.length, colorizeVerdict(key, text, page), page)];
    return hanging(head, labelWidth + INDENT.length, colorizeVerdict(key, text, page), page);
  });
}

function inlineField(key: string, value: unknown): string | undefined {
  if (FILE_FIELDS.has(key)) return undefined;
  return FIELDS_BY_VARIABLE.has(key) && isObject(value) ? inlineObject(value, withoutControls) : inlineText(value);
}

function renderValue(value: unknown, page: Page): string[] {
  const inline = inlineText(value);
  if (inline !== undefined) return wrapText(inline, page.columns);
  if (typeof value === 'string') return wrapText(withoutControls(value).trimEnd(), page.columns);
  const table = tableOf(value);
  const lines = table === undefined ? undefined : renderTable(table, page);
  if (lines !== undefined) return lines;
  if (Array.isArray(value)) return renderList(value, page);
  return isObject(value) ? renderBlock(Object.entries(value), page) : [String(value)];
}

function renderList(items: readonly unknown[], page: Page): string[] {
  if (items.every((item) => typeof item === 'string')) return bullets(items, page);
  const inner = narrower(page);
  return items.flatMap((item) => {
    const lines = isObject(item) ? renderBlock(Object.entries(item), inner) : renderValue(item, inner);
    return [`• ${lines[0] ?? ''}`, ...indented(lines.slice(1))];
  });
}

function scalarText(value: unknown): string | undefined {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (typeof value === 'number')
    return Number.isInteger(value) ? `${value}` : `${Number(value.toPrecision(SIGNIFICANT_DIGITS))}`;
  if (typeof value === 'string') return value.includes('\n') ? undefined : withoutControls(value);
  return undefined;
}

function inlineList(items: readonly unknown[]): string | undefined {
  if (items.length === 0) return 'none';
  if (items.every((item) => Array.isArray(item))) return inlineAll(items.map(inlineSet), ' ');
  if (/^[01]\. /.test(String(items[0]))) return undefined;
  const texts = items.map(scalarText);
  return texts.some((text) => text !== undefined && widthOf(text) > WORD_COLUMNS_MAX && !NAME.test(text))
    ? undefined
    : inlineAll(texts, ', ');
}

/** A list inside a list is a set of nodes: `{a, b}`. */
function inlineSet(items: unknown[]): string | undefined {
  const inside = inlineAll(items.map(scalarText), `,${HARD_SPACE}`);
  return inside === undefined ? undefined : `{${inside}}`;
}

function inlineObject(value: JsonObject, formatLabel: (key: string) => string = labelOf): string | undefined {
  const entries = Object.entries(value).filter(([, child]) => child !== undefined && child !== null);
  if (entries.length === 0) return 'none';
  const parts = entries.map(([key, child]) => {
    const text = Array.isArray(child) ? inlineSet(child) : scalarText(child);
    return text === undefined ? undefined : `${formatLabel(key)} ${text}`;
  });
  const text = inlineAll(parts, ', ');
  return text === undefined || widthOf(text) > INLINE_COLUMNS_MAX ? undefined : text;
}

function inlineAll(texts: readonly (string | undefined)[], separator: string): string | undefined {
  return texts.some((text) => text === undefined) ? undefined : texts.join(separator);
}

/** Records with simple values become a table: a list of them, or an object whose keys name the rows. */
function tableOf(value: unknown): Table | undefined {
  if (Array.isArray(value)) return tableOfRecords(value, []);
  if (!isObject(value)) return undefined;
  const entries = Object.entries(value).filter(([, child]) => child !== undefined);
  return entries.length < 2
    ? undefined
    : tableOfRecords(
        entries.map(([, child]) => child),
        entries.map(([key]) => labelOf(key)),
      );
}

function tableOfRecords(records: readonly unknown[], names: readonly string[]): Table | undefined {
  if (!records.every(isObject)) return undefined;
  const keys = [...new Set(records.flatMap((record) => Object.keys(defined(record))))];
  if (keys.some((key) => VERBATIM_FIELDS.has(key) || FILE_FIELDS.has(key))) return undefined;
  const rows = records.map((record) => keys.map((key) => cellText(record[key])));
  if (keys.length === 0 || rows.some((row) => row.includes(undefined))) return undefined;
  const labeledRows = rows.map((row, index) => [...names.slice(index, index + 1), ...row.map((cell) => cell ?? '')]);
  return { head: [...(names.length > 0 ? [''] : []), ...keys.map(labelOf)], rows: labeledRows };
}

function cellText(value: unknown): string | undefined {
  if (value === undefined || value === null) return '';
  if (Array.isArray(value)) return value.length === 0 ? 'none' : inlineSet(value);
  return scalarText(value);
}

const VERDICT_STYLES = { holds: 'good', violated: 'bad', unknown: 'warning' } as const;

function colorizeVerdict(key: string, text: string, page: Page): string {
  if (key !== 'verdict' || !Object.hasOwn(VERDICT_STYLES, text)) return text;
  return page.paint(VERDICT_STYLES[text as keyof typeof VERDICT_STYLES], text);
}
