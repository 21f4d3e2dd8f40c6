/**
 * Properties of a lock, checked at the resource that it protects.
 *
 * Lock holders are ordered by their tokens if fencing is on, and otherwise by acquisition order. `at most one holder`
 * is claimed only without fencing, where safety depends on it. It assumes no clock jumps, no process pauses and fast
 * messages.
 */
import type {
  AlwaysProperty,
  ClusterView,
  CompletedRequest,
  Monitor,
  Property,
  ViolationMessage,
} from '../property.ts';
import { checkedOnResponses } from '../property.ts';
import type { Lease, LeaseLockConfig, LeaseLockState, Resource, Worker } from './lease-lock-state.ts';
import { assumesLockHeld, describeLease, isSameLease, tokenOf } from './lease-lock-state.ts';

const SOURCE = 'kleppmann2016';

export function leaseLockProperties(config: LeaseLockConfig): readonly Property<LeaseLockState>[] {
  return [
    mutualExclusion(config),
    ...(config.isFenced ? [tokensGrow(config)] : [atMostOneHolder]),
    {
      kind: 'always',
      name: 'acknowledged writes took effect',
      statement: 'Every acknowledged write was accepted by the resource.',
      ...checkedOnResponses(() => (completed, view) => checkAccepted(completed, resourceOf(view, config))),
    },
    {
      kind: 'sometimes',
      name: 'a write is accepted',
      statement: 'A worker gets the lock and writes.',
      reached: (view) => (resourceOf(view, config)?.last ?? null) !== null,
    },
    {
      kind: 'eventually',
      name: 'jobs end',
      statement: 'No worker has pending jobs.',
      holds: ({ states, up }) => {
        const busy = states.find(
          (state) => state.role === 'worker' && state.jobs.length > 0 && up[state.self] === true,
        );
        return busy?.role === 'worker'
          ? `w${busy.self - config.lockNodes} still has pending jobs (${busy.jobs.length})`
          : undefined;
      },
    },
  ];
}

/** Relies on the resource keeping each client's latest request forever. */
function checkAccepted(
  { request: { client, number }, response }: CompletedRequest,
  resource: Resource | undefined,
): ViolationMessage {
  const isDone = resource?.done.some((each) => each.client === client && each.number >= number) === true;
  return isDone || response.status !== 'ok'
    ? undefined
    : `request ${number} of client ${client} was acknowledged, but the resource has not accepted it`;
}

function mutualExclusion(config: LeaseLockConfig): AlwaysProperty<LeaseLockState> {
  return {
    kind: 'always',
    name: 'mutual exclusion at the resource',
    statement: 'The resource never accepts a write from an older lock holder after a write from a newer one.',
    source: SOURCE,
    step: (_, before, after) => checkWriteOrder(config, before, after),
    monitor: () => exclusionMonitor(config),
  };
}

/**
 * Without tokens, two states do not show which worker acquired the lock first, so this check compares only leases of
 * the same worker. The monitor covers the rest.
 */
function checkWriteOrder(config: LeaseLockConfig, before: LeaseLockState, after: LeaseLockState): ViolationMessage {
  if (before.role !== 'resource' || after.role !== 'resource') return undefined;
  const previous = before.last;
  const current = after.last;
  if (previous === null || current === null || previous === current) return undefined;
  const isOlder = config.isFenced ? current.token < previous.token : isOlderAttempt(current.lease, previous.lease);
  return isOlder
    ? `the resource accepts ${current.value} from ${describeLease(current.lease, config)} after a write from ${describeLease(previous.lease, config)}, which acquired the lock later`
    : undefined;
}

function isOlderAttempt(a: Lease, b: Lease): boolean {
  if (a.worker !== b.worker) return false;
  return a.incarnation < b.incarnation || (a.incarnation === b.incarnation && a.attempt < b.attempt);
}

interface RankedLease {
  readonly lease: Lease;
  readonly rank: number;
}

/** Ranks leases as they are acquired, and checks the order of the writes that the resource accepts. */
function exclusionMonitor(config: LeaseLockConfig): Monitor<LeaseLockState> {
  const holders: RankedLease[] = [];
  let newest: RankedLease | undefined;
  return {
    changed: (_, before, after) => {
      if (after.role === 'worker') {
        const hasAcquired = assumesLockHeld(after) && (before?.role !== 'worker' || !assumesLockHeld(before));
        if (hasAcquired && after.lease !== null)
          holders.push({ lease: after.lease, rank: config.isFenced ? tokenOf(after) : holders.length });
        return undefined;
      }
      if (after.role !== 'resource' || before?.role !== 'resource' || after.last === before.last) return undefined;
      const { last } = after;
      const holder = last === null ? undefined : holders.findLast(({ lease }) => isSameLease(lease, last.lease));
      if (last === null || holder === undefined) return undefined;
      if (newest !== undefined && holder.rank < newest.rank)
        return `the resource accepts ${last.value} from ${describeLease(last.lease, config)} after a write from ${describeLease(newest.lease, config)}, which acquired the lock later`;
      newest = holder;
      return undefined;
    },
  };
}

function tokensGrow(config: LeaseLockConfig): AlwaysProperty<LeaseLockState> {
  return {
    kind: 'always',
    name: 'tokens grow',
    statement: 'A lease requested after a write was accepted has a larger token than that write.',
    source: SOURCE,
    monitor: () => {
      const floors: number[] = [];
      return {
        changed: (node, before, after, view) => {
          if (after.role !== 'worker') return undefined;
          const isNew =
            after.lease !== null && !isSameLease(after.lease, before?.role === 'worker' ? before.lease : null);
          if (isNew) floors[node] = resourceOf(view, config)?.token ?? 0;
          return assumesLockHeld(after) ? checkTokenAbove(after, floors[node] ?? 0) : undefined;
        },
      };
    },
  };
}

function checkTokenAbove(worker: Worker, floor: number): ViolationMessage {
  if (floor === 0 || tokenOf(worker) > floor || worker.lease === null) return undefined;
  return `${describeLease(worker.lease, worker.config)} has token ${tokenOf(worker)}, but token ${floor} was accepted before the lease was requested`;
}

const atMostOneHolder: AlwaysProperty<LeaseLockState> = {
  kind: 'always',
  name: 'at most one holder',
  statement: 'At most one worker believes that it holds the lock.',
  source: SOURCE,
  holds: ({ states, up }) => {
    const holders = states.filter(
      (state): state is Worker => state.role === 'worker' && assumesLockHeld(state) && up[state.self] === true,
    );
    const [first, second] = holders.map(({ lease, config }) =>
      lease === null ? 'no worker' : describeLease(lease, config),
    );
    return second === undefined ? undefined : `${first} and ${second} both believe that they hold the lock`;
  },
};

function resourceOf({ states }: ClusterView<LeaseLockState>, { lockNodes }: LeaseLockConfig): Resource | undefined {
  const state = states[lockNodes];
  return state?.role === 'resource' ? state : undefined;
}
