/**
 * What stands beside the actors, as a number, and what it becomes by what it is told: looked up once each pair is
 * known.
 */
import type { ActorIndex, ActorModel } from './actor-model.ts';
import { Interner } from './interner.ts';
import { ABSENT, PairTable } from './pair-table.ts';
import { Question, type Questions } from './questions.ts';

type Model = ActorModel<unknown, unknown, unknown, unknown, unknown>;

/** The step is forbidden. */
const FORBIDDEN = -1;

export class Environments extends Interner<unknown> {
  private readonly possible = new PairTable();
  /** By environment: which links are up, by sender times actors plus receiver. */
  private readonly links: (Uint8Array | undefined)[] = [];
  private readonly model: Model;
  private readonly afterLists: Question;
  private readonly afterLosses: Question;

  /** Number 0 is the environment at the beginning. */
  constructor(model: Model, observationLists: Interner<readonly unknown[]>, questions: Questions) {
    super();
    this.model = model;
    this.afterLists = new Question(questions, 'environment_after', (environment, observations) =>
      this.tell(environment, observationLists.values[observations] ?? []),
    );
    this.afterLosses = new Question(questions, 'environment_after_loss', (environment) => {
      const value = model.lose?.(this.values[environment]);
      return value === undefined ? FORBIDDEN : this.numberOf(value);
    });
    this.numberOf(model.environment);
  }

  /** After a list of observations; -1 where one is forbidden. */
  after(environment: number, observations: number): number {
    return this.afterLists.ask(environment, observations);
  }

  /** After a loss; -1 where no more may happen. */
  afterLoss(environment: number): number {
    return this.model.lose === undefined ? environment : this.afterLosses.ask(environment, 0);
  }

  /** Whether what an actor may do by itself is possible now; `action` is the number of its input. */
  isPossible(environment: number, actor: ActorIndex, action: number, value: unknown): boolean {
    const { isPossible, names } = this.model;
    if (isPossible === undefined) return true;
    const key = action * names.length + actor;
    const known = this.possible.get(environment, key);
    if (known !== ABSENT) return known === 1;
    const found = isPossible(this.values[environment], actor, value);
    this.possible.set(environment, key, found ? 1 : 0);
    return found;
  }

  isLinked(environment: number, from: ActorIndex, to: ActorIndex): boolean {
    const links = this.links[environment] ?? this.findLinks(environment);
    return links[from * this.model.names.length + to] === 1;
  }

  private tell(environment: number, observations: readonly unknown[]): number {
    let value: unknown = this.values[environment];
    for (const observation of observations) {
      value = this.model.observe === undefined ? value : this.model.observe(value, observation);
      if (value === undefined) return FORBIDDEN;
    }
    return this.numberOf(value);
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
