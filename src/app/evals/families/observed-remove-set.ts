/**
 * Replicas of a set add, remove and merge; asks for the final contents of each. The key follows the definition of the
 * OR-Set (Shapiro et al. 2011): an add creates a tag, and a remove marks the tags that its replica has observed.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { type Family, type Instance, pick, upTo } from './family.ts';

export const observedRemoveSet: Family = {
  name: 'observed-remove-set',
  unit: 'steps',
  sizeMin: 3,
  sizeMax: 5000,
  generate,
};

const REPLICAS = ['A', 'B', 'C'] as const;
const ELEMENTS = ['p', 'q', 'r', 's', 't'] as const;

interface Replica {
  readonly tags: Map<number, string>;
  readonly removed: Set<number>;
}

function generate(size: number, rng: Prng): Instance {
  const replicas = new Map<string, Replica>(REPLICAS.map((name) => [name, { tags: new Map(), removed: new Set() }]));
  const at = (name: (typeof REPLICAS)[number]): Replica => replicas.get(name) as Replica;
  const steps = upTo(size).map((tag) => {
    const name = pick(REPLICAS, rng);
    const { tags, removed } = at(name);
    const element = pick(ELEMENTS, rng);
    const action = rng.nextInt(6);
    if (action < 3) {
      tags.set(tag, element);
      return `${name}: add(${element})`;
    }
    if (action < 5) {
      for (const [each, tagged] of tags) if (tagged === element) removed.add(each);
      return `${name}: remove(${element})`;
    }
    const other = pick(
      REPLICAS.filter((each) => each !== name),
      rng,
    );
    mergeInto(at(name), at(other));
    return `${name} merges ${other}`;
  });
  const contents = Object.fromEntries(REPLICAS.map((name) => [name, visible(at(name))]));
  const all: Replica = { tags: new Map(), removed: new Set() };
  for (const name of REPLICAS) mergeInto(all, at(name));
  return {
    question:
      'Replicas A, B and C of an observed-remove set (OR-Set) are empty at first. An addition wins against a removal that had not seen it; "X merges Y" ' +
      `changes only X.\n${steps.join('\n')}\n` +
      'Give replicas, a map from each replica to the elements that it shows after the last step, and merged, the elements once all have merged.',
    answer: { replicas: contents, merged: visible(all) },
    grading: { replicas: { map: 'set' }, merged: 'set' },
    calls: [
      {
        tool: 'resolve_conflict',
        input: { operations: steps, data_type: 'or_set' },
        finds: { replicas: 'comparison[strategy=or_set].replicas', merged: 'merged' },
      },
    ],
  };
}

function mergeInto({ tags, removed }: Replica, other: Replica): void {
  for (const [tag, element] of other.tags) tags.set(tag, element);
  for (const tag of other.removed) removed.add(tag);
}

function visible({ tags, removed }: Replica): string[] {
  return [...new Set([...tags].filter(([tag]) => !removed.has(tag)).map(([, element]) => element))].sort();
}
