/**
 * What every way of exploring has in common: it goes on until it ends, or until its budget does, and tells what it
 * found.
 */
import type { Budget } from '../../../kernel/budget.ts';
import type { SearchRequest } from '../check-request.ts';
import { Successors } from '../successors.ts';
import type { TransitionSystem } from '../transition-system.ts';
import { Judge } from './judge.ts';
import type { ByteWriter } from './saved-bytes.ts';

export type Ending =
  /** Every state within the bounds was explored. */
  | { readonly kind: 'exhausted' }
  | { readonly kind: 'violated' }
  /** States may remain that were not explored; `reason` says which limit was reached. */
  | { readonly kind: 'stopped'; readonly reason: string };

export interface Measures {
  readonly unique: number;
  /** The initial states and every successor of every state explored, as TLC counts. */
  readonly generated: number;
  /** States on the longest of the shortest paths; depth-first and random: on the longest path that was taken. */
  readonly depth: number;
  /** States reached and not yet explored. */
  readonly frontier: number;
  readonly bytes: number;
  /**
   * Expected number of states lost because their fingerprint equals another's: n^2 / 2^65; 0 where words are compared.
   */
  readonly expectedCollisions: number;
}

export interface Finding {
  readonly property: string;
  readonly complaint: string;
  /**
   * The actions to the state that breaks it, or by the step that does; the first is the number of the initial state.
   */
  readonly actions: readonly number[];
  /** Under symmetry the actions lead through representatives of orbits. */
  readonly throughRepresentatives: boolean;
  /** The path is a shortest one. */
  readonly isShortest: boolean;
  /** Of what never comes true: the actions repeated forever after these; none where nothing can happen any more. */
  readonly loop?: readonly number[];
}

/** `Place` is how it finds the path to a state again. */
export abstract class Explorer<Place = unknown> {
  /** undefined while states remain and nothing stops it. */
  ending: Ending | undefined;
  protected readonly system: TransitionSystem;
  protected readonly successors: Successors;
  protected readonly judge: Judge<Place>;
  protected generated = 0;
  protected depth = 0;
  private readonly goesOnAfterViolation: boolean;

  constructor(system: TransitionSystem, options: Pick<SearchRequest, 'goesOnAfterViolation'>) {
    this.system = system;
    this.successors = new Successors(system.width);
    this.judge = new Judge(system);
    this.goesOnAfterViolation = options.goesOnAfterViolation;
  }

  abstract get measures(): Measures;

  /** Writes down how far it is, where it can go on from that in another process. */
  save?(into: ByteWriter): void;

  /** Explores a little. */
  protected abstract advance(): void;

  protected abstract actionsTo(place: Place): readonly number[];

  protected get pathKind(): Pick<Finding, 'isShortest' | 'throughRepresentatives'> {
    return { isShortest: false, throughRepresentatives: false };
  }

  /** The first breach of each property that is broken. */
  get findings(): readonly Finding[] {
    return this.judge.breaches.map(({ property, complaint, place, lastAction }) => {
      const actions = [...this.actionsTo(place), ...(lastAction === undefined ? [] : [lastAction])];
      return { property, complaint, actions, ...this.pathKind };
    });
  }

  /** Names of the `sometimes` properties that were reached. */
  get reached(): readonly string[] {
    return [...this.judge.reached.keys()];
  }

  /** Explores until it ends or the budget does; returns whether it ended. Each successor costs one step. */
  run(budget: Budget, onProgress?: (measures: Measures) => void): boolean {
    while (this.ending === undefined) {
      const before = this.generated;
      this.advance();
      onProgress?.(this.measures);
      if (this.ending === undefined && !budget.spend(this.generated - before + 1)) return false;
    }
    return true;
  }

  protected get isDone(): boolean {
    return this.judge.breaches.length > 0 && !this.goesOnAfterViolation;
  }

  /** Nothing is left but what lies deeper than `cutAt`. */
  protected end(cutAt?: number): void {
    if (this.judge.breaches.length > 0) this.ending = { kind: 'violated' };
    else if (cutAt === undefined) this.ending = { kind: 'exhausted' };
    else this.stopAt(`depth ${cutAt}`);
  }

  protected stopAt(limit: string): void {
    this.ending = { kind: 'stopped', reason: `the limit of ${limit} was reached` };
  }
}

export function expectedCollisions(states: number): number {
  return (states / 2 ** 32) ** 2 / 2;
}
