/**
 * Splits standard input into lines and drops overlong lines, which would make the SDK's transport close the connection.
 * A dropped request gets an error response if its id can be read from either end of the line.
 */
import { Transform } from 'node:stream';

/** The same limit as for a request body over HTTP. */
export const LINE_BYTES_MAX = 4 * 1024 * 1024;

/** Number of bytes at each end of a dropped line that are searched for the id. */
const END_BYTES = 256;
export const NEWLINE = 0x0a;

export interface DroppedLine {
  readonly bytes: number;
  /** The request id, if the line was a request. */
  readonly requestId: string | number | undefined;
}

/** `whenReady` applies backpressure: it calls back when more input may be read. */
export function createLineGuard(
  bytesMax: number,
  onDropped: (line: DroppedLine) => void,
  whenReady: (resume: () => void) => void = (resume) => resume(),
): Transform {
  let pieces: Buffer[] = [];
  let bytes = 0;
  let head = Buffer.alloc(0);
  let tail = Buffer.alloc(0);

  const take = (piece: Buffer): void => {
    bytes += piece.length;
    head = head.length < END_BYTES ? Buffer.concat([head, piece.subarray(0, END_BYTES)]) : head;
    tail = Buffer.concat([tail, piece.subarray(-END_BYTES)]).subarray(-END_BYTES);
    pieces = bytes <= bytesMax ? [...pieces, piece] : [];
  };
  const endLine = (stream: Transform): void => {
    if (bytes <= bytesMax) stream.push(Buffer.concat(pieces));
    else onDropped({ bytes, requestId: requestIdIn(head.toString('utf8'), tail.toString('utf8')) });
    pieces = [];
    bytes = 0;
    head = Buffer.alloc(0);
    tail = Buffer.alloc(0);
  };

  return new Transform({
    transform(chunk: Buffer, _encoding, done) {
      let start = 0;
      while (start < chunk.length) {
        const newline = chunk.indexOf(NEWLINE, start);
        const end = newline === -1 ? chunk.length : newline + 1;
        take(chunk.subarray(start, end));
        if (newline !== -1) endLine(this);
        start = end;
      }
      whenReady(done);
    },
  });
}

/**
 * In JSON, an `"id":1` directly after the opening brace or before the closing brace must belong to the outermost
 * object, since inside a string its quotes would be escaped. Clients of both generations put the id in one of these two
 * positions.
 */
function requestIdIn(head: string, tail: string): string | number | undefined {
  const value = String.raw`("(?:[^"\\]|\\.){1,100}"|\d{1,15})`;
  const first = new RegExp(String.raw`^\s*\{\s*(?:"jsonrpc"\s*:\s*"2\.0"\s*,\s*)?"id"\s*:\s*${value}\s*[,}]`).exec(
    head,
  );
  const last = new RegExp(String.raw`,\s*"id"\s*:\s*${value}\s*\}\s*$`).exec(tail);
  const text = first?.[1] ?? last?.[1];
  return text === undefined ? undefined : (JSON.parse(text) as string | number);
}
