/**
 * Decides whether the lines that no reader took could change the verdict. The rules use the position and the form of a
 * line, and the words of the rows that were read, so they apply to every product.
 */
import { isClientMessage, isDecoration, SAMPLE_LENGTH } from './noise.ts';
import { lineNumberOf, type Source } from './source.ts';

/**
 * `row`: a damaged row, or the rest of a wrapped one. `data`: an error, or output in an unknown format. `text`: banners,
 * warnings, prose, and settings that are not modeled.
 */
type UnreadKind = 'row' | 'data' | 'text';

export interface UnreadRange {
  /** E.g. `topics.txt:3-7`. */
  readonly location: string;
  readonly kind: UnreadKind;
}

const ERROR = /^\s*(?:\[?(?:error|fatal|panic)\b|exception in |traceback |killed\s*$|[\w.]+Exception\b)|\btruncated\b/i;
/** `name=value`, `name: value`, a heading, or an item of a YAML list. */
const FIELD = /^\s*(?:[*-] \S|[A-Za-z][\w ./()-]{0,80}(?:=|:(?:\s|$))|[a-z]+(?:[_-][a-z]+)+ \S+\s*$)/;
const SETTING = /^\s*[\w.-]+(?:\s*[:=]\s*|\s+)\S*\s*$/;
const COLUMN_SEPARATOR = /\s*[|│┃\t]\s*| {2,}/;
/** The rows at each end of a source whose words are collected. */
const SAMPLE_ROWS = 200;

export function unreadRanges(sources: readonly Source[]): UnreadRange[] {
  let words: ReadonlySet<string> | undefined;
  const knownWords = (): ReadonlySet<string> => {
    words ??= wordsOfRows(sources);
    return words;
  };
  return sources.flatMap((source) => rangesOf(source, knownWords));
}

function rangesOf(source: Source, knownWords: () => ReadonlySet<string>): UnreadRange[] {
  const { name, lines, isRead } = source;
  if (lines.every((text) => text.trim() === '')) return [{ location: `${name} (empty)`, kind: 'text' }];
  const kindOf = createClassifier(source, knownWords);
  const ranges: { readonly first: number; last: number; readonly kind: UnreadKind }[] = [];
  let isOpen = false;
  for (let index = isRead.indexOf(0); index !== -1; index = isRead.indexOf(0, index + 1)) {
    if (isRead[index - 1] === 1) isOpen = false;
    if (isDecoration(lines[index] as string)) continue;
    const [kind, number, open] = [kindOf(index), lineNumberOf(source, index), ranges.at(-1)];
    if (isOpen && open?.kind === kind) open.last = number;
    else ranges.push({ first: number, last: number, kind });
    isOpen = true;
  }
  return ranges.map(({ first, last, kind }) => ({
    location: `${name}:${first}${last === first ? '' : `-${last}`}`,
    kind,
  }));
}

function createClassifier(
  { lines, isRead, documents }: Source,
  knownWords: () => ReadonlySet<string>,
): (index: number) => UnreadKind {
  const isUsed = isRead.includes(1);
  const width = lines.reduce(
    (widest, { length }, index) => (isRead[index] === 1 && length > widest ? length : widest),
    0,
  );
  const inDocument = new Uint8Array(lines.length);
  for (const { firstLine, lastLine } of documents) inDocument.fill(1, firstLine, lastLine + 1);
  return (index) => {
    const text = (lines[index] as string).slice(0, SAMPLE_LENGTH);
    if (isClientMessage(text)) return 'text';
    if (ERROR.test(text) || inDocument[index] === 1) return 'data';
    if (resemblesRow(text, knownWords())) return 'row';
    const above = isRead[index - 1] === 1 ? (lines[index - 1] as string) : '';
    const isField = FIELD.test(text);
    if (!isDecoration(above)) {
      // A line is wrapped only where its next word does not fit.
      const mayContinue = above.length + text.trim().search(/\s|$/) >= width && !SETTING.test(above);
      if (isSentence(text)) return mayContinue && !/^\s*[A-Z]/.test(text) ? 'row' : 'text';
      return (isField || isTitle(text, knownWords())) && !mayContinue ? 'text' : 'row';
    }
    if (isField || isSentence(text)) return 'text';
    const isTabular = text.split(COLUMN_SEPARATOR).filter((cell) => /\w\w|\d/.test(cell)).length >= 3;
    return isTabular || !isUsed ? 'data' : 'text';
  };
}

function resemblesRow(text: string, known: ReadonlySet<string>): boolean {
  const own = wordsOf(text);
  return own.length > 1 && 2 * own.filter((word) => known.has(word)).length > own.length;
}

/** True for one capitalized word, unless a row could have been cut within it. */
function isTitle(text: string, known: ReadonlySet<string>): boolean {
  return /^[A-Z][a-z]+$/.test(text) && ![...known].some((word) => word.startsWith(text));
}

function isSentence(text: string): boolean {
  if (/^[A-Z][a-z]+ [a-z]+$/.test(text)) return true;
  const words = text.trim().split(/\s+/);
  const plain = words.filter((word) => /^[("']?[A-Za-z][a-z']*[)"',.:;!?]*$/.test(word));
  if (plain.length === words.length && /^\s*[A-Z].*[.:!?]\s*$/.test(text)) return true;
  const isAligned = text.trim().split(COLUMN_SEPARATOR).length > 2;
  return !isAligned && 2 * plain.length >= words.length && plain.filter((word) => /^[a-z]/.test(word)).length >= 2;
}

function wordsOfRows(sources: readonly Source[]): ReadonlySet<string> {
  return new Set(
    sources.flatMap(({ lines, isRead }) => {
      const rows = lines.filter((_, index) => isRead[index] === 1);
      const sample = [...rows.slice(0, SAMPLE_ROWS), ...rows.slice(SAMPLE_ROWS).slice(-SAMPLE_ROWS)];
      return sample.flatMap((text) => wordsOf(text.slice(0, SAMPLE_LENGTH)));
    }),
  );
}

/** Numbers and ids are reduced to their form, so that the rows of one table have the same words. */
function wordsOf(text: string): string[] {
  return text
    .replaceAll(/[\da-f]{8,}|\d+/g, '0')
    .split(/[\s,|│┃]+/)
    .filter((word) => /\w/.test(word));
}
