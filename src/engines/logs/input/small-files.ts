/** Reads a small file only once in a call. Listing, comparing, inspecting and parsing it would otherwise each open it. */
import type { TextFile, TextFiles } from '../../../kernel/call-services.ts';
import { attempt } from '../../../kernel/failure.ts';

const SMALL_BYTES = 32_768;
/** A compressed file may be much longer than its size. */
const LENGTH_MAX = 2 * SMALL_BYTES;
const TOTAL_LENGTH_MAX = 2 ** 26;

export function withSmallFilesKept(files: TextFiles): TextFiles {
  const kept = new Map<string, TextFile | undefined>();
  let length = 0;
  const keep = (file: TextFile): TextFile | undefined => {
    if (file.bytes > SMALL_BYTES || length > TOTAL_LENGTH_MAX) return undefined;
    const text = wholeTextOf(file);
    length += text?.length ?? 0;
    const { bytes, identity, version } = file;
    return text === undefined ? undefined : { bytes, bytesRead: bytes, chunks: [text], identity, version };
  };
  return {
    list: (path) => files.list(path),
    read: (path, use) => {
      if (!kept.has(path)) kept.set(path, files.read(path, keep));
      const file = kept.get(path);
      return file === undefined ? files.read(path, use) : use(file);
    },
  };
}

/** A file that cannot be decoded fails when a step needs its text. */
function wholeTextOf({ chunks }: TextFile): string | undefined {
  const read = attempt(() => {
    let text = '';
    for (const chunk of chunks) {
      text += chunk;
      if (text.length > LENGTH_MAX) return undefined;
    }
    return text;
  });
  return read.ok ? read.value : undefined;
}
