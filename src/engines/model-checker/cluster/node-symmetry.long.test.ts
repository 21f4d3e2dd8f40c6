/**
 * Symmetry reduction must give the same verdicts and shortest counterexample lengths with fewer states, and its
 * counterexamples must be real paths of the cluster.
 */
import { describe, expect, it } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { getProtocol } from '../../protocols/catalog.ts';
import { readSettings } from '../../protocols/settings.ts';
import { Check } from '../check.ts';
import { DEFAULT_SEARCH, type SearchRequest } from '../check-request.ts';
import { pathOf, successorsOf } from '../explore/path.ts';
import { type ClusterRequest, NO_FAULTS } from './cluster-request.ts';

const GENERATED_MAX = 5_000_000;

function raft(nodes: number, overrides: Partial<ClusterRequest>): ClusterRequest {
  const { name, settings } = getProtocol('raft');
  return {
    protocol: name,
    nodes,
    settings: readSettings(name, settings, {}),
    network: 'unordered_non_duplicating',
    bounds: { attemptsMax: 1, messagesPerLinkMax: 1, termMax: 1 },
    faults: NO_FAULTS,
    operations: [],
    checksHistory: false,
    ...overrides,
  };
}

function explore(cluster: ClusterRequest, search: Partial<SearchRequest>): Check {
  const check = new Check({
    subject: { kind: 'protocol', cluster },
    search: { ...DEFAULT_SEARCH, continueAfterViolation: true, ...search },
    properties: [],
    fairness: 'weak',
  });
  expect(check.run(stepBudget(GENERATED_MAX))).toBe(true);
  return check;
}

function verdictsOf({ properties }: Check) {
  return properties.map(({ name, status, steps }) => ({ name, status, steps }));
}

const BOUNDS = { attemptsMax: 1, messagesPerLinkMax: 1, termMax: 1 };
const WRITE = { kind: 'write', key: 0, value: 1 };

/** `counts` holds the number of states and the number of orbits. */
const CLUSTERS: readonly { readonly name: string; readonly cluster: ClusterRequest; readonly counts: number[] }[] = [
  { name: '3 nodes, term 1', cluster: raft(3, {}), counts: [26_889, 4488] },
  {
    name: '3 nodes, term 1, a crash, votes forgotten',
    cluster: raft(3, {
      variant: 'forgets-vote',
      bounds: { ...BOUNDS, timeoutsMax: 2 },
      faults: { ...NO_FAULTS, crashes: 1 },
    }),
    counts: [14_434, 2413],
  },
  {
    name: '2 nodes, term 2, a write, a regressing commit index',
    cluster: raft(2, { variant: 'commit-index-regresses', bounds: { ...BOUNDS, termMax: 2 }, operations: [[WRITE]] }),
    counts: [1092, 548],
  },
  {
    name: '3 nodes, term 1, a partition',
    cluster: raft(3, { bounds: { ...BOUNDS, timeoutsMax: 2 }, faults: { ...NO_FAULTS, partitions: 1 } }),
    counts: [6752, 1134],
  },
];

describe('symmetry reduction', () => {
  it.each(CLUSTERS)('gives the same verdicts with fewer states: $name', ({ cluster, counts }) => {
    const all = explore(cluster, { usesSymmetry: false });
    const orbits = explore(cluster, { usesSymmetry: true });
    expect(verdictsOf(orbits)).toEqual(verdictsOf(all));
    expect([all.statistics.unique, orbits.statistics.unique]).toEqual(counts);
    for (const finding of orbits.explorer.findings) {
      const { system } = orbits.subject;
      const path = pathOf(system, finding.actions, true);
      expect(path).toHaveLength(finding.actions.length);
      for (const [at, { action, words }] of path.entries()) {
        const { actions, words: rows, count, width } = successorsOf(system, path[at - 1]?.words);
        const index = actions.subarray(0, count).indexOf(action);
        expect([...rows.subarray(index * width, (index + 1) * width)]).toEqual([...words]);
      }
      const property = system.properties.find(({ name }) => name === finding.property)!;
      const { action, words } = path.at(-1)!;
      const holds =
        property.kind === 'always_step'
          ? property.holds(path.at(-2)!.words, 0, action, words, 0)
          : property.kind === 'always' && property.holds(words, 0);
      expect([property.name, holds]).toEqual([property.name, false]);
    }
  });
});
