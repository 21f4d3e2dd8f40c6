/**
 * Properties of Zab (DSN 2011, section III). Integrity, total order and agreement define atomic broadcast. Primary
 * order and primary integrity make it suitable for primaries that broadcast state changes. A server delivers a
 * transaction when it executes it, and a leader broadcasts one when it appends it to its history. After a restart, a
 * server redelivers the transactions after its snapshot.
 */
import {
  type AlwaysProperty,
  type ClusterView,
  checkedOnChanges,
  checkedOnSteps,
  firstViolation,
  type Monitor,
  oneLeaderPerEpoch,
  type Property,
  type ViolationMessage,
} from '../property.ts';
import { describeTransaction, describeZxid } from './zab-describe.ts';
import { indexOfZxid, lastCounter, lastIndex, lastZxid, type Transaction, transactionAt } from './zab-history.ts';
import { isEstablished, type ZabState } from './zab-state.ts';

type View = ClusterView<ZabState>;
type ChangeHandler = NonNullable<Monitor<ZabState>['changed']>;

const SOURCE = 'junqueira2011';

export const zabProperties: readonly Property<ZabState>[] = [
  {
    kind: 'always',
    name: 'integrity',
    statement: 'A server delivers only transactions that some primary broadcast.',
    source: SOURCE,
    holds: checkIntegrity,
    monitor: integrityMonitor,
  },
  {
    kind: 'always',
    name: 'total order',
    statement:
      'If a server delivers t before u, every server that delivers u delivers t before it: each transaction has one predecessor.',
    source: SOURCE,
    ...checkedOnChanges(createTotalOrderCheck),
  },
  {
    kind: 'always',
    name: 'agreement',
    statement:
      'For any two servers, the transactions that one has delivered are a prefix of those that the other has delivered.',
    source: SOURCE,
    ...checkedOnChanges(createAgreementCheck, ({ delivered }) => delivered),
  },
  {
    kind: 'always',
    name: 'local primary order',
    statement: 'Transactions of one epoch are delivered in broadcast order, without gaps.',
    source: SOURCE,
    ...checkedOnDeliveries(checkLocalOrder),
  },
  {
    kind: 'always',
    name: 'global primary order',
    statement: 'A transaction of an earlier epoch is delivered before any of a later epoch.',
    source: SOURCE,
    ...checkedOnDeliveries(checkGlobalOrder),
  },
  {
    kind: 'always',
    name: 'primary integrity',
    statement:
      'A primary broadcasts only after delivering every transaction from earlier epochs that will ever be delivered.',
    source: SOURCE,
    holds: checkPrimaryIntegrity,
    monitor: primaryIntegrityMonitor,
  },
  {
    kind: 'always',
    name: 'what is delivered stays',
    statement: 'A server never truncates a transaction that it has delivered.',
    source: SOURCE,
    ...checkedOnChanges(() => (_, _before, after) => checkNotTruncated(after)),
  },
  {
    kind: 'always',
    name: 'one leader per epoch',
    statement: 'No two servers are established as leaders of the same epoch.',
    source: SOURCE,
    ...oneLeaderPerEpoch((state) => (isEstablished(state) ? state.currentEpoch : undefined)),
  },
  {
    kind: 'always',
    name: 'epochs only grow',
    statement: "A running server's accepted epoch and current epoch never decrease.",
    source: SOURCE,
    ...checkedOnSteps(checkMonotonic),
  },
  {
    kind: 'always',
    name: 'an epoch is accepted before it is current',
    statement: "A server's current epoch never exceeds its accepted epoch.",
    source: SOURCE,
    ...checkedOnChanges(() => (_, _before, after) => checkEpochAccepted(after)),
  },
  {
    kind: 'sometimes',
    name: 'a transaction is delivered',
    statement: 'Some server has delivered a transaction.',
    reached: ({ states }) => states.some(({ delivered }) => delivered > 0),
  },
  {
    kind: 'sometimes',
    name: 'a later epoch takes over a history',
    statement: 'Some leader of a later epoch is established with transactions from earlier epochs.',
    reached: ({ states }) =>
      states.some((state) => isEstablished(state) && state.currentEpoch > 1 && (state.leadership?.initial ?? 0) > 0),
  },
  {
    kind: 'eventually',
    name: 'servers agree',
    statement:
      'One leader is established, and all running servers follow it in its epoch and have delivered its whole history.',
    source: SOURCE,
    holds: checkConverged,
  },
];

const name = (node: number): string => `n${node + 1}`;

function isSame(a: Transaction, b: Transaction): boolean {
  return a === b || (a.epoch === b.epoch && a.counter === b.counter && a.client === b.client && a.number === b.number);
}

/** Checks one delivery. `previous` is the preceding transaction, or undefined if that is in the snapshot. */
type DeliveryCheck = (
  node: number,
  txn: Transaction,
  previous: Transaction | undefined,
  index: number,
) => ViolationMessage;

/** Checks the transactions delivered since `before` or, after a restart, all those after the snapshot. */
function checkNewDeliveries(before: ZabState | undefined, after: ZabState, check: DeliveryCheck): ViolationMessage {
  const from = Math.max(before?.delivered ?? 0, after.history.snapshot.index);
  for (let index = from + 1; index <= after.delivered; index++) {
    const txn = transactionAt(after.history, index);
    const violation = txn && check(after.self, txn, transactionAt(after.history, index - 1), index);
    if (violation !== undefined) return violation;
  }
  return undefined;
}

function checkAllDeliveries({ states }: Pick<View, 'states'>, check: DeliveryCheck): ViolationMessage {
  return firstViolation(states, (state) => checkNewDeliveries(undefined, state, check));
}

function checkedOnDeliveries(check: DeliveryCheck): Pick<AlwaysProperty<ZabState>, 'holds' | 'monitor'> {
  return checkedOnChanges(() => (_, before, after) => checkNewDeliveries(before, after, check));
}

function checkLocalOrder(node: number, txn: Transaction, previous: Transaction | undefined): ViolationMessage {
  if (previous === undefined) return undefined;
  const expected = previous.epoch === txn.epoch ? previous.counter + 1 : 1;
  return txn.counter === expected || previous.epoch > txn.epoch
    ? undefined
    : `${name(node)} has delivered ${describeZxid(txn)} right after ${describeZxid(previous)}`;
}

function checkGlobalOrder(node: number, txn: Transaction, previous: Transaction | undefined): ViolationMessage {
  return previous === undefined || previous.epoch <= txn.epoch
    ? undefined
    : `${name(node)} has delivered ${describeZxid(txn)} after ${describeZxid(previous)} of a later epoch`;
}

const keyOf = ({ epoch, counter }: Transaction): string => `${epoch},${counter}`;

function integrityMonitor(): Monitor<ZabState> {
  const broadcast = new Map<string, Transaction>();
  return {
    changed: (_, before, after) => {
      for (const txn of broadcastSince(before, after)) broadcast.set(keyOf(txn), txn);
      return checkNewDeliveries(before, after, (node, txn) => {
        const recorded = broadcast.get(keyOf(txn));
        if (recorded !== undefined && isSame(recorded, txn)) return undefined;
        return `${name(node)} has delivered ${describeTransaction(txn)}, but ${recorded === undefined ? 'no primary broadcast it' : `the primary broadcast ${describeTransaction(recorded)}`}`;
      });
    },
  };
}

/** An established leader's history contains every transaction broadcast in its epoch. */
function checkIntegrity({ states }: View): ViolationMessage {
  for (const { self, history, currentEpoch } of states.filter(isEstablished)) {
    const check: DeliveryCheck = (node, txn) => {
      if (txn.epoch !== currentEpoch) return undefined;
      const recorded = transactionAt(history, indexOfZxid(history, txn));
      return recorded === undefined || isSame(recorded, txn)
        ? undefined
        : `${name(node)} has delivered ${describeTransaction(txn)}, which ${name(self)} has not broadcast`;
    };
    const violation = checkAllDeliveries({ states }, check);
    if (violation !== undefined) return violation;
  }
  return undefined;
}

/** The transactions that an established leader appended in this step. */
function broadcastSince(before: ZabState | undefined, after: ZabState): readonly Transaction[] {
  if (before === undefined || !isEstablished(before) || !isEstablished(after)) return [];
  const fresh = lastIndex(after.history) - lastIndex(before.history);
  return fresh <= 0 ? [] : after.history.log.slice(-fresh);
}

function createTotalOrderCheck(): ChangeHandler {
  const predecessors = new Map<string, { readonly previous: Transaction; readonly node: number }>();
  return (_, earlier, after) =>
    checkNewDeliveries(earlier, after, (node, txn, previous) => {
      if (previous === undefined) return undefined;
      const recorded = predecessors.get(keyOf(txn)) ?? { previous, node };
      predecessors.set(keyOf(txn), recorded);
      return isSame(recorded.previous, previous)
        ? undefined
        : `${name(recorded.node)} has delivered ${describeTransaction(recorded.previous)} right before ${describeZxid(txn)}, but ${name(node)} has delivered ${describeTransaction(previous)}`;
    });
}

function createAgreementCheck(): ChangeHandler {
  const first: { readonly txn: Transaction; readonly node: number }[] = [];
  return (_, before, after) =>
    checkNewDeliveries(before, after, (node, txn, _previous, index) => {
      const recorded = first[index] ?? { txn, node };
      first[index] = recorded;
      return isSame(recorded.txn, txn)
        ? undefined
        : `${name(recorded.node)} has delivered ${describeTransaction(recorded.txn)} at index ${index}, but ${name(node)} has delivered ${describeTransaction(txn)}`;
    });
}

/**
 * Records how many transactions each primary had delivered at its first broadcast, and the transaction delivered at
 * each index.
 */
function primaryIntegrityMonitor(): Monitor<ZabState> {
  const delivered: Transaction[] = [];
  const primaries: { readonly epoch: number; readonly node: number; readonly deliveredCount: number }[] = [];
  return {
    changed: (_, before, after) => {
      const [broadcast] = broadcastSince(before, after);
      if (broadcast !== undefined && broadcast.counter === 1) {
        primaries.push({ epoch: broadcast.epoch, node: after.self, deliveredCount: after.delivered });
        const missed = delivered.find((txn, index) => index > after.delivered && txn.epoch < broadcast.epoch);
        if (missed !== undefined) return describeMissed(after.self, broadcast.epoch, missed);
      }
      return checkNewDeliveries(before, after, (_node, txn, _previous, index) => {
        delivered[index] ??= txn;
        const primary = primaries.find(({ epoch, deliveredCount }) => epoch > txn.epoch && index > deliveredCount);
        return primary === undefined ? undefined : describeMissed(primary.node, primary.epoch, txn);
      });
    },
  };
}

/**
 * A leader that has broadcast had delivered its initial history, which must include every delivery from earlier epochs.
 */
function checkPrimaryIntegrity({ states }: View): ViolationMessage {
  for (const { self, history, currentEpoch, leadership } of states.filter(isEstablished)) {
    if (leadership === null || lastCounter(history, currentEpoch) === 0) continue;
    const violation = checkAllDeliveries({ states }, (_node, txn, _previous, index) =>
      txn.epoch < currentEpoch && index > leadership.initial ? describeMissed(self, currentEpoch, txn) : undefined,
    );
    if (violation !== undefined) return violation;
  }
  return undefined;
}

function describeMissed(node: number, epoch: number, txn: Transaction): string {
  return `${name(node)} broadcast in epoch ${epoch} without having delivered ${describeTransaction(txn)}`;
}

function checkNotTruncated({ self, history, delivered }: ZabState): ViolationMessage {
  return lastIndex(history) >= delivered
    ? undefined
    : `${name(self)} has delivered ${delivered} transactions but its history ends with ${describeZxid(lastZxid(history))} at index ${lastIndex(history)}`;
}

function checkMonotonic(node: number, before: ZabState, after: ZabState): ViolationMessage {
  if (after.acceptedEpoch < before.acceptedEpoch)
    return `${name(node)} went from accepted epoch ${before.acceptedEpoch} back to ${after.acceptedEpoch}`;
  return after.currentEpoch < before.currentEpoch
    ? `${name(node)} was in epoch ${before.currentEpoch} and is now in ${after.currentEpoch}`
    : undefined;
}

function checkEpochAccepted({ self, currentEpoch, acceptedEpoch }: ZabState): ViolationMessage {
  return currentEpoch > acceptedEpoch
    ? `${name(self)} is in epoch ${currentEpoch} but has only accepted epoch ${acceptedEpoch}`
    : undefined;
}

function checkConverged({ states, up }: View): ViolationMessage {
  const running = states.filter(({ self }) => up[self] === true);
  const leader = running.find(isEstablished);
  if (leader === undefined) return 'no leader is established';
  const other = running.find(
    ({ phase, currentEpoch, leader: followed }) =>
      phase !== 'broadcast' || followed !== leader.self || currentEpoch !== leader.currentEpoch,
  );
  if (other !== undefined)
    return `${name(other.self)} is ${other.role} in phase ${other.phase} of epoch ${other.currentEpoch}, but ${name(leader.self)} leads epoch ${leader.currentEpoch}`;
  const last = lastIndex(leader.history);
  const behind = running.find(({ delivered }) => delivered < last);
  return behind === undefined
    ? undefined
    : `${name(behind.self)} has delivered ${behind.delivered} of the ${last} transactions of ${name(leader.self)}`;
}
