/** The HTTP server of one stub for one actor. */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { Readable } from 'node:stream';
import { brotliDecompressSync, inflateRawSync, unzipSync } from 'node:zlib';
import type { HttpRequest } from '../../../kernel/services/testbed.ts';
import type { Activity } from '../host/activity.ts';
import { holdCall, type StubEndpoint } from './held-call.ts';
import type { StubResponse } from './messages.ts';

/** Nagle's algorithm delays data until an ACK, which Linux sends within 40 ms. A longer gap is a streamed upload. */
const CHUNK_WAIT_MS = 100;
const DECODED_BYTES_MAX = 64 * 2 ** 20;

export function createStubServer(endpoint: StubEndpoint): Server {
  return createCallServer(endpoint.activity, (request, outgoing) => {
    const respond = ({ status, headers, body }: StubResponse): void => {
      outgoing.statusCode = status;
      for (const [name, value] of Object.entries(headers)) outgoing.setHeader(name, value);
      outgoing.end(body);
    };
    holdCall(endpoint, request, { socket: outgoing.req.socket, respond });
  });
}

/** Reads whole requests. The server has no timeouts, because they would run in real time. */
export function createCallServer(
  activity: Activity,
  onCall: (request: HttpRequest, outgoing: ServerResponse, rawBody: Buffer) => void,
): Server {
  return createServer({ keepAliveTimeout: 0, requestTimeout: 0, headersTimeout: 0 }, (message, outgoing) => {
    const chunks: Buffer[] = [];
    message.on('close', awaitChunks(message, activity));
    message.on('data', (chunk: Buffer) => chunks.push(chunk));
    message.on('end', () => {
      const body = Buffer.concat(chunks);
      onCall(requestOf(message, body), outgoing, body);
    });
  });
}

/** Keeps the testbed busy while chunks arrive, until the returned function is called. */
export function awaitChunks(stream: Readable, { incomplete }: Activity): () => void {
  const timer = setTimeout(() => incomplete.delete(stream), CHUNK_WAIT_MS);
  const onChunk = (): void => {
    incomplete.add(stream);
    timer.refresh();
  };
  incomplete.add(stream.prependListener('data', onChunk));
  return () => {
    clearTimeout(timer);
    incomplete.delete(stream.off('data', onChunk));
  };
}

function requestOf({ method = '', url = '', headers }: IncomingMessage, body: Buffer): HttpRequest {
  return {
    method,
    path: url,
    headers: Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, String(value)])),
    body: decodeBody({ headers }, body),
  };
}

export function decodeBody({ headers }: Pick<IncomingMessage, 'headers'>, body: Buffer): string {
  const encodings = headers['content-encoding']?.toLowerCase().split(/\s*,\s*/) ?? [];
  return encodings.reduceRight(decode, body).toString();
}

/** A body that cannot be decoded is recorded as it was sent. */
function decode(body: Buffer, encoding: string): Buffer {
  const limit = { maxOutputLength: DECODED_BYTES_MAX };
  try {
    if (encoding === 'br') return brotliDecompressSync(body, limit);
    // Some clients omit the zlib header, which is a multiple of 31.
    if (encoding === 'deflate' && body.readUInt16BE() % 31 !== 0) return inflateRawSync(body, limit);
    return ['gzip', 'x-gzip', 'deflate'].includes(encoding) ? unzipSync(body, limit) : body;
  } catch {
    return body;
  }
}
