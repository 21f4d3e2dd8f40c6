/**
 * Locks with fencing tokens, for servers. A client tries to acquire one of a few locks, and releases it with its next
 * request. Each attempt has its own owner id, so reentrant locks behave like any other.
 */

import type { Value } from '../../histories/history.ts';
import { checkLocks } from '../checks/locks.ts';
import type { Request } from './request.ts';
import { plainRequest } from './request.ts';
import type { Workload } from './workload.ts';

const KEYS = 3;

export const lock: Workload = {
  name: 'lock',
  runsOn: ['servers'],
  options: ['keys'],
  check: { violations: checkLocks },
  clientValues: { acquire: 'the fencing token, as an integer or, above 2^53, a string of digits' },
  activity: 'acquire and release locks',
  property: 'mutual exclusion with increasing fencing tokens',
  example: { type: 'acquire', key: 0, value: 1 },
  isWrite: ({ f }) => f === 'acquire',
  create: ({ rng, keys = KEYS }) => {
    let owners = 0;
    /** The pending releases of each client. A late response can give a client a second lock. */
    const releases = new Map<number, Request[]>();
    const acquire = (client: number, key: number, owner: number): Request => ({
      f: 'acquire',
      key,
      input: owner,
      body: { type: 'acquire', key, value: owner },
      outputOf: ({ value }) => {
        const release = { ...plainRequest('release', owner, { type: 'release', key, value: owner }), key };
        releases.set(client, [...(releases.get(client) ?? []), release]);
        return tokenOf(value);
      },
    });
    return {
      next: (client) => releases.get(client)?.shift() ?? acquire(client, rng.nextInt(keys), ++owners),
      requestFor: () => undefined,
    };
  },
};

/** A token above 2^53 must be a string, because a JSON number of that size is rounded. */
function tokenOf(value: Value | undefined): Value | undefined {
  if (typeof value === 'string') return /^-?\d{1,40}$/.test(value) ? value : undefined;
  return Number.isSafeInteger(value) ? value : undefined;
}
