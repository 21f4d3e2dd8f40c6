/** The requests of one fetch to one store: few at a time, within a budget of bytes and time, and only to its origin. */

import { setTimeout as sleep } from 'node:timers/promises';
import pLimit from 'p-limit';
import { fetch, type Response } from 'undici';
import { maskedStart } from '../../kernel/credentials/mask.ts';
import { type Access, type Store, StoreError, unexpectedReply } from './store.ts';

export type OpenStore<Config> = (config: Config, http: Connection) => Store;

export type Query = Readonly<Record<string, string | number | boolean | undefined>>;

interface Request<Value> {
  readonly query?: Query;
  /** Sent with POST, as JSON lines. */
  readonly body?: readonly object[];
  /** May throw the error of a status that the store sent inside a successful reply. */
  readonly read: (text: string) => Value;
}

export interface ConnectionLimits {
  readonly bytesMax: number;
  /** On the clock of `performance.now`. */
  readonly deadlineMs: number;
  /** Aborts with a `StoreError` at the deadline. */
  readonly signal: AbortSignal;
  readonly onBytes: () => void;
}

const IN_FLIGHT_MAX = 2;
const ATTEMPTS_MAX = 4;
const BACKOFF_MS = 250;
const QUOTE_MAX = { read: 10_000, shown: 200 };
const REDIRECTS_MAX = 3;
const ERROR_BYTES_MAX = 65_536;
/** A shorter secret, such as `admin`, is also an ordinary word of the logs. Errors never show even that. */
const SECRET_IN_DATA_MIN = 8;

export class Connection {
  bytes = 0;
  requests = 0;
  readonly access: Access;
  private readonly limits: ConnectionLimits;
  private readonly limit = pLimit(IN_FLIGHT_MAX);
  /** A store that asks one request to wait gets no other in that time. */
  private resumeMs = 0;
  /** Set once that wait is longer than the remaining time. */
  private refusal: StoreError | undefined;

  constructor(access: Access, limits: ConnectionLimits) {
    this.access = access;
    this.limits = limits;
  }

  get bytesLeft(): number {
    return this.limits.bytesMax - this.bytes;
  }

  /** The caller states the form of the reply. `asStoreError` handles any other. */
  json<Reply>(path: string, query: Query = {}): Promise<Reply> {
    return this.request(path, { query, read: (text) => JSON.parse(text) as Reply });
  }

  request<Value>(path: string, request: Request<Value>): Promise<Value> {
    return this.limit(async () => {
      const { signal, deadlineMs } = this.limits;
      for (let attempt = 1; ; attempt++) {
        if (this.refusal !== undefined) throw this.refusal;
        try {
          while (this.resumeMs > performance.now())
            await sleep(this.resumeMs - performance.now(), undefined, { signal });
          return request.read(await this.send(path, request));
        } catch (error) {
          signal.throwIfAborted();
          if (!(error instanceof StoreError && isTransient(error)) || attempt === ATTEMPTS_MAX) throw error;
          const backoffMs = BACKOFF_MS * 2 ** (attempt - 1) * (1 + Math.random() / 2);
          this.resumeMs = Math.max(this.resumeMs, performance.now() + backoffMs);
          if (this.resumeMs >= deadlineMs) this.refusal = error;
        }
      }
    });
  }

  /** The error for a status, with the store's own words. */
  errorOf(status: number, body: string): StoreError {
    const said = this.quote(reasonIn(body));
    const repair = REPAIRS[status] ?? (status < 500 ? REPAIRS[400] : 'Check the health and the log of the store.');
    return new StoreError(`HTTP ${status}${said && ` ${said}`}`, repair as string, status);
  }

  /** A bounded quotation of the store's own words. */
  quote(words: string): string {
    const text = this.scrub(words, 1)
      .replaceAll(/[\s\p{Cc}]+/gu, ' ')
      .replaceAll('"', "'")
      .trim();
    // A store may repeat the query before it gives the reason.
    const masked = maskedStart(text, QUOTE_MAX.read);
    return (
      text &&
      `"${masked.length > QUOTE_MAX.shown ? `${masked.slice(0, QUOTE_MAX.shown / 2)}…${masked.slice(-QUOTE_MAX.shown / 2)}` : masked}"`
    );
  }

  private scrub(text: string, lengthMin: number): string {
    return this.access.secrets.reduce(
      (rest, each) => (each.length < lengthMin ? rest : rest.replaceAll(each, '***')),
      text,
    );
  }

  private async send(path: string, { query = {}, body }: Request<unknown>): Promise<string> {
    const { url: base, dispatcher } = this.access;
    let url = new URL(base.replace(/\/+$/, '') + path);
    for (const [name, value] of Object.entries(query)) if (value !== undefined) url.searchParams.set(name, `${value}`);
    const headers = {
      'User-Agent': 'quorate',
      ...(body && { 'Content-Type': 'application/x-ndjson' }),
      ...this.access.headers,
    };
    const sent = body && { method: 'POST', body: body.map((line) => `${JSON.stringify(line)}\n`).join('') };
    try {
      for (let redirects = 0; ; redirects++) {
        if (this.bytesLeft < 0) throw this.overBudget();
        this.requests++;
        const reply = await fetch(url, {
          ...sent,
          headers,
          dispatcher,
          redirect: 'manual',
          signal: this.limits.signal,
        });
        const text = await this.bodyOf(reply);
        if (reply.ok) return this.scrub(text, SECRET_IN_DATA_MIN);
        const location = reply.status < 400 ? reply.headers.get('location') : null;
        if (location === null) {
          const waitMs = waitMsOf(reply);
          this.resumeMs = Math.max(this.resumeMs, performance.now() + waitMs);
          const error = this.errorOf(reply.status, text);
          if (waitMs > 0) error.message += `, with a Retry-After of ${Math.ceil(waitMs / 1000)} s`;
          throw error;
        }
        const next = URL.parse(location, url.href);
        if (next?.origin !== url.origin || redirects === REDIRECTS_MAX)
          throw new StoreError(
            `the store redirects to ${next?.origin === url.origin ? 'itself' : 'another origin'}, which is not followed`,
            'Give the final address in url. If the redirect leads to a login, add a credential.',
          );
        url = next;
      }
    } catch (error) {
      throw error instanceof StoreError ? error : networkError(error);
    }
  }

  private async bodyOf(reply: Response): Promise<string> {
    const chunks: Uint8Array[] = [];
    let bytes = 0;
    for await (const chunk of (reply.body ?? []) as AsyncIterable<Uint8Array>) {
      chunks.push(chunk);
      bytes += chunk.length;
      this.bytes += chunk.length;
      this.limits.onBytes();
      if (!reply.ok && bytes > ERROR_BYTES_MAX) break;
      if (this.bytesLeft < 0) throw this.overBudget();
    }
    // A login page has the status 200.
    if (reply.ok && /^text\/html/.test(reply.headers.get('content-type') ?? '')) throw unexpectedReply();
    return Buffer.concat(chunks).toString();
  }

  private overBudget(): StoreError {
    const reason = `the budget of ${this.limits.bytesMax / 1e6} MB was used up`;
    return StoreError.ofLimit(reason, 'Choose a shorter period or fewer services, or raise max_megabytes.');
  }
}

/** A query that failed or timed out in the store would only load it again. */
function isTransient({ status, message }: StoreError): boolean {
  return status === 429 || status === 502 || (status === 503 && !/time(?:d )?out|deadline/i.test(message));
}

function waitMsOf({ headers, status }: Response): number {
  const value = (status === 429 || status === 502 || status === 503) && headers.get('retry-after');
  return value ? (/^\d+$/.test(value) ? 1000 * Number(value) : Date.parse(value) - Date.now()) || 0 : 0;
}

const REPAIRS: Readonly<Record<number, string>> = {
  400: "Check kind, the prefix in url, selector and page_size, and the store's own limits on a query.",
  401: 'Check the credential, and the tenant in headers.',
  403: 'Grant the rights that docs/operate/sources.md lists, and check the tenant.',
  404: 'Check kind, and that url is the base address of the API.',
  422: "Choose a shorter period or fewer services, or raise the store's limit on a query.",
  429: 'Try again later, or raise the rate limit of this credential.',
};

/** Each store has its own name for the message of an error. */
function reasonIn(body: string): string {
  if (/^\s*</.test(body)) return /<title>([^<]*)/i.exec(body)?.[1] ?? '';
  const [, quoted] = /"(?:reason|message|msg|error)"\s*:\s*"((?:[^"\\]|\\.)+)"/.exec(body) ?? [];
  return quoted?.replaceAll(/\\[nt]/g, ' ').replaceAll(/\\(["\\/])/g, '$1') ?? body;
}

function networkError(error: unknown): StoreError {
  const { code = '', message = '' } = ((error as Error).cause ?? error) as Partial<NodeJS.ErrnoException>;
  if (/CERT|SIGNATURE|_SSL_|_TLS_|OSSL/.test(code))
    return new StoreError(
      `TLS failed (${code})`,
      "Check the scheme and the host in url, and give the server's CA in ca.",
    );
  // A server may close an idle connection just as it is used again, which is retried like a gateway's error.
  if (/^(?:ECONNRESET|EPIPE|UND_ERR_SOCKET)$/.test(code))
    return new StoreError('the store closed the connection', 'Check the scheme in url, and any proxy in between.', 502);
  return new StoreError(`no connection (${code || message.slice(0, 60)})`, 'Check url, and any VPN or port forward.');
}
