/**
 * What several nodes log at about the same moment: the same said of the same node, both ends of one link, the first
 * sight of a term, a view with as many members.
 *
 * Something that is said again and again counts when it begins. What is said too often to tell one time from another
 * is left out.
 */
import type { EventType, LogEvent } from '../event.ts';
import { SAID_AGAIN_MS } from '../thresholds.ts';

export interface NodeEvent {
  readonly node: number;
  readonly event: LogEvent;
  readonly atMs: number;
  /** Number of the node that the event is about, where it says. */
  readonly about: number | undefined;
}

/** For each thing that was logged, when each node did, by its own clock. */
type SharedMoments = ReadonlyMap<string, ReadonlyMap<number, readonly number[]>>;

const TIMES_MAX = 6;

export function findSharedMoments(events: readonly NodeEvent[]): SharedMoments {
  const all = new Map<string, Map<number, Beginnings>>();
  for (const { node, atMs, names } of [...events.map(named), ...newTerms(events)]) {
    for (const name of names) {
      const byNode = all.get(name) ?? new Map<number, Beginnings>();
      if (byNode.size === 0) all.set(name, byNode);
      const known = byNode.get(node);
      if (known === undefined) byNode.set(node, { times: [atMs], lastMs: atMs });
      else add(known, atMs);
    }
  }
  const shared = [...all].filter(([, byNode]) => byNode.size > 1);
  return new Map(
    shared.map(([name, byNode]) => [
      name,
      new Map([...byNode].flatMap(([node, { times }]) => (times.length > TIMES_MAX ? [] : [[node, times]]))),
    ]),
  );
}

interface Moment {
  readonly node: number;
  readonly atMs: number;
  readonly names: readonly string[];
}

interface Beginnings {
  readonly times: number[];
  lastMs: number;
}

function add(known: Beginnings, atMs: number): void {
  if (Math.abs(atMs - known.lastMs) > SAID_AGAIN_MS) known.times.push(atMs);
  known.lastMs = atMs;
}

/** What one node says long before or after another, or of itself alone. */
const PRIVATE: ReadonlySet<EventType> = new Set<EventType>([
  'process_started',
  'slow_disk',
  'slow_apply',
  'process_pause',
  'heartbeat_late',
  'request_failed',
  'overload',
  'clock_skew',
  'clock_jump',
]);
/**
 * What is tried or looked up now and then, so that the time says when somebody tried or looked; and what a node went
 * through alone.
 */
const POLLED: ReadonlySet<string | undefined> = new Set([
  'fail',
  'lock_held',
  'lock_owner',
  'looked_up',
  'ok',
  'own_state',
  'replication_connecting',
]);
/** What is true of the whole cluster, whoever says it. */
const OF_CLUSTER: ReadonlySet<EventType> = new Set<EventType>([
  'view_change',
  'quorum_lost',
  'quorum_regained',
  'no_leader',
  'leader_lost',
  'replica_disconnected',
]);
/** One stands for election, and the others hear of a new term. */
const OF_ELECTION: ReadonlySet<EventType> = new Set<EventType>(['election_started', 'term_advanced']);
/** Both ends of a link notice at once that it is there; that it broke each notices in its own time. */
const OF_LINK: ReadonlySet<EventType> = new Set<EventType>([
  'member_joined',
  'member_recovered',
  'replica_connected',
  'resync',
]);

function named({ node, event, about, atMs }: NodeEvent): Moment {
  const { type, system, details } = event;
  const { group = '', kind = '', have = '' } = details;
  if (PRIVATE.has(type) || POLLED.has(kind)) return { node, atMs, names: [] };
  const ofNode = `${type} ${system} ${group} of ${about ?? node}`;
  const names = kind === '' ? [ofNode] : [ofNode, `${kind} ${ofNode}`];
  if (about !== undefined && about !== node) {
    if (OF_LINK.has(type)) names.push(`link ${system} of ${Math.min(node, about)} and ${Math.max(node, about)}`);
  } else if (OF_CLUSTER.has(type)) names.push(`${type} ${system} ${group} ${kind} ${have}`);
  else if (OF_ELECTION.has(type)) names.push(`election ${system} ${group}`);
  return { node, atMs, names };
}

/**
 * When each node first spoke of a term. Nodes that stood for election in one term may have done so apart from each
 * other, and at different times.
 */
function newTerms(events: readonly NodeEvent[]): readonly Moment[] {
  const seen = new Set<string>();
  const candidates = new Map<string, number>();
  const moments = events.flatMap(({ node, atMs, event: { type, system, details } }) => {
    const term = `term ${system} ${details.group ?? ''} ${details.term}`;
    if (details.term === undefined || seen.has(`${node} ${term}`)) return [];
    seen.add(`${node} ${term}`);
    if (type === 'election_started') candidates.set(term, (candidates.get(term) ?? 0) + 1);
    return [{ node, atMs, names: [term] }];
  });
  return moments.filter(({ names: [term = ''] }) => (candidates.get(term) ?? 0) < 2);
}
