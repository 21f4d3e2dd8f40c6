/** The search, its shrinking, its invariants and its verdicts. */
import { describe, expect, test } from 'vitest';
import { applyBug, BUGS } from '../../../../bench/raft/bugs.ts';
import { failureOfSimulating, nodeSource, RAFT, simulate } from './testdata/simulate.ts';

const withBug = (name: string): string => applyBug(RAFT, BUGS.find((bug) => bug.name === name)!);

test('the correct Raft holds under every kind of fault, whatever the number of threads', async () => {
  const { exercised, ...report } = await simulate(RAFT, { schedules: 70 });
  expect(report.verdict, report.summary).toBe('holds');
  expect(report.basis).toBe('sampled');
  expect(Object.keys(exercised).filter((name) => name.endsWith('_faults'))).toHaveLength(14);
  const replayed = await simulate(RAFT, { replay: report.replay, threads: 3 });
  expect(replayed.exercised).toEqual(exercised);
});

test.each(['append-not-synced', 'no-election-timer-after-step-down'])(
  'finds %s, and shrinks it to a scenario that fails again and that the correct node passes',
  async (name) => {
    const { verdict, scenario, findings, replay } = await simulate(withBug(name), { schedules: 300, threads: 3 });
    expect(verdict).toBe('violated');
    expect(scenario?.steps.length).toBeLessThanOrEqual(12);
    expect((await simulate(withBug(name), { replay })).findings).toEqual(findings);
    expect((await simulate(RAFT, { scenario, schedules: 3 })).verdict).toBe('holds');
  },
);

test('a Raft that needs every follower is found to lose progress while a majority is connected', async () => {
  const source = RAFT.replace('[majority - 1]', '.at(-1)');
  const { findings, scenario } = await simulate(source, { schedules: 100 });
  expect(findings[0]?.text).toMatch(/no write succeeded for \d+ s while .* were running and connected/);
  expect(scenario?.steps.map((step) => step.do)).toEqual(['partition', 'expect_progress']);
  expect((await simulate(source, { schedules: 40, expect_failover: false })).verdict).toBe('holds');
});

describe('unknown', () => {
  const ECHO = nodeSource('const handle = ({ echo }) => ({ echo });');

  test.each([
    [
      'a requested fault has no effect',
      ECHO,
      { faults: ['partition'], schedules: 10 },
      'the nodes sent each other no messages',
    ],
    [
      'a scenario neither requests nor injects anything',
      ECHO,
      { scenario: { steps: [{ do: 'advance' }] }, schedules: 2 },
      'tested nothing',
    ],
    ['too few schedules ran', ECHO, { schedules: 1 }, 'Only 1 schedule ran'],
    [
      'no request succeeds',
      nodeSource("const handle = () => ({ type: 'error', code: 11 });"),
      { schedules: 10 },
      'no request succeeded',
    ],
    [
      'a hook is never called',
      ECHO,
      { schedules: 10, invariants: 'export function onState() {}' },
      'onState in the invariant file was never called',
    ],
    [
      'no node crashes for onCrash',
      ECHO,
      { schedules: 10, invariants: 'export function onCrash() {}' },
      'onCrash in the invariant file was never called',
    ],
    [
      'an exported function is neither a hook nor its helper',
      ECHO,
      {
        schedules: 10,
        invariants: 'export const a = () => b(), b = () => true, check = () => false, onMessage = () => a();',
      },
      'The invariant file exports check, which',
    ],
  ])('if %s', async (_, source, input, reason) => {
    const { verdict, summary } = await simulate(source, { workload: 'echo', ...input });
    expect(summary).toContain(reason);
    expect(verdict).toBe('unknown');
  });
});

test('a crash that only the first run without faults shows leaves no verdict', async () => {
  const source = nodeSource('let count = 0; const handle = ({ echo }) => (++count > 5 ? process.exit(1) : { echo });');
  const { verdict, summary } = await simulate(source, {
    workload: 'echo',
    nodes: 1,
    scenario: { steps: [] },
    schedules: 1,
  });
  expect(summary).toContain('A node failed in the run without faults');
  expect(verdict).toBe('unknown');
});

describe('invariants', () => {
  const twoLeaders = {
    nodes: 3,
    steps: [
      { do: 'hold', type: 'append_entries' },
      { do: 'timeout', node: 'n0' },
      { do: 'timeout', node: 'n1' },
      { do: 'advance', ms: 10 },
    ],
  };
  const votesTwice = RAFT.replace('(votedFor === null || votedFor === src)', 'true');
  const input = { scenario: twoLeaders, schedules: 1 };
  const violations = async (source: string, more: object): Promise<string[]> =>
    (await simulate(source, { ...input, ...more })).findings
      .filter(({ kind }) => kind === 'invariant-violated')
      .map(({ text }) => text);

  test("Raft's are checked on the messages, unless they are turned off", async () => {
    expect(await violations(votesTwice, {})).toEqual([
      'n2 voted for both n0 and n1 in term 1 (violates one vote per term)',
      'n0 and n1 were both leader in term 1 (violates one leader per term)',
    ]);
    expect(await violations(votesTwice, { builtin_invariants: false })).toEqual([]);
  });

  test('a file sees the logged states', async () => {
    const invariants = `import assert from 'node:assert';
      export function onState(node: string, { term }: { term: number }, { states }) {
        const leaders = Object.keys(states).filter((each) => states[each].role === 'leader' && states[each].term === term);
        assert(leaders.length < 2, 'leaders: ' + leaders);
      }`;
    expect(await violations(votesTwice, { builtin_invariants: false, invariants })).toEqual([
      'leaders: n0,n1 (violates the invariant file)',
    ]);
    expect(await violations(RAFT, { invariants })).toEqual([]);
  });

  test('a file sees the messages, and starts anew in each schedule', async () => {
    const invariants = `let last = 0;
      export const onMessage = (message, { timeMs }) => (timeMs < last ? 'time went back' : void (last = timeMs));`;
    expect((await simulate(RAFT, { schedules: 6, invariants })).verdict).toBe('holds');
  });

  test.each([
    [`export function onMessage() { console.assert(true, 'a'); console.assert(false, 'b %d', 1); }`, 'b 1'],
    [`import { assert } from 'node:console'; export const onMessage = () => assert(0);`, 'console.assert failed'],
    [`export const onMessage = () => new TypeError('b');`, 'b'],
  ])('a violation: %s', async (invariants, text) => {
    expect(await violations(RAFT, { invariants })).toEqual([`${text} (violates the invariant file)`]);
  });

  test.each([
    ['export const onMessage = (message) => message.missing.field;', 'threw TypeError'],
    ['export async function onMessage() {}', 'is asynchronous'],
    [`export async function onMessage() { throw new Error('a'); }`, 'is asynchronous'],
    [`export function onMessage() { [1].forEach(async () => { await 0; throw new Error('a'); }); }`, 'is asynchronous'],
    ['export function onMessage() { setTimeout(() => {}); }', 'cannot call setTimeout'],
    ['export function onMessage() { process.nextTick(() => {}); }', 'cannot call nextTick'],
    ['export function onMessage() { process.exit(1); }', 'cannot report a result'],
    ['export function onMessage() { process.exitCode = 1; }', 'cannot report a result'],
    [`export const onMessage = () => ['a'];`, 'returned an array'],
    ['export const onMessage = () => 0;', 'returned the number 0'],
    ['export function* onMessage() {}', 'returned an object'],
    ['export function onMessage() {} export function onStates() {}', 'did you mean onState?'],
  ])('a bug in the file is bad input: %s', async (invariants, message) => {
    const failure = await failureOfSimulating(RAFT, { ...input, invariants });
    expect(failure).toMatchObject({
      code: 'input/invalid',
      path: 'invariants',
      message: expect.stringContaining(message),
    });
  });
});

test('an uncaught exception is reported with the log lines of the node', async () => {
  const source = nodeSource(
    "const handle = ({ echo }) => { if (Date.now() % 1000 > 400) throw new Error('too late'); return { echo }; };",
  );
  const { findings } = await simulate(source, { workload: 'echo', schedules: 10 });
  expect(findings[0]).toMatchObject({ kind: 'node-ended', log_lines: [expect.stringContaining('Error: too late')] });
});

test.each([
  [
    'is not deterministic',
    nodeSource("const handle = () => ({ id: new Function('return Math.random()')() });"),
    'not deterministic',
  ],
  [
    'starts a process',
    nodeSource("import { execSync } from 'node:child_process'; const handle = () => execSync('true');"),
    'child_process',
  ],
  [
    'shares a file',
    nodeSource(
      "import fs from 'node:fs'; const path = process.env.TMPDIR + '/ids'; const handle = () => { fs.appendFileSync(path, 'x'); return { id: fs.readFileSync(path).length }; };",
    ),
    'simulated nodes share no disk',
  ],
])('a program that %s is not simulated', async (_, source, reason) => {
  const failure = await failureOfSimulating(source, { workload: 'unique-ids', schedules: 5 });
  expect(failure).toMatchObject({ code: 'program/not_simulatable', message: expect.stringContaining(reason) });
});

test('arguments for simulation conflict with arguments for real time', async () => {
  const failure = await failureOfSimulating(RAFT, { mode: 'real', faults: ['power-loss'] });
  expect(failure.message).toBe('simulation is needed for the fault power-loss, and real time for mode real');
});
