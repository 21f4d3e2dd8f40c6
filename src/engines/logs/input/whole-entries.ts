/**
 * Restores the lines that a collector split or encoded, so that later steps see whole text. A joined line keeps the number
 * of its first part, and blank lines take the place of the others.
 */

import { parseObject } from '../syntax/fields.ts';
import type { SplitLines } from '../syntax/layout.ts';
import { eachBlock, jsonLineOf, LINE_LENGTH_MAX } from '../syntax/lines.ts';

const CRI_LINE = /^(\S+ (std(?:out|err))) ([FP])(?: (.*?))?\r?$/s;
/** Docker splits a line after 16 KB. */
const DOCKER_PART_LENGTH = 16_384 / 3;
/** The rest of a longer line is dropped. */
const JOINED_LENGTH_MAX = 2 ** 22;
/** A part whose end does not follow within this many lines was the last of a container. */
const HELD_LINES_MAX = 1000;

export function findSplitLines(start: string): SplitLines | undefined {
  if (start.includes(' std') && /^\d{4}-\S+ std(?:out|err) [FP] /m.test(start.slice(0, LINE_LENGTH_MAX))) return 'cri';
  return /^\{"log": ?".*", ?"stream": ?"std/.test(start) ? 'docker' : undefined;
}

interface Part {
  readonly stream: string;
  readonly text: string;
  readonly isLast: boolean;
  /** Writes a line of this stream with another text. */
  readonly lineWith: (text: string) => string;
}

/** `state.isAtRowEnd` is false while a line is incomplete, because a later read cannot begin there. */
export function* joinSplitLines(
  blocks: Iterable<string>,
  kind: SplitLines,
  state: { isAtRowEnd: boolean },
): Generator<string> {
  let held: string[] = [];
  const open = new Map<string, { readonly at: number; readonly first: Part; text: string }>();
  const close = (stream: string): void => {
    const line = open.get(stream);
    if (line !== undefined) held[line.at] = line.first.lineWith(line.text);
    open.delete(stream);
  };
  function* flush(): Generator<string> {
    for (const stream of [...open.keys()]) close(stream);
    yield* eachBlock([held.map((line) => `${line.slice(0, LINE_LENGTH_MAX)}\n`).join('')]);
    held = [];
  }
  for (const block of blocks) {
    if (held.length === 0 && !mayHavePart(block, kind)) {
      yield block;
      continue;
    }
    for (const line of block.slice(0, -1).split('\n')) {
      const part = kind === 'cri' ? criPartOf(line) : dockerPartOf(line, open.size > 0);
      const earlier = part && open.get(part.stream);
      held.push(earlier === undefined ? line : '');
      if (part === undefined) continue;
      if (earlier !== undefined && earlier.text.length < JOINED_LENGTH_MAX) earlier.text += part.text;
      if (part.isLast) close(part.stream);
      else if (earlier === undefined) open.set(part.stream, { at: held.length - 1, first: part, text: part.text });
    }
    state.isAtRowEnd = open.size === 0 || held.length > HELD_LINES_MAX;
    if (state.isAtRowEnd) yield* flush();
  }
  yield* flush();
}

function mayHavePart(block: string, kind: SplitLines): boolean {
  if (kind === 'cri') return hasPartTag(block);
  for (let from = 0, end = block.indexOf('\n'); end >= 0; from = end + 1, end = block.indexOf('\n', from))
    if (end - from > DOCKER_PART_LENGTH) return true;
  return false;
}

/** A search for the whole tag would stop at every space. */
function hasPartTag(block: string): boolean {
  for (let at = block.indexOf('P '); at >= 0; at = block.indexOf('P ', at + 2)) if (block[at - 1] === ' ') return true;
  return false;
}

function criPartOf(line: string): Part | undefined {
  const [, prefix, stream, tag, text = ''] = CRI_LINE.exec(line) ?? [];
  if (stream === undefined) return undefined;
  return { stream, text, isLast: tag === 'F', lineWith: (whole) => `${prefix} F ${shortened(whole)}` };
}

function dockerPartOf(line: string, isAwaited: boolean): Part | undefined {
  const object = isAwaited || line.length > DOCKER_PART_LENGTH ? parseObject(line) : undefined;
  if (typeof object?.log !== 'string') return undefined;
  const lineWith = (whole: string): string => jsonLineOf({ ...object, log: shortened(whole) });
  return { stream: String(object.stream), text: object.log, isLast: object.log.endsWith('\n'), lineWith };
}

/** A JSON line keeps all its fields. It must also fit when it is escaped once more. */
function shortened(text: string): string {
  const object = text.length > LINE_LENGTH_MAX / 2 ? parseObject(text) : undefined;
  return object === undefined ? text : jsonLineOf(object, LINE_LENGTH_MAX / 2);
}

const JOURNAL_MESSAGE = /"MESSAGE" ?: ?(?:\[([\d, ]+)\]|null)/g;

/** journalctl writes a message with a color code or invalid UTF-8 as a list of bytes, and a long one as null. */
export function withJournalMessages(block: string): string {
  return block.replaceAll(JOURNAL_MESSAGE, (_, bytes: string | undefined) => {
    const text = bytes === undefined ? OMITTED : Buffer.from(bytes.split(',').map(Number)).toString();
    return `"MESSAGE":${JSON.stringify(text)}`;
  });
}

const OMITTED = '(journalctl omits a message above 4 KB without --all)';
