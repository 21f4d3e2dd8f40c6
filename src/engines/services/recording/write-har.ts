/** Writes a recorded exchange as an entry of an HTTP Archive (HAR 1.2). The field `_quorate` has the service and its stub calls. */
import { type RecordedExchange, whyHarmless } from './recording.ts';

export interface TimedExchange extends RecordedExchange {
  readonly origin: string;
  /** In ISO 8601. */
  readonly started: string;
}

/** The entry of an asset has no content. */
export function harEntryOf(exchange: TimedExchange, toBase64: (bytes: Uint8Array) => string): object {
  const { request, response, origin, started, service, calls = [] } = exchange;
  const { method, path, headers, body = '', chunks: [bytes] = [] } = request;
  const { 'set-cookie': _, ...received } = response.headers ?? {};
  const content = bytes === undefined ? { text: body } : { text: toBase64(bytes), encoding: 'base64' };
  const text = whyHarmless(request, response) === undefined ? response.body : '';
  const common = { httpVersion: 'HTTP/1.1', cookies: [], headersSize: -1, bodySize: -1 };
  return {
    startedDateTime: started,
    time: 0,
    request: {
      ...common,
      method,
      url: origin + path,
      queryString: [],
      headers: Object.entries(headers).map(([name, value]) => ({ name, value: value.replace('$SERVICE_URL', origin) })),
      ...(content.text !== '' && { postData: { mimeType: headers['content-type'] ?? '', ...content } }),
    },
    response: {
      ...common,
      status: response.status,
      statusText: '',
      headers: [
        ...Object.entries(received).map(([name, value]) => ({ name, value })),
        ...response.cookies.map((value) => ({ name: 'set-cookie', value })),
      ],
      content: { size: text.length, mimeType: received['content-type'] ?? '', text },
      redirectURL: received.location ?? '',
    },
    cache: {},
    timings: { send: 0, wait: 0, receive: 0 },
    _quorate: {
      service,
      calls: calls.map(({ stub, method: verb, body: sent }) => ({ stub, method: verb, body: sent })),
    },
  };
}
