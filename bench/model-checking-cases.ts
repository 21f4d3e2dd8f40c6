/** The models of the model-checking benchmark, searched through the same `Check` class that the tools use. */

import { Check } from '../src/engines/model-checker/check.ts';
import { type CheckRequest, DEFAULT_SEARCH, type Subject } from '../src/engines/model-checker/check-request.ts';
import { NO_FAULTS } from '../src/engines/model-checker/cluster/cluster-request.ts';
import { getProtocol } from '../src/engines/protocols/catalog.ts';
import { readSettings } from '../src/engines/protocols/settings.ts';
import { stepBudget } from '../src/kernel/budget.ts';

/** The result and cost of one search in its own process. */
export interface SearchStats {
  readonly unique: number;
  readonly generated: number;
  /** User and system time of the whole process, including startup. */
  readonly cpuMs: number;
  /** Peak resident memory. */
  readonly peakBytes: number;
}

export interface OurSearchStats extends SearchStats {
  /** The model checker's own estimate for states, paths and frontier. */
  readonly explorerBytes: number;
}

export interface OurSearch {
  readonly subject: 'two_phase_commit' | 'paxos' | 'raft';
  /** Resource managers, clients or nodes. */
  readonly size: number;
  readonly order: 'breadth_first' | 'depth_first';
  /** Unbounded by default. */
  readonly depthMax?: number;
  readonly statesMax?: number;
}

const NO_LIMIT = 1_000_000_000;

export function searchWithOurs({ subject, size, order, depthMax, statesMax }: OurSearch): OurSearchStats {
  const search = {
    ...DEFAULT_SEARCH,
    order,
    usesSymmetry: false,
    depthMax: depthMax ?? NO_LIMIT,
    statesMax: statesMax ?? NO_LIMIT,
    bytesMax: 8 * 1024 ** 3,
  };
  const check = new Check({ subject: subjectOf(subject, size), search, properties: [], fairness: 'none' });
  check.run(stepBudget(NO_LIMIT));
  const isBounded = depthMax !== undefined || statesMax !== undefined;
  if (check.termination?.kind !== (isBounded ? 'stopped' : 'exhausted'))
    throw new Error(`the search of ${subject} ended unexpectedly: ${JSON.stringify(check.termination)}`);
  const { unique, generated, bytes } = check.statistics;
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  return {
    unique,
    generated,
    cpuMs: (userCPUTime + systemCPUTime) / 1000,
    peakBytes: maxRSS * 1024,
    explorerBytes: bytes,
  };
}

function subjectOf(subject: OurSearch['subject'], size: number): Subject {
  switch (subject) {
    case 'two_phase_commit':
      return { kind: 'model', model: subject, config: { rms: String(size) } };
    case 'paxos':
      return { kind: 'model', model: subject, config: { clients: String(size) } };
    case 'raft':
      return raftCluster(size);
  }
}

/** Raft on an unordered network, with one write, one crash, one lost message and at most three election timeouts. */
function raftCluster(nodes: number): CheckRequest['subject'] {
  return {
    kind: 'protocol',
    cluster: {
      protocol: 'raft',
      nodes,
      settings: readSettings('raft', getProtocol('raft').settings, {}),
      network: 'unordered_non_duplicating',
      bounds: { termMax: 2, messagesPerLinkMax: 2, timeoutsMax: 3, attemptsMax: 1 },
      faults: { ...NO_FAULTS, crashes: 1, losses: 1 },
      operations: [[{ kind: 'write', key: 0, value: 1 }]],
      checksHistory: false,
    },
  };
}
