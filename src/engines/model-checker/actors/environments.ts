/** Interns environments and memoizes their transitions. */
import type { ActorIndex, ActorModel } from './actor-model.ts';
import { Interner } from './interner.ts';
import { type MemoLog, MemoTable } from './memo-table.ts';
import { ABSENT, PairTable } from './pair-table.ts';

type Model = ActorModel<unknown, unknown, unknown, unknown, unknown>;

/** The step is forbidden. */
const FORBIDDEN = -1;

export class Environments extends Interner<unknown> {
  private readonly possible = new PairTable();
  /** Link state per environment, indexed by `sender * actors + receiver`. */
  private readonly links: (Uint8Array | undefined)[] = [];
  private readonly model: Model;
  private readonly afterLists: MemoTable;
  private readonly afterLosses: MemoTable;

  /** The initial environment gets id 0. */
  constructor(model: Model, observationLists: Interner<readonly unknown[]>, memoLog: MemoLog) {
    super();
    this.model = model;
    this.afterLists = new MemoTable(memoLog, 'environment_after', (environment, observations) =>
      this.applyObservations(environment, observationLists.values[observations] ?? []),
    );
    this.afterLosses = new MemoTable(memoLog, 'environment_after_loss', (environment) => {
      const value = model.lose?.(this.values[environment]);
      return value === undefined ? FORBIDDEN : this.intern(value);
    });
    this.intern(model.environment);
  }

  /** The environment after a list of observations, or -1 if the model rejects one of them. */
  after(environment: number, observations: number): number {
    return this.afterLists.get(environment, observations);
  }

  /** The environment after a message loss, or -1 if the loss budget is exhausted. */
  afterLoss(environment: number): number {
    return this.model.lose === undefined ? environment : this.afterLosses.get(environment, 0);
  }

  /** Whether the environment enables a spontaneous action. `action` is its input id. */
  isPossible(environment: number, actor: ActorIndex, action: number, value: unknown): boolean {
    const { isPossible, names } = this.model;
    if (isPossible === undefined) return true;
    const key = action * names.length + actor;
    const cached = this.possible.get(environment, key);
    if (cached !== ABSENT) return cached === 1;
    const result = isPossible(this.values[environment], actor, value);
    this.possible.set(environment, key, result ? 1 : 0);
    return result;
  }

  isLinked(environment: number, from: ActorIndex, to: ActorIndex): boolean {
    const links = this.links[environment] ?? this.findLinks(environment);
    return links[from * this.model.names.length + to] === 1;
  }

  private applyObservations(environment: number, observations: readonly unknown[]): number {
    let value: unknown = this.values[environment];
    for (const observation of observations) {
      value = this.model.observe === undefined ? value : this.model.observe(value, observation);
      if (value === undefined) return FORBIDDEN;
    }
    return this.intern(value);
  }

  private findLinks(environment: number): Uint8Array {
    const { names, isLinked } = this.model;
    const value = this.values[environment];
    const links = new Uint8Array(names.length ** 2);
    for (const [from] of names.entries()) {
      for (const [to] of names.entries()) {
        links[from * names.length + to] = isLinked === undefined || isLinked(value, from, to) ? 1 : 0;
      }
    }
    this.links[environment] = links;
    return links;
  }
}
