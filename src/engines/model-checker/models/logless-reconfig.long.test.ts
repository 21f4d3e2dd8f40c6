import { describe, expect, it } from 'vitest';
import { defaultSettings, type SettingValue } from '../../protocols/settings.ts';
import type { StateDescription, TransitionSystem } from '../transition-system.ts';
import { loglessReconfigModel } from './logless-reconfig.ts';
import { exploreFully, exploreToViolation } from './testdata/explore-fully.ts';
import { referenceSearch, stateAfter } from './testdata/reference-search.ts';

function build(settings: Record<string, SettingValue>): TransitionSystem {
  return loglessReconfigModel.build({ ...defaultSettings(loglessReconfigModel.settings), ...settings });
}

describe('logless reconfiguration of Raft', () => {
  it('has at most one primary per term, and matches the reference search', () => {
    const settings = { max_term: 2, max_config_version: 2 };
    const reference = referenceSearch(build(settings));
    expect(reference.violations).toEqual({});
    expect(reference.reached).toEqual(new Set(['a reconfiguration reaches another server']));
    expect(exploreFully(build(settings))).toEqual(reference);
  });

  it('has one representative for all states that differ in the names of servers', () => {
    const settings = { max_term: 2, max_config_version: 2 };
    const renamed = referenceSearch(build({ ...settings, symmetry: 'none' }), { keyOf: smallestRenaming });
    const { unique, generated, depth } = referenceSearch(build(settings));
    expect({ unique, generated, depth }).toEqual({
      unique: renamed.unique,
      generated: renamed.generated,
      depth: renamed.depth,
    });
  });

  // Published TLC log of 2021-08-20 in will62794/logless-reconfig, 4 servers, MaxTerm 4, MaxConfigVersion 4: 6,174,538
  // distinct states, 78,480,423 generated, depth 25. This model matches those counts with joint checks; the search
  // takes a minute, so the benchmark covers it.
  it('has fewer states if a single quorum must pass both checks', () => {
    const settings = { max_term: 2, max_config_version: 2 };
    const joint = exploreFully(build({ ...settings, quorum_checks: 'joint' }));
    expect(joint.violations).toEqual({});
    expect(joint.unique).toBeLessThan(exploreFully(build(settings)).unique);
  });

  // TLC on MongoLoglessDynamicRaft.tla (will62794/logless-reconfig 05178a7) with these mutations.
  it.each([
    { mistake: 'no_quorum_overlap', steps: 4 },
    { mistake: 'no_config_quorum_check', steps: 5 },
    { mistake: 'no_term_quorum_check', steps: 6 },
  ])('has two primaries in a term after $steps steps with $mistake', ({ mistake, steps }) => {
    for (const servers of [3, 4])
      expect(exploreToViolation(build({ servers, mistake })).violations).toEqual({ OnePrimaryPerTerm: steps });
  });

  it('reproduces a second primary elected by a quorum disjoint from the old configuration', () => {
    const system = build({ symmetry: 'none', mistake: 'no_quorum_overlap' });
    const words = stateAfter(
      system,
      [
        'n1 becomes primary of term 1 with the votes of n1',
        'n1 reconfigures to n1, n2, n3 (version 2)',
        'n2 adopts the configuration n1, n2, n3 from n1',
        'n2 becomes primary of term 1 with the votes of n2, n3',
      ],
      ({ servers }) => JSON.stringify((servers as { config: string[] }[])[0]?.config) === '["n1"]',
    );
    expect(system.describeState(words, 0)).toEqual({
      servers: [
        server('n1', 1, 'Primary', ['n1', 'n2', 'n3'], 1, 2),
        server('n2', 1, 'Primary', ['n1', 'n2', 'n3'], 1, 2),
        server('n3', 1, 'Secondary', ['n1'], 0, 1),
      ],
    });
    const [onePrimary] = system.properties;
    expect(onePrimary?.kind === 'always' && onePrimary.describeViolation?.(words, 0)).toBe(
      'n1 and n2 are both primary in term 1',
    );
  });
});

function server(
  name: string,
  currentTerm: number,
  state: string,
  config: readonly string[],
  configTerm: number,
  configVersion: number,
) {
  return { name, currentTerm, state, config, configTerm, configVersion };
}

const RENAMINGS = ['n1 n2 n3', 'n1 n3 n2', 'n2 n1 n3', 'n2 n3 n1', 'n3 n1 n2', 'n3 n2 n1'].map((names) =>
  names.split(' '),
);

/** The lexicographically smallest JSON of the state over all renamings of its three servers. */
function smallestRenaming({ servers }: StateDescription): string | undefined {
  const renamings = RENAMINGS.map((names) => {
    const renamed = JSON.stringify(servers).replaceAll(/n[123]/g, (name) => names[Number(name[1]) - 1] ?? name);
    const sorted = (JSON.parse(renamed) as { name: string; config: string[] }[]).map((server) => ({
      ...server,
      config: server.config.toSorted(),
    }));
    return JSON.stringify(sorted.toSorted((a, b) => a.name.localeCompare(b.name)));
  });
  return renamings.toSorted()[0];
}
