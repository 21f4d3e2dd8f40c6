/** The meaning of each scenario step, observed through the messages that the nodes receive. */
import { describe, expect, test } from 'vitest';
import { failureOfSimulating, nodeSource, RAFT, simulate } from './testdata/simulate.ts';

/** Forwards each echo to its peers, and logs what it receives from them. */
const RELAY = nodeSource(`
  function handle({ type, echo }, src) {
    if (type === 'note') return console.error('got ' + echo + ' from ' + src);
    for (const peer of peers) send(peer, { type: 'note', echo, nested: { echo } });
    return { echo };
  }`);

const echo = (text: string, node = 'n0') => ({ do: 'request', node, body: { type: 'echo', echo: text } });
const WAIT = { do: 'advance', ms: 10 };

/** The notes that arrive before the recovery phase, e.g. `n1 a`. */
async function received(...steps: object[]): Promise<string[]> {
  const scenario = { nodes: 3, seed: 0, steps: [...steps, WAIT] };
  const { trace, verdict, summary } = await simulate(RELAY, { workload: 'echo', scenario, trace: { type: 'log' } });
  expect(verdict, summary).toBe('holds');
  return (trace?.events ?? []).flatMap((line) => {
    const [, step, node, text] = /step (\d+): (\w+) logs got (\w) from/.exec(line) ?? [];
    return Number(step) <= scenario.steps.length ? `${node} ${text}` : [];
  });
}

test.each<[string, object[], string[]]>([
  ['no fault', [echo('a')], ['n1 a', 'n2 a']],
  [
    'partition',
    [{ do: 'partition', groups: [['n2']] }, echo('a'), WAIT, { do: 'heal' }, echo('b')],
    ['n1 a', 'n1 b', 'n2 b'],
  ],
  ['partition of a message in flight', [echo('a'), { do: 'partition', groups: [['n2']] }], ['n1 a']],
  [
    'bridge',
    [
      {
        do: 'partition',
        groups: [
          ['n0', 'n1'],
          ['n1', 'n2'],
        ],
      },
      echo('a'),
      echo('b', 'n1'),
    ],
    ['n1 a', 'n0 b', 'n2 b'],
  ],
  ['one-way partition', [{ do: 'partition', from: 'n0' }, echo('a'), echo('b', 'n1')], ['n0 b', 'n2 b']],
  ['drop with a count', [{ do: 'drop', to: 'n1', count: 1 }, echo('a'), echo('b')], ['n2 a', 'n1 b', 'n2 b']],
  ['drop by a nested field', [{ do: 'drop', where: { 'nested.echo': 'b' } }, echo('a'), echo('b')], ['n1 a', 'n2 a']],
  ['duplicate', [{ do: 'duplicate', to: 'n2' }, echo('a')], ['n1 a', 'n2 a', 'n2 a']],
  ['delay', [{ do: 'delay', count: 1, ms: 5 }, echo('a'), echo('b')], ['n2 a', 'n1 b', 'n2 b', 'n1 a']],
  ['hold until recovery', [{ do: 'hold', to: 'n1' }, echo('a'), WAIT, { do: 'heal' }], ['n2 a']],
  [
    'release out of order, across a partition',
    [
      { do: 'hold' },
      echo('a'),
      echo('b'),
      WAIT,
      { do: 'partition', from: 'n0' },
      { do: 'release', where: { echo: 'b' }, count: 1 },
      { do: 'release', to: 'n1' },
    ],
    ['n1 b', 'n1 a'],
  ],
  [
    'hold a copy',
    [{ do: 'hold', to: 'n1', copy: true }, echo('a'), WAIT, { do: 'release' }, echo('b')],
    ['n1 a', 'n2 a', 'n1 a', 'n1 b', 'n2 b'],
  ],
  ['pause', [{ do: 'pause', node: 'n1' }, echo('a'), WAIT, { do: 'resume' }], ['n2 a', 'n1 a']],
  ['crash', [{ do: 'crash', node: 'n1' }, echo('a'), WAIT, { do: 'restart' }, echo('b')], ['n2 a', 'n1 b', 'n2 b']],
  ['crash right after a send', [{ do: 'crash', node: 'n0', type: 'note' }, echo('a')], ['n1 a']],
])('%s', async (_, steps, expected) => {
  expect(await received(...steps)).toEqual(expected);
});

describe('leaders', () => {
  test('wait_for_leader names the leader and its followers, and then waits for a new leader', async () => {
    const steps = [
      { do: 'wait_for_leader', as: 'A', followers: ['B', 'C'] },
      { do: 'partition', groups: [['A'], ['B', 'C']] },
      { do: 'wait_for_leader', as: 'D' },
      { do: 'write', node: 'A', outcome: 'pending' },
      { do: 'write', node: 'D', outcome: 'ok' },
    ];
    const { summary } = await simulate(RAFT, { scenario: { nodes: 3, steps }, schedules: 10 });
    expect(summary).toContain('10 of 10 runs completed the scenario');
  });

  test("elect agrees with the nodes' own logs", async () => {
    const steps = ['n2', 'n0', 'n1', 'n2'].map((node) => ({ do: 'elect', node }));
    const { trace } = await simulate(RAFT, {
      scenario: { nodes: 3, seed: 0, steps },
      trace: { contains: 'became leader' },
    });
    expect(trace?.events.map((line) => line.replace(/^.*?: /, ''))).toEqual(
      steps.map(({ node }, index) => `${node} logs became leader in term ${index + 1}`),
    );
  });
});

describe('a step that cannot happen', () => {
  const staleElection = [
    { do: 'elect', node: 'n0' },
    { do: 'partition', groups: [['n2']] },
    { do: 'write' },
    { do: 'heal' },
  ];
  const run = (...steps: object[]) => simulate(RAFT, { scenario: { nodes: 3, steps }, schedules: 3 });

  test('gives unknown, with the step and what the nodes did instead', async () => {
    const { verdict, summary, steps } = await run(...staleElection, { do: 'elect', node: 'n2' });
    expect(verdict).toBe('unknown');
    expect(summary).toMatch(
      /^Step 5 \(elect n2\) could not happen .* its log may be behind.* n2 sent \d+ request_vote/,
    );
    expect(steps?.[4]).toContain('COULD NOT HAPPEN');
  });

  test('is only noted if it is optional', async () => {
    const { verdict, summary } = await run(...staleElection, { do: 'elect', node: 'n2', optional: true });
    expect(verdict).toBe('holds');
    expect(summary).toContain('The scenario skipped step 5');
  });

  test.each([
    [{ do: 'drop', type: 'append_entry' }, 'did you mean append_entries?'],
    [{ do: 'hold', type: 'install_snapshot' }, 'no message matched'],
    [{ do: 'release' }, 'no message matched'],
    [{ do: 'restart', node: 'n1' }, 'no such node was down'],
    [{ do: 'read', outcome: 'pending' }, 'the outcome was ok instead of pending'],
  ])('%j', async (step, reason) => {
    const { verdict, summary } = await run({ do: 'elect', node: 'n0' }, step);
    expect(verdict).toBe('unknown');
    expect(summary).toContain(reason);
  });
});

describe('a pattern that matches no message', () => {
  const run = (step: object) =>
    simulate(RELAY, { workload: 'echo', schedules: 2, scenario: { nodes: 3, steps: [step, echo('a'), WAIT] } });

  // The last column is the verdict if the step is optional.
  test.each([
    [{ do: 'drop', where: { echos: 'a' } }, 'no message had the field "echos": did you mean echo?', 'unknown'],
    [{ do: 'delay', type: 'note', where: { 'nested.eco': 'a' } }, 'did you mean nested.echo?', 'unknown'],
    [{ do: 'crash', type: 'echo_ok', where: { id: 1 } }, 'no echo_ok message had the field "id"', 'unknown'],
    [{ do: 'hold', where: { echo: 1 } }, 'no message had echo = 1: use "a"', 'unknown'],
    [{ do: 'duplicate', type: 'notes' }, 'did you mean note?', 'unknown'],
    [{ do: 'drop', type: 'echo_ok' }, 'rules apply only between nodes', 'unknown'],
    [{ do: 'drop', type: 'note_ok' }, 'no node ever sent the type "note_ok"', 'holds'],
    [{ do: 'drop', where: { echo: 'b' } }, 'no message had echo = "b"', 'holds'],
    [{ do: 'hold', from: 'n0', to: 'n0' }, 'no message matched', 'holds'],
  ])('%j', async (step, cause, ifOptional) => {
    const summary = expect.stringContaining(cause);
    expect(await run(step)).toMatchObject({ verdict: 'unknown', summary });
    expect(await run({ ...step, optional: true })).toMatchObject({ verdict: ifOptional, summary });
  });

  test('a correct drop without an occasion is only noted', async () => {
    const { verdict, summary } = await run({ do: 'drop', from: 'n1', type: 'note', where: { echo: 'a' } });
    expect(verdict).toBe('holds');
    expect(summary).toMatch(/Step 1 .* matched no message .*: no such message was sent while it applied/);
  });
});

test.each([
  [{ do: 'crash', node: 'n7' }, 'unknown node'],
  [{ do: 'write', node: 'A' }, 'unknown node'],
  [{ do: 'drop', to: 'client' }, 'unknown node'],
  [{ do: 'heal', ms: 5 }, 'ms has no effect'],
  [{ do: 'partition', groups: [['n0']], from: 'n1' }, 'from has no effect'],
  [{ do: 'cas', value: 1 }, 'cas needs expected'],
  [{ do: 'request', body: { type: 'add' } }, 'no such request'],
  [{ do: 'wait_for_leader', as: 'n0' }, 'already has a meaning'],
])('rejects %j', async (step, message) => {
  const failure = await failureOfSimulating(RAFT, { scenario: { steps: [step] } });
  expect(failure).toMatchObject({
    message: expect.stringContaining(message),
    path: expect.stringContaining('scenario.steps[0]'),
  });
});

test('the pages of a trace add up to the whole trace', async () => {
  const scenario = { nodes: 3, seed: 0, steps: [{ do: 'elect', node: 'n0' }] };
  const page = async (query: object) => (await simulate(RAFT, { scenario, trace: { node: 'n1', ...query } })).trace;
  const [whole, first] = [await page({ limit: 500 }), await page({ limit: 5 })];
  const second = await page({ offset: first?.next_offset, limit: 500 });
  expect([...(first?.events ?? []), ...(second?.events ?? [])]).toEqual(whole?.events);
  expect(whole).toEqual({ events: expect.any(Array), total: whole?.events.length });
  expect(whole?.events.filter((line) => !line.includes('n1'))).toEqual([]);
});

test('a scenario without faults says that none took effect', async () => {
  const run = (...steps: object[]) => simulate(RELAY, { workload: 'echo', scenario: { nodes: 3, seed: 0, steps } });
  const note = 'No fault took effect';
  expect((await run(echo('a'), WAIT)).summary).toContain(note);
  expect((await run({ do: 'crash', node: 'n1', ms: 0 }, echo('a'), WAIT)).summary).not.toContain(note);
});
