import * as z from 'zod';
import { flagInvalidTimers } from '../../src/deployment/failover.ts';
import { drawCluster } from '../../src/deployment/picture/draw-cluster.ts';
import { unmodeledName } from '../../src/deployment/read-product.ts';
import { addToAnswer, minor } from '../../src/kernel/answer.ts';
import { defined } from '../../src/kernel/defined.ts';
import { arg, text } from '../../src/kernel/text.ts';
import { withShortfall } from '../../src/kernel/verdict.ts';
import { reproduceCommand } from '../../src/runtime/registry/call-command.ts';
import { defineTool } from '../../src/runtime/registry/define-tool.ts';
import { trySaveRun } from '../../src/runtime/registry/save-run.ts';
import { CLUSTER_PICTURES } from '../../src/runtime/schemas/cluster-picture-fields.ts';
import { responseFormatField } from '../../src/runtime/schemas/common-fields.ts';
import { problemFields } from '../../src/runtime/schemas/problem.ts';
import { solutionSchema } from '../../src/runtime/schemas/solution.ts';
import { unlisted } from '../../src/runtime/schemas/unlisted.ts';
import type { Problem } from '../design/problem.ts';
import { declinedSolution } from '../design/product/product-solution.ts';
import { PROBLEM_RULES } from '../design/read-problem.ts';
import { briefSolution } from '../design/solution/brief-solution.ts';
import { designDiagram } from '../design/solution/design-diagram.ts';
import { handoffOf } from '../design/solution/follow-up.ts';
import { solve } from '../design/solve.ts';
import { startingSpecification } from '../design/starting-specification/starting-design.ts';

const input = z.strictObject({
  ...problemFields,
  include: unlisted(
    z
      .array(z.enum(['specification', ...CLUSTER_PICTURES]))
      .max(3)
      .optional()
      .describe('Adds the core of the design in TLA+, or a diagram of the cluster and of each loss.'),
  ),
  response_format: responseFormatField,
});

export const solveProblem = defineTool({
  name: 'solve_problem',
  title: 'Solve a distributed problem',
  description:
    'Designs consensus, replication, partitioning, transactions or conflict resolution: protocol (Raft, Paxos, ' +
    'Byzantine PBFT), settings, proof, CAP theorem limits.',
  useWhen: 'choosing an architecture',
  notFor: 'quorum sizes (analyze_quorum) or reviews (review_solution)',
  input,
  output: solutionSchema,
  showsPage: true,
  briefKeeps: [
    'protocol',
    'configuration?.nodes',
    'configuration?.quorum_size',
    'correctness_proof',
    'failure_scenarios',
    'performance_characteristics',
    'claims',
  ],
  examples: [
    {
      title: 'Consensus among 5 nodes that survives 2 failures',
      input: { problem_type: 'consensus', nodes: 5, failure_tolerance: 2 },
    },
    {
      title: 'Seven nodes 20 ms apart, two of which may be Byzantine',
      input: {
        problem_type: 'consensus',
        nodes: 7,
        failure_tolerance: 2,
        network_assumptions: { latency_ms: 20, byzantine_tolerance: true },
      },
    },
    {
      title: 'Concurrent writes to three replicas, each of which accepts writes',
      input: { problem_type: 'conflict', nodes: 3, failure_tolerance: 1, consistency_requirement: 'eventual' },
    },
    {
      title: 'Three regions, writes within 20 ms, and no lost write',
      input: {
        problem_type: 'replication',
        sites: { 'us-east-1': 2, 'us-east-2': 2, 'us-west-2': 1 },
        max_write_latency_ms: 20,
        rpo_ms: 0,
        client_sites: ['us-east-1'],
      },
    },
    {
      title: 'Five nodes cannot survive two Byzantine failures',
      input: {
        problem_type: 'consensus',
        nodes: 5,
        failure_tolerance: 2,
        network_assumptions: { byzantine_tolerance: true },
      },
      fails: 'solution/infeasible',
    },
  ],
  inputRules: [...PROBLEM_RULES, ({ product }: Problem) => product && flagInvalidTimers(product)],
  declinedFields: (problem) => declinedSolution(unmodeledName(problem) ?? `${problem.system} with these settings`),
  run: async (request, { budget, progress, runs, isUndecided }) => {
    const { response_format: format, include, ...read } = request;
    const problem: Problem = read;
    const { solution, answer, shortfall, design, findings, plan, deployment } = solve(problem, { budget, progress });
    const reproduce = reproduceCommand('solve_problem', defined({ ...z.object(problemFields).parse(read), include }));
    const content = { tool: 'solve_problem', reproduce, parts: { ...findings } };
    const stored = await trySaveRun(runs, content, 'the explorations and simulations behind the evidence');
    const result = stored.run === undefined ? solution : withRun(solution, stored.run.id);
    const handoff = handoffOf(problem, result, reproduce);
    const isRequested = include?.includes('specification') === true;
    const specification = isRequested && design !== undefined ? startingSpecification(deployment, design) : undefined;
    const omission =
      isRequested && design === undefined ? `There is no TLA+ specification of ${problem.product?.name}.` : '';
    const { summary: _summary, assumptions: _assumptions, next_steps: _nextSteps, ...fields } = result;
    const nextSteps = [
      stored.run === undefined ? minor(stored.notice) : undefined,
      format === 'detailed' ? undefined : OMITTED_IF_BRIEF,
    ];
    const draw = drawCluster(() => designDiagram(deployment, plan));
    const verdict = withShortfall(answer, isUndecided ? 'unknown' : shortfall, COVERAGE);
    return addToAnswer(
      { ...fields, ...verdict, draw, ...defined({ handoff, specification }) },
      { conditions: [omission], nextSteps },
    );
  },
  brief: (solution) => ({
    ...briefSolution(solution),
    claims: solution.claims,
    ...defined({
      write_outage: solution.write_outage,
      write_path: solution.write_path,
      nearest_designs: solution.nearest_designs,
      specification: solution.specification,
    }),
  }),
});

const COVERAGE = { basis: 'proof', exercised: { designs: 1 } } as const;

const OMITTED_IF_BRIEF = text`A brief result omits the alternatives and the checklist: to get them, add ${arg('response_format', 'detailed')}.`;

type Solution = ReturnType<typeof solve>['solution'];

function withRun(solution: Solution, run: string): Solution {
  return {
    ...solution,
    evidence: solution.evidence.map((each) => (STORED_EVIDENCE_KINDS.has(each.kind) ? { ...each, run } : each)),
  };
}

/** Evidence kinds that the result only summarizes; the stored run has the details. */
const STORED_EVIDENCE_KINDS: ReadonlySet<string> = new Set(['exploration', 'simulation']);
