/** The outputs of `test_implementation` and `quorate test`, with programs that run in simulated time. */
import { describe, expect, test } from 'vitest';
import { exitCodeOf } from '../../src/app/cli/exit-code.ts';
import { renderTestRunJunit } from '../../src/app/cli/render/test-run-junit.ts';
import { createSharedStore } from '../../src/engines/harness/testdata/shared-store.ts';
import { type NodeProgram, SimulatedPrograms } from '../../src/engines/harness/testdata/simulated-programs.ts';
import { workloadNames } from '../../src/engines/harness/workloads/catalog.ts';
import { createMemoryRunStore } from '../../src/runtime/store/memory-run-store.ts';
import { createInProcessExecutor } from '../../src/runtime/threads/in-process-executor.ts';
import { type ResponseFormat, withDefaultFormat } from '../../src/runtime/threads/response-format.ts';
import { registry } from '../index.ts';
import { runSimulated } from './testdata/run-simulated.ts';

const SHORT = { mode: 'real', program: ['node'], nodes: 2, seconds: 1, rate: 40, faults: [] };

async function call(
  input: Record<string, unknown>,
  format: ResponseFormat = 'concise',
  showPage?: (html: string) => void,
) {
  const node = createSharedStore((input.workload ?? 'lin-kv') as string);
  const programs = Object.assign(new SimulatedPrograms(1, { node }), { close: () => {} });
  const executor = createInProcessExecutor({ registry, programs, runs: createMemoryRunStore(), nowMs: () => 0 });
  const outcome = await programs.run(
    withDefaultFormat(format, executor).call('test_implementation', { ...SHORT, ...input }, showPage && { showPage }),
  );
  return outcome.ok ? outcome.value : expect.fail(outcome.failure.message);
}

test.each(['brief', 'concise', 'detailed'] as const)('a server with --answers %s runs the test', async (format) => {
  const result = await call({ workload: 'echo', include: ['log'] }, format);
  expect(result).toMatchObject({ verdict: 'holds', basis: 'observed', findings: [], log: '' });
  expect('replay' in result).toBe(format !== 'brief');
});

const EXPECTED = {
  holds: { exitCode: 0, junit: /failures="0" errors="0"/ },
  violated: { exitCode: 1, junit: /failures="[1-9]" errors="0"/ },
  unknown: { exitCode: 3, junit: /failures="0" errors="1"/ },
} as const;

const bannersOf = (page = ''): string[] =>
  [...page.matchAll(/<p class="verdict (\w+)">/g)].map((match) => match[1] ?? '');

async function expectAgreement(verdict: keyof typeof EXPECTED, input: object, node: NodeProgram) {
  const result = await runSimulated({ ...SHORT, include: ['page_html', 'timeline_svg'], ...input }, { node });
  const opening = result.summary.split(/[:("]/)[0] ?? '';
  expect(result.verdict).toBe(verdict);
  expect(exitCodeOf({ ok: true, value: { ...result } })).toBe(EXPECTED[verdict].exitCode);
  expect(renderTestRunJunit({ ...result }, 'test', 1)).toMatch(EXPECTED[verdict].junit);
  expect(bannersOf(result.page_html)).toEqual([verdict]);
  expect(result.page_html).toContain(`</b> ${opening}`);
  for (const { kind } of result.findings) expect(result.page_html).toContain(`<td>${kind}</td>`);
  expect(result.timeline_svg).toContain(`Verdict: ${verdict}. ${opening.slice(0, 20)}`);
  return result;
}

describe.each(workloadNames(({ runsOn }) => runsOn.includes('nodes')))('all outputs agree on %s', (workload) => {
  const input = { workload, majority_for: 'none' };

  test('holds', async () => {
    await expectAgreement('holds', input, createSharedStore(workload));
  });

  test('unknown, although the history is correct', async () => {
    const result = await expectAgreement(
      'unknown',
      { ...input, faults: ['kill', 'pause'] },
      createSharedStore(workload),
    );
    expect(result.page_html).toContain('The history alone shows no violation.');
  });

  test('violated, although the history is correct', async () => {
    const store = createSharedStore(workload);
    const misaddressing: NodeProgram = (environment) => {
      environment.send('nobody', { type: 'hello' });
      return store(environment);
    };
    const result = await expectAgreement('violated', input, misaddressing);
    expect(result.page_html).toContain('The history alone shows no violation.');
  });
});

test('all outputs agree on a violated history, whose witness is shown', async () => {
  const separate: NodeProgram = (environment) => createSharedStore('lin-kv')(environment);
  const result = await expectAgreement('violated', { majority_for: 'none' }, separate);
  expect(result.page_html).toContain('The history shows a violation.');
  expect(result.page_html).toContain('which cannot be linearized');
});

test('all outputs agree on a finding that is not blamed on the program', async () => {
  const input = { workload: 'broadcast', clock_speed: 2 };
  const store = createSharedStore('broadcast');
  const writeOnly: NodeProgram = (environment) => {
    const handle = store(environment);
    return (from, body: { type: string }) => body.type === 'read' || handle(from, body as never);
  };
  const result = await expectAgreement('unknown', input, writeOnly);
  expect(result.findings).toMatchObject([{ blame: 'surroundings' }]);
});

test('a run without any operation has a page too', async () => {
  const programs = new SimulatedPrograms(1, {});
  programs.start = () => ({ write: () => {}, pause: () => {}, resume: () => {}, kill: () => {} });
  const executor = createInProcessExecutor({
    registry,
    programs: Object.assign(programs, { close: () => {} }),
    runs: createMemoryRunStore(),
    nowMs: () => 0,
  });
  const pages: string[] = [];
  await programs.run(executor.call('test_implementation', SHORT, { showPage: (html) => pages.push(html) }));
  expect(pages.map(bannersOf)).toEqual([['unknown']]);
});

test('the page passed to the host has the verdict of the test', async () => {
  const pages: string[] = [];
  const result = await call({}, 'concise', (html) => pages.push(html));
  expect(result).toMatchObject({
    verdict: 'unknown',
    history: 'holds',
    summary: expect.stringContaining('majority_for=none'),
  });
  expect(pages.map(bannersOf)).toEqual([['unknown']]);
});

test.each([
  [
    { workload: 'echo', keys: 2, topology: 'line', majority_for: 'all' },
    'topology, keys and majority_for had no effect',
  ],
  [{ workload: 'kafka', keys: 2, writes_per_key_max: 3 }, '. writes_per_key_max had no effect'],
  [{ workload: 'echo', latency_distribution: 'uniform' }, 'latency_distribution had no effect'],
  [{ workload: 'echo', latency_ms: 5 }, 'latency_ms had no effect'],
  [{ workload: 'echo', shrink: true }, 'shrink had no effect'],
  [{ workload: 'echo', expect_failover: false }, 'expect_failover had no effect'],
  [{ workload: 'echo', seed: 2, replay: { seed: 1, faults: [] } }, 'faults and seed had no effect'],
])('the summary names arguments without effect: %j', async (input, note) => {
  expect(await call(input)).toMatchObject({ verdict: 'holds', summary: expect.stringContaining(note) });
});

test('arguments that have an effect are not named', async () => {
  const input = { workload: 'txn-rw-register', keys: 2, transaction_length_max: 2, writes_per_key_max: 9, seed: 2 };
  expect((await call(input)).summary).not.toContain('no effect');
});
