/** Reads and writes RESP2 and RESP3. The parsers of Redis clients do not report where a value ends, which a proxy needs. */

export type RespValue = Buffer | Error | null | readonly RespValue[];

const BLOBS = '$=!';
const ITEMS_PER_ENTRY: Readonly<Record<string, number>> = { '*': 1, '~': 1, '>': 1, '%': 2 };

/** Returns undefined if the value is incomplete. A map becomes a flat list, and a number its text. */
export function readResp(bytes: Buffer, start = 0): { readonly value: RespValue; readonly end: number } | undefined {
  const lineEnd = bytes.indexOf('\r\n', start);
  if (lineEnd < 0) return undefined;
  const type = bytes.toString('latin1', start, start + 1);
  const line = bytes.subarray(start + 1, lineEnd);
  let end = lineEnd + 2;
  const width = ITEMS_PER_ENTRY[type];
  if (type === '-') return { value: new Error(line.toString()), end };
  if (width === undefined && !BLOBS.includes(type)) return { value: type === '_' ? null : line, end };
  const size = Number(line.toString());
  if (!(size >= 0)) return { value: null, end };
  if (width === undefined)
    return bytes.length < end + size + 2 ? undefined : { value: bytes.subarray(end, end + size), end: end + size + 2 };
  const items: RespValue[] = [];
  while (items.length < size * width) {
    const item = readResp(bytes, end);
    if (item === undefined) return undefined;
    items.push(item.value);
    end = item.end;
  }
  return { value: items, end };
}

export function writeCommand(words: readonly (string | Buffer)[]): Buffer {
  const parts = words.flatMap((word) => [`$${Buffer.byteLength(word)}\r\n`, word, '\r\n']);
  return Buffer.concat([`*${words.length}\r\n`, ...parts].map((part) => Buffer.from(part)));
}
