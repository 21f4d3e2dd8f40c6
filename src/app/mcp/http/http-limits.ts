/**
 * HTTP server limits. When a limit is reached, the response and the log report its value.
 *
 * Memory is bounded: bodies in flight use at most `bodiesInFlightBytesMax`, and connections and streams are counted.
 * Time is bounded: headers, bodies and idle sockets have timeouts. A slow sender therefore holds a socket for a while
 * but never a call slot, and a client that does not read its responses holds only its own share of the slots. The
 * executor limits the calls themselves.
 */

export interface HttpLimits {
  /** Largest request body. Generous, because solutions to review are sent inline. */
  readonly bodyBytesMax: number;
  /** Total size of all request bodies that are being read or processed. */
  readonly bodiesInFlightBytesMax: number;
  /** Maximum nesting depth of a body. JSON.stringify overflows the stack at about 4,000 levels. */
  readonly bodyDepthMax: number;
  /** Maximum running or queued requests across all clients. A batch counts once; the executor limits its contents. */
  readonly callsMax: number;
  /** The same limit per client (an address, or one session from that address). */
  readonly callsPerClientMax: number;
  /** Open `subscriptions/listen` streams; they are idle nearly always and do not count as calls. */
  readonly streamsMax: number;
  readonly connectionsMax: number;
  /** Burst size per address. */
  readonly burstRequests: number;
  /** Sustained request rate per address. */
  readonly requestsPerSecond: number;
  /** Maximum number of addresses that the rate limiter tracks. */
  readonly clientsTrackedMax: number;
  /** Time from connecting to the end of the headers. */
  readonly headersTimeoutMs: number;
  /** Time from the first byte to the end of the body. */
  readonly requestTimeoutMs: number;
  /** Timeout for a socket with no traffic in either direction; longer than the call timeout. */
  readonly idleTimeoutMs: number;
  /** Timeout for an idle connection between requests. */
  readonly keepAliveTimeoutMs: number;
  /** Grace period for running calls during a drain; by default long enough for any call to finish. */
  readonly drainTimeoutMs: number;
}

const KIBIBYTE = 1024;
const MEBIBYTE = 1024 * KIBIBYTE;

export const HTTP_LIMITS: HttpLimits = {
  bodyBytesMax: 4 * MEBIBYTE,
  bodiesInFlightBytesMax: 64 * MEBIBYTE,
  bodyDepthMax: 3_500,
  callsMax: 256,
  callsPerClientMax: 32,
  streamsMax: 128,
  connectionsMax: 512,
  burstRequests: 300,
  requestsPerSecond: 50,
  clientsTrackedMax: 10_000,
  headersTimeoutMs: 10_000,
  requestTimeoutMs: 30_000,
  idleTimeoutMs: 120_000,
  keepAliveTimeoutMs: 5_000,
  drainTimeoutMs: 55_000,
};
