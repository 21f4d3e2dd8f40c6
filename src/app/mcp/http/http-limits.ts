/**
 * The limits of the HTTP server. When one is reached, the answer and the log give its value.
 *
 * They bound memory: bodies in flight take at most `bodiesInFlightBytesMax`, and connections and streams are counted.
 * They bound time: headers, bodies and idle sockets have deadlines, so a client that sends slowly occupies a socket for a
 * while but never a call slot, and one that does not read its answers only those of its own share. The executor limits
 * the calls themselves.
 */

export interface HttpLimits {
  /** Largest request body. Generous, because solutions to review are sent inline. */
  readonly bodyBytesMax: number;
  /** Bytes of all request bodies that are being read or answered. */
  readonly bodiesInFlightBytesMax: number;
  /** Deepest nesting of arrays and objects in a body. Below the 4,000 levels that recursion in JSON.stringify bears. */
  readonly bodyDepthMax: number;
  /**
   * Requests that run or wait at the same time, over all clients. A batch counts once; the executor bounds what is in
   * it.
   */
  readonly callsMax: number;
  /** Of one address, or one session of it. */
  readonly callsPerClientMax: number;
  /** Open `subscriptions/listen` streams; they are idle nearly always and do not count as calls. */
  readonly streamsMax: number;
  readonly connectionsMax: number;
  /** Requests that one address may send at once after a pause. */
  readonly burstRequests: number;
  /** Requests per second that one address may keep up. */
  readonly requestsPerSecond: number;
  /** Addresses whose rate is remembered. */
  readonly clientsTrackedMax: number;
  /** From the connection to the end of the headers. */
  readonly headersTimeoutMs: number;
  /** From the first byte to the end of the body. */
  readonly requestTimeoutMs: number;
  /** A socket without traffic in either direction; longer than any call may take. */
  readonly idleTimeoutMs: number;
  /** An idle connection between two requests. */
  readonly keepAliveTimeoutMs: number;
  /** How long running calls may still take once the server drains: by default as long as any call may. */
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
