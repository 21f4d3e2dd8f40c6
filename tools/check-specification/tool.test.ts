import { mkdtempSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { markupFaults } from '../../src/render/diagrams/testdata/xml-checker.ts';
import { createMemoryCheckpointStore } from '../../src/runtime/runs/checkpoint-store.ts';
import { createTextFiles } from '../../src/runtime/runs/text-files.ts';
import type { ModelCheckReport } from '../check-model/schema.ts';
import { askTool } from '../testdata/ask-tool.ts';
import type { SpecificationAnswer } from './schema.ts';

const COUNTER = [
  '---- MODULE Counter ----',
  'EXTENDS Naturals',
  'CONSTANT Max',
  'VARIABLE x',
  'Init == x = 0',
  "Up == x < Max /\\ x' = x + 1",
  "Reset == x = Max /\\ x' = 0",
  'Next == Up \\/ Reset',
  'Spec == Init /\\ [][Next]_x /\\ WF_x(Next)',
  'Bounded == x <= Max',
  '====',
].join('\n');

const folder = mkdtempSync(join(tmpdir(), 'quorate-specification-'));
writeFileSync(join(folder, 'Counter.tla'), COUNTER);
writeFileSync(join(folder, 'Counter.cfg'), 'SPECIFICATION Spec\nCONSTANT Max = 3\nINVARIANT Bounded\n');
writeFileSync(join(folder, 'Wide.tla'), '---- MODULE Wide ----\nEXTENDS Counter\nNarrow == x < 2\n====');

const { answerTo: check } = askTool('check_specification', { files: createTextFiles([folder]) });

describe('check_specification', () => {
  test('checks text with constants and properties as arguments', async () => {
    const asked = { constants: { Max: 3 }, invariants: ['Bounded'], properties: ['[]<>(x = 0)'] };
    expect(await check({ specification: COUNTER, ...asked })).toMatchObject({
      verdict: 'holds',
      states: { distinct: 4, generated: 5, depth: 4 },
      properties: [
        { name: 'Bounded', status: 'holds' },
        { name: '[]<>(x = 0)', status: 'holds' },
      ],
    });
  });

  test('takes a constant that is set to its own name for a value that equals only itself', async () => {
    const specification = 'CONSTANT NULL\nVARIABLE x\nInit == x = NULL\nNext == UNCHANGED x';
    expect(
      await check({ specification, constants: { NULL: 'NULL' }, invariants: ['x = NULL', 'x # "NULL"'] }),
    ).toMatchObject({ verdict: 'holds', states: { distinct: 1 } });
  });

  test('finds configuration and modules beside a file', async () => {
    expect(await check({ path: 'Counter.tla' })).toMatchObject({ verdict: 'holds', states: { distinct: 4 } });
    const narrow = await check({ path: 'Wide.tla', config: 'Counter.cfg', invariants: ['Narrow'] });
    expect(narrow).toMatchObject({
      verdict: 'violated',
      counterexample: { property: 'Narrow', broken: { text: 'x < 2', module: 'Wide', line: 3 } },
    });
  });

  test('reads no file outside the allowed folder', async () => {
    const outside = join(mkdtempSync(join(tmpdir(), 'quorate-outside-')), 'Counter.tla');
    writeFileSync(outside, COUNTER);
    await expect(check({ path: outside, constants: { Max: 3 } })).rejects.toThrow('file/not_allowed');
  });

  test('says where the text is wrong, and claims nothing', async () => {
    const answer = await check({ specification: COUNTER.replace('x < Max /\\', 'x < Max &&'), constants: { Max: 3 } });
    expect(answer).toMatchObject({ verdict: 'unknown', errors: [{ line: 6, column: expect.any(Number) }] });
    expect(answer).not.toHaveProperty('states');
  });

  test('an invariant that does not exist is an error, not something that holds', async () => {
    const answer = await check({ specification: COUNTER, constants: { Max: 3 }, invariants: ['TypeOK'] });
    expect(answer).toMatchObject({ verdict: 'unknown', errors: [{ message: expect.stringContaining('TypeOK') }] });
  });

  test.each([
    ['Assert(x < 1, "too large.")', '', /^An assertion fails in step 2: too large\. Until then/],
    [
      'TRUE',
      'POSTCONDITION Post',
      /^The postcondition Post cannot be evaluated: Head of the empty sequence\. The model/,
    ],
  ])('says where %s fails with "%s"', async (guard, more, summary) => {
    const specification = `EXTENDS Naturals, Sequences, TLC\nVARIABLE x\nInit == x = 0\nNext == ${guard} /\\ x' = 1\nPost == Head(<<>>)`;
    expect((await check({ specification, config: `INIT Init NEXT Next ${more}` })).summary).toMatch(summary);
  });

  test('a space without end is unknown, and says what grows', async () => {
    const endless = { specification: "EXTENDS Naturals\nVARIABLE x\nInit == x = 0\nNext == x' = x + 1" };
    const answer = await check({ ...endless, max_states: 1000 });
    expect(answer).toMatchObject({ verdict: 'unknown', stopped_by: '1000 states were reached' });
    expect(answer).not.toHaveProperty('never_fired');
    expect(answer.next_steps).toEqual([
      expect.stringContaining('x has taken the most values'),
      expect.stringContaining(`{"continue":"${String(answer.checkpoint)}","max_states":10000,`),
    ]);
  });
});

test('a check that ran out of states says up to which step nothing breaks, and what it has not seen', async () => {
  const specification = `EXTENDS Naturals
VARIABLES x, y
Init == x = 0 /\\ y = 0
Left == x' = x + 1 /\\ UNCHANGED y
Right == y' = y + 1 /\\ UNCHANGED x
Late == x > 500 /\\ UNCHANGED <<x, y>>
Next == Left \\/ Right \\/ Late`;
  const ask = { specification, max_states: 200 };
  const { summary, next_steps } = await check({ ...ask, invariants: ['x + y < 1000'] });
  const steps = Number(/no behavior of up to (\d+) steps violates an invariant/.exec(String(summary))?.[1]);
  expect(next_steps).toContain('Nothing is known of what follows Late: not reached so far.');
  // Within the same limit, a breach in that step is found.
  expect(await check({ ...ask, invariants: [`x < ${steps} /\\ y < ${steps}`] })).toMatchObject({ verdict: 'violated' });
});

describe('a drawing of the counterexample', () => {
  const votes = String.raw`EXTENDS Naturals, FiniteSets
CONSTANT Node
VARIABLES votes, leaders
Init == votes = [n \in Node |-> {}] /\ leaders = {}
Vote(from, to) == votes' = [votes EXCEPT ![to] = @ \union {from}] /\ UNCHANGED leaders
Lead(n) == Cardinality(votes[n]) > 1 /\ leaders' = leaders \union {n} /\ UNCHANGED votes
Next == \E n \in Node : Lead(n) \/ \E to \in Node : n # to /\ Vote(n, to)`;
  const asked = { specification: votes, constants: { Node: '{n1, n2, n3}' }, include: ['diagram', 'timeline_svg'] };

  test('has a lane for each process that actions name, and arrows between them', async () => {
    const { diagram, timeline_svg: svg } = await check({ ...asked, invariants: ['leaders = {}'] });
    expect(String(diagram).split('\n')).toEqual([
      'sequenceDiagram',
      '  participant p1 as n1',
      '  participant p2 as n2',
      '  participant p3 as n3',
      '  p1->>p2: Vote(n1, n2)',
      '  p3->>p2: Vote(n3, n2)',
      '  Note over p2: Lead(n2)',
      expect.stringMatching(/^ {2}Note over p1,p3: The invariant leaders = {} is violated after 3 steps/),
    ]);
    expect(String(svg).match(/class="ln-name">[^<]*/g)).toEqual(
      ['n1', 'n2', 'n3', 'leaders'].map((name) => `class="ln-name">${name}`),
    );
    expect(markupFaults(String(svg))).toEqual([]);
  });

  test('is not there where nothing broke', async () => {
    const answer = await check({ ...asked, invariants: ['leaders \\subseteq Node'] });
    expect(answer).toMatchObject({ verdict: 'holds' });
    expect(answer).not.toHaveProperty('diagram');
  });
});

describe('a check that reaches a limit', () => {
  const WIDE = COUNTER.replace('VARIABLE x', 'VARIABLES x, y')
    .replace('Init == x = 0', 'Init == x = 0 /\\ y = 0')
    .replace("x' = x + 1", "x' = x + 1 /\\ y' \\in 0 .. Max")
    .replace("x' = 0", "x' = 0 /\\ UNCHANGED y")
    .replaceAll('[Next]_x', '[Next]_<<x, y>>')
    .replace('WF_x', 'WF_<<x, y>>');
  const asked = { specification: WIDE, constants: { Max: 60 }, invariants: ['Bounded'] };

  /** A clock that goes on whenever it is looked at, so that every run ends at the same place. */
  const caller = (checkpoints = createMemoryCheckpointStore()) => {
    let now = 0;
    const services = { files: createTextFiles([folder]), checkpoints, nowMs: () => ++now };
    return askTool<SpecificationAnswer>('check_specification', services);
  };

  test('goes on in later calls to what one call gives', async () => {
    const { answerTo } = caller();
    const whole = await answerTo(asked);
    let part = await answerTo({ ...asked, time_limit_ms: 10 });
    let calls = 1;
    for (; part.verdict === 'unknown'; calls++) {
      expect(part.stopped_by).toBe('time limit of 10 ms reached');
      part = await answerTo({ continue: part.checkpoint, time_limit_ms: 10 });
    }
    expect(calls).toBeGreaterThan(2);
    const { verdict, states, properties } = whole;
    expect(part).toMatchObject({ verdict, states, properties });
    expect(states).toMatchObject({ distinct: 61 * 61 });
  });

  test('starts again, and says so, where the text or an argument has changed', async () => {
    const { answerTo } = caller();
    writeFileSync(join(folder, 'Long.tla'), WIDE.replace('Counter', 'Long'));
    const before = await answerTo({ ...asked, specification: undefined, path: 'Long.tla', max_states: 500 });
    const again = await answerTo({ continue: before.checkpoint });
    expect(again).toMatchObject({ verdict: 'holds', states: { distinct: 61 * 61 } });
    expect(again.next_steps.join()).not.toContain('started again');
    const narrower = await answerTo({ continue: before.checkpoint, constants: { Max: 9 } });
    expect(narrower).toMatchObject({ verdict: 'holds', states: { distinct: 100 } });
    expect(narrower.next_steps[0]).toBe('arguments have changed since the checkpoint: the check started again.');
    writeFileSync(join(folder, 'Long.tla'), WIDE.replace('Counter', 'Long').replace('x <= Max', 'x < Max'));
    const changed = await answerTo({ continue: before.checkpoint });
    expect(changed).toMatchObject({ verdict: 'violated' });
    expect(changed.next_steps[0]).toBe('Long.tla has changed since the checkpoint: the check started again.');
  });

  test('is refused the checkpoint of another tool', async () => {
    const checkpoints = createMemoryCheckpointStore();
    const other = await askTool<ModelCheckReport>('check_model', { checkpoints }).answerTo({
      model: 'two_phase_commit',
      max_states: 100,
    });
    expect(await caller(checkpoints).refusalOf({ continue: other.checkpoint })).toMatchObject({
      code: 'model/foreign_checkpoint',
      path: 'continue',
    });
  });
});
