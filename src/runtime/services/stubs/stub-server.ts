/** The HTTP server of one stub for one actor. It holds each call, even after its sender has closed the connection. */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { brotliDecompressSync, inflateRawSync, unzipSync } from 'node:zlib';
import type { HttpRequest, RoundTrip } from '../../../kernel/testbed.ts';
import type { Activity } from '../host/activity.ts';
import { errorResponse, type StubAnswer } from './stub-log.ts';

const UNAVAILABLE: StubAnswer = { response: errorResponse(503, 'injected by quorate'), isRecorded: false };
const BAD_GATEWAY = errorResponse(502, 'injected by quorate');
/** Nagle's algorithm delays data until an ACK, which Linux sends within 40 ms. A longer gap is a streamed upload. */
const CHUNK_WAIT_MS = 100;
const DECODED_BYTES_MAX = 64 * 2 ** 20;

interface StubOptions {
  readonly actor: string;
  readonly stub: string;
  readonly activity: Activity;
  /** The server adds each call, and removes it on release. */
  readonly held: Set<RoundTrip>;
  readonly connectionOf: (socket: Socket) => number;
  readonly answer: (request: HttpRequest, caller: string) => StubAnswer;
}

/** The server has no timeouts, because they would run in real time. */
export function createStubServer(options: StubOptions): Server {
  const { incomplete } = options.activity;
  return createServer({ keepAliveTimeout: 0, requestTimeout: 0, headersTimeout: 0 }, (message, response) => {
    const chunks: Buffer[] = [];
    const timer = setTimeout(() => incomplete.delete(message), CHUNK_WAIT_MS);
    incomplete.add(message);
    message.on('data', (chunk: Buffer) => {
      chunks.push(chunk);
      incomplete.add(message);
      timer.refresh();
    });
    message.on('close', () => {
      clearTimeout(timer);
      incomplete.delete(message);
    });
    message.on('end', () => holdCall(options, requestOf(message, Buffer.concat(chunks)), response));
  });
}

function holdCall(options: StubOptions, request: HttpRequest, outgoing: ServerResponse): void {
  const { actor, stub, held } = options;
  const { method, path, headers, body } = request;
  const key = headers['idempotency-key'];
  const isRead = method === 'GET';
  const call: RoundTrip = {
    actor,
    target: stub,
    connection: options.connectionOf(outgoing.req.socket),
    template: `${method} ${path.replace(/\?.*/, '')}`,
    text: [method, path, key && `(key ${key})`, body].filter(Boolean).join(' '),
    isRead,
    reads: [stub],
    writes: isRead ? [] : [stub],
    isStubCall: true,
    canFail: true,
    release: (fate, onReply, caller = actor) => {
      held.delete(call);
      if (fate === 'lose-request') return void outgoing.destroy();
      const answer = fate === 'error' ? UNAVAILABLE : options.answer(request, caller);
      const response = fate === 'error-after-effect' ? BAD_GATEWAY : answer.response;
      onReply({
        text: `${response.status} ${response.body}`,
        isTransient: false,
        isError: response.status >= 400,
        isDeadlock: false,
        hasEffect: answer.isRecorded && !isRead,
        isInTransaction: false,
      });
      if (fate === 'lose-response') return void outgoing.destroy();
      outgoing.statusCode = response.status;
      for (const [name, value] of Object.entries(response.headers)) outgoing.setHeader(name, value);
      outgoing.end(response.body);
    },
  };
  held.add(call);
}

function requestOf({ method = '', url = '', headers }: IncomingMessage, body: Buffer): HttpRequest {
  const encodings = headers['content-encoding']?.toLowerCase().split(/\s*,\s*/) ?? [];
  return {
    method,
    path: url,
    headers: Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, String(value)])),
    body: encodings.reduceRight(decode, body).toString(),
  };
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
