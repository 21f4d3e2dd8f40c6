/** The faults that a search uses, the options that bound them, and the designs that they must not blame. */
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { toolCaller } from '../../../testdata/tool-caller.ts';
import { nodeSource, RAFT, simulate } from './testdata/simulate.ts';

const protocol = (name: string): string =>
  `import ${JSON.stringify(fileURLToPath(new URL(`../../../../bench/protocols/${name}.mjs`, import.meta.url)))};`;

/** A correct store for one node. */
const STORE = nodeSource(`import fs from 'node:fs';
  const path = process.env.TMPDIR + '/log';
  const log = fs.openSync(path, 'a');
  const lines = fs.readFileSync(path, 'utf8').split('\\n').filter((line) => line.endsWith(']'));
  const values = new Map(lines.map((line) => JSON.parse(line)));
  let writes = 0;
  function handle({ type, key, value, from, to }) {
    if (type === 'read') return { value: values.get(key) ?? null };
    if (type === 'cas' && values.get(key) !== from) return { type: 'error', code: 22 };
    values.set(key, value ?? to);
    const record = '\\n' + JSON.stringify([key, value ?? to]);
    fs.writeSync(log, record);
    fs.fsyncSync(log);
  }`);
const SYNC = 'fs.fsyncSync(log);';
const ONE = { nodes: 1, schedules: 40 };

describe('a store with a disk', () => {
  test('holds, and the summary states the reach of the search', async () => {
    const { verdict, summary, exercised } = await simulate(STORE, ONE);
    expect([verdict, exercised.longest_schedule_answers! > 256]).toEqual(['holds', true]);
    expect(summary).toContain('Faults not used: stop, clock-jump, disk-error, disk-full.');
  });

  test.each([
    ['never syncs', SYNC, '', 'power-loss'],
    ['never reads its log', "fs.readFileSync(path, 'utf8')", "''", 'kill'],
  ])('that %s is violated until the named option waives the fault', async (_, find, replace, kind) => {
    const source = STORE.replace(find, replace);
    expect(await simulate(source, ONE)).toMatchObject({
      verdict: 'violated',
      summary: expect.stringContaining(`skip_faults=${kind}`),
    });
    expect((await simulate(source, { ...ONE, skip_faults: [kind] })).verdict).toBe('holds');
  });

  test('that erases its data after 200 writes is violated, and the trace can end there', async () => {
    const { verdict, scenario, trace, findings } = await simulate(
      STORE.replace(SYNC, `${SYNC} if (++writes === 200) { values.clear(); fs.ftruncateSync(log); }`),
      { ...ONE, trace: { at_violation: true } },
    );
    expect([trace!.offset! > 300, Math.round(Number.parseFloat(trace!.events.at(-1)!))]).toEqual([
      true,
      expect.closeTo(findings[0]!.at_ms, -1),
    ]);
    expect([verdict, scenario!.steps.length <= 4]).toEqual(['violated', true]);
  });

  test.each([
    ['violated', ''],
    ['holds', 'fs.fsyncSync(log);'],
  ])('that compacts its log is %s with "%s" before the rename', async (expected, sync) => {
    const compaction = `if (++writes % 97 === 0) {
      log = fs.openSync(path + '.new', 'w');
      fs.writeSync(log, [...values].map((entry) => JSON.stringify(entry)).join('\\n'));
      ${sync}
      fs.renameSync(path + '.new', path);
      fs.fsyncSync(fs.openSync(process.env.TMPDIR, 'r'));
    }`;
    const source = STORE.replace('const log', 'let log').replace(SYNC, `${SYNC} ${compaction}`);
    expect((await simulate(source, { ...ONE, schedules: 100 })).verdict).toBe(expected);
  });

  test.each([1, 97])(
    'that rewrites its log in place every %i writes is violated, although it syncs',
    async (period) => {
      const rewrite = `if (++writes % ${period} === 0) {
      fs.ftruncateSync(log);
      fs.writeSync(log, [...values].map((entry) => JSON.stringify(entry)).join('\\n'));
      ${SYNC}
    }`;
      const source = STORE.replace(SYNC, `${SYNC} ${rewrite}`);
      const { scenario } = await simulate(source, { ...ONE, schedules: 400 });
      expect(scenario!.steps).toContainEqual(expect.objectContaining({ do: 'crash', after: expect.any(String) }));
      expect((await simulate(source, { scenario })).verdict).toBe('violated');
    },
  );

  test.each([
    [
      'sync',
      'holds',
      'crash a node right after 2 more syncs on its disk, and restart at once: n0 crashed; sync of log',
    ],
    ['rename', 'unknown', 'the node made no such disk call'],
  ])('with a crash after its second %s: %s', async (after, verdict, text) => {
    const steps = [
      { do: 'crash', after, skip: 1, ms: 0 },
      { do: 'write', outcome: 'ok' },
      { do: 'write', outcome: 'pending' },
    ];
    const report = await simulate(STORE, { scenario: { nodes: 1, steps }, schedules: 1 });
    expect([report.verdict, JSON.stringify(report)]).toEqual([verdict, expect.stringContaining(text)]);
  });

  test.each([
    ['disk-error', SYNC, `try { ${SYNC} } catch { ${SYNC} }`],
    ['disk-full', 'fs.writeSync(log, record);', 'try { fs.writeSync(log, record); } catch {}'],
  ])('may exit after the fault %s, but not ignore it', async (kind, find, replace) => {
    const input = { ...ONE, schedules: 80, faults: [kind, 'kill'] };
    expect((await simulate(STORE, input)).verdict).toBe('holds');
    expect((await simulate(STORE.replace(find, replace), input)).verdict).toBe('violated');
  });

  test('may refuse a corrupted file, but not serve it', async () => {
    const scenario = {
      nodes: 1,
      steps: [
        { do: 'write', value: 5 },
        { do: 'disk', error: 'corrupt' },
      ],
    };
    const verifying = STORE.replace(
      'let writes',
      `if (!['', '\\n[0,5]'].includes(fs.readFileSync(path, 'utf8'))) process.exit(1); let writes`,
    );
    expect((await simulate(STORE, { scenario, schedules: 10 })).verdict).toBe('violated');
    expect((await simulate(verifying, { scenario, schedules: 10 })).verdict).toBe('holds');
  });

  test.each([
    [22, 'violated'],
    [11, 'holds'],
  ])('that fails every cas with error %i: %s, also in the exported history', async (code, verdict) => {
    const source = STORE.replace(' && values.get(key) !== from', '').replace('code: 22', `code: ${code}`);
    const report = await simulate(source, { ...ONE, schedules: 10, include: ['history'] });
    const checked = await toolCaller<{ verdict: string }>('check_history').resultOf({
      history: report.recorded,
      model: 'kv',
    });
    expect([report.verdict, checked.verdict]).toEqual([verdict, verdict]);
  });
});

describe('clocks', () => {
  test.each([
    [{ offset_ms: -300 }, {}, [700, 1_000]],
    [{ drift: 0.5 }, {}, [1_500, 1_500]],
    [{ drift: -0.5 }, { clock_skew_ms: 200 }, [900, 500]],
  ])('%j with %j: a second takes %j ms on the wall clock and in timers', async (clock, bounds, [wallMs, timerMs]) => {
    const source = nodeSource(`let ticks = 0;
      setInterval(() => ticks++, 10);
      const handle = () => ({ id: [Date.now(), 10 * ticks, Math.random()] });`);
    const read = { do: 'request', body: { type: 'generate' } };
    const steps = [read, { do: 'clock', ...clock }, { do: 'advance', ms: 1_000 }, read];
    const { recorded } = await simulate(source, {
      ...bounds,
      workload: 'unique-ids',
      scenario: { nodes: 1, steps },
      schedules: 1,
      include: ['history'],
    });
    const [before, after] = recorded!.split('\n').map((line) => JSON.parse(line).output);
    expect(Math.abs(after[0] - before[0] - wallMs!)).toBeLessThanOrEqual(1);
    expect(Math.abs(after[1] - before[1] - timerMs!)).toBeLessThanOrEqual(10);
  });

  test('last-write-wins is violated by the default skew, and holds without any', async () => {
    const source = nodeSource(`const cells = new Map();
      function handle({ type, key, value }) {
        if (type === 'read') return { value: cells.get(key)?.value ?? null };
        if (Date.now() >= (cells.get(key)?.at ?? 0)) cells.set(key, { value, at: Date.now() });
      }`);
    const input = { ...ONE, workload: 'lin-kv-rw', schedules: 100 };
    expect(await simulate(source, input)).toMatchObject({
      verdict: 'violated',
      summary: expect.stringContaining('clock_skew_ms'),
    });
    expect((await simulate(source, { ...input, clock_skew_ms: 0 })).verdict).toBe('holds');
  });
});

describe('a missing majority', () => {
  const THREE = { nodes: 3, schedules: 18 };

  test('is a warning for correct leases, which get no clock jumps', async () => {
    const { verdict, summary, exercised } = await simulate(protocol('leases'), THREE);
    expect([verdict, exercised.clock_jump_faults]).toEqual(['holds', undefined]);
    expect(summary).toMatch(/Warning: \d+ reads .* majority_for=writes/);
  });

  test('becomes a failing history if the quorum is too small', async () => {
    const { findings } = await simulate(RAFT.replace('[majority - 1]', '[0]'), { ...THREE, builtin_invariants: false });
    expect(findings[0]?.kind).toBe('history-violated');
  });
});

test('a crash budget admits a second crash only after the first node had time to recover', async () => {
  const run = (ms: number, input: object) => {
    const steps = [
      { do: 'write' },
      { do: 'crash', node: 'n1', ms: 0 },
      { do: 'advance', ms },
      { do: 'crash', node: 'n2', ms: 0 },
    ];
    return simulate(protocol('viewstamped'), { scenario: { nodes: 3, steps }, schedules: 1, ...input });
  };
  expect((await run(0, {})).verdict).toBe('violated');
  expect((await run(0, { max_crashed: 1 })).summary).toContain('more nodes than max_crashed');
  expect((await run(10_000, { max_crashed: 1 })).verdict).toBe('holds');
  expect((await simulate(protocol('viewstamped'), { nodes: 3, max_crashed: 'minority', schedules: 18 })).verdict).toBe(
    'holds',
  );
});

test.each([
  ['b', 'holds'],
  ['a', 'violated'],
])('a second leader of term 1, in group %s: %s', async (shard, verdict) => {
  const source =
    nodeSource(`const lead = (shard) => peers.forEach((peer) => send(peer, { type: 'beat', term: 1, shard }));
    init = () => void (({ n0: ['a', 'c'], n1: ['b'] })[id]?.forEach(lead), setTimeout(init, 100));
    const handle = ({ echo }) => (echo === 'lead' && lead('${shard}'), { echo });`);
  const steps = [
    { do: 'advance', ms: 5 },
    { do: 'request', node: 'n1', body: { type: 'echo', echo: 'lead' } },
  ];
  const report = await simulate(source, { workload: 'echo', scenario: { nodes: 3, steps }, schedules: 1 });
  expect([report.verdict, report.assumptions]).toEqual([
    verdict,
    expect.arrayContaining([expect.stringContaining('for each shard')]),
  ]);
});

test('shrinking names the request and the message', async () => {
  const source = nodeSource(`const elements = new Set();
    function handle({ type, element }) {
      if (type === 'read') return { value: [...elements] };
      elements.add(element);
      if (type === 'add') for (const peer of peers) send(peer, { type: 'copy', element });
    }`);
  const steps = [
    { do: 'drop', probability: 0.2 },
    { do: 'load', count: 30, ms: 50 },
    { do: 'advance', ms: 60 },
  ];
  const { scenario } = await simulate(source, { workload: 'g-set', scenario: { nodes: 2, steps }, shrink: true });
  expect(scenario?.steps).toMatchObject([{ do: 'drop' }, { do: 'request', body: { type: 'add' } }]);
  expect(scenario?.steps[0]?.probability).toBeUndefined();
});
