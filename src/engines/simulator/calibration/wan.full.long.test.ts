/**
 * Compares simulated cross-region write latencies with published values: Raft by leader region and fantoch's tests,
 * both on fantoch's round-trip times, and BFT-SMaRt as measured on AWS. Computation takes no time and operations do not
 * overlap, so each latency is a sum of network delays, and any step missing from a manual analysis would show up.
 */

import { describe, expect, test } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import type { RttDataset } from '../../protocols/kit/conditions.ts';
import type { PbftState } from '../../protocols/pbft/pbft-state.ts';
import type { GivenNode } from '../../protocols/raft/given-state.ts';
import { matrixDelay } from '../latency/delay-model.ts';
import { regionRttMs } from '../latency/region-rtt.ts';
import {
  FANTOCH_CLIENTS_MS,
  FANTOCH_EUROPE,
  FANTOCH_NODES,
  FANTOCH_QUORUMS_MS,
  LEADER_WAITS_MS,
} from '../latency/testdata/published-latencies.ts';
import { prepare } from '../prepare.ts';
import { DEFAULT_NETWORK, DEFAULT_REQUEST, DEFAULT_WORKLOAD, type SimulationRequest } from '../request.ts';
import type { RunOptions } from '../run/options.ts';
import { run } from '../run/run.ts';

interface Case {
  readonly protocol: string;
  readonly settings: Readonly<Record<string, string>>;
  readonly dataset: RttDataset;
  readonly regions: readonly string[];
  readonly client: string;
  /** Index of the node that the client contacts. */
  readonly contact: number;
}

/** One client performs three writes, five seconds apart. It has zero delay to nodes in its own region. */
function requestOf({ protocol, settings, dataset, regions, client, contact }: Case): SimulationRequest {
  const script = [1, 2, 3].map((value) => ({
    atMs: 5000 * value,
    client: 0,
    contact,
    command: { kind: 'write', key: 0, value } as const,
  }));
  return {
    ...DEFAULT_REQUEST,
    protocol,
    nodes: regions.length,
    settings,
    durationMs: 20_000,
    settleMs: 0,
    scenario: 'none',
    network: { ...DEFAULT_NETWORK, dataset, regions, clientRegions: [client], clientOneWayMs: 0 },
    workload: { ...DEFAULT_WORKLOAD, clients: 1, script },
  };
}

/** The write latency. All three writes must take the same time; a difference would indicate a retransmission. */
function writeMs(options: RunOptions): number {
  const { operations } = run(options);
  const latenciesMs = operations.map(({ invokedUs, completedUs }) => ((completedUs ?? Number.NaN) - invokedUs) / 1000);
  expect(latenciesMs).toEqual([latenciesMs[0], latenciesMs[0], latenciesMs[0]]);
  return latenciesMs[0] ?? Number.NaN;
}

const optionsOf = (each: Case): RunOptions => prepare(requestOf(each)).optionsOf(1, stepBudget(1e7));

/** Raft that starts with the contact node as leader. */
function raftOptions(each: Omit<Case, 'protocol' | 'settings'>): RunOptions {
  const settings = { heartbeat_ms: '1000', election_timeout_min_ms: '3000', election_timeout_max_ms: '6000' };
  const request = requestOf({ ...each, protocol: 'raft', settings });
  const given = each.regions.map((_, node): GivenNode => {
    const role = node === each.contact ? 'leader' : 'follower';
    return { term: 1, votedFor: each.contact, log: [], commitIndex: 0, role, reachable: true };
  });
  return prepare({ ...request, given }).optionsOf(1, stepBudget(1e7));
}

const errorOf = (simulated: number, expected: number): number => Math.abs(simulated / expected - 1);

/** Lease and retry timeouts that exceed any intercontinental round trip. */
const LONG_TIMEOUTS = { lease_ms: '10000', heartbeat_ms: '1000', retry_ms: '60000' };

describe('a leader waits for its quorum: round trips in AWS, June 2020', () => {
  test.each(LEADER_WAITS_MS)('%j with the leader in %s', (regions, leader, majority, threeQuarters, all) => {
    const raft = raftOptions({ dataset: 'aws-2020', regions, client: leader, contact: regions.indexOf(leader) });
    expect(errorOf(writeMs(raft), majority)).toBeLessThan(0.01);

    // The first node is the primary.
    const primaryFirst = [leader, ...regions.filter((each) => each !== leader)];
    const primary = { protocol: 'primary-backup', dataset: 'aws-2020', regions: primaryFirst, client: leader } as const;
    const acks = String(Math.ceil((3 * regions.length) / 4) - 1);
    const semi = optionsOf({ ...primary, contact: 0, settings: { ...LONG_TIMEOUTS, mode: 'semi_synchronous', acks } });
    expect(errorOf(writeMs(semi), threeQuarters)).toBeLessThan(0.01);
    const synchronous = optionsOf({ ...primary, contact: 0, settings: { ...LONG_TIMEOUTS, mode: 'synchronous' } });
    expect(errorOf(writeMs(synchronous), all)).toBeLessThan(0.01);
  });
});

describe("fantoch's test expectations, on its GCP 2020 dataset", () => {
  /**
   * Dynamo without its optional features is fantoch's Basic protocol: any node coordinates a write and waits for
   * `quorum` replicas, including itself.
   */
  function basicCase(regions: readonly string[], client: string, contact: string, quorum: number): Case {
    const settings = {
      n_replicas: String(regions.length),
      write_quorum: String(quorum),
      read_quorum: '1',
      sloppy_quorum: 'false',
      read_repair: 'none',
      anti_entropy_interval_ms: '0',
      retry_ms: '60000',
    };
    return { protocol: 'dynamo', settings, dataset: 'gcp-2020', regions, client, contact: regions.indexOf(contact) };
  }

  /** Overrides the delays, because fantoch uses integer milliseconds and zero delay within a region. */
  function withDelays(options: RunOptions, { regions, client }: Case, oneWayMs: (rttMs: number) => number): RunOptions {
    const between = (from: string, to: string): number =>
      from === to ? 0 : oneWayMs(Math.floor(regionRttMs('gcp-2020', from, to)));
    const rows = (homes: readonly string[]): number[][] => homes.map((from) => regions.map((to) => between(from, to)));
    return {
      ...options,
      network: { ...options.network, delay: matrixDelay(rows(regions)) },
      clients: { ...options.clients, delay: matrixDelay(rows([client])) },
    };
  }

  const floored = (rttMs: number): number => Math.floor(rttMs / 2);
  test.each(FANTOCH_CLIENTS_MS)('a client in %s: %s ms without failures, %s ms with one', (client, ...expected) => {
    const waits = [0, 1].map((failures) => {
      const each = basicCase(FANTOCH_NODES, client, 'us-west1', failures + 1);
      return writeMs(withDelays(optionsOf(each), each, floored));
    });
    expect(waits).toEqual(expected);
    // Raft with three nodes and its leader in us-west1 uses the same quorum.
    const raftCase = basicCase(FANTOCH_NODES, client, 'us-west1', 2);
    expect(writeMs(withDelays(raftOptions(raftCase), raftCase, floored))).toBe(expected[1]);
  });

  // Floored round trips, not halved.
  test.each(FANTOCH_QUORUMS_MS)('quorums of two and three around %s: %s and %s ms', (region, two, three) => {
    const waits = [2, 3].map((quorum) => {
      const each = basicCase(FANTOCH_EUROPE, region, region, quorum);
      return writeMs(withDelays(optionsOf(each), each, (rttMs) => rttMs / 2));
    });
    expect(waits).toEqual([two, three]);
  });
});

/**
 * BFT-SMaRt with four replicas on AWS and co-located clients that wait for 2f + 1 replies. The measurements come from
 * Delphi-BFT (github.com/Delphi-BFT/tool, datasets/data), whose authors simulated them with 2021 delays from
 * cloudping.co; this test uses delays from June 2020. Their figures place the leader in Oregon (us-west-2), but their
 * experiment file says us-west-1 (N. California).
 */
describe('PBFT against BFT-SMaRt as measured on AWS', () => {
  const MEASURED_MS = [353.938, 415.892, 414.534, 437.612];
  const MEASURED_CONSENSUS_MS = 237.142;
  const OREGON = ['us-west-2', 'eu-west-1', 'sa-east-1', 'ap-southeast-2'];
  const CALIFORNIA = ['us-west-1', 'eu-west-1', 'sa-east-1', 'ap-southeast-2'];

  const pbftOptions = (regions: readonly string[], client: string): RunOptions => {
    const settings = { client_replies: '2f+1', request_timeout_ms: '5000', retransmit_ms: '5000' };
    return optionsOf({ protocol: 'pbft', settings, dataset: 'aws-2020', regions, client, contact: 0 });
  };
  const simulatedMs = (regions: readonly string[]): number[] =>
    regions.map((client) => writeMs(pbftOptions(regions, client)));

  test('with the leader in Oregon, every region is within 4% of the measurement', () => {
    const errors = simulatedMs(OREGON).map((ms, index) => ms / (MEASURED_MS[index] ?? Number.NaN) - 1);
    expect(errors.map((error) => Number((100 * error).toFixed(1)))).toEqual([2.8, 3.2, 3.5, 1.3]);
  });

  test('in Oregon, consensus takes the leader 245.6 ms: measured 237.1, simulated by Delphi-BFT 249.0', () => {
    let proposedUs = 0;
    const latenciesMs: number[] = [];
    let proposed = 1;
    let executed = 0;
    run({
      ...pbftOptions(OREGON, 'us-west-2'),
      watch: (timeUs, node, state) => {
        const { nextSeq, service } = state as PbftState;
        if (node !== 0) return;
        if (nextSeq > proposed) proposedUs = timeUs;
        if (service.seq > executed) latenciesMs.push((timeUs - proposedUs) / 1000);
        proposed = nextSeq;
        executed = service.seq;
      },
    });
    expect(latenciesMs).toEqual([latenciesMs[0], latenciesMs[0], latenciesMs[0]]);
    expect(latenciesMs[0]).toBeCloseTo(245.6, 1);
    expect(errorOf(latenciesMs[0] ?? Number.NaN, MEASURED_CONSENSUS_MS)).toBeLessThan(0.04);
  });

  test('with the leader in N. California, which has longer delays in the dataset, the errors are 3 to 8%', () => {
    const errors = simulatedMs(CALIFORNIA).map((ms, index) => ms / (MEASURED_MS[index] ?? Number.NaN) - 1);
    expect(errors.map((error) => Number((100 * error).toFixed(1)))).toEqual([5.6, 6.1, 8, 2.7]);
  });

  test.each([[OREGON], [CALIFORNIA]])(
    '%j: the simulated latency matches the analytical three-phase latency',
    (regions) => {
      for (const [index, ms] of simulatedMs(regions).entries())
        expect(errorOf(ms, analyticalMs(regions, regions[index] ?? ''))).toBeLessThan(0.001);
    },
  );
});

/**
 * The analytical latency: request to the leader (the first region), pre-prepare, 2f = 2 prepares from backups, 2f + 1 =
 * 3 commits, 2f + 1 = 3 replies.
 */
function analyticalMs(regions: readonly string[], client: string): number {
  const oneWayMs = (from: string, to: string): number => (from === to ? 0 : regionRttMs('aws-2020', from, to) / 2);
  const kth = (times: readonly number[], k: number): number => times.toSorted((a, b) => a - b)[k - 1] ?? Number.NaN;
  const [leader = '', ...backups] = regions;
  const prePrepared = (at: string): number => oneWayMs(client, leader) + oneWayMs(leader, at);
  const prepared = (at: string): number => {
    const prepares = backups.map((from) => prePrepared(from) + oneWayMs(from, at));
    return Math.max(prePrepared(at), kth(prepares, 2));
  };
  const committed = (at: string): number => {
    const commits = regions.map((from) => prepared(from) + oneWayMs(from, at));
    return kth(commits, 3);
  };
  const replies = regions.map((from) => committed(from) + oneWayMs(from, client));
  return kth(replies, 3);
}
