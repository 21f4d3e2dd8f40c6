/** Solutions from `solve_problem` pass review, and fail it if a single figure, setting or name is changed. */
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
  commit: {
    problem_type: 'transaction',
    consistency_requirement: 'strong',
    nodes: 5,
    failure_tolerance: 2,
    network_assumptions,
  },
  saga: { problem_type: 'transaction', nodes: 3, failure_tolerance: 1, consistency_requirement: 'eventual' },
  crdt: { problem_type: 'conflict', nodes: 3, failure_tolerance: 1, consistency_requirement: 'eventual' },
} as const satisfies Record<string, DistributedProblem>;

type ProblemName = keyof typeof PROBLEMS;

const context = () => ({ budget: stepBudget(1_000_000_000), progress: () => {} });

/** Mimics the tool result, whose simulation evidence cites a stored run. Only Raft is simulated here. */
function solutionFor(name: ProblemName): ProposedSolution {
  const { solution } = solve(PROBLEMS[name], { ...context(), isBrief: name !== 'raft' });
  const evidence = solution.evidence.map((each) => (each.kind === 'simulation' ? { ...each, run: 'stored' } : each));
  return proposedSolutionSchema.parse({ ...solution, evidence, reproduce: '' });
}

/** Replaces the first match in the serialized solution, and asserts that there is a match. */
const withText =
  (pattern: string | RegExp, replacement: string) =>
  (solution: ProposedSolution): ProposedSolution => {
    const text = JSON.stringify(solution);
    expect(text).toMatch(pattern);
    return proposedSolutionSchema.parse(JSON.parse(text.replace(pattern, replacement)));
  };

const withConfig =
  (changes: Readonly<Record<string, unknown>>) =>
  (solution: ProposedSolution): ProposedSolution =>
    proposedSolutionSchema.parse({ ...solution, configuration: { ...solution.configuration, ...changes } });

const withRetry =
  (changes: Readonly<Record<string, number>>) =>
  (solution: ProposedSolution): ProposedSolution =>
    withConfig({ retry: { ...(solution.configuration?.retry as object), ...changes } })(solution);

const withProtocol =
  (protocol: string) =>
  (solution: ProposedSolution): ProposedSolution => ({ ...solution, protocol });

type Mutation = readonly [string, (solution: ProposedSolution) => ProposedSolution];

const MUTATIONS: Readonly<Partial<Record<ProblemName, readonly Mutation[]>>> = {
  raft: [
    ['a quorum of two', withConfig({ quorum_size: 2 })],
    ['a quorum of all', withConfig({ quorum_size: 5 })],
    ['three failures', withConfig({ failure_tolerance: 3 })],
    ['a different node count', withConfig({ nodes: 4 })],
    [
      'timeouts below the round trip',
      withConfig({ election_timeout_min_ms: 5, election_timeout_max_ms: 10, heartbeat_interval_ms: 2 }),
    ],
    ['infrequent heartbeats', withConfig({ heartbeat_interval_ms: 400 })],
    ['no timeout randomization', withConfig({ election_timeout_max_ms: 150 })],
    ['a deadline before the last attempt', withRetry({ deadline_ms: 500 })],
    ['fifty attempts', withRetry({ max_attempts: 50 })],
    ['attempts shorter than the round trip', withRetry({ attempt_timeout_ms: 5 })],
    ['a wrong quorum in the summary', withText('quorum 3, survives', 'quorum 2, survives')],
    ['a wrong fault tolerance in the summary', withText('survives 2 node failures', 'survives 3 node failures')],
    ['an outage after too few failures', withText('With 3 down it stops', 'With 2 down it stops')],
    ['wrong timeouts in the summary', withText('150–300 ms', '5–8 ms')],
    ['a reversed scenario outcome', withText('Stops accepting writes: 2 up', 'Continues accepting writes: 2 up')],
    ['a removed negation', withText('Safety does not depend on clocks', 'Safety does depend on clocks')],
    ['a wrong latency', withText('10 ms from leader', '2 ms from leader')],
    ['too many nines', withText('99.9990149% with each node', '99.9999999% with each node')],
    ['fewer messages', withText('8 messages per committed', '4 messages per committed')],
    ['disjoint quorums', withText('hence Q₁ ∩ Q₂ ≠ ∅', 'hence Q₁ ∩ Q₂ = ∅')],
    ['an inflated state count', withText(/\(\d+ states\)/, '(9999999 states)')],
    ['a wrong resilience', withText('"resilience 2"', '"resilience 4"')],
    ['an inflated run count', withText(/"27 runs, /, '"5000 runs, ')],
    ['a wrong year', withText('"year":2014', '"year":1999')],
    ['a wrong author', withText('"authors":"D. Ongaro, J. Ousterhout"', '"authors":"L. Lamport"')],
    ['leaderless implementations', (solution) => ({ ...solution, implementations: ['Apache Cassandra', 'Riak'] })],
    ['a protocol without agreement', withProtocol('Dynamo-style quorums')],
    ['asynchronous replication', withProtocol('Asynchronous primary-backup replication')],
    ['a deduplication window that is too short', withText('for 300 s', 'for 1 s')],
  ],
  pbft: [
    ['a crash-tolerant protocol', withProtocol('Raft')],
    ['a quorum of two', withConfig({ quorum_size: 2 })],
    ['two Byzantine nodes out of four', withConfig({ failure_tolerance: 2 })],
  ],
  partitions: [
    ['a quorum of one', withConfig({ quorum_size: 1 })],
    ['two replicas', withConfig({ replicas: 2 })],
    ['too little data movement', withText(/[\d.]+% of the copies move/, '0.1% of the copies move')],
  ],
  commit: [['no isolation', withProtocol('Saga')]],
};

describe.each(Object.keys(PROBLEMS) as ProblemName[])('the %s solution', (name) => {
  test('passes review unchanged', () => {
    const { verdict, violations, unread, claimsChecked } = reviewSolution(PROBLEMS[name], solutionFor(name), context());
    expect({ violations, unread, verdict }).toEqual({ violations: [], unread: [], verdict: 'holds' });
    expect(claimsChecked).toBeGreaterThan(20);
  });

  test.each(MUTATIONS[name] ?? [])('is refuted with %s', (_, mutate) => {
    expect(reviewSolution(PROBLEMS[name], mutate(solutionFor(name)), context()).verdict).toBe('violated');
  });
});
