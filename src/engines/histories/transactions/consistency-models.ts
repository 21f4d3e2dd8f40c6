/**
 * Transactional consistency models, their implication order, and the anomalies that each forbids. Follows Adya's thesis
 * (1999), Cerone, Bernardi and Gotsman (2015), and Elle's lattice. Predicates are not observed, so repeatable read
 * (PL-2.99) and serializability (PL-3) forbid the same cycles here.
 */
import { latticeOf, type RuledOutModels } from '../lattice.ts';
import type { AnomalyType } from './anomaly.ts';

/** Direct implications only. `causal` includes session order; the other unprefixed models do not. */
const LATTICE = latticeOf({
  'read-uncommitted': [],
  'read-committed': ['read-uncommitted'],
  'monotonic-view': ['read-committed'],
  'cursor-stability': ['read-committed'],
  'monotonic-atomic-view': ['read-committed'],
  'read-atomic': ['monotonic-atomic-view'],
  'update-atomic': ['read-atomic'],
  'consistent-view': ['cursor-stability', 'monotonic-view'],
  'forward-consistent-view': ['consistent-view'],
  causal: ['read-atomic'],
  prefix: ['read-atomic'],
  'parallel-snapshot-isolation': ['update-atomic'],
  'snapshot-isolation': ['forward-consistent-view', 'parallel-snapshot-isolation', 'prefix'],
  'repeatable-read': ['cursor-stability', 'monotonic-atomic-view'],
  serializable: ['repeatable-read', 'snapshot-isolation'],
  'strong-session-read-uncommitted': ['read-uncommitted'],
  'strong-session-read-committed': ['read-committed', 'strong-session-read-uncommitted'],
  'strong-session-prefix': ['prefix', 'causal', 'strong-session-read-committed'],
  'strong-session-snapshot-isolation': ['snapshot-isolation', 'strong-session-prefix'],
  'strong-session-serializable': ['serializable', 'strong-session-snapshot-isolation'],
  'strong-read-uncommitted': ['strong-session-read-uncommitted'],
  'strong-read-committed': ['strong-session-read-committed', 'strong-read-uncommitted'],
  'strong-snapshot-isolation': ['strong-session-snapshot-isolation', 'strong-read-committed'],
  'strict-serializable': ['strong-session-serializable', 'strong-snapshot-isolation'],
});

export const { implies, strongest, ruleOut } = LATTICE;

export type ConsistencyModel = (typeof LATTICE.models)[number];

/** The weakest models that forbid an anomaly. */
const FORBIDDEN_BY: Readonly<Record<Exclude<AnomalyType, 'no-commit-order'>, readonly ConsistencyModel[]>> = {
  G0: ['read-uncommitted'],
  'G0-process': ['strong-session-read-uncommitted'],
  'G0-realtime': ['strong-read-uncommitted'],
  G1a: ['read-committed'],
  G1b: ['read-committed'],
  G1c: ['read-committed'],
  'G1c-process': ['strong-session-read-committed'],
  'G1c-realtime': ['strong-read-committed'],
  'G-single-item': ['consistent-view', 'repeatable-read'],
  'G-single-item-process': ['strong-session-snapshot-isolation'],
  'G-single-item-realtime': ['strong-snapshot-isolation'],
  'G-nonadjacent-item': ['snapshot-isolation', 'repeatable-read'],
  'G-nonadjacent-item-process': ['strong-session-snapshot-isolation'],
  'G-nonadjacent-item-realtime': ['strong-snapshot-isolation'],
  'G2-item': ['repeatable-read'],
  'G2-item-process': ['strong-session-serializable'],
  'G2-item-realtime': ['strict-serializable'],
  internal: ['read-atomic', 'repeatable-read'],
  'lost-update': ['update-atomic', 'cursor-stability'],
  'dirty-update': ['read-committed'],
  'duplicate-elements': ['read-uncommitted'],
  'incompatible-order': ['read-committed'],
  'cyclic-versions': ['read-uncommitted'],
  'future-read': ['read-committed'],
  'unwritten-read': ['read-uncommitted'],
};

export function modelsForbidding(anomaly: Exclude<AnomalyType, 'no-commit-order'>): readonly ConsistencyModel[] {
  return FORBIDDEN_BY[anomaly];
}

/**
 * The axiomatic models from weakest to strongest, each with its counterpart in the lattice. All include session order.
 */
const AXIOMATIC_CHAIN = [
  ['read-uncommitted', 'strong-session-read-uncommitted'],
  ['read-committed', 'strong-session-read-committed'],
  ['read-atomic', 'read-atomic'],
  ['causal', 'causal'],
  ['prefix', 'strong-session-prefix'],
  ['snapshot-isolation', 'strong-session-snapshot-isolation'],
  // Without predicates the two are the same.
  ['repeatable-read', 'strong-session-serializable'],
  ['serializable', 'strong-session-serializable'],
] as const satisfies readonly (readonly [name: ConsistencyModel, meaning: ConsistencyModel])[];

/** Like `ruleOut`, for the axiomatic definitions (Biswas and Enea 2019), which have no real-time models. */
export function ruleOutAxiomatic(forbidding: readonly ConsistencyModel[]): RuledOutModels<ConsistencyModel> {
  const names = AXIOMATIC_CHAIN.map(([name]) => name);
  const from = AXIOMATIC_CHAIN.findIndex(([, meaning]) => forbidding.some((weaker) => implies(meaning, weaker)));
  const weakest = from < 0 ? names.length : from;
  return {
    not: names.slice(weakest, weakest + 1),
    alsoNot: names.slice(weakest + 1),
    strongestNotRuledOut: names.slice(Math.max(0, weakest - 1), weakest),
  };
}
