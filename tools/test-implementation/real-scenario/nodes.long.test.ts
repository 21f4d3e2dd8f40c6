/** Scenarios on real nodes, with in-process programs on a virtual clock. */

import { describe, expect, test } from 'vitest';
import { createRaft } from '../../../src/engines/harness/testdata/raft.mjs';
import { type NodeProgram, SimulatedPrograms } from '../../../src/engines/harness/testdata/simulated-programs.ts';
import { stepBudget } from '../../../src/kernel/budget.ts';
import type { Rendered } from '../../../src/kernel/render-answer.ts';
import { type TestReport, testRequestSchema } from '../../testing/schema.ts';
import { handleTestImplementation } from '../handler.ts';
import { rendered } from '../testdata/rendered.ts';
import { runSimulated } from '../testdata/run-simulated.ts';

const raft = (steps: readonly object[], bug?: string, input: object = {}) =>
  runSimulated({ program: bug === undefined ? ['raft'] : ['raft', bug], nodes: 3, scenario: { steps }, ...input });

const WRITE = { do: 'write', key: 1, value: 5, outcome: 'ok' };
const STALE_READ = [
  { do: 'wait_for_leader', as: 'A' },
  WRITE,
  { do: 'partition', groups: [['A']] },
  { do: 'wait_for_leader', as: 'B' },
  { do: 'write', node: 'B', key: 1, value: 6, outcome: 'ok' },
  { do: 'read', node: 'A', key: 1 },
];

describe('requests, partitions and processes', () => {
  test('a stale read at a deposed leader is found, replayed, and absent from the correct program', async () => {
    const input = { majority_for: 'none', include: ['page_html'] };
    const report = await raft(STALE_READ, 'local-reads', input);
    expect(report).toMatchObject({ verdict: 'violated', mode: 'real', findings: [{ kind: 'history-violated' }] });
    expect(report.summary).toContain('read 5 (step 6)');
    expect(report.steps?.[5]).toMatch(/^6\. read key 1 at A \(n\d\): ok 5$/);
    expect(report.faults).toMatchObject([{ what: expect.stringMatching(/^n\d partitioned from/), answers: 2 }]);
    expect(report.page_html).toContain('partitioned from');
    const again = await runSimulated({
      ...input,
      mode: 'auto',
      program: ['raft', 'local-reads'],
      nodes: 3,
      replay: report.replay,
    });
    expect(again.steps).toEqual(report.steps);
    expect(await raft(STALE_READ, undefined, { runs: 2 })).toMatchObject({ verdict: 'holds', repeats: { runs: 2 } });
  });

  test.each([
    ['forgotten-vote', 'violated'],
    [undefined, 'holds'],
  ])('the data is read back after a crash that no step ends: %s', async (bug, verdict) => {
    const report = await raft([WRITE, { do: 'crash' }], bug);
    expect([report.verdict, report.faults.length]).toEqual([verdict, 3]);
  });

  test('a paused node responds only after it resumes, and a crashed one after its restart', async () => {
    const report = await raft([
      { do: 'wait_for_leader', as: 'A', followers: ['B'] },
      { do: 'pause', node: 'A' },
      { do: 'write', node: 'A', ms: 100, outcome: 'pending' },
      { do: 'resume' },
      { do: 'crash', node: 'B', ms: 200 },
      { do: 'expect_progress' },
      { do: 'advance', ms: 300 },
      { do: 'restart', node: 'B', optional: true },
      { do: 'load', count: 10, node: 'A' },
    ]);
    expect(report.verdict).toBe('holds');
    expect(report.steps?.[2]).toMatch(/ok, in a later step$/);
    expect(report.steps?.[8]).toMatch(/\d+ of 10 requests succeeded$/);
    expect(report.summary).toContain('skipped step 8 (restart: no such node was down)');
    expect(report.faults.map((fault) => fault.to_ms - fault.from_ms)).toEqual([100, 200]);
  });
});

describe('steps on messages', () => {
  /** A node forwards each element to the others once, and logs those that it receives. */
  const forwarding = (received: string[]): Record<string, NodeProgram> => ({
    forward: ({ id, ids, send }) => {
      const elements = new Set<number>();
      return (from, { type, element, msg_id }: { type: string; element: number; msg_id: number }) => {
        if (type !== 'read') elements.add(element);
        if (type === 'copy') return void received.push(`${id}:${element}`);
        send(from, { type: `${type}_ok`, in_reply_to: msg_id, value: [...elements] });
        if (type === 'add') for (const peer of ids) if (peer !== id) send(peer, { type: 'copy', element });
      };
    },
  });
  const add = (element: number, fields: object = {}) => ({
    do: 'request',
    node: 'n0',
    body: { type: 'add', element },
    ...fields,
  });
  const SETTLE = { do: 'advance', ms: 20 };
  const CUT = { do: 'partition', groups: [['n0']] };
  const IN_FLIGHT = [add(1, { ms: 0 }), { do: 'wait_for_message', type: 'copy' }];

  test.each<[string, object[], number[], string]>([
    ['drop', [{ do: 'drop', where: { element: 1 } }, add(1), add(2)], [2], 'violated'],
    ['drop with count', [{ do: 'drop', count: 1 }, add(1), SETTLE, add(2)], [2], 'violated'],
    ['duplicate', [{ do: 'duplicate', type: 'copy' }, add(1)], [1, 1], 'holds'],
    ['delay', [{ do: 'delay', count: 1, ms: 100 }, add(1), SETTLE, add(2)], [2, 1], 'holds'],
    ['hold until the end', [{ do: 'hold', count: 1 }, add(1), SETTLE, add(2)], [2, 1], 'holds'],
    ['release', [{ do: 'hold', count: 1 }, add(1), { do: 'release' }, SETTLE, add(2)], [1, 2], 'holds'],
    ['heal ends a rule', [{ do: 'drop' }, add(1), SETTLE, { do: 'heal' }, add(2)], [2], 'violated'],
    ['a partition drops a message in flight', [...IN_FLIGHT, CUT], [], 'violated'],
    ['a release crosses a partition', [{ do: 'hold' }, ...IN_FLIGHT, CUT, { do: 'release' }], [1], 'holds'],
    ['a one-way block spares the other direction', [{ do: 'partition', to: 'n0' }, add(1)], [1], 'holds'],
    ['new groups replace the old', [CUT, { do: 'partition', groups: [['n0', 'n1']] }, add(1)], [1], 'holds'],
  ])('%s', async (_, steps, elements, verdict) => {
    const received: string[] = [];
    const report = await runSimulated({ workload: 'g-set', nodes: 2, scenario: { steps } }, forwarding(received));
    expect([received, report.verdict]).toEqual([elements.map((element) => `n1:${element}`), verdict]);
  });

  test.each([
    ['early-answer', 'violated'],
    [undefined, 'holds'],
  ])('a leader crashes right after its response: %s', async (bug, verdict) => {
    const steps = [
      { do: 'wait_for_leader', as: 'A' },
      { do: 'crash', node: 'A', to: 'client', type: 'write_ok' },
      WRITE,
      { do: 'wait_for_leader' },
      { do: 'read', key: 1, outcome: 'ok' },
    ];
    const report = await raft(steps, bug, { majority_for: 'none' });
    expect(report.verdict).toBe(verdict);
    expect(report.steps?.[1]).toMatch(/n\d crashed$/);
  });
});

describe('no verdict', () => {
  test.each<[object[], string]>([
    [[], 'The scenario checked nothing'],
    [
      [
        { do: 'crash', node: 'n0' },
        { do: 'read', key: 1 },
      ],
      'The scenario checked nothing',
    ],
    [[{ do: 'hold', type: 'appends', optional: true }, WRITE], 'did you mean append?'],
    [[WRITE, { do: 'hold', type: 'append', where: { term: 99 } }], 'no append message had term = 99'],
    [[WRITE, { do: 'restart' }], 'Step 2 (restart all nodes) could not happen, because no such node was down'],
    [
      [WRITE, { do: 'wait_for_leader' }, { do: 'wait_for_leader', ms: 500 }],
      'no such leader was elected within 500 ms',
    ],
    [[WRITE, { do: 'partition', from: 'n0' }, { do: 'expect_progress' }], 'no majority of the nodes'],
    [
      [
        { do: 'partition', groups: [['leader']] },
        { ...WRITE, ms: 200 },
      ],
      'the outcome was pending instead of ok',
    ],
  ])('%j', async (steps, reason) => {
    expect(await raft(steps)).toMatchObject({ verdict: 'unknown', summary: expect.stringContaining(reason) });
  });

  /** Runs a Raft whose nodes hang after a restart. Every timer fires `lateMs` late from the first crash on. */
  function runHanging(lateMs: number): Promise<Rendered<TestReport>> {
    let starts = 0;
    const environment = new SimulatedPrograms(1, { raft: (node) => (++starts > 3 ? () => {} : createRaft(node)) });
    const after: typeof environment.after = (ms, callback) =>
      environment.after(ms + (starts > 3 ? lateMs : 0), callback);
    const steps = [WRITE, { do: 'crash', ms: 0 }, { do: 'expect_progress' }];
    const request = testRequestSchema.parse({ mode: 'real', program: ['raft'], nodes: 3, scenario: { steps } });
    const context = {
      programs: Object.assign(Object.create(environment), { after }),
      signal: new AbortController().signal,
      progress: () => {},
      files: { list: () => [], read: () => expect.unreachable() },
      budget: stepBudget(1_000_000_000),
    };
    return environment.run(handleTestImplementation(request, context)).then(rendered);
  }

  test('a stall is a violation, unless the machine is busy', async () => {
    expect(await runHanging(0)).toMatchObject({ verdict: 'violated', findings: [{ kind: 'no-progress' }, {}] });
    expect(await runHanging(400)).toMatchObject({ verdict: 'unknown', summary: expect.stringContaining('too busy') });
  });
});

describe('steps that real nodes cannot perform', () => {
  const steps = [{ do: 'elect', node: 'n0' }, WRITE, { do: 'crash', power_loss: true }, { do: 'timeout', node: 'n1' }];

  test('are all named before a node starts', async () => {
    const start: NodeProgram = () => expect.unreachable();
    await expect(runSimulated({ scenario: { steps } }, { start })).rejects.toThrow(
      /steps 1 \(elect\) and 4 \(timeout\), because .*clock; nor step 3 \(crash\), because .*not intercepted/,
    );
  });

  test('are skipped and named if they are optional, which leaves no fault and no verdict', async () => {
    const report = await raft(steps.map((step) => ({ ...step, optional: step !== WRITE })));
    expect(report).toMatchObject({ verdict: 'unknown', faults: [] });
    expect(report.summary).toMatch(/skipped step 1 \(elect: .*step 3 \(crash: .*step 4 \(timeout: /);
  });

  test('keep a program that cannot be simulated from running in real time', async () => {
    expect((await raft([WRITE], undefined, { mode: 'auto' })).summary).toContain(
      'It ran in real time, without simulation',
    );
    await expect(raft(steps, undefined, { mode: 'auto' })).rejects.toMatchObject({
      failure: { code: 'program/not_simulatable', nextStep: expect.stringContaining('step 3 (crash)') },
    });
  });
});
