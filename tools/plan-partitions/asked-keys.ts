/**
 * The keys of a question as bytes: texts, numbers, hexadecimal bytes, the parts of a composite key, or the lines of a
 * file.
 */

import { eachLine } from '../../src/engines/logs/lines/lines.ts';
import { keysInText } from '../../src/engines/partitioning/key-file.ts';
import { type KeyTable, keyTable } from '../../src/engines/partitioning/keys.ts';
import type { TextFiles } from '../../src/kernel/call-services.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import type { PartitionRequest } from './schema.ts';

export interface AskedKeys {
  /** As they were given. */
  readonly names: readonly string[];
  readonly table: KeyTable;
  /** How they were read, where that was guessed. */
  readonly assumption?: string;
}

type Key = string | number;

/** Of a file; a million of usual length take about 100 MB. */
const LINES_MAX = 2_000_000;
const REPLACEMENT = '\ufffd';

export function askedKeys(request: PartitionRequest, algorithm: string, files: TextFiles): AskedKeys {
  const { path, parts_hex: parts, bytes_hex: bytes } = request;
  if (path !== undefined) return keysInFile(path, request, files);
  if (bytes !== undefined) return keysFrom([bytes].flat(), (key, at) => hexBytes(key, `bytes_hex${at}`));
  if (parts !== undefined) return keysFrom([parts.join(':')], () => compositeKey(parts));
  const single = request.key ?? request.string ?? request.routing;
  const keys = request.keys ?? (single === undefined ? [] : [single]);
  const isGuessedHex = request.key_encoding === undefined && looksLikeBytes(request.algorithm, keys);
  const isHex = isGuessedHex || request.key_encoding === 'hex';
  const asked = keysFrom(keys, (key, at) => {
    if (typeof key === 'number' && algorithm.startsWith('cassandra')) return cqlInteger(key);
    return isHex ? hexBytes(String(key), `keys${at}`) : wellFormed(String(key), `keys${at}`);
  });
  return isGuessedHex ? { ...asked, assumption: GUESSED_HEX } : asked;
}

/**
 * The long names are those of the functions from bytes to tokens, and their published values are hexadecimal:
 * `cassandra` takes texts.
 */
const TOKEN_FUNCTIONS = ['cassandra_murmur3_token', 'cassandra_random_partitioner_md5'];
/** Three bytes or more, so that a short number stays a text. */
const HEX_BYTES = /^(?:[\da-f]{2}){3,}$/i;

const GUESSED_HEX = 'Keys are read as hexadecimal bytes; with key_encoding="utf8" they are read as text.';

function looksLikeBytes(algorithm: string, keys: readonly Key[]): boolean {
  const areHex = keys.length > 0 && keys.every((key) => typeof key === 'string' && HEX_BYTES.test(key));
  return areHex && TOKEN_FUNCTIONS.includes(algorithm);
}

function keysFrom<Given extends Key>(
  keys: readonly Given[],
  read: (key: Given, at: string) => string | Uint8Array,
): AskedKeys {
  return { names: keys.map(String), table: keyTable(keys.map((key, index) => read(key, `[${index}]`))) };
}

function keysInFile(path: string, { keys, key_encoding: encoding }: PartitionRequest, files: TextFiles): AskedKeys {
  if (keys !== undefined) {
    return fail('input/conflict', {
      message: 'keys and path are both given',
      path: 'path',
      expected: 'one of them',
      nextStep: 'Leave one out.',
    });
  }
  const { keys: names, assumption } = keysInText(files.read(path, ({ chunks }) => linesOf(chunks)));
  if (names.length === 0) {
    return fail('input/missing', {
      message: 'the file holds no keys',
      path: 'path',
      received: renderReceived(path),
      expected: 'a key on each line',
      nextStep: 'Check the path, or give a few keys as keys=["user:1","user:2"].',
    });
  }
  const asked = keysFrom(names, (key, at) => {
    if (encoding === 'hex') return hexBytes(key, `path${at}`);
    return key.includes(REPLACEMENT) ? failOnText(key, `path${at}`) : key;
  });
  return assumption === undefined ? asked : { ...asked, assumption };
}

function linesOf(chunks: Iterable<string>): string[] {
  const lines: string[] = [];
  for (const line of eachLine(chunks)) {
    if (line === '') continue;
    lines.push(line);
    if (lines.length > LINES_MAX) {
      return fail('input/too_large', {
        message: 'the file holds too many keys',
        path: 'path',
        expected: `at most ${LINES_MAX} lines`,
        nextStep: 'Take every tenth line: a sample of 100,000 keys gives the balance to within a percent.',
      });
    }
  }
  return lines;
}

function hexBytes(text: string, path: string): Uint8Array {
  const digits = text.replace(/^0x/i, '');
  if (digits.length % 2 === 0 && /^[\da-f]*$/i.test(digits)) {
    return Uint8Array.from({ length: digits.length / 2 }, (_, index) =>
      Number.parseInt(digits.slice(2 * index, 2 * index + 2), 16),
    );
  }
  return fail('input/invalid', {
    message: 'not a sequence of bytes',
    path,
    received: renderReceived(text),
    expected: 'two hexadecimal digits for each byte, e.g. "00ff"',
    nextStep: 'Correct it, or leave key_encoding out if keys are text.',
  });
}

/** Half a surrogate pair has no bytes in UTF-8; it would silently become another key. */
function wellFormed(text: string, path: string): string {
  return /\p{Surrogate}/u.test(text) ? failOnText(text, path) : text;
}

function failOnText(text: string, path: string): never {
  return fail('input/invalid', {
    message: 'this key is not valid UTF-8',
    path,
    received: renderReceived(text),
    expected: 'valid text, or bytes in hexadecimal',
    nextStep: 'Give binary keys as key_encoding="hex", keys=["00ff"].',
  });
}

/** As CQL has an `int`, or a `bigint` if it needs one. */
function cqlInteger(value: number): Uint8Array {
  const isInt = value === (value | 0);
  const view = new DataView(new ArrayBuffer(isInt ? 4 : 8));
  if (isInt) view.setInt32(0, value);
  else view.setBigInt64(0, BigInt(value));
  return new Uint8Array(view.buffer);
}

/**
 * As Cassandra joins the columns of a partition key: length in two bytes, the bytes, a zero. A single column stands
 * alone.
 */
function compositeKey(parts: readonly string[]): Uint8Array {
  const read = parts.map((part, index) => hexBytes(part, `parts_hex[${index}]`));
  const [only] = read;
  if (only !== undefined && read.length === 1) return only;
  return Uint8Array.from(read.flatMap((part) => [part.length >> 8, part.length & 0xff, ...part, 0]));
}
