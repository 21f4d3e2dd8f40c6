import { describe, expect, test } from 'vitest';
import { stepBudget } from '../../kernel/budget.ts';
import { attempt } from '../../kernel/failure.ts';
import { faultsOfRun, prepare } from './prepare.ts';
import { DEFAULT_NETWORK, DEFAULT_REQUEST, DEFAULT_WORKLOAD, type SimulationRequest } from './request.ts';

const REQUEST: SimulationRequest = { ...DEFAULT_REQUEST, protocol: 'abd-register', nodes: 3 };

describe('rejects invalid input and lists the valid values', () => {
  const crash = { kind: 'crash', nodes: [0], losesDisk: false, tornWrite: false } as const;
  test.each<[string, Partial<SimulationRequest>, string, string]>([
    ['a protocol', { protocol: 'no-such-protocol' }, 'protocol', 'abd-register'],
    ['a setting', { settings: { pre_vote: 'true' } }, 'settings.pre_vote', 'gateways'],
    ['the value of a setting', { settings: { gateways: 'many' } }, 'settings.gateways', 'an integer from 1 to 8'],
    ['a variant', { variant: 'hasty' }, 'variant', 'quorum-no-read-repair'],
    ['a number of nodes', { nodes: 1000 }, 'nodes', 'an integer from'],
    ['a scenario', { scenario: 'flood' }, 'scenario', 'majority-partition'],
    ['a region', { network: { ...DEFAULT_NETWORK, regions: ['atlantis'] } }, 'network.regions', 'us-east-1'],
    ['a node in a fault', { faults: [{ ...crash, atMs: 1, nodes: [99] }] }, 'faults[0].nodes[0]', 'an index from 0'],
    ['a fault after the end', { faults: [{ ...crash, atMs: 10_000 }] }, 'faults[0].at_ms', 'below duration_ms, 10000'],
  ])('%s', (_name, change, path, expected) => {
    const result = attempt(() => prepare({ ...REQUEST, ...change }));
    expect(result).toMatchObject({ ok: false, failure: { code: 'input/invalid', path } });
    expect(result.ok ? '' : result.failure.expected).toContain(expected);
    expect(result.ok ? '' : result.failure.nextStep).not.toBe('');
  });
});

test("a run has the listed faults plus the scenario's faults or random faults from its seed", () => {
  const listed = { kind: 'pause', nodes: [0], atMs: 10, untilMs: 20 } as const;
  const budget = stepBudget(1);
  const faultsOf = (change: Partial<SimulationRequest>, seed = 1) => {
    const prepared = prepare({ ...REQUEST, faults: [listed], ...change });
    const { faults } = prepared.optionsOf(seed, budget);
    expect(faultsOfRun(prepared, seed)).toEqual(faults);
    return faults;
  };
  expect(faultsOf({ scenario: 'none' })).toEqual([listed]);
  expect(faultsOf({ scenario: 'leader-down' })).toMatchObject([listed, { kind: 'crash', nodes: ['leader'] }]);
  const sampled = [1, 1, 2, 3].map((seed) => JSON.stringify(faultsOf({ scenario: 'swarm' }, seed)));
  expect(sampled[0]).toBe(sampled[1]);
  expect(new Set(sampled).size).toBeGreaterThan(1);
});

test('non-replica nodes have names but are excluded from role selectors', () => {
  const prepared = prepare(REQUEST);
  expect(prepared.names).toEqual(['n1', 'n2', 'n3', 'g1', 'g2']);
  expect(prepared.optionsOf(1, stepBudget(1)).replicaCount).toBe(3);
});

test('passes the client, disk and timing options to the run', () => {
  const workload = { ...DEFAULT_WORKLOAD, clients: 7, ratePerSecond: 50 };
  const prepared = prepare({ ...REQUEST, workload, diskWriteMinMs: 1, diskWriteMaxMs: 2, settleMs: 9, seed: 40 });
  expect(prepared.optionsOf(41, stepBudget(1), 5)).toMatchObject({
    seed: 41,
    settleMs: 9,
    traceEventsMax: 5,
    disk: { writeMinMs: 1, writeMaxMs: 2 },
    clients: { count: 7, ratePerSecond: 50 },
  });
});
