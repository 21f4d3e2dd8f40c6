/**
 * Per-address rate limiting with token buckets (Turner 1986, "leaky bucket as a meter").
 *
 * A bucket holds up to `burst` tokens and refills at `perSecond`; each request takes one token. At most `clientsMax`
 * buckets are kept: full buckets are evicted first, which loses no information, then the least recently used. The key
 * is the socket address, because headers such as X-Forwarded-For can be forged. Behind a proxy, all clients therefore
 * share one bucket, and the proxy must do the rate limiting.
 */

export interface RateLimiter {
  /** 0 if the request may proceed, otherwise the milliseconds until the next one may. */
  take(address: string, nowMs: number): number;
}

interface Bucket {
  tokens: number;
  seenMs: number;
}

export function createRateLimiter(burst: number, perSecond: number, clientsMax: number): RateLimiter {
  const buckets = new Map<string, Bucket>();
  const tokensAt = ({ tokens, seenMs }: Bucket, nowMs: number): number =>
    Math.min(burst, tokens + ((nowMs - seenMs) / 1000) * perSecond);

  function take(address: string, nowMs: number): number {
    const existing = buckets.get(address);
    const tokens = existing === undefined ? burst : tokensAt(existing, nowMs);
    const allowed = tokens >= 1;
    // Delete and reinsert to keep the map in LRU order.
    buckets.delete(address);
    buckets.set(address, { tokens: allowed ? tokens - 1 : tokens, seenMs: nowMs });
    if (buckets.size > clientsMax) evict(nowMs);
    return allowed ? 0 : Math.ceil(((1 - tokens) / perSecond) * 1000);
  }

  function evict(nowMs: number): void {
    for (const [address, bucket] of buckets) if (tokensAt(bucket, nowMs) >= burst) buckets.delete(address);
    for (const address of buckets.keys()) {
      if (buckets.size <= clientsMax) return;
      buckets.delete(address);
    }
  }

  return { take };
}
