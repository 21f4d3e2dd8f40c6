/**
 * Latencies of writes across regions, in whole runs, against published figures: Raft by the leader's region and
 * fantoch's tests on the round-trip times that fantoch published, and BFT-SMaRt as it was measured on AWS. Computing
 * takes no time here and nothing else is under way, so a latency is a sum of delays; what an analysis by hand leaves
 * out would show.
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
import { type SimulationRequest, STANDARD_NETWORK, STANDARD_REQUEST, STANDARD_WORKLOAD } from '../request.ts';
import type { RunOptions } from '../run/options.ts';
import { run } from '../run/run.ts';

interface Case {
  readonly protocol: string;
  readonly settings: Readonly<Record<string, string>>;
  readonly dataset: RttDataset;
  readonly regions: readonly string[];
  readonly client: string;
  /** Index of the node that the client asks. */
  readonly contact: number;
}

/** One client, three writes, five seconds apart: each alone. A client is no way from a node of its own region. */
function requestOf({ protocol, settings, dataset, regions, client, contact }: Case): SimulationRequest {
  const script = [1, 2, 3].map((value) => ({
    atMs: 5000 * value,
    client: 0,
    contact,
    command: { kind: 'write', key: 0, value } as const,
  }));
  return {
    ...STANDARD_REQUEST,
    protocol,
    nodes: regions.length,
    settings,
    durationMs: 20_000,
    settleMs: 0,
    scenario: 'none',
    network: { ...STANDARD_NETWORK, dataset, regions, clientRegions: [client], clientOneWayMs: 0 },
    workload: { ...STANDARD_WORKLOAD, clients: 1, script },
  };
}

/** All three take the same time: anything else would be a retransmission. */
function writeMs(options: RunOptions): number {
  const { operations } = run(options);
  const tookMs = operations.map(({ invokedUs, completedUs }) => ((completedUs ?? Number.NaN) - invokedUs) / 1000);
  expect(tookMs).toEqual([tookMs[0], tookMs[0], tookMs[0]]);
  return tookMs[0] ?? Number.NaN;
}

const optionsOf = (each: Case): RunOptions => prepare(requestOf(each)).optionsOf(1, stepBudget(1e7));

/** Raft that begins with a leader, at that node. */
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

/** Leases and retries that round trips around the world do not run into. */
const PATIENT = { lease_ms: '10000', heartbeat_ms: '1000', retry_ms: '60000' };

describe('a leader waits for its quorum: round trips in AWS, June 2020', () => {
  test.each(LEADER_WAITS_MS)('%j led from %s', (regions, leader, majority, threeQuarters, all) => {
    const raft = raftOptions({ dataset: 'aws-2020', regions, client: leader, contact: regions.indexOf(leader) });
    expect(errorOf(writeMs(raft), majority)).toBeLessThan(0.01);

    // The first node is the primary.
    const primaryFirst = [leader, ...regions.filter((each) => each !== leader)];
    const primary = { protocol: 'primary-backup', dataset: 'aws-2020', regions: primaryFirst, client: leader } as const;
    const acks = String(Math.ceil((3 * regions.length) / 4) - 1);
    const semi = optionsOf({ ...primary, contact: 0, settings: { ...PATIENT, mode: 'semi_synchronous', acks } });
    expect(errorOf(writeMs(semi), threeQuarters)).toBeLessThan(0.01);
    const synchronous = optionsOf({ ...primary, contact: 0, settings: { ...PATIENT, mode: 'synchronous' } });
    expect(errorOf(writeMs(synchronous), all)).toBeLessThan(0.01);
  });
});

describe('fantoch: the values that its tests demand, on its table of GCP in 2020', () => {
  /**
   * Dynamo without its extras is fantoch's Basic: any node coordinates a write and waits for that many, itself among
   * them.
   */
  function stored(regions: readonly string[], client: string, contact: string, quorum: number): Case {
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

  /** Replaces the delays: fantoch counts whole milliseconds, and none within a region. */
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
      const each = stored(FANTOCH_NODES, client, 'us-west1', failures + 1);
      return writeMs(withDelays(optionsOf(each), each, floored));
    });
    expect(waits).toEqual(expected);
    // A majority of three, led from us-west1, is the same quorum.
    const led = stored(FANTOCH_NODES, client, 'us-west1', 2);
    expect(writeMs(withDelays(raftOptions(led), led, floored))).toBe(expected[1]);
  });

  // Floored round trips, not halved.
  test.each(FANTOCH_QUORUMS_MS)('quorums of two and three around %s: %s and %s ms', (region, two, three) => {
    const waits = [2, 3].map((quorum) => {
      const each = stored(FANTOCH_EUROPE, region, region, quorum);
      return writeMs(withDelays(optionsOf(each), each, (rttMs) => rttMs / 2));
    });
    expect(waits).toEqual([two, three]);
  });
});

/**
 * BFT-SMaRt with four replicas on AWS, clients beside them that wait for 2f + 1 replies: measured values from
 * Delphi-BFT, github.com/Delphi-BFT/tool, datasets/data. They were measured, and its authors simulated them, on delays
 * of 2021 from cloudping.co; here the delays are those of June 2020. The figures name the leader's region Oregon
 * (us-west-2), the experiment's file names us-west-1, N. California.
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

  test('with the leader in Oregon, every region is within 4 % of what was measured', () => {
    const errors = simulatedMs(OREGON).map((ms, index) => ms / (MEASURED_MS[index] ?? Number.NaN) - 1);
    expect(errors.map((error) => Number((100 * error).toFixed(1)))).toEqual([2.8, 3.2, 3.5, 1.3]);
  });

  test('in Oregon, consensus takes the leader 245.6 ms: measured 237.1, simulated by Delphi-BFT 249.0', () => {
    let proposedUs = 0;
    const tookMs: number[] = [];
    let proposed = 1;
    let executed = 0;
    run({
      ...pbftOptions(OREGON, 'us-west-2'),
      watch: (timeUs, node, state) => {
        const { nextSeq, service } = state as PbftState;
        if (node !== 0) return;
        if (nextSeq > proposed) proposedUs = timeUs;
        if (service.seq > executed) tookMs.push((timeUs - proposedUs) / 1000);
        proposed = nextSeq;
        executed = service.seq;
      },
    });
    expect(tookMs).toEqual([tookMs[0], tookMs[0], tookMs[0]]);
    expect(tookMs[0]).toBeCloseTo(245.6, 1);
    expect(errorOf(tookMs[0] ?? Number.NaN, MEASURED_CONSENSUS_MS)).toBeLessThan(0.04);
  });

  test('with the leader in N. California, whose ways are longer in the table, the distances are 3 to 8 %', () => {
    const errors = simulatedMs(CALIFORNIA).map((ms, index) => ms / (MEASURED_MS[index] ?? Number.NaN) - 1);
    expect(errors.map((error) => Number((100 * error).toFixed(1)))).toEqual([5.6, 6.1, 8, 2.7]);
  });

  test.each([[OREGON], [CALIFORNIA]])('%j: the run takes as long as the three phases by hand', (regions) => {
    for (const [index, ms] of simulatedMs(regions).entries())
      expect(errorOf(ms, byHandMs(regions, regions[index] ?? ''))).toBeLessThan(0.001);
  });
});

/**
 * Request to the leader, the first; pre-prepare; 2f = 2 prepares of backups; 2f + 1 = 3 commits; 2f + 1 = 3 replies.
 */
function byHandMs(regions: readonly string[], client: string): number {
  const way = (from: string, to: string): number => (from === to ? 0 : regionRttMs('aws-2020', from, to) / 2);
  const kth = (times: readonly number[], k: number): number => times.toSorted((a, b) => a - b)[k - 1] ?? Number.NaN;
  const [leader = '', ...backups] = regions;
  const prePrepared = (at: string): number => way(client, leader) + way(leader, at);
  const prepared = (at: string): number => {
    const prepares = backups.map((from) => prePrepared(from) + way(from, at));
    return Math.max(prePrepared(at), kth(prepares, 2));
  };
  const committed = (at: string): number => {
    const commits = regions.map((from) => prepared(from) + way(from, at));
    return kth(commits, 3);
  };
  const replies = regions.map((from) => committed(from) + way(from, client));
  return kth(replies, 3);
}
