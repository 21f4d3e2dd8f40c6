/** The conflict resolution strategies for a data family: CRDTs, and whole values with application-level merges. */
import { DATA_TYPES } from '../data-types/catalog.ts';
import { createValueInterner, replicaOf } from '../data-types/replica-of.ts';
import type { Script } from './causal-script.ts';
import { FAMILIES, type FamilyName } from './families.ts';
import { TRANSFORMED_MAX, transformedText } from './operational-transform.ts';
import type { MakeReplica, Replica } from './replica.ts';
import type { Action } from './steps.ts';
import { lastWriteWins, mergedSiblings } from './whole-values.ts';

export interface Strategy {
  readonly name: string;
  /** Describes how the strategy resolves conflicts. */
  readonly semantics: string;
  /** The supported updates. */
  readonly actions: readonly Action[];
  readonly make: MakeReplica;
}

/** The strategy that loses the fewest updates comes first. */
export function strategiesFor(family: FamilyName, { updates }: Script): Strategy[] {
  const values = createValueInterner(updates.flatMap(({ value = null, key = '' }) => [value, key]));
  const types = Object.entries(DATA_TYPES).filter(([, type]) => type.family === family);
  return [
    ...types.map(([name, { type, semantics }]) => ({
      name,
      semantics,
      actions: type.actions,
      make: (): Replica => replicaOf(type, values) as Replica,
    })),
    ...(family === 'text' && changedCharacters(updates) <= TRANSFORMED_MAX ? [operationalTransform] : []),
    ...wholeValueStrategies(family),
  ];
}

const operationalTransform: Strategy = {
  name: 'ot',
  semantics:
    'positions are shifted by concurrent edits. Without a central server, three concurrent edits can make replicas diverge',
  actions: ['insert', 'delete'],
  make: transformedText,
};

function changedCharacters(updates: Script['updates']): number {
  return updates.reduce(
    (sum, { action, value, count = 1 }) => sum + (action === 'insert' ? (value as string).length : count),
    0,
  );
}

function wholeValueStrategies(name: FamilyName): Strategy[] {
  const family = FAMILIES[name];
  const lww: Strategy = {
    name: 'lww',
    semantics: 'the whole value with the largest timestamp wins',
    actions: family.actions,
    make: () => lastWriteWins(family),
  };
  const make = mergedSiblings(family);
  if (make === undefined || family.merge === undefined) return [lww];
  const { name: merge, semantics } = family.merge;
  return [
    lww,
    {
      name: merge,
      semantics: `siblings are detected by vector clocks and then merged: ${semantics}`,
      actions: family.actions,
      make,
    },
  ];
}
