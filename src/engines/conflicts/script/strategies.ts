/**
 * All ways to keep one kind of thing on several replicas: the replicated data types, and whole values with what
 * applications do to them.
 */
import { DATA_TYPES } from '../data-types/catalogue.ts';
import { replicaOf, valueNumbers } from '../data-types/replica-of.ts';
import { FAMILIES, type FamilyName } from './families.ts';
import type { Script } from './known-updates.ts';
import { TRANSFORMED_MAX, transformedText } from './operational-transform.ts';
import type { MakeReplica, Replica } from './replica.ts';
import type { Action } from './steps.ts';
import { lastWriteWins, mergedSiblings } from './whole-values.ts';

export interface Strategy {
  readonly name: string;
  /** What it decides where updates conflict. */
  readonly decides: string;
  /** Updates that it has. */
  readonly actions: readonly Action[];
  readonly make: MakeReplica;
}

/** The first one loses least. */
export function strategiesFor(family: FamilyName, { updates }: Script): Strategy[] {
  const values = valueNumbers(updates.flatMap(({ value = null, key = '' }) => [value, key]));
  const types = Object.entries(DATA_TYPES).filter(([, type]) => type.family === family);
  return [
    ...types.map(([name, { type, decides }]) => ({
      name,
      decides,
      actions: type.actions,
      make: (): Replica => replicaOf(type, values) as Replica,
    })),
    ...(family === 'text' && changedCharacters(updates) <= TRANSFORMED_MAX ? [operationalTransform] : []),
    ...wholeValueStrategies(family),
  ];
}

const operationalTransform: Strategy = {
  name: 'ot',
  decides:
    'positions are shifted by concurrent edits; without a server that orders them, three can leave replicas different',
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
    decides: 'the whole value with the largest timestamp stays',
    actions: family.actions,
    make: () => lastWriteWins(family),
  };
  const make = mergedSiblings(family);
  if (make === undefined || family.merge === undefined) return [lww];
  const { name: merge, decides } = family.merge;
  return [
    lww,
    {
      name: merge,
      decides: `siblings are found by vector clocks, and merged: ${decides}`,
      actions: family.actions,
      make,
    },
  ];
}
