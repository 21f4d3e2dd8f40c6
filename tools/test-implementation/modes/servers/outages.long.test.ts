/** Outages on a model of a store, whose election time is known. */
import { expect, test } from 'vitest';
import { readPage, readSvg } from '../../../../src/render/diagrams/testdata/read-picture.ts';
import { type Model, runModel } from './testdata/model-cluster.ts';

const FILE = { ready: 'ready {index}', leader: 'leader {index}', workload: 'set' };
const advance = (ms: number) => ({ do: 'advance', ms });
const isolate = (node: string) => [
  { do: 'partition', groups: [[node]] },
  advance(5_000),
  { do: 'heal' },
  advance(1_000),
];
const seconds = (value: number) => expect.closeTo(value, 0.3);
const probe = (steps: readonly object[], model: Model = {}, file: object = {}, input: object = {}) =>
  runModel({ ...FILE, ...file }, { electionMs: 3_000, ...model }, { scenario: { steps }, probe: true, ...input });

test.each([
  ['partition', { do: 'partition', groups: [['n1', 'n2']] }],
  ['crash', { do: 'crash', node: 'n0' }],
  ['pause', { do: 'pause', node: 'n0' }],
])('a %s of the leader stops the writes for one election', async (trigger, step) => {
  for (const forwards of [false, true]) {
    const { outages, faults, summary } = await probe([step, advance(5_000)], { forwards });
    const leaders = { leader_before: 'n0', leader_after: 'n1' };
    expect(outages).toMatchObject([{ trigger, node: 'n0', length_s: seconds(3), lost_writes: 0, ...leaders }]);
    expect(outages?.[0]?.start_s).toEqual(seconds((faults[0]?.from_ms ?? 0) / 1_000));
    expect(summary).toMatch(
      /^No violation [^.]*\. Writes stopped for [\d.]+ s after n0 was \w+\. n1 took over from n0\./,
    );
  }
});

test('the probe starts no leader command if only one server accepts writes', async () => {
  const { events } = await probe(isolate('n0'));
  expect(events.filter(({ text }) => text.startsWith('leader'))).toEqual([]);
});

test('an isolated follower causes no outage', async () => {
  const { outages, summary } = await probe(isolate('n2'));
  expect(outages).toEqual([]);
  expect(summary).toContain('Writes never stopped for 0.5 s.');
});

test("a deposed leader's lost writes do not hide the outage, and count for their own fault", async () => {
  const { outages, summary, assumptions } = await probe([...isolate('n0'), ...isolate('n1')], { hasSplitBrain: true });
  const lost = outages?.map(({ lost_writes }) => Number(lost_writes)) ?? [];
  // The deposed leader acknowledges ten writes per second, from the election until the heal.
  expect(lost).toEqual([expect.closeTo(20, -0.7), expect.closeTo(20, -0.7)]);
  const total = lost.reduce((sum, count) => sum + count);
  expect(summary).toContain(`(and ${total - 1} more)`);
  expect([summary, ...assumptions].join(' ')).toContain(`and the cluster lost ${total}.`);
});

test('a fault that erases earlier writes does not move the start of its outage', async () => {
  const steps = [...isolate('n0'), { do: 'crash', power_loss: true, ms: 2_000 }, advance(4_000)];
  expect((await probe(steps, { forgetsAt: 1 })).outages).toMatchObject([
    { trigger: 'restart_all', length_s: seconds(2), lost_writes: expect.toSatisfy((count) => count > 30) },
    { trigger: 'partition', length_s: seconds(3), lost_writes: 0 },
  ]);
});

test('the probe outlasts the steps until writes resume, or reports that they never did', async () => {
  const steps = [{ do: 'crash', ms: 1_000 }, advance(1_000)];
  expect((await probe(steps, { restartMs: 4_000 })).outages).toMatchObject([{ length_s: seconds(5) }]);
  const { outages } = await probe(steps, { restartMs: Infinity });
  expect(outages).toMatchObject([{ ongoing: true, trigger: 'restart_all' }]);
  expect(outages?.[0]).not.toHaveProperty('lost_writes');
});

test('wait_for_leader lets a restarted server become ready before the next fault', async () => {
  const restart = [{ do: 'crash', node: 'n2', ms: 100 }, advance(200), { do: 'wait_for_leader' }];
  const { outages } = await probe([...restart, ...isolate('n1')], { restartMs: 4_000 });
  expect(outages).toEqual([]);
});

test('a register cannot count lost writes', async () => {
  const { outages, verdict } = await probe(isolate('n0'), {}, { workload: 'lin-kv' });
  expect({ verdict, outages }).toMatchObject({ verdict: 'holds', outages: [{ length_s: seconds(3) }] });
  expect(outages?.[0]).not.toHaveProperty('lost_writes');
});

test('a refused lock or compare-and-set is no outage', async () => {
  const lock = await probe([{ do: 'load', count: 300, ms: 7_000 }, ...isolate('n0')], {}, { workload: 'lock' });
  expect(lock.outages).toBeUndefined();
  expect(lock.summary).toContain('probe had no effect');
  const mismatches = ['n0', 'n1', 'n2'].flatMap((node) => [{ do: 'cas', node, expected: -1 }, advance(300)]);
  const scenario = { steps: [{ do: 'write' }, ...mismatches, { do: 'write' }] };
  expect((await runModel({}, {}, { scenario })).outages).toBeUndefined();
});

test('sparse writes show neither an outage nor its absence', async () => {
  const add = (value: number) => ({ do: 'request', body: { type: 'add', value } });
  for (const steps of [
    [add(1), ...isolate('n0'), add(2)],
    [add(1), ...isolate('n0')],
    [{ do: 'load', count: 30, ms: 30_000 }],
  ])
    expect((await runModel(FILE, {}, { scenario: { steps } })).outages).toBeUndefined();
});

test('a fault schedule reports its outages without the probe, and draws them', async () => {
  const report = await runModel(
    { ...FILE, faults: ['pause'], seconds: 1 },
    { electionMs: 3_000 },
    { include: ['page_html', 'timeline_svg'] },
  );
  expect(report.outages).toMatchObject([{ trigger: 'pause', length_s: seconds(3) }]);
  for (const { outages } of [readPage(report.page_html ?? ''), readSvg(report.timeline_svg ?? '')])
    expect(outages).toMatchObject([{ label: expect.stringMatching(/^Writes stop for 3(\.\d)? s: n\d pauses/) }]);
});

test('each process keeps its log, without the output of other commands', async () => {
  const file = { server: { db: 'server {index} {host}', agent: 'sidecar {index}' }, leader: 'false' };
  const { logs, log_folder } = await probe([{ do: 'crash', node: 'n1', ms: 0 }], {}, file, { keep_logs: true });
  expect(log_folder).toBe('/logs');
  expect(logs).toEqual(['n0', 'n1', 'n2', 'n1'].map((node) => `${node}/db.log: loading the data`));
});
