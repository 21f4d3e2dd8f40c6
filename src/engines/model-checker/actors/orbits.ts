/**
 * Symmetry reduction for actors. The representative of an orbit is the lexicographically smallest row over all
 * permutations of interchangeable actors. Actor ids also occur inside states, messages and the environment, so the
 * model renames each value once per permutation and the result is memoized. There are n! permutations, so n is limited
 * to 5.
 *
 * Rows are compared word by word, so most permutations are rejected after one or two lookups.
 */
import type { ActorSymmetry } from './actor-model.ts';
import type { Environments } from './environments.ts';
import type { Inboxes } from './inboxes.ts';
import { type MemoLog, MemoTable } from './memo-table.ts';
import { ABSENT } from './pair-table.ts';
import type { Cell, Input, StepTable } from './step-table.ts';

interface Tables {
  readonly steps: StepTable;
  readonly inboxes: Inboxes;
  readonly environments: Environments;
}

export class Orbits {
  /** The inverse of each permutation: maps an actor's new index to its old index. */
  private readonly inverses: readonly (readonly number[])[];
  private readonly actors: number;
  private readonly cells: MemoTable;
  private readonly inboxes: MemoTable;
  private readonly environments: MemoTable;
  private readonly best: Int32Array;

  constructor(
    symmetry: ActorSymmetry<unknown, unknown, unknown>,
    actors: number,
    { steps, inboxes, environments }: Tables,
    memoLog: MemoLog,
  ) {
    const { permutations } = symmetry;
    this.actors = actors;
    this.best = new Int32Array(2 * actors + 1);
    this.inverses = permutations.map((permutation) => permutation.map((_, at) => permutation.indexOf(at)));
    const memoizeRenaming = (
      tableName: 'renamed_cell' | 'renamed_inbox' | 'renamed_environment',
      rename: (id: number, permutation: readonly number[]) => number,
    ): MemoTable => {
      const renamed = (id: number, permutation: number): number =>
        rename(id, permutations[permutation] as readonly number[]);
      return new MemoTable(memoLog, tableName, renamed, new RenamedIds(permutations.length));
    };
    this.cells = memoizeRenaming('renamed_cell', (cell, names) => {
      const { actor, state } = steps.cells.values[cell] as Cell;
      return steps.cells.intern({ actor: names[actor] as number, state: symmetry.state(state, names) });
    });
    this.inboxes = memoizeRenaming('renamed_inbox', (inbox, names) => {
      const inputs = inboxes.inputsOf(inbox).map((id) => {
        const input = steps.inputs.values[id] as Input & { readonly kind: 'message' };
        return steps.messageInput(names[input.from] as number, symmetry.message(input.message, names));
      });
      return inboxes.intern(inputs);
    });
    this.environments = memoizeRenaming('renamed_environment', (environment, names) =>
      environments.intern(symmetry.environment(environments.values[environment], names)),
    );
  }

  canonicalize(words: Int32Array, at: number): void {
    const { best, inverses } = this;
    const width = best.length;
    let isChanged = false;
    for (let word = 0; word < width; word++) best[word] = words[at + word] as number;
    for (let permutation = 0; permutation < inverses.length; permutation++)
      if (this.improve(words, at, permutation)) isChanged = true;
    if (isChanged) for (let word = 0; word < width; word++) words[at + word] = best[word] as number;
  }

  /** Copies the permuted row into `best` if it is smaller. */
  private improve(words: Int32Array, at: number, permutation: number): boolean {
    const { best } = this;
    for (let word = 0; word < best.length; word++) {
      const renamed = this.renamedWord(words, at, permutation, word);
      const smallest = best[word] as number;
      if (renamed > smallest) return false;
      if (renamed === smallest) continue;
      best[word] = renamed;
      for (let rest = word + 1; rest < best.length; rest++) best[rest] = this.renamedWord(words, at, permutation, rest);
      return true;
    }
    return false;
  }

  /** The word at index `word` of the permuted row. */
  private renamedWord(words: Int32Array, at: number, permutation: number, word: number): number {
    const { actors } = this;
    if (word === actors) return this.environments.get(words[at + actors] as number, permutation);
    const inverse = this.inverses[permutation] as readonly number[];
    if (word < actors) return this.cells.get(words[at + (inverse[word] as number)] as number, permutation);
    const old = inverse[word - actors - 1] as number;
    return this.inboxes.get(words[at + actors + 1 + old] as number, permutation);
  }
}

const INITIAL_CAPACITY = 1 << 10;

/** A dense table from (id, permutation) to the renamed id. */
class RenamedIds {
  private readonly permutations: number;
  /** The renamed id plus one; 0 if not computed yet. */
  private words: Int32Array;

  constructor(permutations: number) {
    this.permutations = permutations;
    this.words = new Int32Array(INITIAL_CAPACITY * permutations);
  }

  get(id: number, permutation: number): number {
    const at = id * this.permutations + permutation;
    const stored = at < this.words.length ? (this.words[at] as number) : 0;
    return stored === 0 ? ABSENT : stored - 1;
  }

  set(id: number, permutation: number, renamed: number): void {
    const at = id * this.permutations + permutation;
    while (at >= this.words.length) {
      const words = new Int32Array(2 * this.words.length);
      words.set(this.words);
      this.words = words;
    }
    this.words[at] = renamed + 1;
  }
}
