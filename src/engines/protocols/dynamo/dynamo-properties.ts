/**
 * Properties of Dynamo, which depend on its settings: durability of acknowledged writes, convergence of replicas, and
 * freshness of quorum reads.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type {
  AlwaysProperty,
  ClusterView,
  EventuallyProperty,
  Monitor,
  Property,
  ViolationMessage,
} from '../property.ts';
import { checkedOnChanges, firstViolation } from '../property.ts';
import { type Clock, joinClocks, NO_CLOCK } from '../vector-clock.ts';
import { type DynamoConfig, type DynamoState, isReplica, nodeAt, type Session } from './dynamo-state.ts';
import type { Siblings, Version } from './versions.ts';
import {
  areSameVersions,
  clockOf,
  compareStamps,
  contextOf,
  describeSiblings,
  mergeSiblings,
  NO_SIBLINGS,
} from './versions.ts';

const SOURCE = 'decandia2007';

export function dynamoProperties(config: DynamoConfig): readonly Property<DynamoState>[] {
  const { replicas, readQuorum, writeQuorum, isSloppy, versioning, antiEntropyMs, gcGraceMs } = config;
  const quorumsIntersect = !isSloppy && readQuorum + writeQuorum > replicas && gcGraceMs === 0;
  return [
    siblingsAreConcurrent(versioning),
    deletedStaysDeleted(versioning),
    ...(quorumsIntersect ? [quorumReads(versioning)] : []),
    ...(config.claimsMonotonicReads ? [monotonicReads(versioning)] : []),
    ...(versioning === 'vector_clock' && antiEntropyMs > 0 && gcGraceMs === 0 ? [noDroppedWrites] : []),
    ...(antiEntropyMs > 0 ? [replicasConverge] : []),
    ...(isSloppy ? [hintsHandedOver] : []),
    operationsEnd,
    {
      kind: 'sometimes',
      name: 'a value is read',
      statement: 'A read returns a written value.',
      reached: ({ states }) =>
        states.some(({ sessions }) =>
          sessions.some((each) => each.isRead && each.phase === 'done' && each.siblings.length > 0),
        ),
    },
  ];
}

function siblingsAreConcurrent(versioning: DynamoConfig['versioning']): Property<DynamoState> {
  const checkSiblings = (node: NodeIndex, key: number, siblings: Siblings): ViolationMessage =>
    siblings.length < 2 || mergeSiblings(versioning, NO_SIBLINGS, siblings).length === siblings.length
      ? undefined
      : `n${node + 1} holds key ${key} as ${describeSiblings(siblings)}, but one of these versions supersedes another`;
  return {
    kind: 'always',
    name: 'siblings are concurrent',
    statement: 'No version on a replica supersedes another version on the same replica.',
    source: SOURCE,
    ...checkedOnChanges(
      () => (node, before, after) =>
        forChangedKeys(before, after, (key, siblings) => checkSiblings(node, key, siblings)),
    ),
  };
}

/** Runs `check` on each key whose versions differ between the two states. */
function forChangedKeys(
  before: DynamoState | undefined,
  { store }: DynamoState,
  check: (key: number, siblings: Siblings, previous: Siblings) => ViolationMessage,
): ViolationMessage {
  if (store === before?.store) return undefined;
  return firstViolation(store.entries(), ([key, siblings]) => {
    const previous = before?.store[key] ?? NO_SIBLINGS;
    return siblings === previous ? undefined : check(key, siblings, previous);
  });
}

function deletedStaysDeleted(versioning: DynamoConfig['versioning']): AlwaysProperty<DynamoState> {
  return {
    kind: 'always',
    name: 'a deleted key stays deleted',
    statement: 'A version that a replica has deleted never reappears on that replica.',
    source: SOURCE,
    // Without history, only the tombstones in the previous state are available.
    step: (node, before, after) =>
      forChangedKeys(before, after, (key, siblings, previous) =>
        checkResurrection(node, key, siblings, previous.reduce(withDeletion, NOTHING_DELETED), versioning),
      ),
    monitor: () => deletionMonitor(versioning),
  };
}

/**
 * The versions of a key that a node has deleted: those covered by `clock`, or those with a timestamp before `latest`.
 */
interface DeletedVersions {
  readonly clock: Clock;
  readonly latest: Version | undefined;
}

function deletionMonitor(versioning: DynamoConfig['versioning']): Monitor<DynamoState> {
  const byNode: DeletedVersions[][] = [];
  return {
    changed: (node, before, after) => {
      const byKey = before === undefined ? [] : (byNode[node] ?? []);
      byNode[node] = byKey;
      return forChangedKeys(before, after, (key, siblings) => {
        const deleted = byKey[key] ?? NOTHING_DELETED;
        byKey[key] = siblings.reduce(withDeletion, deleted);
        return checkResurrection(node, key, siblings, deleted, versioning);
      });
    },
  };
}

const NOTHING_DELETED: DeletedVersions = { clock: NO_CLOCK, latest: undefined };

function checkResurrection(
  node: NodeIndex,
  key: number,
  siblings: Siblings,
  deleted: DeletedVersions,
  versioning: DynamoConfig['versioning'],
): ViolationMessage {
  const resurrected = siblings.find((version) => version.value !== null && isDeleted(version, deleted, versioning));
  return (
    resurrected &&
    `n${node + 1} deleted key ${key} and holds the deleted version ${describeSiblings([resurrected])} again`
  );
}

function isDeleted(
  version: Version,
  { clock, latest }: DeletedVersions,
  versioning: DynamoConfig['versioning'],
): boolean {
  if (versioning === 'vector_clock') return (clock[version.client] ?? 0) >= version.number;
  return latest !== undefined && compareStamps(version, latest) < 0;
}

function withDeletion(deleted: DeletedVersions, version: Version): DeletedVersions {
  if (version.value !== null) return deleted;
  const { client, number, context } = version;
  const isLatest = deleted.latest === undefined || compareStamps(version, deleted.latest) > 0;
  return {
    clock: joinClocks(joinClocks(deleted.clock, context), clockOf(client, number)),
    latest: isLatest ? version : deleted.latest,
  };
}

function quorumReads(versioning: DynamoConfig['versioning']): AlwaysProperty<DynamoState> {
  return {
    kind: 'always',
    name: 'quorum reads see acknowledged writes',
    statement: 'A read that begins after a write was acknowledged returns that write or a version that supersedes it.',
    source: SOURCE,
    monitor: () => readMonitor(versioning, false),
  };
}

function monotonicReads(versioning: DynamoConfig['versioning']): AlwaysProperty<DynamoState> {
  return {
    kind: 'always',
    name: 'monotonic reads',
    statement: 'A read returns every version that an earlier completed read returned, or a version that supersedes it.',
    source: SOURCE,
    monitor: () => readMonitor(versioning, true),
  };
}

/** The oldest versions of a key that a read starting now may return. */
interface Floor {
  readonly clock: Clock;
  readonly siblings: Siblings;
}

interface TrackedRequest {
  readonly number: number;
  readonly floor: Floor;
  isDone: boolean;
}

function readMonitor(versioning: DynamoConfig['versioning'], countsReads: boolean): Monitor<DynamoState> {
  const floors: Floor[] = [];
  const byNode: TrackedRequest[][] = [];
  const floorOf = (key: number): Floor => floors[key] ?? { clock: NO_CLOCK, siblings: NO_SIBLINGS };

  const track = (node: NodeIndex, session: Session): ViolationMessage => {
    const byClient = byNode[node] ?? [];
    byNode[node] = byClient;
    let tracked = byClient[session.client];
    if (tracked?.number !== session.number) {
      tracked = { number: session.number, floor: floorOf(session.key), isDone: false };
      byClient[session.client] = tracked;
    }
    if (session.phase !== 'done' || tracked.isDone) return undefined;
    tracked.isDone = true;
    const violation = session.isRead ? checkFloor(node, session, tracked.floor, versioning) : undefined;
    if (!session.isRead || countsReads) {
      const { clock, siblings } = floorOf(session.key);
      floors[session.key] = {
        clock: joinClocks(
          clock,
          session.isRead ? contextOf(session.siblings) : clockOf(session.client, session.number),
        ),
        siblings: mergeSiblings(versioning, siblings, session.siblings),
      };
    }
    return violation;
  };

  return {
    changed: (node, before, { sessions }) => {
      if (before === undefined) byNode[node] = [];
      if (sessions === before?.sessions) return undefined;
      for (const session of sessions) {
        const violation = before?.sessions.includes(session) === true ? undefined : track(node, session);
        if (violation !== undefined) return violation;
      }
      return undefined;
    },
  };
}

function checkFloor(
  node: NodeIndex,
  session: Session,
  floor: Floor,
  versioning: DynamoConfig['versioning'],
): ViolationMessage {
  const { client, key, siblings } = session;
  const observed = contextOf(siblings);
  const isFresh =
    versioning === 'vector_clock'
      ? joinClocks(observed, floor.clock) === observed
      : mergeSiblings(versioning, siblings, floor.siblings) === siblings;
  if (isFresh) return undefined;
  return `n${node + 1} returned ${describeSiblings(siblings)} for key ${key} to client ${client}, but ${describeSiblings(floor.siblings)} was visible before the read began`;
}

/** On every replica, each acknowledged write is a sibling or is in the causal context of one. */
const noDroppedWrites: EventuallyProperty<DynamoState> = {
  kind: 'eventually',
  name: 'no acknowledged write is silently dropped',
  statement: 'Every acknowledged write is a sibling, or is in the causal context of a version that superseded it.',
  source: SOURCE,
  holds: (view) => {
    const observed = view.states.map(({ store }) => store.map(contextOf));
    for (const { request, response } of view.answered) {
      const { client, number, command } = request;
      if (response.status !== 'ok' || command.kind === 'read') continue;
      const key = command.key ?? 0;
      for (const node of replicasOf(view, key))
        if ((observed[node]?.[key]?.[client] ?? 0) < number)
          return `n${node + 1} has no record of request ${number} of client ${client}, which wrote ${command.value ?? 'a tombstone'} to key ${key}`;
    }
    return undefined;
  },
};

const replicasConverge: EventuallyProperty<DynamoState> = {
  kind: 'eventually',
  name: 'replicas converge',
  statement: 'All replicas of a key hold the same versions.',
  source: SOURCE,
  holds: (view) => {
    const keys = Math.max(0, ...view.states.map(({ store }) => store.length));
    for (let key = 0; key < keys; key++) {
      const [first = 0, ...others] = replicasOf(view, key);
      const expected = comparableVersions(view.states[first], key);
      for (const node of others) {
        const other = comparableVersions(view.states[node], key);
        if (!areSameVersions(expected, other))
          return `key ${key} is ${describeSiblings(expected)} on n${first + 1} but ${describeSiblings(other)} on n${node + 1}`;
      }
    }
    return undefined;
  },
};

/** Ignores tombstones if garbage collection is on, because each replica collects them at a different time. */
function comparableVersions(state: DynamoState | undefined, key: number): Siblings {
  const held = state?.store[key] ?? NO_SIBLINGS;
  return state?.config.gcGraceMs === 0 ? held : held.filter(({ value }) => value !== null);
}

const hintsHandedOver: EventuallyProperty<DynamoState> = {
  kind: 'eventually',
  name: 'hints are handed over',
  statement: 'No node still stores a hint.',
  source: SOURCE,
  holds: ({ states, up }) => {
    for (const { self, hints } of states) {
      const hint = hints.find(({ node }) => up[node] === true);
      if (hint !== undefined && up[self] === true)
        return `n${self + 1} still has a hint with key ${hint.key} for n${hint.node + 1}`;
    }
    return undefined;
  },
};

const operationsEnd: EventuallyProperty<DynamoState> = {
  kind: 'eventually',
  name: 'operations end',
  statement: 'No coordinator is still waiting for a quorum.',
  holds: ({ states, up }) => {
    for (const { self, sessions } of states) {
      const open = sessions.find(({ phase }) => phase !== 'done');
      if (open !== undefined && up[self] === true)
        return `n${self + 1} has not completed request ${open.number} of client ${open.client}: ${open.heard.length} replies received`;
    }
    return undefined;
  },
};

/** The running replicas of the key, in preference list order. */
function replicasOf({ states, up }: ClusterView<DynamoState>, key: number): NodeIndex[] {
  const config = states[0]?.config;
  if (config === undefined) return [];
  const ringOrder = Array.from({ length: config.nodes }, (_, position) => nodeAt(config, key, position));
  return ringOrder.filter((node) => isReplica(config, key, node) && up[node] === true);
}
