/** The client's side of an action. Each request has its own connection, so none meets one that the service has closed. */
import { isUtf8 } from 'node:buffer';
import { request } from 'node:http';
import { connect, type Socket } from 'node:net';
import type { HttpRequest, HttpResponse } from '../../kernel/services/testbed.ts';
import { LOOPBACK } from './proxy/link.ts';

/** A browser needs all of a large script, but checks and reports read only the start of a body. */
const BYTES_MAX = { text: 4_000_000, whole: 100_000_000 };

/** Resolves to undefined after a connection error. By default, the request names `address` as its origin. */
export function sendRequest(
  address: { readonly host: string; readonly port: number },
  { method, path, headers, body: text, chunks: upload }: HttpRequest,
  watch: (socket: Socket) => Socket,
  origin = `http://${address.host === LOOPBACK ? LOOPBACK : `[${address.host}]`}:${address.port}`,
): Promise<HttpResponse | undefined> {
  const body = upload === undefined ? text : Buffer.concat(upload);
  // An empty Cookie header only overrides the jar.
  const sent = Object.entries(headers)
    .filter(([name, value]) => name !== 'cookie' || value !== '')
    .map(([name, value]) => [name, value.replace(/^\$\{?SERVICE_URL\}?/, origin)]);
  return new Promise((resolve) => {
    const options = {
      ...address,
      method,
      path: path.replaceAll(/[^\x21-\x7e]+/g, encodeURI),
      headers: {
        host: new URL(origin).host,
        ...(body !== undefined && { 'content-length': Buffer.byteLength(body) }),
        ...Object.fromEntries(sent),
      },
      createConnection: () => watch(connect(address)),
    };
    const outgoing = request(options, (response) => {
      const { statusCode: status = 0, socket } = response;
      const received = Object.fromEntries(
        Object.entries(response.headers).map(([name, value]) => [name, String(value)]),
      );
      const chunks: Buffer[] = [];
      response.on('data', (chunk: Buffer) => socket.bytesRead <= BYTES_MAX.whole && chunks.push(chunk));
      response.on('error', () => resolve(undefined));
      response.on('end', () =>
        resolve({
          origin,
          replicaPort: address.port,
          status,
          ...contentOf(Buffer.concat(chunks)),
          cookies: response.headers['set-cookie'] ?? [],
          headers: received,
        }),
      );
    });
    outgoing.on('error', () => resolve(undefined)).end(body);
  });
}

function contentOf(bytes: Buffer): Pick<HttpResponse, 'body' | 'bytes'> {
  const body = bytes.toString('utf8', 0, BYTES_MAX.text);
  return bytes.length <= BYTES_MAX.text && isUtf8(bytes) ? { body } : { body, bytes };
}
