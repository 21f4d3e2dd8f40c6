/**
 * Two properties of the recorded calls of all tools, and of seeded mixtures of them: a failure never exits with 0, and a
 * decline has no computed field. Both read the request, the catalog and the result's data, and never a sentence.
 */
import { describe, expect, test } from 'vitest';
import { caseCount } from '../../scripts/testdata/test-size.ts';
import { runQuorate } from '../../src/app/cli/commands/testdata/run-quorate.ts';
import { CALIBRATIONS } from '../../src/catalog/products/calibration.ts';
import { findProduct, isUnmodeledProduct } from '../../src/catalog/products/catalog.ts';
import { createPrng } from '../../src/kernel/prng.ts';
import type { AnyTool } from '../../src/runtime/registry/tool-registry.ts';
import { registry } from '../../tools/index.ts';
import { requestsOf, servicesOf } from './requests.ts';

// biome-ignore lint/suspicious/noExplicitAny: the predicates read the JSON of twenty tools
type Json = Record<string, any>;
type Predicate = (result: Json, request: Json) => unknown;

const hasCounterexample: Predicate = ({ counterexample }) => counterexample !== undefined;

/** The data that shows a failure, apart from the verdict. */
const FAILURES: Readonly<Record<string, Predicate>> = {
  analyze_quorum: ({ now }) => now?.writes === false,
  analyze_consistency: ({ violates = [] }, { required = [] }) =>
    violates.some(({ models }: Json) => models.some((model: string) => required.includes(model))),
  audit_cluster: ({ now }) => now?.unwritable > 0,
  check_history: ({ witness }) => witness !== undefined,
  check_model: hasCounterexample,
  check_specification: ({ trace, counterexample }) => (trace ?? counterexample) !== undefined,
  generate_retry_config: ({ policy, warnings }) =>
    policy === undefined || warnings.some(({ rule }: Json) => rule === 'layers_multiply'),
  interpret_logs: ({ outages = [] }) => outages.some(({ trigger }: Json) => trigger === 'crash'),
  plan_partitions: (_, { nodes, replicas, algorithm }) => algorithm === 'kafka' && nodes < replicas,
  plan_transaction: ({ unmet, pattern_condition: condition }) => unmet.length > 0 && condition === undefined,
  resolve_conflict: ({ converges }) => converges === false,
  review_solution: ({ violations }) => violations.length > 0,
  run_simulation: ({ outages = [], metrics }, { safety_only: isSafetyOnly }) =>
    metrics?.lost_writes?.count > 0 ||
    outages.some(({ ongoing, lost_writes: lost }: Json) => lost !== 0 || (ongoing && !isSafetyOnly)),
  solve_problem: ({ configuration, claims }, request) => {
    const lacks = (kind: string): boolean => claims.every((claim: Json) => claim.kind !== kind);
    const hasReads = findProduct(request.system ?? '', 'replication')?.consistency !== undefined;
    const isStrong = ['strong', 'linearizable'].includes(request.consistency_requirement);
    return (
      configuration === undefined ||
      configuration.failure_tolerance < request.failure_tolerance ||
      (hasReads && isStrong && lacks('linearizable'))
    );
  },
  // Only a measured pause makes a replaced timeout a failure, and not just a risk.
  tune_timeouts: ({ recommended }, request) =>
    recommended?.source === 'computed' && request.pause_ms > 0 && (request.setting_ms ?? request.settings),
};

const PLANNED = ['rolling-restart', 'leader-shutdown', 'switchover', 'clean-shutdown'];

/** The requests that the catalog has no model for. */
const DECLINES: Readonly<Record<string, (request: Json) => unknown>> = {
  analyze_quorum: ({ system = '', membership_change: change }) => {
    const product = findProduct(system, 'replication');
    return change && product && product.reconfiguration === undefined;
  },
  run_simulation: ({ system, scenario, protocol, variant, replay }) => {
    const product = findProduct(system ?? '', 'replication');
    if (system === undefined || replay !== undefined || [scenario, protocol, variant].includes('list')) return false;
    if (product === undefined) return isUnmodeledProduct(system, 'replication');
    return product.simulation === undefined || (PLANNED.includes(scenario) && !(product.id in CALIBRATIONS));
  },
  plan_recovery: ({ system }) => system === 'foodb',
  solve_problem: ({ system }) => system === 'snowflake',
};

/** These fields hold prose, sources or the request. `distributed_solution` requires the last four, which state the refusal. */
const NOT_COMPUTED = new Set([
  ...['summary', 'verdict', 'basis', 'assumptions', 'next_steps', 'next_calls', 'premises', 'reproduce'],
  ...['scenario', 'deployment', 'preconditions', 'never', 'data_loss', 'outline', 'references', 'evidence'],
  ...['node_count', 'formula', 'protocol', 'correctness_proof', 'failure_scenarios', 'performance_characteristics'],
]);

function computedFields(result: Json): string[] {
  const isEmpty = (value: unknown): boolean =>
    !value || (typeof value === 'object' && !Object.values(value).some(Boolean));
  return Object.keys(result).filter((name) => !NOT_COMPUTED.has(name) && !isEmpty(result[name]));
}

/** The mixtures of these tools are cheap, and most of them are valid. */
const MIXED = ['analyze_quorum', 'run_simulation', 'solve_problem', 'generate_retry_config', 'tune_timeouts'];

/** Each mixture is a recorded request with one argument of another. */
function callsOf(tool: AnyTool): Json[] {
  const recorded = requestsOf(tool);
  const rng = createPrng(7).fork(tool.name);
  const pick = <Item>(items: readonly Item[]): Item => items[rng.nextInt(items.length)] as Item;
  const mixtures = Array.from({ length: MIXED.includes(tool.name) ? caseCount(120) : 0 }, () => {
    const [name, value] = pick(recorded.flatMap((request) => Object.entries(request)));
    return { ...pick(recorded), [name]: value, ...('runs' in tool.input.shape && { runs: 1 }) };
  });
  return [...recorded, ...mixtures];
}

describe.each(registry.tools.map((tool) => [tool.name, tool] as const))('%s', (name, tool) => {
  test('exits with 0 for no failure, and computes nothing for a decline', async () => {
    const counts = { failures: 0, declines: 0 };
    for (const request of callsOf(tool)) {
      const json = JSON.stringify(request);
      const { out, exitCode } = await runQuorate(['call', name, json, '--json'], '', 120, { services: servicesOf });
      expect.soft(exitCode, json).not.toBe(70);
      const result: Json = out === '' ? { failure: true } : JSON.parse(out);
      if (result.failure !== undefined) continue;
      if (result.verdict === 'violated' || FAILURES[name]?.(result, request)) expect.soft(exitCode, json).not.toBe(0);
      counts.failures += Number(Boolean(FAILURES[name]?.(result, request)));
      // A specification that was only parsed has exercised nothing either, but was not declined.
      const isUnexercised =
        name !== 'check_specification' && result.verdict === 'unknown' && Object.keys(result.exercised).length === 0;
      if (!isUnexercised && !DECLINES[name]?.(request)) continue;
      counts.declines += 1;
      expect.soft([exitCode, computedFields(result)], json).toEqual([3, []]);
      const repeats = (result.next_calls ?? []).filter((call: Json) => call.tool === name);
      expect.soft(repeats, json).toEqual([]);
    }
    expect(counts.failures > 0, 'a recorded call fails').toBe(name in FAILURES);
    if (name in DECLINES) expect(counts.declines).toBeGreaterThan(0);
  });
});
