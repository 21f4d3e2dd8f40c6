/**
 * The representative of a state's orbit under renaming of actors: of all permutations of interchangeable actors, the
 * one whose row of numbers is least. Identities stand inside states, messages and the environment, so each is renamed
 * by the model, once for each permutation, and remembered. With n actors there are n! permutations: for at most five.
 *
 * Rows are compared from the first word on, so that most permutations lose after a look or two.
 */
import type { ActorSymmetry } from './actor-model.ts';
import type { Environments } from './environments.ts';
import type { Inboxes } from './inboxes.ts';
import { ABSENT } from './pair-table.ts';
import { Question, type Questions } from './questions.ts';
import type { Cell, Input, StepTable } from './step-table.ts';

interface Tables {
  readonly steps: StepTable;
  readonly inboxes: Inboxes;
  readonly environments: Environments;
}

export class Orbits {
  /** By permutation: from the new place of an actor to the old one. */
  private readonly oldPlaces: readonly (readonly number[])[];
  private readonly actors: number;
  private readonly cells: Question;
  private readonly inboxes: Question;
  private readonly environments: Question;
  private readonly best: Int32Array;

  constructor(
    symmetry: ActorSymmetry<unknown, unknown, unknown>,
    actors: number,
    { steps, inboxes, environments }: Tables,
    questions: Questions,
  ) {
    const { permutations } = symmetry;
    this.actors = actors;
    this.best = new Int32Array(2 * actors + 1);
    this.oldPlaces = permutations.map((permutation) => permutation.map((_, at) => permutation.indexOf(at)));
    const renaming = (
      topic: 'renamed_cell' | 'renamed_inbox' | 'renamed_environment',
      rename: (number: number, names: readonly number[]) => number,
    ): Question => {
      const renamed = (number: number, permutation: number): number =>
        rename(number, permutations[permutation] as readonly number[]);
      return new Question(questions, topic, renamed, new RenamedNumbers(permutations.length));
    };
    this.cells = renaming('renamed_cell', (cell, names) => {
      const { actor, state } = steps.cells.values[cell] as Cell;
      return steps.cells.numberOf({ actor: names[actor] as number, state: symmetry.state(state, names) });
    });
    this.inboxes = renaming('renamed_inbox', (inbox, names) => {
      const inputs = inboxes.inputsOf(inbox).map((number) => {
        const input = steps.inputs.values[number] as Input & { readonly kind: 'message' };
        return steps.messageInput(names[input.from] as number, symmetry.message(input.message, names));
      });
      return inboxes.numberOf(inputs);
    });
    this.environments = renaming('renamed_environment', (environment, names) =>
      environments.numberOf(symmetry.environment(environments.values[environment], names)),
    );
  }

  canonicalise(words: Int32Array, at: number): void {
    const { best, oldPlaces } = this;
    const width = best.length;
    let isChanged = false;
    for (let word = 0; word < width; word++) best[word] = words[at + word] as number;
    for (let permutation = 0; permutation < oldPlaces.length; permutation++)
      if (this.improve(words, at, permutation)) isChanged = true;
    if (isChanged) for (let word = 0; word < width; word++) words[at + word] = best[word] as number;
  }

  /** Puts the permuted row into `best` if it is less. */
  private improve(words: Int32Array, at: number, permutation: number): boolean {
    const { best } = this;
    for (let word = 0; word < best.length; word++) {
      const renamed = this.renamedWord(words, at, permutation, word);
      const known = best[word] as number;
      if (renamed > known) return false;
      if (renamed === known) continue;
      best[word] = renamed;
      for (let rest = word + 1; rest < best.length; rest++) best[rest] = this.renamedWord(words, at, permutation, rest);
      return true;
    }
    return false;
  }

  /** The word that stands at `word` after the permutation. */
  private renamedWord(words: Int32Array, at: number, permutation: number, word: number): number {
    const { actors } = this;
    if (word === actors) return this.environments.ask(words[at + actors] as number, permutation);
    const places = this.oldPlaces[permutation] as readonly number[];
    if (word < actors) return this.cells.ask(words[at + (places[word] as number)] as number, permutation);
    const old = places[word - actors - 1] as number;
    return this.inboxes.ask(words[at + actors + 1 + old] as number, permutation);
  }
}

const FIRST_NUMBERS = 1 << 10;

/** What a number becomes under each permutation, side by side. */
class RenamedNumbers {
  private readonly permutations: number;
  /** One more than the number; 0 where it is not known yet. */
  private words: Int32Array;

  constructor(permutations: number) {
    this.permutations = permutations;
    this.words = new Int32Array(FIRST_NUMBERS * permutations);
  }

  get(number: number, permutation: number): number {
    const at = number * this.permutations + permutation;
    const known = at < this.words.length ? (this.words[at] as number) : 0;
    return known === 0 ? ABSENT : known - 1;
  }

  set(number: number, permutation: number, renamed: number): void {
    const at = number * this.permutations + permutation;
    while (at >= this.words.length) {
      const words = new Int32Array(2 * this.words.length);
      words.set(this.words);
      this.words = words;
    }
    this.words[at] = renamed + 1;
  }
}
