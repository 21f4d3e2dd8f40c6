/** Turns the texts or paths of a call into logs that can be read repeatedly: copies dropped, rotated files joined. */
import type { Budget } from '../../src/kernel/budget.ts';
import type { TextFile, TextFiles } from '../../src/kernel/call-services.ts';
import { attempt } from '../../src/kernel/failure.ts';
import { originalsOf } from './copied-files.ts';
import { joinRotated } from './rotated-files.ts';
import type { LogRequest } from './schema.ts';

export interface UnreadFile {
  readonly name: string;
  readonly reason: string;
  /** False if the file cannot hide a failure: it is empty, a copy or a document. */
  readonly mayHoldLog: boolean;
}

/** One log: a text, or a file with those that were cut from it. */
export interface OpenableLog {
  readonly name: string;
  readonly node: string | undefined;
  /** Its files, the oldest first; how many lines stand before each is known when it was read. */
  readonly parts: readonly { readonly name: string; linesBefore: number }[];
  read<T>(use: (files: readonly TextFile[]) => T): T;
}

export function textLogs(texts: NonNullable<LogRequest['logs']>): readonly OpenableLog[] {
  return texts.map(({ node, text }, source) => {
    const name = node ?? (texts.length === 1 ? 'log' : `log ${source + 1}`);
    const file = textFile(text);
    return { name, node, parts: [{ name, linesBefore: 0 }], read: (use) => use([file]) };
  });
}

const PIECE_LENGTH = 65_536;

/** In pieces, so that a limit can end the reading. */
function textFile(text: string): TextFile {
  let bytesRead = 0;
  function* pieces(): Generator<string> {
    for (let at = 0; at < text.length; at += PIECE_LENGTH) {
      bytesRead = at;
      yield text.slice(at, at + PIECE_LENGTH);
    }
  }
  return {
    bytes: text.length,
    get bytesRead() {
      return bytesRead;
    },
    chunks: { [Symbol.iterator]: pieces },
  };
}

export function fileLogs(
  given: readonly string[],
  nodes: readonly string[],
  files: TextFiles,
  budget: Budget,
  unread: UnreadFile[],
): readonly OpenableLog[] {
  const all = given.flatMap((path, index) =>
    files
      .list(path)
      // A path that the caller typed must exist; a file that was only found in a folder may be skipped.
      .filter((file) => file === path || canOpen(file, files, unread))
      .map((file) => ({ file, node: nodes[index] })),
  );
  const originals = originalsOf(
    all.map(({ file }) => file),
    files,
    budget,
  );
  const named = all.filter(({ file }, place) => {
    const original = originals[place];
    if (original !== undefined) unread.push({ name: file, reason: `a copy of ${original}`, mayHoldLog: false });
    return original === undefined;
  });
  const paths = named.map(({ file }) => file);
  return joinRotated(paths).map((pieces) => {
    const names = pieces.map((file) => paths[file] as string);
    return {
      name: names.at(-1) as string,
      node: pieces.map((file) => named[file]?.node).find((node) => node !== undefined),
      parts: names.map((name) => ({ name, linesBefore: 0 })),
      read: (use) => openAll(names, files, use),
    };
  });
}

function canOpen(name: string, files: TextFiles, unread: UnreadFile[]): boolean {
  const opened = attempt(() => files.read(name, () => undefined));
  if (!opened.ok) unread.push({ name, reason: opened.failure.message, mayHoldLog: true });
  return opened.ok;
}

function openAll<T>(
  names: readonly string[],
  files: TextFiles,
  use: (opened: readonly TextFile[]) => T,
  opened: readonly TextFile[] = [],
): T {
  const next = names[opened.length];
  return next === undefined ? use(opened) : files.read(next, (file) => openAll(names, files, use, [...opened, file]));
}
