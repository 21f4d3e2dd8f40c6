/**
 * Gives each returned policy, configuration and remedy back to its tool, which must find no fault in it. The remedies of
 * `analyze_quorum` and `run_simulation` have the same property in the folders of these tools.
 */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { caseCount } from '../scripts/testdata/test-size.ts';
import { productsWith, settingsOf } from '../src/catalog/products/catalog.ts';
import { changesOf } from '../src/deployment/consistency-remedy.ts';
import { REPLICATIONS } from '../src/engines/consistency/guarantees/replication-config.ts';
import { OBJECT_MODELS } from '../src/engines/histories/object-consistency/object-models.ts';
import { defined } from '../src/kernel/defined.ts';
import { spellFailure } from '../src/kernel/failure.ts';
import type { Rendered } from '../src/kernel/render-answer.ts';
import type { SolutionResult } from '../src/runtime/schemas/solution.ts';
import { createMemoryRunStore } from '../src/runtime/store/memory-run-store.ts';
import type { ConsistencyReport } from './analyze-consistency/schema.ts';
import { type RetryReport, retryRequestSchema } from './generate-retry-config/schema.ts';
import { targetNames } from './generate-retry-config/target-configs.ts';
import type { TransactionReport } from './plan-transaction/schema.ts';
import { toolCaller } from './testdata/tool-caller.ts';
import type { TimeoutReport } from './tune-timeouts/schema.ts';

const SEED = 8;
const optional = <Value>(...values: Value[]) => fc.option(fc.constantFrom(...values), { nil: undefined, freq: 2 });

const consistency = toolCaller<ConsistencyReport>('analyze_consistency');
const FEW_TRIALS = { latency: { trials: 1000 } };
const shared = {
  replicas: fc.constantFrom(2, 3, 5),
  required: fc.subarray([...OBJECT_MODELS], { minLength: 1, maxLength: 2 }),
  write_quorum: optional(1, 2),
};

/** Returns the number of remedies that were applied. */
async function applyConsistencyRemedies(inputs: readonly object[], check: (input: never, remedy: never) => void) {
  let applied = 0;
  for (const input of inputs) {
    const outcome = await consistency.outcomeOf({ ...input, ...FEW_TRIALS });
    const [call] = outcome.ok ? ((outcome.value as ConsistencyReport).next_calls ?? []) : [];
    if (call === undefined) continue;
    const { verdict, summary } = await consistency.resultOf({ ...call.arguments, ...FEW_TRIALS });
    expect.soft(verdict, JSON.stringify([input, call.arguments, summary])).toBe('holds');
    check(input as never, call.arguments as never);
    applied++;
  }
  return applied;
}

test('analyze_consistency: the remedy for a generic store holds, and keeps a leader', async () => {
  const stores = fc.record({ ...shared, replication: fc.constantFrom(...REPLICATIONS), reads: optional('any') });
  type Store = { replication: string };
  const applied = await applyConsistencyRemedies(
    await fc.sample(stores, { seed: SEED, numRuns: 80 }),
    (a: Store, b: Store) => {
      if (a.replication !== 'leaderless') expect(b.replication).not.toBe('leaderless');
    },
  );
  expect(applied).toBeGreaterThan(20);
});

test('analyze_consistency: quorums are changed before a leader is added', async () => {
  const input = { replicas: 3, read_quorum: 1, write_quorum: 1, required: ['linearizable'], ...FEW_TRIALS };
  expect((await consistency.resultOf(input)).next_calls?.[0]?.arguments.replication).toBe('leaderless');
});

test("analyze_consistency: the remedy for a product holds with the product's settings", async () => {
  const samples = productsWith('replication')
    .filter((product) => product.consistency !== undefined)
    .map((product) => {
      const requests = fc.record({
        ...shared,
        system: fc.constant(product.id),
        settings: fc.constantFrom(...changesOf(product, settingsOf(product), 3)),
        reads: optional('any', 'leader'),
      });
      return fc.sample(requests, { seed: SEED, numRuns: 25 });
    });
  const inputs = (await Promise.all(samples)).flat();
  expect(await applyConsistencyRemedies(inputs, () => {})).toBeGreaterThan(30);
});

const retries = toolCaller<RetryReport>('generate_retry_config');
const RETRY_HARM = /^(?:The requested settings|The settings|quorate’s default settings) (?!are safe|\(the library)/;

/** Every warning counts. */
function harmsOf({ summary, problem, warnings = [] }: Partial<RetryReport>): string[] {
  // The errors of an outage and the lack of a key are facts, which no chosen value causes or avoids.
  const isChosen = summary !== undefined && RETRY_HARM.test(summary) && problem !== 'unretried_outage';
  return [...(isChosen ? [summary] : []), ...warnings.map(({ rule }) => rule)];
}

const rarely = <Value>(...values: Value[]) =>
  fc.oneof({ arbitrary: fc.constant(undefined), weight: 3 }, { arbitrary: fc.constantFrom(...values), weight: 1 });

/** The arguments that describe the call and its surroundings. */
const RETRY_FACTS = {
  operation: fc.constantFrom(
    'POST /payouts',
    'POST /payouts',
    'PATCH /carts/{id}',
    'GET /stock',
    'PUT /users/7',
    'shop.Pay/Charge',
    'send mail',
    undefined,
  ),
  idempotent: optional(true, true, true, false),
  dedup_window_seconds: optional(0.5, 5, 120, 86_400),
  outage_ms: rarely(500, 30_000, 600_000),
  outage_errors: rarely(['connect_failure'], ['timeout', 'not_leader']),
  outage_loses_writes: rarely(true),
  layers: rarely([1], [3], [3, 3]),
  latency_ms: rarely([20, 200], [900, 4000], [20_000, 20_000]),
  failure_rate: rarely(0.01, 0.5),
  clients: rarely(10, 200),
  utilization: rarely(0.3, 0.8, 0.95),
  seed: rarely(1, 2),
  charts: rarely(false),
  include: rarely(['charts_svg']),
};
/** The arguments that quorate chooses if they are omitted. */
const RETRY_VALUES = {
  max_attempts: rarely(1, 3, 8, -1),
  initial_delay_ms: rarely(0, 100, 2000),
  max_delay_ms: rarely(2000, 60_000),
  multiplier: rarely(1, 3),
  jitter_mode: rarely('none', 'full', 'equal', 'decorrelated'),
  jitter: rarely(0.5),
  attempt_timeout_ms: rarely(300, 3000, 45_000),
  deadline_ms: rarely(500, 12_000, 120_000),
  retry_budget: rarely(0.1),
  hedge_after_ms: fc.oneof(rarely(50), fc.constant(undefined)),
  retry_on: rarely(['connect_failure'], ['unavailable', 'timeout'], ['server_error', 'rate_limited']),
};

test('generate_retry_config: the property generates every argument', () => {
  const generated = [...Object.keys({ ...RETRY_FACTS, ...RETRY_VALUES }), 'targets', 'response_format'];
  expect(generated.toSorted()).toEqual(Object.keys(retryRequestSchema.shape).toSorted());
});

/** Checks what must hold for every answer, and returns the concise one. */
async function checkRetryAnswer(input: object): Promise<Rendered<RetryReport>> {
  const call = JSON.stringify(input);
  const answer = await retries.resultOf(input);
  const { summary, policy, configs } = answer;
  const brief = await retries.resultOf({ ...input, response_format: 'brief' });
  expect
    .soft([brief.summary, brief.configs ?? [], brief.warnings ?? []], call)
    .toEqual([summary, configs, answer.warnings]);
  if (policy === undefined) {
    expect.soft([configs, brief.policy], call).toEqual([[], undefined]);
    const remedy = summary.split('No settings are returned.')[1] ?? '';
    expect
      .soft(
        Object.keys(JSON.parse(call)).some((name) => remedy.includes(name)) || remedy.includes('idempotent=true'),
        `${call} ${summary}`,
      )
      .toBe(true);
    return answer;
  }
  expect.soft(summary, call).not.toMatch(/unsafe|cannot outlast/);
  const again = await retries.resultOf({ ...input, ...(brief.policy ?? policy), response_format: 'brief' });
  if (harmsOf(answer).length === 0) expect.soft([harmsOf(again), again.problem], call).toEqual([[], answer.problem]);
  if (configs.length === 0 && harmsOf(answer).length === 0) expect.soft(again.policy, call).toEqual(policy);
  return answer;
}

const RETRY_TARGET_LISTS = [[], [], [], ...targetNames().map((name) => [name]), ['grpc', 'envoy'], ['got', 'temporal']];

test.each(RETRY_TARGET_LISTS.map((targets, index) => [targets, index] as const))(
  'generate_retry_config: no value that quorate chooses for %j does harm',
  async (targets, index) => {
    const keptValues = fc.subarray(Object.keys(RETRY_VALUES));
    const samples = await fc.sample(fc.tuple(fc.record(RETRY_FACTS), fc.record(RETRY_VALUES), keptValues), {
      seed: SEED + index,
      numRuns: caseCount(6),
    });
    for (const [given, values, kept] of samples) {
      const facts = defined({ ...given, targets: targets.length === 0 ? undefined : targets });
      await checkRetryAnswer({ ...facts, ...values });
      const chosen = await checkRetryAnswer(facts);
      if (chosen.policy === undefined) continue;
      expect.soft(harmsOf(chosen), JSON.stringify(facts)).toEqual([]);
      // These values have a harmless completion, so quorate must find one.
      const partial = {
        ...facts,
        ...Object.fromEntries(Object.entries(chosen.policy).filter(([name]) => kept.includes(name))),
      };
      expect.soft(harmsOf(await retries.resultOf(partial)), JSON.stringify(partial)).toEqual([]);
      expect
        .soft((await retries.resultOf({ ...facts, ...chosen.policy })).policy, JSON.stringify(facts))
        .toEqual(chosen.policy);
    }
  },
);

const timeouts = toolCaller<TimeoutReport>('tune_timeouts');
const TIMEOUT_HARM = /is too (?:short|long)|too narrow/;
const networks = fc.record({
  rtt_ms: fc.constantFrom(0.5, 20, 130, 300),
  pause_ms: optional(800, 6000, 40_000),
  fsync_p99_ms: optional(10, 400),
});

test.each(productsWith('elections').map(({ id }, index) => [id, index] as const))(
  'tune_timeouts: the settings for %s pass, unless the summary says that none can',
  async (system, index) => {
    const defaults = (await timeouts.resultOf({ system })).recommended.settings;
    const scaled = fc.tuple(fc.constantFrom(...defaults), fc.constantFrom(0.1, 0.3, 4));
    const requests = fc.oneof(
      fc.record({ setting_ms: optional(500, 3000) }),
      scaled.map(([{ name, value }, factor]) => ({ settings: { [name]: Math.ceil(value * factor) } })),
    );
    let applied = 0;
    for (const [network, request] of await fc.sample(fc.tuple(networks, requests), {
      seed: SEED + index,
      numRuns: caseCount(24),
    })) {
      const outcome = await timeouts.outcomeOf({ system, ...network, ...request });
      if (!outcome.ok) continue;
      const { recommended, summary, assumptions } = outcome.value as Rendered<TimeoutReport>;
      if (recommended === undefined || [summary, ...assumptions].join().includes('Even the recommended')) continue;
      const settings = Object.fromEntries(recommended.settings.map(({ name, value }) => [name, value]));
      const checked = await timeouts.resultOf({ system, ...network, settings });
      expect.soft(checked.summary, JSON.stringify([network, request, settings])).not.toMatch(TIMEOUT_HARM);
      applied++;
    }
    expect(applied).toBeGreaterThan(0);
  },
);

test('solve_problem: the solution passes review, and its retry policy does no harm', async () => {
  const runs = createMemoryRunStore();
  const { outcomeOf } = toolCaller('solve_problem', { runs });
  const review = toolCaller<{ violations: { path: string }[] }>('review_solution', { runs });
  const problems = fc.record({
    problem_type: fc.constantFrom('consensus', 'replication', 'partitioning', 'conflict'),
    nodes: fc.constantFrom(3, 5, 6),
    failure_tolerance: fc.constant(1),
    network_assumptions: fc.record({ latency_ms: fc.constantFrom(1, 20, 150) }),
  });
  let applied = 0;
  for (const [index, system] of [undefined, ...productsWith('replication').map(({ id }) => id)].entries()) {
    const problem = { ...(await fc.sample(problems, { seed: SEED + index, numRuns: 1 }))[0], system };
    const outcome = await outcomeOf(problem);
    if (!outcome.ok) continue;
    const solution = outcome.value as SolutionResult;
    const { violations } = await review.resultOf({ problem, solution });
    // The solution itself says so if the product cannot tolerate the failures.
    const unmet = solution.configuration?.failure_tolerance === 0 ? /failure_tolerance/ : /^$/;
    expect
      .soft(
        violations.filter(({ path }) => !unmet.test(path)),
        JSON.stringify(problem),
      )
      .toEqual([]);
    const policy = await retries.resultOf({ idempotent: true, ...solution.configuration?.retry });
    expect.soft(harmsOf(policy), JSON.stringify(problem)).toEqual([]);
    applied++;
  }
  expect(applied).toBeGreaterThan(20);
});

test('plan_transaction: an alternative without objections meets the requirements when it is requested', async () => {
  const { resultOf } = toolCaller<TransactionReport>('plan_transaction');
  const step = fc.record({
    participant: fc.constantFrom('postgres', 'mysql', 'kafka', 'stripe', 'crm'),
    compensation: fc.boolean(),
  });
  const requests = fc.record({
    steps: fc
      .array(step, { minLength: 2, maxLength: 3 })
      .map((all) => all.map((each, at) => ({ name: `s${at}`, ...each }))),
    requirements: fc.record({
      isolation: fc.constantFrom('none', 'reservation', 'strict'),
      non_blocking: fc.boolean(),
    }),
  });
  let applied = 0;
  for (const request of await fc.sample(requests, { seed: SEED, numRuns: 30 })) {
    const { pattern, unmet, alternatives } = await resultOf(request);
    const suggested = [{ pattern, why_not: unmet }, ...alternatives].filter(({ why_not }) => why_not.length === 0);
    for (const each of suggested.slice(0, 2)) {
      const checked = await resultOf({ ...request, pattern: each.pattern });
      expect.soft(checked.unmet, JSON.stringify([request, each.pattern])).toEqual([]);
      applied++;
    }
  }
  expect(applied).toBeGreaterThan(15);
});

test('solve_problem: each change that an infeasible problem suggests is feasible, and the node count is the least', async () => {
  const { outcomeOf } = toolCaller('solve_problem');
  const problems = fc.record({
    problem_type: fc.constantFrom('consensus', 'replication', 'partitioning', 'transaction', 'conflict'),
    nodes: fc.integer({ min: 1, max: 3 }),
    failure_tolerance: fc.integer({ min: 1, max: 2 }),
    consistency_requirement: optional('strong', 'causal', 'eventual'),
    network_assumptions: optional({ byzantine_tolerance: true }, { partition_probability: 1 }),
  });
  let applied = 0;
  for (const problem of await fc.sample(problems, { seed: SEED, numRuns: 16 })) {
    const outcome = await outcomeOf(problem);
    if (outcome.ok) continue;
    const { nextStep, path } = spellFailure(outcome.failure);
    const [, nodes, failures] = (/Use (\d+) nodes, or set failure_tolerance to (\d+)/.exec(nextStep) ?? []).map(Number);
    const changes = [
      ...(nodes === undefined ? [] : [{ nodes }, { failure_tolerance: failures }]),
      ...(nextStep.includes('"eventual"') ? [{ consistency_requirement: 'eventual' }] : []),
      ...(nextStep.includes('one node with failure_tolerance 0') ? [{ nodes: 1, failure_tolerance: 0 }] : []),
    ];
    for (const change of changes) {
      const changed = await outcomeOf({ ...problem, ...change });
      // A problem can be infeasible for two reasons, and a failure reports one.
      const remaining = changed.ok ? undefined : changed.failure.path;
      expect.soft([path, 'nodes'], JSON.stringify([problem, change])).not.toContain(remaining);
      applied++;
    }
    if (nodes !== undefined) expect((await outcomeOf({ ...problem, nodes: nodes - 1 })).ok).toBe(false);
  }
  expect(applied).toBeGreaterThan(15);
});
