/**
 * The base class of all search strategies: runs until the search terminates or the budget runs out, and reports
 * findings.
 */
import type { Budget } from '../../../kernel/budget.ts';
import type { SearchRequest } from '../check-request.ts';
import { Successors } from '../successors.ts';
import type { TransitionSystem } from '../transition-system.ts';
import type { ByteWriter } from './checkpoint-codec.ts';
import { PropertyChecker } from './property-checker.ts';

export type Termination =
  /** Every state within the bounds was explored. */
  | { readonly kind: 'exhausted' }
  | { readonly kind: 'violated' }
  /** Unexplored states may remain; `reason` names the limit that was reached. */
  | { readonly kind: 'stopped'; readonly reason: string };

export interface SearchStatistics {
  readonly unique: number;
  /** The initial states plus every successor of every explored state, as in TLC. */
  readonly generated: number;
  /** Number of states on the longest shortest path; for depth-first and random searches, on the longest path taken. */
  readonly depth: number;
  /** States reached and not yet explored. */
  readonly frontier: number;
  readonly bytes: number;
  /** Expected number of states missed because of fingerprint collisions: n^2 / 2^65, or 0 with exact states. */
  readonly expectedCollisions: number;
}

export interface Finding {
  readonly property: string;
  readonly message: string;
  /** The actions that lead to the violating state or step. The first is the index of the initial state. */
  readonly actions: readonly number[];
  /** Whether the path runs through orbit representatives (symmetry reduction) rather than concrete states. */
  readonly throughRepresentatives: boolean;
  /** The path is a shortest one. */
  readonly isShortest: boolean;
  /** For a liveness violation: the cycle that repeats forever after `actions`. Empty if the path ends in a deadlock. */
  readonly loop?: readonly number[];
}

/** `Location` identifies a state so that the path to it can be reconstructed. */
export abstract class Explorer<Location = unknown> {
  /** Undefined until the search terminates. */
  termination: Termination | undefined;
  protected readonly system: TransitionSystem;
  protected readonly successors: Successors;
  protected readonly checker: PropertyChecker<Location>;
  protected generated = 0;
  protected depth = 0;
  private readonly continueAfterViolation: boolean;

  constructor(system: TransitionSystem, options: Pick<SearchRequest, 'continueAfterViolation'>) {
    this.system = system;
    this.successors = new Successors(system.width);
    this.checker = new PropertyChecker(system);
    this.continueAfterViolation = options.continueAfterViolation;
  }

  abstract get statistics(): SearchStatistics;

  /** Writes a checkpoint, if the strategy supports resuming. */
  save?(into: ByteWriter): void;

  /** Performs a small batch of work. */
  protected abstract advance(): void;

  protected abstract actionsTo(location: Location): readonly number[];

  protected get pathKind(): Pick<Finding, 'isShortest' | 'throughRepresentatives'> {
    return { isShortest: false, throughRepresentatives: false };
  }

  /** The first violation of each violated property. */
  get findings(): readonly Finding[] {
    return this.checker.violations.map(({ property, message, location, lastAction }) => {
      const actions = [...this.actionsTo(location), ...(lastAction === undefined ? [] : [lastAction])];
      return { property, message, actions, ...this.pathKind };
    });
  }

  /** Names of the `sometimes` properties that were reached. */
  get reached(): readonly string[] {
    return [...this.checker.reached.keys()];
  }

  /** Explores until the search terminates (true) or the budget runs out (false). Each successor costs one step. */
  run(budget: Budget, onProgress?: (statistics: SearchStatistics) => void): boolean {
    while (this.termination === undefined) {
      const before = this.generated;
      this.advance();
      onProgress?.(this.statistics);
      if (this.termination === undefined && !budget.spend(this.generated - before + 1)) return false;
    }
    return true;
  }

  protected get isDone(): boolean {
    return this.checker.violations.length > 0 && !this.continueAfterViolation;
  }

  /** Terminates the search. `depthLimit` is set if deeper states were left unexplored. */
  protected end(depthLimit?: number): void {
    if (this.checker.violations.length > 0) this.termination = { kind: 'violated' };
    else if (depthLimit === undefined) this.termination = { kind: 'exhausted' };
    else this.stopAt(`depth ${depthLimit}`);
  }

  protected stopAt(limit: string): void {
    this.termination = { kind: 'stopped', reason: `the limit of ${limit} was reached` };
  }
}

export function expectedCollisions(states: number): number {
  return (states / 2 ** 32) ** 2 / 2;
}
