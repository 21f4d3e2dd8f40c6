/**
 * Handles requests that Node rejects itself: headers or a body that time out, and bytes that are not HTTP.
 *
 * There is no response object in these cases, so the response is written directly to the socket.
 */
import { STATUS_CODES } from 'node:http';
import type { Socket } from 'node:net';
import type { HttpLimits } from './http-limits.ts';
import { type Rejection, rejectionBody } from './rejection.ts';

export function unreadableRequest(errorCode: string | undefined, limits: HttpLimits): Rejection {
  if (errorCode === 'ERR_HTTP_REQUEST_TIMEOUT') return tooSlow(limits);
  if (errorCode === 'HPE_HEADER_OVERFLOW') return unreadable(431, 'the request headers are too large');
  return unreadable(400, 'the bytes received are not an HTTP/1.1 request');
}

export function respondOnSocket(socket: Socket, rejection: Rejection): void {
  if (!socket.writable) {
    socket.destroy();
    return;
  }
  const body = rejectionBody(rejection);
  const head = [
    `HTTP/1.1 ${rejection.status} ${STATUS_CODES[rejection.status] ?? ''}`,
    'content-type: application/json',
    `content-length: ${Buffer.byteLength(body)}`,
    'connection: close',
  ];
  socket.end(`${head.join('\r\n')}\r\n\r\n${body}`, () => socket.destroy());
}

function tooSlow({ headersTimeoutMs, requestTimeoutMs }: HttpLimits): Rejection {
  const limits = `${headersTimeoutMs} ms for the headers, ${requestTimeoutMs} ms for the whole request`;
  return {
    status: 408,
    failure: {
      code: 'http/too_slow',
      message: `the request did not arrive in time: ${limits}`,
      nextStep: 'Send the whole request without delay.',
    },
  };
}

function unreadable(status: number, message: string): Rejection {
  return { status, failure: { code: 'http/unreadable', message, nextStep: 'Use an HTTP/1.1 client.' } };
}
