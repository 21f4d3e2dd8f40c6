/** Splits chunked text into lines, numbered from 1 and without line terminators. */
import { TextCursor } from './text-cursor.ts';

export interface SourceLine {
  readonly line: number;
  readonly text: string;
}

/** `trimEnd` receives each line without its line feed. By default it removes all trailing whitespace. */
export function* readLines(chunks: Iterable<string>, trimEnd = withoutTrailingSpace): Generator<SourceLine> {
  const cursor = new TextCursor(chunks);
  let searched = cursor.position;
  for (;;) {
    const end = cursor.text.indexOf('\n', searched);
    if (end >= 0) {
      yield { line: cursor.line, text: trimEnd(cursor.text.slice(cursor.position, end)) };
      cursor.position = end + 1;
      cursor.startLine();
      searched = cursor.position;
      continue;
    }
    const pending = cursor.text.length - cursor.position;
    if (cursor.refill(cursor.position)) {
      searched = pending;
      continue;
    }
    if (pending > 0) yield { line: cursor.line, text: trimEnd(cursor.text.slice(cursor.position)) };
    return;
  }
}

function withoutTrailingSpace(line: string): string {
  return line.charCodeAt(line.length - 1) <= SPACE ? line.trimEnd() : line;
}

const SPACE = 32;
