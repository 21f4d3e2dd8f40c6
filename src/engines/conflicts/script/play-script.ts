/**
 * Plays a script on replicas, and then merges them all.
 *
 * That all show the same in the end is tried, not assumed: every replica merges the others in another order, and one of
 * them twice. This finds merges that do not converge; it proves nothing about other scripts.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import type { Clock } from '../../protocols/vector-clock.ts';
import { areEqual } from './families.ts';
import type { Script } from './known-updates.ts';
import type { MakeReplica } from './replica.ts';

export interface Played {
  /** By node, before the last merge. */
  readonly shown: readonly Json[];
  readonly merged: Json;
  readonly converges: boolean;
  /** By node, after it: all alike if it converges. */
  readonly ends: readonly Json[];
  /** Where whole values are kept: updates that the merged one was made from. */
  readonly source: Clock | undefined;
}

export function playScript({ nodes, moves }: Script, make: MakeReplica): Played {
  const replicas = nodes.map((_, node) => make(node));
  for (const move of moves) {
    if (move.kind === 'update') replicas[move.update.number]?.update(move.update);
    else replicas[move.into]?.merge(replicas[move.from]?.snapshot());
  }
  const shown = replicas.map((replica) => replica.read());
  const snapshots = replicas.map((replica) => replica.snapshot());
  for (const [node, replica] of replicas.entries()) {
    const others = [...snapshots.slice(node + 1), ...snapshots.slice(0, node)];
    for (const snapshot of [...others, ...others.slice(0, 1)]) replica.merge(snapshot);
  }
  const ends = replicas.map((replica) => replica.read());
  return {
    shown,
    merged: ends[0] ?? null,
    converges: ends.every((value) => areEqual(value, ends[0])),
    ends,
    source: replicas[0]?.source?.(),
  };
}
