import { expect, test } from 'vitest';
import { caseCount } from '../../scripts/testdata/test-size.ts';
import { productsWith } from '../../src/catalog/products/catalog.ts';
import { PROTOCOLS } from '../../src/engines/protocols/catalog.ts';
import { prepare } from '../../src/engines/simulator/prepare.ts';
import { simulate } from '../../src/engines/simulator/simulate.ts';
import { LINEARIZABILITY } from '../../src/engines/simulator/summary.ts';
import { stepBudget } from '../../src/kernel/budget.ts';
import { applyInputRules } from '../../src/kernel/input-rules.ts';
import type { Rendered } from '../../src/kernel/render-answer.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import { SIMULATION_INPUT_RULES } from './input-rules.ts';
import { simulationRequestFrom } from './request.ts';
import { type SimulationReport, simulationRequestSchema } from './schema.ts';
import { DEPLOYMENTS, type SampledCall, sampleCalls } from './testdata/sample-calls.ts';

const { resultOf } = toolCaller<Rendered<SimulationReport>>('run_simulation', { form: 'whole' });
const ASYNCHRONOUS = { protocol: 'primary-backup', scenario: 'leader-lost', runs: 1 };

test.each([
  [{ lease_ms: 30_000 }, 'leader-lost'],
  [{ lease_ms: 30_000 }, 'leader-down'],
  [{ failover: 'manual' }, 'leader-lost'],
  [{ failover: 'manual', operator_ms: 15_000 }, 'split-brain'],
])('asynchronous replication with %j loses writes under %s', async (settings, scenario) => {
  const report = await resultOf({ ...ASYNCHRONOUS, scenario, settings: { mode: 'asynchronous', ...settings } });
  expect(report.verdict).toBe('violated');
  expect(report.summary).not.toMatch(/promote|PostgreSQL/);
});

test.each([
  ['asynchronous', 'violated'],
  ['semi_synchronous', 'holds'],
])('a short run of %s replication is unknown, and the duration that it names gives %s', async (mode, expected) => {
  const call = { ...ASYNCHRONOUS, settings: { mode, lease_ms: 30_000 } };
  const { verdict, summary, invariants } = await resultOf({ ...call, duration_ms: 5000 });
  expect([verdict, invariants.filter((each) => each.verdict === 'holds')]).toEqual(['unknown', []]);
  expect(summary).not.toMatch(/loses no|violates no/);
  const durationMs = Number(/duration_ms=(\d+)/.exec(summary)?.[1]);
  expect((await resultOf({ ...call, duration_ms: durationMs })).verdict).toBe(expected);
});

test.each(PROTOCOLS.filter((each) => 'failoverTimeoutMs' in each).map(({ name }) => name))(
  'the default run of %s includes a failover with a timeout of 20 s',
  async (protocol) => {
    const [first] = DEPLOYMENTS.filter((each) => each.protocol === protocol);
    const settings = first?.timeouts(20_000);
    const call = { protocol, settings, scenario: 'leader-lost', runs: 1, workload: { think_ms: 2000 } };
    const { verdict, metrics } = await resultOf(call);
    expect(verdict).toBe('holds');
    expect(metrics.failover_ms?.min).toBeGreaterThan(5000);
  },
);

test('a crash before the first election is not a failover', async () => {
  const settings = { election_timeout_min_ms: 3000, election_timeout_max_ms: 6000, heartbeat_ms: 1000 };
  const at = (ms: number) => ({ protocol: 'raft', runs: 1, settings, faults: [crashAt(ms)] });
  expect(await resultOf(at(1000))).toMatchObject({ verdict: 'unknown', summary: expect.stringContaining('12000 ms') });
  expect((await resultOf(at(12_000))).verdict).toBe('holds');
});

const crashAt = (ms: number) => ({ kind: 'crash', nodes: ['leader'], at_ms: ms });

const REPLICA_SET = {
  _id: 'rs',
  version: 1,
  members: ['a', 'b', 'c'].map((host) => ({ host, secondaryDelaySecs: 0 })),
};

test.each([
  ['kafka', { 'min.insync.replicas': 2 }, 'unknown', 'add replication.factor and acks to settings'],
  ['kafka', { 'min.insync.replicas': 2, acks: 'all', 'replication.factor': 3 }, 'holds', 'loses no acknowledged'],
  ['mongodb', { electionTimeoutMillis: 2000 }, 'unknown', 'add w to settings'],
  ['mongodb', REPLICA_SET, 'holds', 'loses no acknowledged'],
  ['mongodb', { version: '4.4' }, 'violated', 'w=majority'],
])('a failover of %s with %j is %s', async (system, settings, verdict, text) => {
  const report = await resultOf({ system, nodes: 3, settings, scenario: 'leader-lost', runs: 1 });
  expect(report).toMatchObject({ verdict, summary: expect.stringContaining(text) });
  expect(report.summary.includes('loses no acknowledged')).toBe(verdict === 'holds');
  expect(report.outages?.[0]).toMatchObject({
    length_s: expect.any(Number),
    lost_writes: verdict === 'holds' ? 0 : 'possible',
  });
});

test('the sampled deployments cover every protocol and every simulated product', () => {
  const products = productsWith('replication').filter(({ simulation }) => simulation !== undefined);
  expect(new Set(DEPLOYMENTS.map(({ protocol, system }) => protocol ?? system))).toEqual(
    new Set([...PROTOCOLS.map(({ name }) => name), ...products.map(({ id }) => id)]),
  );
});

/** The length and the pace that the tool derives for a call. */
function derivedRun(call: SampledCall) {
  return simulationRequestFrom(applyInputRules(simulationRequestSchema.parse(call), SIMULATION_INPUT_RULES).input);
}

/** The verdict that a reader takes from the first sentence. */
function verdictIn(summary: string): string | undefined {
  const [first = ''] = summary.split('. ');
  if (/no verdict/.test(first)) return 'unknown';
  if (/violates no checked property/.test(first)) return 'holds';
  if (/never resume/.test(first)) return 'violated';
  return /(?:violates|loses) .* in \d+ of \d+ runs?/.test(first) ? 'violated' : undefined;
}

test('a simulation that holds loses no write when it runs ten times as long', async () => {
  const verdicts: string[] = [];
  for (const call of await sampleCalls(1, caseCount(180))) {
    const { verdict, summary } = await resultOf(call);
    verdicts.push(verdict);
    expect.soft(verdictIn(summary), summary).toBe(verdict);
    if (verdict !== 'holds') continue;
    // The engine runs the long case, because the tool would also measure its outages, at many times the cost.
    const longer = prepare(derivedRun({ ...call, duration_ms: 10 * derivedRun(call).durationMs }));
    const [run] = simulate(longer, stepBudget(Infinity));
    const isLucky = longer.definition.acknowledgesEarly?.(longer.config) === true && run?.leaderChanges !== 0;
    // A longer run can meet a stale read, which loses no write.
    const violations = run?.violations.filter(({ property }) => property !== LINEARIZABILITY);
    expect.soft([violations, run?.lostWrites ?? 0, isLucky], JSON.stringify(call)).toEqual([[], 0, false]);
  }
  const shareOf = (verdict: string): number => verdicts.filter((each) => each === verdict).length / verdicts.length;
  expect(shareOf('holds')).toBeGreaterThan(0.3);
  expect(shareOf('violated')).toBeGreaterThan(0.1);
  expect(shareOf('unknown')).toBeGreaterThan(0.05);
});
