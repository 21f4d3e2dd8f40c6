/**
 * Versions of a value and the rules for merging them (DeCandia et al., SOSP 2007, section 4.4).
 *
 * With vector clocks, a version is identified by its request (client and number) and carries a context: the latest
 * request of each client that the writer had observed. A version is superseded by any version whose context covers it,
 * and by a later version from the same client. Any other two versions are siblings, and both are kept. Clock entries
 * are per client, as in Parker et al. (1983). The paper's per-coordinator entries let a write overwrite a concurrent
 * write through the same coordinator (Preguiça et al. 2012), and cannot detect retried requests. With last-writer-wins,
 * the latest timestamp wins regardless of context.
 *
 * Merging is commutative, associative and idempotent. A version inherits the contexts of the versions that it
 * supersedes, so executing a request twice with different contexts cannot resurrect anything. Merging is quadratic in
 * the number of siblings, which is small.
 */
import type { Milliseconds, NodeIndex } from '../../../kernel/units.ts';
import { type Clock, dominates, joinClocks, NO_CLOCK, withEntry } from '../vector-clock.ts';

type Versioning = 'vector_clock' | 'last_writer_wins';

export interface Version {
  readonly client: number;
  readonly number: number;
  /** Null is a tombstone: the key was deleted. */
  readonly value: number | null;
  /** For each client, the number of its latest request that the writer had observed. */
  readonly context: Clock;
  /**
   * The coordinator's timestamp, which orders versions under last-writer-wins. Ties are broken by coordinator, client
   * and number.
   */
  readonly stampMs: Milliseconds;
  readonly node: NodeIndex;
}

/** The concurrent versions of one key, sorted by client and number. */
export type Siblings = readonly Version[];

export const NO_SIBLINGS: Siblings = [];

/** Returns the versions in either list that are not superseded, or `mine` itself if `theirs` adds nothing. */
export function mergeSiblings(versioning: Versioning, mine: Siblings, theirs: Siblings): Siblings {
  if (mine === theirs || theirs.length === 0) return mine;
  let merged = mine;
  for (const version of theirs) {
    if (versioning === 'vector_clock') merged = withVersion(merged, version);
    else if (merged[0] === undefined || compareStamps(version, merged[0]) > 0) merged = [version];
  }
  return merged;
}

function withVersion(siblings: Siblings, version: Version): Siblings {
  if (siblings.includes(version)) return siblings;
  let duplicate: Version | undefined;
  for (const each of siblings) {
    const isDuplicate = isSameRequest(each, version);
    if ((isDuplicate || supersedes(each, version)) && dominates(each.context, version.context)) return siblings;
    if (isDuplicate) duplicate = each;
  }
  const joined = duplicate === undefined ? version : withContext(duplicate, version.context);
  return withoutSuperseded([...siblings.filter((each) => each !== duplicate), joined]);
}

/** Repeats until no version supersedes another, because an inherited context may cover more versions. */
function withoutSuperseded(siblings: Siblings): Siblings {
  for (const loser of siblings) {
    if (!siblings.some((each) => supersedes(each, loser))) continue;
    const rest = siblings.filter((each) => each !== loser);
    return withoutSuperseded(rest.map((each) => (supersedes(each, loser) ? withContext(each, loser.context) : each)));
  }
  return siblings.toSorted((a, b) => a.client - b.client || a.number - b.number);
}

function isSameRequest(a: Version, b: Version): boolean {
  return a.client === b.client && a.number === b.number;
}

/** Whether `later` supersedes `earlier`. A client has always observed its own writes. */
function supersedes(later: Version, earlier: Version): boolean {
  if (later.client === earlier.client) return later.number > earlier.number;
  return (later.context[earlier.client] ?? 0) >= earlier.number;
}

function withContext(version: Version, otherContext: Clock): Version {
  const context = joinClocks(version.context, otherContext);
  return context === version.context ? version : { ...version, context };
}

/** A total order on versions: by timestamp, then by coordinator, client and number. */
export function compareStamps(a: Version, b: Version): number {
  return a.stampMs - b.stampMs || a.node - b.node || a.client - b.client || a.number - b.number;
}

/** The clock that covers only the given client's requests up to `number`. */
export function clockOf(client: number, number: number): Clock {
  return withEntry(NO_CLOCK, client, number);
}

/** The join of the siblings and their contexts, which is the context of a client that has read them. */
export function contextOf(siblings: Siblings): Clock {
  const joined: number[] = [];
  for (const { client, number, context } of siblings) {
    while (joined.length < Math.max(client + 1, context.length)) joined.push(0);
    for (let index = 0; index < context.length; index++)
      joined[index] = Math.max(joined[index] ?? 0, context[index] ?? 0);
    joined[client] = Math.max(joined[client] ?? 0, number);
  }
  return joined;
}

/** Whether both lists have the same versions, ignoring contexts. */
export function areSameVersions(a: Siblings, b: Siblings): boolean {
  if (a === b) return true;
  if (a.length !== b.length) return false;
  return a.every((version, index) => {
    const duplicate = b[index];
    return duplicate !== undefined && isSameRequest(version, duplicate);
  });
}

/** Formats values with their request IDs, e.g. `3 (2/1), deleted (4/7)`. */
export function describeSiblings(siblings: Siblings): string {
  if (siblings.length === 0) return 'nothing';
  return siblings.map(({ client, number, value }) => `${value ?? 'deleted'} (${client}/${number})`).join(', ');
}
