/** Covers every combination of problem type, consistency level and fault model, with enough nodes and with too few. */
import { execFileSync } from 'node:child_process';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { builtProgram } from '../../scripts/build/testdata/built-program.ts';
import { renderOutcome } from '../../src/runtime/registry/call-tool.ts';
import type { DistributedProblem } from '../../src/runtime/schemas/problem.ts';
import { type DistributedSolution, proposedSolutionSchema } from '../../src/runtime/schemas/solution.ts';
import { createMemoryRunStore } from '../../src/runtime/store/memory-run-store.ts';
import { createInProcessExecutor } from '../../src/runtime/threads/in-process-executor.ts';
import { registry } from '../index.ts';

const executor = createInProcessExecutor({ registry, runs: createMemoryRunStore(), nowMs: () => 0 });

const TYPES = ['consensus', 'replication', 'partitioning', 'transaction', 'conflict'] as const;
const CONSISTENCIES = ['strong', 'linearizable', 'causal', 'eventual'] as const;

function problems(isFeasible: boolean): DistributedProblem[] {
  return TYPES.flatMap((problem_type) =>
    CONSISTENCIES.flatMap((consistency_requirement) =>
      [false, true].map((byzantine_tolerance) => ({
        problem_type,
        consistency_requirement,
        network_assumptions: { byzantine_tolerance, latency_ms: 5 },
        failure_tolerance: isFeasible || byzantine_tolerance ? 1 : 2,
        nodes: isFeasible ? (byzantine_tolerance ? 4 : 5) : byzantine_tolerance ? 3 : 2,
      })),
    ),
  );
}

const withTitles = (all: DistributedProblem[]) =>
  all.map((problem) => {
    const { problem_type, consistency_requirement, network_assumptions } = problem;
    const faultModel = network_assumptions?.byzantine_tolerance === true ? 'Byzantine faults' : 'crash faults';
    return [`${problem_type}, ${consistency_requirement}, ${faultModel}`, problem] as const;
  });

async function callTool(tool: string, args: unknown): Promise<Record<string, unknown>> {
  const outcome = await executor.call(tool, args);
  if (!outcome.ok) throw new Error(renderOutcome(outcome));
  return { ...outcome.value };
}

test.each(withTitles(problems(true)))('%s: the solution passes review', async (_, problem) => {
  const result = await callTool('solve_problem', problem);
  // The registry has already validated the result against its schema.
  const solution = proposedSolutionSchema.parse(result);
  expect(result.failure_scenarios).not.toHaveLength(0);
  expectAsSimulated(result as DistributedSolution);
  const review = await callTool('review_solution', { problem, solution });
  expect(review).toMatchObject({ verdict: 'holds', violations: [] });
  if (problem.consistency_requirement === 'strong') {
    const brief = await callTool('solve_problem', { ...problem, response_format: 'brief' });
    expect(await callTool('review_solution', { problem, solution: brief })).toMatchObject({ verdict: 'holds' });
  }
  const links = new Set((solution.evidence ?? []).flatMap(({ run }) => run ?? []));
  expect(links.size).toBeGreaterThan(0);
  for (const run_id of links) {
    for (const part of ['runs', 'replays', 'explorations']) {
      const { items } = await callTool('read_run', { run_id, part, limit: 5 });
      expect(items, `${part} of ${run_id}`).not.toHaveLength(0);
    }
  }
});

/** For each loss and each side of a partition, the outcome and the runs must agree with the quorum of the configuration. */
function expectAsSimulated({ failure_scenarios: scenarios, configuration }: DistributedSolution): void {
  const { nodes, replicas = nodes, quorum_size: quorum } = configuration!;
  const areWritable = scenarios.flatMap(({ scenario, behavior, outcome }) => {
    if (outcome === undefined) return [];
    const [count = 0, size] = scenario.match(/\d+/g)!.map(Number);
    const isWritable = (scenario.endsWith('down') ? replicas - count : count) >= quorum;
    expect(size, scenario).toBe(replicas);
    expect(outcome, scenario).toMatch(isWritable ? /^Continues/ : /^Stops/);
    expect(behavior, scenario).toMatch(
      isWritable ? /\d+ writes? succeeded\.$/ : /no write succeeded during the fault\.$/,
    );
    return [isWritable];
  });
  expect(new Set(areWritable)).toEqual(new Set([true, false]));
}

test.each(withTitles(problems(false)))(
  '%s: rejects too few nodes and suggests a sufficient number',
  async (_, problem) => {
    const outcome = await executor.call('solve_problem', problem);
    expect(outcome).toMatchObject({ ok: false, failure: { code: 'solution/infeasible', path: 'nodes' } });
    const expected = outcome.ok ? '' : (outcome.failure.expected ?? '');
    const nodes = Number(/at least (\d+) node/.exec(expected)?.[1]);
    expect(nodes).toBeGreaterThan(problem.nodes ?? 0);
    if (problem.consistency_requirement !== 'strong') return;
    const enough = { ...problem, nodes };
    expect((await executor.call('solve_problem', enough)).ok).toBe(true);
  },
);

test('rejects permanently partitioned nodes, citing CAP', async () => {
  const network_assumptions = { partition_probability: 1 };
  const problem = { problem_type: 'replication', nodes: 3, consistency_requirement: 'strong', network_assumptions };
  expect(await executor.call('solve_problem', problem)).toMatchObject({
    ok: false,
    failure: { code: 'solution/infeasible', message: expect.stringMatching(/CAP/) },
  });
});

/** Raft is covered by the snapshot in `testdata`. */
test.each(['conflict'])('%s: the output is identical in a new process', async (problem_type) => {
  const problem = { problem_type, nodes: 3, failure_tolerance: 1, consistency_requirement: 'eventual' };
  const first = renderOutcome(await executor.call('solve_problem', problem));
  const folder = await builtProgram();
  const assignments = Object.entries(problem).map(([name, value]) => `${name}=${value}`);
  const command = [join(folder, 'quorate.mjs'), 'call', 'solve_problem', ...assignments, '--json'];
  const env = { QUORATE_STATE_DIR: `${folder}-state` };
  expect(execFileSync(process.execPath, command, { env, encoding: 'utf8' }).trimEnd()).toBe(first);
});
