/**
 * Sequences of characters as trees of insertions. A character hangs on a neighbour that it was written next to; the
 * text is the tree read from left to right; what is deleted stays as a tombstone, because others may hang on it.
 *
 * - rga (Roh, Jeon, Kim, Lee 2011, as the causal tree to which it is equivalent): every character hangs right of its
 *   left neighbour, the newest first. Two people who write backwards at one place hang all their characters on the same
 *   neighbour, and these interleave.
 * - fugue (Weidner, Kleppmann 2025, algorithm 1): a character hangs right of its left neighbour if nothing does yet,
 *   else left of its right neighbour. So whatever one person writes at one place, in either direction, is one subtree,
 *   and stays together.
 *
 * Identifiers are Lamport clocks with the node. Fugue has the characters of one node first, RGA the newest. Reading and
 * each update take O(n log n).
 */
import type { Json } from '../../../kernel/canonical-json.ts';
import { groupBy } from '../../../kernel/group-by.ts';
import type { ReplicatedType, Update } from './replicated-type.ts';

interface Character {
  readonly id: number;
  /** 0 is the root. */
  readonly parent: number;
  readonly isLeft: boolean;
  readonly text: string;
  readonly isDeleted: boolean;
}

type Characters = ReadonlyMap<number, Character>;

/** An identifier is `clock * NODES + node`. */
const NODES = 2 ** 20;
const ROOT = 0;

interface Placement {
  readonly siblings: (one: number, other: number) => number;
  /** Where a character belongs that is written between two others, of which the right one may be deleted. */
  readonly place: (tree: Tree, left: number, right: number | undefined) => Pick<Character, 'parent' | 'isLeft'>;
}

export const rga = sequence({
  siblings: (one, other) => other - one,
  place: (_, left) => ({ parent: left, isLeft: false }),
});

export const fugue = sequence({
  siblings: (one, other) => (one % NODES) - (other % NODES) || one - other,
  place: (tree, left, right) =>
    right === undefined || tree.childrenOf(left, false).length === 0
      ? { parent: left, isLeft: false }
      : { parent: right, isLeft: true },
});

function sequence(placement: Placement): ReplicatedType<Characters, readonly Character[]> {
  /** A state is read more often than changed. */
  const trees = new WeakMap<Characters, Tree>();
  const treeOf = (state: Characters): Tree => {
    const tree = trees.get(state) ?? growTree(state, placement);
    trees.set(state, tree);
    return tree;
  };
  return {
    actions: ['insert', 'delete'],
    empty: new Map(),
    prepare: (state, update) => {
      const tree = treeOf(state);
      const changed = update.action === 'insert' ? inserted(tree, update, placement) : deleted(tree, update);
      return changed.length === 0 ? undefined : changed;
    },
    apply: (state, changed) => joined(state, changed),
    merge: (mine, theirs) => joined(mine, theirs.values()),
    read: (state): Json =>
      visible(treeOf(state))
        .map(({ text }) => text)
        .join(''),
  };
}

/**
 * The first character finds its place; each of the others hangs on the one before, since nothing else can be there yet.
 */
function inserted(tree: Tree, { node, index, text }: Update, { place }: Placement): Character[] {
  const left = index === 0 ? ROOT : (visible(tree)[index - 1]?.id ?? ROOT);
  const right = tree.characters[left === ROOT ? 0 : tree.characters.findIndex(({ id }) => id === left) + 1]?.id;
  const newest = tree.characters.reduce((latest, { id }) => Math.max(latest, Math.floor(id / NODES)), 0);
  const idAt = (offset: number): number => (newest + 1 + offset) * NODES + node;
  return Array.from(text, (character, offset) => ({
    id: idAt(offset),
    ...(offset === 0 ? place(tree, left, right) : { parent: idAt(offset - 1), isLeft: false }),
    text: character,
    isDeleted: false,
  }));
}

function deleted(tree: Tree, { index, length }: Update): Character[] {
  return visible(tree)
    .slice(index, index + length)
    .map((character) => ({ ...character, isDeleted: true }));
}

function joined(mine: Characters, theirs: Iterable<Character>): Characters {
  const all = new Map(mine);
  for (const character of theirs) if (all.get(character.id)?.isDeleted !== true) all.set(character.id, character);
  return all;
}

interface Tree {
  /** All, the deleted too, from left to right. */
  readonly characters: readonly Character[];
  readonly childrenOf: (parent: number, isLeft: boolean) => readonly Character[];
}

function visible({ characters }: Tree): Character[] {
  return characters.filter(({ isDeleted }) => !isDeleted);
}

function growTree(state: Characters, { siblings }: Placement): Tree {
  const inOrder = [...state.values()].sort((one, other) => siblings(one.id, other.id));
  const children = groupBy(inOrder, ({ parent, isLeft }) => sideOf(parent, isLeft));
  const childrenOf: Tree['childrenOf'] = (parent, isLeft) => children.get(sideOf(parent, isLeft)) ?? [];
  return { characters: leftToRight(childrenOf), childrenOf };
}

function sideOf(parent: number, isLeft: boolean): string {
  return `${parent}${isLeft ? '<' : '>'}`;
}

/**
 * Left children, the character, right children; with a stack of its own, since a typed text is a tree as deep as it is
 * long.
 */
function leftToRight(childrenOf: Tree['childrenOf']): Character[] {
  const characters: Character[] = [];
  const pending = childrenOf(ROOT, false)
    .map((character) => ({ character, isNext: false }))
    .reverse();
  for (let top = pending.pop(); top !== undefined; top = pending.pop()) {
    const { character, isNext } = top;
    if (isNext) {
      characters.push(character);
      continue;
    }
    for (const child of childrenOf(character.id, false).toReversed()) pending.push({ character: child, isNext: false });
    pending.push({ character, isNext: true });
    for (const child of childrenOf(character.id, true).toReversed()) pending.push({ character: child, isNext: false });
  }
  return characters;
}
