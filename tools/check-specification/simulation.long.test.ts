import { describe, expect, test } from 'vitest';
import { LOCK } from '../../src/engines/tla/testdata/specifications.ts';
import { type Budget, createBudget, stepBudget } from '../../src/kernel/budget.ts';
import type { Threads } from '../../src/kernel/call-services.ts';
import { createTextFiles } from '../../src/runtime/files/text-files.ts';
import { callHandler, definitions } from './testdata/call-handler.ts';
import { serveWorker } from './workers-thread.ts';

const simulate = (request: object) => callHandler({ simulate: true, count: 50, ...request });
const counter = (next: string, ...rest: string[]) =>
  definitions('VARIABLE x', 'Init == x = 0', `Next == ${next}`, ...rest);
const LOCK_MODEL = { specification: LOCK, constants: { Client: '{a, b}', None: 'None' } };

/** Every level of the search is wide, and `writes` counts the steps. */
const WIDE = definitions(
  'VARIABLES clock, writes',
  'Init == clock = [c \\in 1 .. 12 |-> 0] /\\ writes = 0',
  "Next == \\E c \\in 1 .. 12 : clock' = [clock EXCEPT ![c] = @ + 1] /\\ writes' = writes + 1",
);

describe('the verdict of a simulation', () => {
  test('holds on a sample, with the counts of each action', async () => {
    const report = await simulate({ specification: counter("(x < 3 /\\ x' = x + 1) \\/ UNCHANGED x") });
    expect(report).toMatchObject({ verdict: 'holds', basis: 'sampled', exercised: { behaviors: 50, steps: 150 } });
    expect(report.actions?.map(({ generated, taken }) => [generated, taken])).toEqual([[350, 150]]);
  });

  test.each([
    ['no step', { specification: counter('UNCHANGED x'), invariants: ['x = 0'] }, 'left its initial state'],
    ['no initial state', { specification: counter("x' = 1"), constraints: ['x > 0'] }, 'No state satisfies'],
    ['no property', { specification: counter("x' = 1"), check_deadlock: false }, 'No invariant or property'],
    ['no behavior', { specification: 'ASSUME TRUE' }, 'no behavior to simulate'],
    [
      'an unreached predicate',
      { specification: counter("x' = 1", 'Two == x = 2'), config: 'INIT Init NEXT Next _POSSIBLE Two' },
      '_POSSIBLE predicate Two',
    ],
    [
      'a postcondition',
      { specification: counter("x' = 1", 'Post == FALSE'), config: 'INIT Init NEXT Next POSTCONDITION Post' },
      'postcondition Post',
    ],
  ])('is unknown with %s', async (_, request, text) => {
    expect(await simulate(request)).toMatchObject({ verdict: 'unknown', summary: expect.stringContaining(text) });
  });

  test('leaves a liveness property undecided', async () => {
    const report = await simulate({ ...LOCK_MODEL, invariants: ['TypeOK'], properties: ['Served'] });
    expect(report.summary).toContain('does not check liveness, so Served was not decided');
    expect([report.verdict, ...(report.properties ?? []).map(({ status }) => status)]).toEqual([
      'unknown',
      'holds',
      'unknown',
    ]);
  });

  test('needs the whole count, and without a count ends at the limit unless it is interrupted', async () => {
    const request = { ...LOCK_MODEL, simulate: true };
    const deadline = { nowMs: () => 0, atMs: 1, limitMs: 1 };
    const interrupted = createBudget({ steps: 1e9, deadline, isInterrupted: () => true });
    expect((await callHandler({ ...request, count: 1e6 }, { budget: stepBudget(20_000) })).verdict).toBe('unknown');
    expect((await callHandler(request, { budget: stepBudget(20_000) })).verdict).toBe('holds');
    expect((await callHandler(request, { budget: interrupted })).verdict).toBe('unknown');
  });

  test.each([
    ['assumption', counter("x' = x", 'ASSUME 1 = 2'), 'violated', 0],
    ['assertion', counter('Assert(x < 3, "full") /\\ x\' = x + 1'), 'violated', 4],
    ['error', counter("x' = x + 1 + (1 \\div (3 - x)) * 0"), 'unknown', 4],
  ])('reports a failing %s', async (kind, specification, verdict, states) => {
    const report = await simulate({ specification });
    expect(report).toMatchObject({ verdict, counterexample: { kind, steps: { length: states } } });
  });

  test('makes progress although many actions undo it', async () => {
    const names = (prefix: string, count: number) => Array.from({ length: count }, (_, index) => `${prefix}${index}`);
    const specification = definitions(
      'VARIABLES phase, resets',
      'Init == phase = 0 /\\ resets = 0',
      ...names('Phase', 10).map(
        (name, index) => `${name} == phase = ${index} /\\ phase' = phase + 1 /\\ UNCHANGED resets`,
      ),
      ...names('Reset', 4).map((name) => `${name} == phase' = 0 /\\ resets' = resets + 1`),
      `Next == ${[...names('Phase', 10), ...names('Reset', 4)].join(' \\/ ')}`,
    );
    // With a uniform choice, one attempt in 5^10 would succeed.
    expect((await simulate({ specification, invariants: ['phase < 10'], count: 10 })).verdict).toBe('violated');
  });

  test('checks a state outside the constraint, and does not continue from it', async () => {
    const request = { specification: counter("x' = x + 1"), constraints: ['x < 3'] };
    expect((await simulate({ ...request, invariants: ['x < 3'] })).verdict).toBe('violated');
    expect((await simulate({ ...request, invariants: ['x < 4'] })).verdict).toBe('holds');
  });
});

describe('a simulated counterexample', () => {
  test.each([0, 1, 2])('loses its irrelevant steps with seed %i', async (seed) => {
    const invariants = ['clock[3] < 4 \\/ clock[7] < 3'];
    const report = await simulate({ specification: WIDE, invariants, seed });
    expect(report.summary).toMatch(/violated after 7 steps.*shortened from \d\d+ steps/);
  });

  test('keeps the choices inside an action when other steps are removed', async () => {
    const specification = definitions(
      'VARIABLE s',
      'Init == s = {}',
      "Next == TRUE /\\ \\E n \\in 1 .. 40 : s' = s \\cup {n}",
    );
    const report = await simulate({ specification, invariants: ['~({5, 17, 33} \\subseteq s)'] });
    expect(report.counterexample?.steps.at(-1)?.changes).toEqual({ s: '{5, 17, 33}' });
  });

  test('replays random operators, registers and the level', async () => {
    const specification = definitions(
      'VARIABLES x, last',
      'Init == x = 0 /\\ last = 0 /\\ TLCSet(1, 0)',
      "Next == LET r == RandomElement(1 .. 6) IN x' = x + r /\\ last' = r /\\ TLCSet(1, TLCGet(1) + r)",
    );
    const consistent = ['x = TLCGet(1)', 'x >= TLCGet("level") - 1', 'TLCGet("config").mode = "simulate"'];
    expect((await simulate({ specification, invariants: consistent })).verdict).toBe('holds');
    const report = await simulate({ specification, invariants: ['~(TLCGet(1) = 12 /\\ last = 6)'], count: 500 });
    expect(report.counterexample?.steps.at(-1)?.changes.x).toBe('12');
  });

  test('is a witness for a _POSSIBLE predicate', async () => {
    const specification = `${WIDE}\nTwice == clock[5] = 2`;
    const { verdict, witnesses } = await simulate({ specification, config: 'INIT Init NEXT Next _POSSIBLE Twice' });
    expect([verdict, witnesses?.[0]?.steps.length]).toEqual(['holds', 3]);
  });
});

/** Workers that run in this thread. Replies arrive late and in reverse order, and the worker `crashing` fails. */
function fakeThreads(crashing = -1): Threads & { started: number } {
  const replies: (() => void)[] = [];
  const deliver = () => {
    for (const reply of replies.splice(0).reverse()) reply();
  };
  const threads = {
    started: 0,
    defaultCount: 4,
    countMax: 4,
    receive: async () => new Promise<void>((resolve) => setImmediate(resolve)),
    start: () => {
      const isCrashing = threads.started++ === crashing;
      const handle = serveWorker({ budget: stepBudget(1e9), files: createTextFiles([]) });
      const call = (message: unknown) =>
        new Promise((resolve, reject) => {
          const result = structuredClone(handle(structuredClone(message)));
          replies.push(() => (isCrashing ? reject(new Error('crashed')) : resolve(result)));
          setImmediate(deliver);
        });
      return { call, close: async () => undefined };
    },
  };
  return threads;
}

/** Reports more steps than were spent, so that a short simulation starts workers and uses small batches. */
function inflatedBudget(): Budget {
  const budget = stepBudget(1e9);
  return {
    spend: (steps) => budget.spend(steps),
    exhausted: undefined,
    get stepsSpent() {
      return 300 * budget.stepsSpent;
    },
  };
}

describe('the result for a count', () => {
  // The order of strings that are built at run time, and random operators, could depend on earlier behaviors.
  const specification = definitions(
    'VARIABLES names, n',
    'Init == names = {} /\\ n = 0',
    "Add(k) == names' = names \\cup {ToString(<<k, RandomElement(1 .. 9)>>)} /\\ n' = n + 1",
    "Drop == names # {} /\\ names' = names \\ {CHOOSE a \\in names : TRUE} /\\ UNCHANGED n /\\ PrintT(n)",
    'Next == Drop \\/ \\E k \\in {<<1>>, <<2>>, <<3>>} : Add(k)',
  );
  const RARE = '~({"<<<<1>>, 1>>", "<<<<2>>, 2>>", "<<<<3>>, 3>>", "<<<<1>>, 4>>"} \\subseteq names)';

  test.each([
    ['holds', 'n >= 0'],
    ['violated', RARE],
  ])('does not depend on the workers or on the memory: %s', async (verdict, invariant) => {
    const request = { specification, invariants: [invariant], simulate: true, count: 1000, depth: 12, seed: 1 };
    const alone = await callHandler(request);
    const threads = fakeThreads(1);
    expect(alone.verdict).toBe(verdict);
    expect(await callHandler({ ...request, max_memory_mb: 2 }, { threads, budget: inflatedBudget() })).toEqual(alone);
    expect(threads.started).toBe(3);
  });

  test('stays within a memory limit that its values exceed', async () => {
    const request = { specification: counter("\\E k \\in 1 .. 9 : x' = <<k, x>>"), count: 300, max_memory_mb: 1 };
    expect(await simulate(request)).toMatchObject({ verdict: 'holds', simulation: { generated: 270_000 } });
    expect(await simulate({ ...request, depth: 100_000 })).toMatchObject({
      stopped_by: 'memory limit of 1 MB reached',
    });
  });
});

describe('a search that reaches a limit', () => {
  test('finds a deep violation by simulation, unless that is turned off', async () => {
    const request = { specification: WIDE, invariants: ['writes < 30'], max_states: 500 };
    expect(await callHandler(request)).toMatchObject({
      verdict: 'violated',
      counterexample: { steps: { length: 31 } },
      properties: [{ status: 'violated' }],
    });
    expect(await callHandler({ ...request, simulate: false })).toMatchObject({ verdict: 'unknown' });
  });

  test('stays unknown with its checkpoint, and spends the last part of the time on simulation', async () => {
    let now = 0;
    const budget = createBudget({ steps: 1e9, deadline: { nowMs: () => ++now, atMs: 60, limitMs: 60 } });
    const report = await callHandler({ specification: WIDE, invariants: ['writes >= 0'] }, { budget });
    expect(report).toMatchObject({
      verdict: 'unknown',
      checkpoint: expect.any(String),
      properties: [{ status: 'unknown' }],
    });
    expect(report.summary).toMatch(
      /time limit.*Simulation then found no violation in \d+ random behaviors? of up to 100/,
    );
    expect(now).toBeLessThanOrEqual(60);
  });
});
