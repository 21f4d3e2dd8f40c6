/**
 * The parts of an answer that depend on the type of problem; the rest follows from them in the same way for all types.
 */

import type { ReferenceId } from '../../../src/catalog/knowledge/knowledge.generated.ts';
import type { Budget, Progress } from '../../../src/kernel/budget.ts';
import type { Evidence } from '../../../src/runtime/schemas/answer.ts';
import type { DistributedSolution } from '../../../src/runtime/schemas/solution.ts';
import type { Exploration } from './exploration.ts';
import type { Observation } from './observe.ts';
import type { ReplicaGroup } from './replica-group.ts';

export interface Work {
  readonly budget: Budget;
  readonly progress: Progress;
  /** Without simulations and explorations: only sizes, settings and arguments. */
  readonly isBrief?: boolean;
}

export interface Plan {
  readonly protocol: string;
  /** The replicas that store the data, or the log that decides everything else. */
  readonly group: ReplicaGroup;
  readonly alternatives: DistributedSolution['alternatives'];
  readonly layer?: Layer;
  /** Simulated runs of the rejected alternatives. */
  readonly compared?: readonly NamedObservation[];
}

/**
 * What is built on the replica groups: a partition map, atomic commit, a way to merge. Each member is added to those of
 * the answer.
 */
export interface Layer {
  /** One sentence. */
  readonly summary: string;
  readonly configuration?: Partial<DistributedSolution['configuration']>;
  /** Lines of the proof. */
  readonly proof?: readonly string[];
  readonly scenarios?: DistributedSolution['failure_scenarios'];
  readonly evidence?: readonly Evidence[];
  readonly checklist?: DistributedSolution['checklist'];
  readonly assumptions?: readonly string[];
  readonly references?: readonly ReferenceId[];
  readonly implementations?: readonly string[];
  /** Replaces that of the group. */
  readonly diagram?: string;
  readonly latency?: string;
  readonly throughput?: string;
  readonly nextSteps?: readonly string[];
  readonly explorations?: readonly Exploration[];
  readonly observations?: readonly NamedObservation[];
}

export interface NamedObservation {
  readonly name: string;
  readonly observation: Observation;
}
