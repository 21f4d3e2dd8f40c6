/**
 * Reads a request body as JSON, with limits on its size, its nesting depth and the total size of all bodies.
 *
 * The server's `requestTimeout` bounds the time. Compressed bodies are rejected, because a small body can decompress to
 * any size.
 */
import type { IncomingMessage } from 'node:http';
import { isJsonContentType } from '@modelcontextprotocol/server';
import { renderReceived } from '../../../kernel/failure.ts';
import type { HttpLimits } from './http-limits.ts';
import { rejectRequest } from './rejection.ts';

/** Total size of the bodies that are being read or processed. */
export interface BodiesInFlight {
  bytes: number;
}

export interface RequestBody {
  readonly json: unknown;
  /** Must be called once the response has been sent. */
  release(): void;
}

export async function readJsonBody(
  request: IncomingMessage,
  limits: HttpLimits,
  inFlight: BodiesInFlight,
): Promise<RequestBody> {
  checkMediaType(request);
  if (Number(request.headers['content-length'] ?? 0) > limits.bodyBytesMax) rejectLargeBody(limits);
  let held = 0;
  const release = (): void => {
    inFlight.bytes -= held;
    held = 0;
  };
  const chunks: Buffer[] = [];
  try {
    // The request is not destroyed at a limit, because the error response still has to be sent on this socket.
    for await (const chunk of request.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
      held += chunk.length;
      inFlight.bytes += chunk.length;
      if (held > limits.bodyBytesMax) rejectLargeBody(limits);
      if (inFlight.bytes > limits.bodiesInFlightBytesMax) rejectTooManyBytes(limits);
      chunks.push(chunk);
    }
    return { json: parseJson(Buffer.concat(chunks).toString('utf8'), limits.bodyDepthMax), release };
  } catch (error) {
    release();
    throw error;
  }
}

function checkMediaType({ headers }: IncomingMessage): void {
  const encoding = headers['content-encoding'] ?? 'identity';
  if (isJsonContentType(headers['content-type'] ?? null) && encoding === 'identity') return;
  rejectRequest(415, {
    code: 'http/unsupported_media_type',
    message: 'the request body must be uncompressed JSON',
    received: renderReceived({
      'content-type': headers['content-type'],
      'content-encoding': headers['content-encoding'],
    }),
    expected: 'content-type: application/json, and no content-encoding',
    nextStep: 'Send the JSON-RPC message with the header content-type: application/json.',
  });
}

function rejectLargeBody({ bodyBytesMax }: HttpLimits): never {
  rejectRequest(413, {
    code: 'http/body_too_large',
    message: `the request body exceeds ${bodyBytesMax} bytes`,
    expected: `at most ${bodyBytesMax} bytes`,
    nextStep: 'Send a smaller request.',
  });
}

function rejectTooManyBytes({ bodiesInFlightBytesMax }: HttpLimits): never {
  rejectRequest(
    503,
    {
      code: 'http/busy',
      message: `the request bodies in flight exceed ${bodiesInFlightBytesMax} bytes in total`,
      nextStep: 'Retry in a few seconds.',
    },
    { 'retry-after': '2' },
  );
}

function parseJson(text: string, depthMax: number): unknown {
  if (nestingOf(text, depthMax) > depthMax) {
    rejectRequest(400, {
      code: 'input/unparsable',
      message: `the request body is nested more than ${depthMax} levels deep`,
      expected: `at most ${depthMax} levels of arrays and objects`,
      nextStep: 'Send arguments with less nesting; no tool needs that much.',
    });
  }
  try {
    return JSON.parse(text);
  } catch {
    return rejectRequest(400, {
      code: 'input/unparsable',
      message: 'the request body is not valid JSON',
      received: `${Buffer.byteLength(text)} bytes`,
      nextStep: 'Send one JSON-RPC 2.0 message, e.g. {"jsonrpc":"2.0","id":1,"method":"tools/list"}.',
    });
  }
}

const QUOTE = 0x22;
const BACKSLASH = 0x5c;
const OPENING = new Set([0x5b, 0x7b]);
const CLOSING = new Set([0x5d, 0x7d]);

/** Maximum bracket depth outside strings, capped at `depthMax + 1`. Computed in one pass, before parsing. */
function nestingOf(text: string, depthMax: number): number {
  let depth = 0;
  let deepest = 0;
  let inString = false;
  for (let at = 0; at < text.length && deepest <= depthMax; at++) {
    const character = text.charCodeAt(at);
    if (character === QUOTE) inString = !inString;
    else if (inString) at += character === BACKSLASH ? 1 : 0;
    else if (OPENING.has(character)) deepest = Math.max(deepest, ++depth);
    else if (CLOSING.has(character)) depth -= 1;
  }
  return deepest;
}
