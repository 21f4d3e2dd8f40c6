/**
 * The answers of `solve_problem` stand their review. One figure, setting or name changed, and they do not.
 */
import { describe, expect, test } from 'vitest';
import { stepBudget } from '../../src/kernel/budget.ts';
import type { DistributedProblem } from '../../src/runtime/schemas/problem.ts';
import { type ProposedSolution, proposedSolutionSchema } from '../../src/runtime/schemas/solution.ts';
import { reviewSolution } from '../design/review.ts';
import { solve } from '../design/solve.ts';

const network_assumptions = { latency_ms: 5 };
const PROBLEMS = {
  raft: { problem_type: 'consensus', nodes: 5, failure_tolerance: 2, network_assumptions },
  pbft: {
    problem_type: 'consensus',
    nodes: 4,
    failure_tolerance: 1,
    network_assumptions: { latency_ms: 5, byzantine_tolerance: true },
  },
  dynamo: { problem_type: 'replication', nodes: 5, failure_tolerance: 1, consistency_requirement: 'eventual' },
  partitions: { problem_type: 'partitioning', nodes: 5, failure_tolerance: 1, network_assumptions },
  commit: { problem_type: 'transaction', nodes: 5, failure_tolerance: 2, network_assumptions },
  saga: { problem_type: 'transaction', nodes: 3, failure_tolerance: 1, consistency_requirement: 'eventual' },
  crdt: { problem_type: 'conflict', nodes: 3, failure_tolerance: 1, consistency_requirement: 'eventual' },
} as const satisfies Record<string, DistributedProblem>;

type ProblemName = keyof typeof PROBLEMS;

const work = () => ({ budget: stepBudget(1_000_000_000), progress: () => {} });

/** As the tool answers, where what was run stands in a stored run; only Raft is run here. */
function solved(name: ProblemName): ProposedSolution {
  const { solution } = solve(PROBLEMS[name], { ...work(), isBrief: name !== 'raft' });
  const evidence = solution.evidence.map((each) => (each.kind === 'simulation' ? { ...each, run: 'stored' } : each));
  return proposedSolutionSchema.parse({ ...solution, evidence, reproduce: '' });
}

/** Replaces one text by another wherever it stands; the mistake must be one. */
const replaced =
  (wrong: string | RegExp, by: string) =>
  (solution: ProposedSolution): ProposedSolution => {
    const text = JSON.stringify(solution);
    expect(text).toMatch(wrong);
    return proposedSolutionSchema.parse(JSON.parse(text.replace(wrong, by)));
  };

const configured =
  (changes: Readonly<Record<string, unknown>>) =>
  (solution: ProposedSolution): ProposedSolution =>
    proposedSolutionSchema.parse({ ...solution, configuration: { ...solution.configuration, ...changes } });

const retried =
  (changes: Readonly<Record<string, number>>) =>
  (solution: ProposedSolution): ProposedSolution =>
    configured({ retry: { ...(solution.configuration?.retry as object), ...changes } })(solution);

const named =
  (protocol: string) =>
  (solution: ProposedSolution): ProposedSolution => ({ ...solution, protocol });

type Mistake = readonly [string, (solution: ProposedSolution) => ProposedSolution];

const MISTAKES: Readonly<Partial<Record<ProblemName, readonly Mistake[]>>> = {
  raft: [
    ['a quorum of two', configured({ quorum_size: 2 })],
    ['a quorum of all', configured({ quorum_size: 5 })],
    ['three failures', configured({ failure_tolerance: 3 })],
    ['other nodes than asked', configured({ nodes: 4 })],
    [
      'timeouts below the round trip',
      configured({ election_timeout_min_ms: 5, election_timeout_max_ms: 10, heartbeat_interval_ms: 2 }),
    ],
    ['rare heartbeats', configured({ heartbeat_interval_ms: 400 })],
    ['one timeout for all', configured({ election_timeout_max_ms: 150 })],
    ['a deadline before the last attempt', retried({ deadline_ms: 500 })],
    ['fifty attempts', retried({ max_attempts: 50 })],
    ['attempts shorter than the round trip', retried({ attempt_timeout_ms: 5 })],
    ['a quorum in the summary', replaced('quorum 3, survives', 'quorum 2, survives')],
    ['a tolerance in the summary', replaced('survives 2 node failures', 'survives 3 node failures')],
    ['an end too early', replaced('With 3 down it stops', 'With 2 down it stops')],
    ['timeouts in the summary', replaced('150–300 ms', '5–8 ms')],
    ['the headline alone', replaced('Stops accepting writes: 2 up', 'Continues accepting writes: 2 up')],
    ['a "not" less', replaced('Safety does not depend on clocks', 'Safety does depend on clocks')],
    ['another latency', replaced('10 ms from leader', '2 ms from leader')],
    ['too many nines', replaced('99.9990149% with each node', '99.9999999% with each node')],
    ['fewer messages', replaced('8 messages per committed', '4 messages per committed')],
    ['quorums that miss each other', replaced('hence Q₁ ∩ Q₂ ≠ ∅', 'hence Q₁ ∩ Q₂ = ∅')],
    ['more states than there are', replaced(/\(\d+ states\)/, '(9999999 states)')],
    ['another resilience', replaced('"resilience 2"', '"resilience 4"')],
    ['runs that were not', replaced(/"27 runs, /, '"5000 runs, ')],
    ['a wrong year', replaced('"year":2014', '"year":1999')],
    ['a wrong author', replaced('"authors":"D. Ongaro, J. Ousterhout"', '"authors":"L. Lamport"')],
    ['stores that do not agree', (solution) => ({ ...solution, implementations: ['Apache Cassandra', 'Riak'] })],
    ['a protocol without agreement', named('Dynamo-style quorums')],
    ['asynchronous replication', named('Asynchronous primary-backup replication')],
    ['answers forgotten too early', replaced('for 300 s', 'for 1 s')],
  ],
  pbft: [
    ['a protocol for crashes', named('Raft')],
    ['a quorum of two', configured({ quorum_size: 2 })],
    ['two liars among four', configured({ failure_tolerance: 2 })],
  ],
  partitions: [
    ['a quorum of one', configured({ quorum_size: 1 })],
    ['two copies', configured({ replicas: 2 })],
    ['hardly any movement', replaced(/[\d.]+% of the keys move/, '0.1% of the keys move')],
  ],
  commit: [['no isolation', named('Saga')]],
};

describe.each(Object.keys(PROBLEMS) as ProblemName[])('an answer with %s', (name) => {
  test('is right as it is', () => {
    const { verdict, violations, unread, claimsChecked } = reviewSolution(PROBLEMS[name], solved(name), work());
    expect({ violations, unread, verdict }).toEqual({ violations: [], unread: [], verdict: 'holds' });
    expect(claimsChecked).toBeGreaterThan(20);
  });

  test.each(MISTAKES[name] ?? [])('is refuted with %s', (_, mistake) => {
    expect(reviewSolution(PROBLEMS[name], mistake(solved(name)), work()).verdict).toBe('violated');
  });
});
