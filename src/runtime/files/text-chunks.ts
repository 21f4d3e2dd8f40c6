/**
 * Decodes a file or an archive member into chunks of text. UTF-8 chunks end at a line break where possible, so that a
 * reader can later resume at any of them. Invalid bytes become U+FFFD, which each reader refuses or reports.
 */

import { isAscii } from 'node:buffer';
import { gunzipSync } from 'node:zlib';
import type { TextFile } from '../../kernel/call-services.ts';
import { fail } from '../../kernel/failure.ts';
import { inputText } from '../../kernel/input-text.ts';
import { archiveFormatOf, describeUnsupported, isGzip, SNIFF_BYTES } from '../archives/archive-format.ts';
import { failOnFile, formatPath, trySyscall } from './file-failures.ts';
import { createChecksum } from './file-prefix.ts';
import { encodingOf } from './text-decoder.ts';
import { isZstd, unzstd } from './zstd.ts';

export interface ByteSource extends Pick<TextFile, 'bytes' | 'identity' | 'version'> {
  /** Returns up to `length` bytes, and none at the end. The next call may overwrite the result. */
  read(at: number, length: number): Buffer;
}

/** Maximum decompressed size of one file. */
const DECOMPRESSED_BYTES_MAX = 268_435_456;
/** V8 allocates strings of up to 128 KiB in the young generation, which is several times cheaper. */
const CHUNK_BYTES = 122_880;
const LINE_FEED = 10;

export function textOf(stored: ByteSource, path: string, isInArchive = false): TextFile {
  let content: ByteSource | undefined;
  let bytesRead = 0;
  let resumeOffset: number | undefined;
  function* chunksFrom(offset: number): Generator<string> {
    content ??= uncompressed(stored, path, isInArchive);
    const source = content;
    const encoding = offset > 0 ? 'utf-8' : encodingOf(source.read(0, SNIFF_BYTES));
    const decoder = new TextDecoder(encoding, { ignoreBOM: true });
    let isComplete = encoding === 'utf-8';
    for (let at = offset; ;) {
      const bytes = source.read(at, CHUNK_BYTES);
      if (bytes.length === 0) break;
      const lineEnd = encoding === 'utf-8' ? bytes.lastIndexOf(LINE_FEED) + 1 : 0;
      const chunk = lineEnd === 0 ? bytes : bytes.subarray(0, lineEnd);
      const endsComplete = encoding === 'utf-8' && isAscii(chunk.subarray(-1));
      // Whole characters need no decoder state, and a buffer decodes them several times faster.
      const decoded =
        isComplete && endsComplete
          ? chunk.toString(isAscii(chunk) ? 'latin1' : 'utf8')
          : decoder.decode(chunk, { stream: true });
      const text = inputText(decoded, at === 0, formatPath(path));
      isComplete = endsComplete;
      at += chunk.length;
      bytesRead = source === stored ? at : Math.round((at / source.bytes) * stored.bytes);
      resumeOffset = lineEnd > 0 ? at : undefined;
      yield text;
    }
    resumeOffset = undefined;
    yield decoder.decode();
  }
  return {
    bytes: stored.bytes,
    identity: stored.identity,
    version: stored.version,
    checksum: isInArchive ? undefined : (from, until) => checksumOf(stored, from, until),
    get bytesRead() {
      return bytesRead;
    },
    get resumeOffset() {
      return resumeOffset;
    },
    chunks: { [Symbol.iterator]: () => chunksFrom(0) },
    chunksFrom,
  };
}

function checksumOf(source: ByteSource, from: number, until: number): string {
  const checksum = createChecksum();
  for (let at = from; at < until; at += CHUNK_BYTES) checksum.add(source.read(at, Math.min(CHUNK_BYTES, until - at)));
  return checksum.end();
}

function uncompressed(source: ByteSource, path: string, isInArchive: boolean): ByteSource {
  const start = source.read(0, SNIFF_BYTES);
  const format = archiveFormatOf(start);
  if (format !== undefined && isInArchive) failOnArchive(path, 'a nested archive, and the limit is 1 level');
  const unsupported = format === 'zip' ? 'a zip archive' : describeUnsupported(start);
  if (unsupported !== undefined) failOnArchive(path, unsupported);
  if (!isGzip(start) && !isZstd(start)) return source;
  const text = decompress(source, path);
  return { bytes: text.length, read: (at, length) => text.subarray(at, at + length) };
}

function decompress(source: ByteSource, path: string): Buffer {
  if (source.bytes > DECOMPRESSED_BYTES_MAX) failOnDecompressedSize(path);
  const compressed = source.read(0, source.bytes);
  const text = trySyscall(() =>
    isGzip(compressed)
      ? gunzipSync(compressed, { maxOutputLength: DECOMPRESSED_BYTES_MAX })
      : unzstd(compressed, DECOMPRESSED_BYTES_MAX),
  );
  if (Buffer.isBuffer(text)) return text;
  return text.code === 'ERR_BUFFER_TOO_LARGE' ? failOnDecompressedSize(path) : failOnFile(path, text.code);
}

function failOnArchive(path: string, description: string): never {
  return fail('file/unreadable', {
    message: `the file is ${description}`,
    received: formatPath(path),
    expected: 'a text file, or one compressed with gzip or zstd',
    nextStep: 'Extract the archive and specify the extracted files.',
  });
}

function failOnDecompressedSize(path: string): never {
  return fail('file/unreadable', {
    message: `the file is larger than ${DECOMPRESSED_BYTES_MAX} bytes when decompressed`,
    received: formatPath(path),
    expected: 'a smaller file, or an uncompressed file of any size',
    nextStep: 'Decompress the file with gunzip or unzstd first.',
  });
}
