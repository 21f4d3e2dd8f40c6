import { expect, test } from 'vitest';
import { caseCount } from '../../scripts/testdata/test-size.ts';
import type { Rendered } from '../../src/kernel/render-answer.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SimulationReport } from './schema.ts';
import { DEPLOYMENTS, sampleCalls } from './testdata/sample-calls.ts';

const { resultOf } = toolCaller<Rendered<SimulationReport>>('run_simulation', { form: 'whole' });

/** The settings that a reader takes from the remedy for a loss; undefined if the summary has none. */
function remedyIn(summary: string): Record<string, string> | undefined {
  const sentence = /To prevent the loss, (.*?)\.(?: |$)/.exec(summary)?.[1];
  const assignments = sentence?.matchAll(/([\w.]+)=(?:"([^"]*)"|(\w+))/g);
  return assignments && Object.fromEntries([...assignments].map(([, name, quoted, word]) => [name, quoted ?? word]));
}

const durationIn = (summary: string): number => Number(/set duration_ms=(\d+)/.exec(summary)?.[1]);

/** The remedy for a loss promises only safety. Its settings may fail over later, and so need a longer run. */
async function resultWith(call: { readonly settings?: object }, remedy: object): Promise<Rendered<SimulationReport>> {
  const remedied = { ...call, safety_only: true, settings: { ...call.settings, ...remedy } };
  const result = await resultOf(remedied);
  const durationMs = durationIn(result.summary);
  return durationMs ? resultOf({ ...remedied, duration_ms: durationMs }) : result;
}

const LOSSY = DEPLOYMENTS.filter(
  ({ system = '', settings = {} }) =>
    'acks' in settings ||
    settings.w === 1 ||
    (['patroni', 'postgresql'].includes(system) && Object.keys(settings).length !== 1),
).filter(({ system }) => system !== undefined);

test('the remedy for lost writes gives holds', async () => {
  const remedied = new Set<string | undefined>();
  for (const call of await sampleCalls(2, caseCount(60), LOSSY)) {
    const remedy = remedyIn((await resultOf(call)).summary);
    if (remedy === undefined) continue;
    const { verdict, summary } = await resultWith(call, remedy);
    // PostgreSQL needs an operator after a crash, and its model is calibrated only for a single one.
    const lacksDetector = call.system === 'postgresql' && call.scenario === 'coordinator-crash';
    expect.soft(verdict, `${JSON.stringify([call, remedy])}: ${summary}`).toBe(lacksDetector ? 'unknown' : 'holds');
    remedied.add(call.system);
  }
  expect(remedied).toEqual(new Set(['kafka', 'mongodb', 'patroni', 'postgresql', 'redpanda']));
});

const fault = (kind: string, nodes: string[], atMs: number, untilMs?: number, more = {}) => ({
  kind,
  nodes,
  at_ms: atMs,
  until_ms: untilMs,
  ...more,
});
const UNCLEAN = { acks: 'all', 'replication.factor': 3, 'unclean.leader.election.enable': true };

test.each([
  ['redis-sentinel', {}, [fault('crash', ['leader'], 2000, 4000)]],
  ['kafka', UNCLEAN, [fault('pause', ['n2', 'n3'], 1000, 25_000), fault('pause', ['n1'], 24_000, 60_000)]],
])('the remedy for %s with %j and %j gives holds', async (system, settings, faults) => {
  const call = { system, nodes: 3, runs: 1, faults };
  const { verdict, summary } = await resultOf({ ...call, settings });
  expect(verdict).toBe('violated');
  const remedied = await resultWith({ ...call, settings }, remedyIn(summary) ?? {});
  expect(remedied.verdict, remedied.summary).toBe('holds');
});

test.each([
  [
    { system: 'etcd', nodes: 3, faults: [fault('partition', ['follower'], 1000, 8000)] },
    { 'pre-vote': false },
    'Set pre-vote=true',
    { settings: { 'pre-vote': true } },
  ],
  [
    { system: 'patroni', nodes: 3, faults: [fault('partition', ['leader'], 2000, 60_000, { from: ['store'] })] },
    { dcs: 'external' },
    'Enable failsafe_mode',
    { settings: { dcs: 'external', failsafe_mode: true } },
  ],
  [{ system: 'etcd', nodes: 2, scenario: 'one-node-down' }, {}, 'Use three replicas', { nodes: 3 }],
])('the remedy for the outage of %j with %j gives holds without an outage', async (call, settings, remedy, change) => {
  expect((await resultOf({ ...call, runs: 1, settings })).summary).toContain(remedy);
  expect(await resultOf({ ...call, runs: 1, ...change })).toMatchObject({ verdict: 'holds', outages: [] });
});

test('the remedy for an asynchronous primary gives holds', async () => {
  const lossy = DEPLOYMENTS.filter(({ protocol, settings }) => protocol && settings?.mode === 'asynchronous');
  let remedied = 0;
  for (const call of await sampleCalls(4, caseCount(30), lossy)) {
    const remedy = /To prevent the loss, use settings=(\{.*?\})/.exec((await resultOf(call)).summary)?.[1];
    if (remedy === undefined) continue;
    const { verdict, summary } = await resultWith(call, JSON.parse(remedy));
    expect.soft(verdict, `${JSON.stringify(call)}: ${summary}`).toBe('holds');
    remedied += 1;
  }
  expect(remedied).toBeGreaterThan(2);
});

test('the duration that a short run asks for gives holds', async () => {
  const durable = DEPLOYMENTS.filter(({ protocol, settings = {} }) => protocol && Object.keys(settings).length === 0);
  let remedied = 0;
  for (const call of await sampleCalls(3, caseCount(60), durable)) {
    const durationMs = durationIn((await resultOf({ ...call, duration_ms: 1000 })).summary);
    if (!durationMs) continue;
    const { verdict, summary } = await resultOf({ ...call, duration_ms: durationMs });
    expect.soft(verdict, `${JSON.stringify(call)}: ${summary}`).toBe('holds');
    remedied += 1;
  }
  expect(remedied).toBeGreaterThan(2);
});
