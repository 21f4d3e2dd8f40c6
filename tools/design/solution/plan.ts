/**
 * The parts of a solution that depend on the problem type. The rest is derived from them in the same way for all types.
 */

import type { ReferenceId } from '../../../src/catalog/knowledge/knowledge.generated.ts';
import type { Budget, Progress } from '../../../src/kernel/budget.ts';
import type { Text } from '../../../src/kernel/text.ts';
import type { Evidence } from '../../../src/runtime/schemas/common-fields.ts';
import type { DistributedSolution } from '../../../src/runtime/schemas/solution.ts';
import type { Exploration } from './exploration.ts';
import type { Observation } from './observe.ts';
import type { ReplicaGroup } from './replica-group.ts';

export interface SolveContext {
  readonly budget: Budget;
  readonly progress: Progress;
  /** Skips simulation and model checking, and computes only sizes, settings and proofs. */
  readonly isBrief?: boolean;
}

export interface Plan {
  readonly protocol: string;
  /** The replicas that store the data, or the log that records the decisions. */
  readonly group: ReplicaGroup;
  readonly alternatives: DistributedSolution['alternatives'];
  readonly layer?: Layer;
  /** Simulated runs of the rejected alternatives. */
  readonly compared?: readonly NamedObservation[];
}

/**
 * A mechanism built on top of the replica groups, such as a partition map, atomic commit or a merge strategy. Lists
 * are added to those of the group. The other fields replace the group's, which would be false for the whole design.
 */
export interface Layer {
  /** One sentence. */
  readonly summary: string;
  /** Limits of the layer that could rule out the design. */
  readonly conditions?: readonly Text[];
  /** The data that one replica group stores, if the design has more than that group, e.g. "one partition". */
  readonly scope?: string;
  readonly configuration?: Partial<DistributedSolution['configuration']>;
  /** Lines of the proof. */
  readonly proof?: readonly string[];
  readonly scenarios?: DistributedSolution['failure_scenarios'];
  readonly evidence?: readonly Evidence[];
  readonly assumptions?: readonly string[];
  readonly references?: readonly ReferenceId[];
  readonly implementations?: readonly string[];
  readonly diagram?: string;
  readonly latency?: string;
  readonly throughput?: string;
  readonly availability?: string;
  readonly nextSteps?: readonly Text[];
  readonly explorations?: readonly Exploration[];
}

export interface NamedObservation {
  readonly name: string;
  readonly observation: Observation;
}

/** Limits a figure to the data of one replica group, e.g. " of one partition". Empty if that group is the whole design. */
export function scopeOf({ group, layer }: Plan, preposition: string): string {
  const scope = layer?.scope ?? (group.replicas < group.nodes ? 'one key' : undefined);
  return scope === undefined ? '' : ` ${preposition} ${scope}`;
}
