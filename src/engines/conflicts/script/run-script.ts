/**
 * Runs a script on replicas and then merges them all.
 *
 * Convergence is tested rather than assumed: every replica merges the others in a different order, and one of them
 * twice. This detects divergence, but proves nothing about other scripts.
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import type { Clock } from '../../protocols/vector-clock.ts';
import type { Script } from './causal-script.ts';
import { areEqual } from './families.ts';
import type { MakeReplica } from './replica.ts';

export interface ScriptRun {
  /** Each node's value before the final merge. */
  readonly beforeMerge: readonly Json[];
  readonly merged: Json;
  readonly converges: boolean;
  /** Each node's value after the final merge. All are equal if the replicas converge. */
  readonly afterMerge: readonly Json[];
  /** For whole-value strategies, the version vector of the updates that the merged value was derived from. */
  readonly source: Clock | undefined;
}

export function runScript({ nodes, events }: Script, make: MakeReplica): ScriptRun {
  const replicas = nodes.map((_, node) => make(node));
  for (const event of events) {
    if (event.kind === 'update') replicas[event.update.nodeIndex]?.update(event.update);
    else replicas[event.into]?.merge(replicas[event.from]?.snapshot());
  }
  const beforeMerge = replicas.map((replica) => replica.read());
  const snapshots = replicas.map((replica) => replica.snapshot());
  for (const [node, replica] of replicas.entries()) {
    const others = [...snapshots.slice(node + 1), ...snapshots.slice(0, node)];
    for (const snapshot of [...others, ...others.slice(0, 1)]) replica.merge(snapshot);
  }
  const afterMerge = replicas.map((replica) => replica.read());
  return {
    beforeMerge,
    merged: afterMerge[0] ?? null,
    converges: afterMerge.every((value) => areEqual(value, afterMerge[0])),
    afterMerge,
    source: replicas[0]?.source?.(),
  };
}
