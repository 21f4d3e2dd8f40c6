/**
 * Locks with fencing tokens. A client tries to acquire one of a few locks, and releases it later.
 * Each attempt has its own owner id, so reentrant locks behave like any other.
 */

import type { Value } from '../../histories/history.ts';
import { conclusionFindings } from '../checks/conclusion.ts';
import { checkLocks, LEASE_MIN_MS } from '../checks/locks.ts';
import type { Body } from '../message.ts';
import { builtInSessions } from './built-in-sessions.ts';
import type { Request, RequestSource, WorkloadOptions } from './request.ts';
import { plainRequest } from './request.ts';
import type { Instructions } from './script.ts';
import type { Workload } from './workload.ts';

const KEYS = 3;
const SLOW_HOLDER_SHARE = 0.1;
/** Above the numbers of the sessions. */
const FINAL_OWNER = 1_000_000_000;

export const lock: Workload = {
  name: 'lock',
  runsOn: ['nodes', 'servers'],
  options: ['keys'],
  check: { violations: (run) => [...checkLocks(run), ...conclusionFindings(run)] },
  clientValues: { acquire: 'the fencing token, as an integer or, above 2^53, a string of digits' },
  activity: 'acquire and release locks',
  property: 'mutual exclusion with increasing fencing tokens',
  example: { type: 'acquire', key: 0, value: 1 },
  isWrite: ({ f }) => f === 'acquire',
  create: (options) => (options.forServers === true ? clientLocks(options) : sessionLocks(options)),
};

/** A client releases a lock with its next request, because a server may tie the lock to that client's connection. */
function clientLocks({ rng, keys = KEYS }: WorkloadOptions): RequestSource {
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
}

function sessionLocks(options: WorkloadOptions): RequestSource {
  const { keys = KEYS } = options;
  const fields = ['key', 'value'];
  const outputOf = ({ value }: Body): Value | undefined => {
    const token = tokenOf(value);
    return token === undefined ? undefined : { value: token };
  };
  return builtInSessions(
    {
      requests: { acquire: { fields, outputOf }, release: { fields } },
      *session({ id, random, sleep }): Instructions {
        const key = random.int(0, keys - 1);
        yield { type: 'acquire', key, value: id };
        // Some holders outlast their lease, and then release a lock that has another owner.
        if (random.chance(SLOW_HOLDER_SHARE)) yield sleep(random.int(0, 2 * LEASE_MIN_MS));
        yield { type: 'release', key, value: id };
      },
      *final(): Instructions {
        for (let key = 0; key < keys; key++) yield { type: 'acquire', key, value: FINAL_OWNER + key };
      },
    },
    options,
  );
}

/** A token above 2^53 must be a string, because a JSON number of that size is rounded. */
function tokenOf(value: Value | undefined): Value | undefined {
  if (typeof value === 'string') return /^-?\d{1,40}$/.test(value) ? value : undefined;
  return Number.isSafeInteger(value) ? value : undefined;
}
