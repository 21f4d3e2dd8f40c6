import { Ajv2020 } from 'ajv/dist/2020.js';
import { expect, test } from 'vitest';
import type { Handoff } from '../../src/runtime/schemas/handoff.ts';
import { toolCaller } from '../testdata/tool-caller.ts';

const { resultOf } = toolCaller('prepare_handoff');

const handoffOf = async (args: object): Promise<Handoff> => (await resultOf(args)).handoff as Handoff;

const QUESTION = { kind: 'question', text: 'Which key partitions the orders?' };

test('a handoff contains the question, inputs, evidence and assumptions', async () => {
  const handoff = await handoffOf({
    to: '03-database-design',
    reason: 'It is about a schema.',
    conversation: [
      QUESTION,
      { kind: 'input', text: '40 tenants, one of them with half of all orders' },
      { kind: 'evidence', text: 'The hottest partition carries 2.3 times the mean', reproduce: 'quorate call …' },
      { kind: 'assumption', text: 'Orders are read by tenant' },
    ],
  });
  expect(handoff).toMatchObject({
    question: QUESTION.text,
    inputs: ['40 tenants, one of them with half of all orders'],
    evidence: [{ claim: 'The hottest partition carries 2.3 times the mean', reproduce: 'quorate call …' }],
    assumptions: ['Orders are read by tenant'],
    depth: 1,
    visited: ['02-distributed-systems'],
  });
});

test('expected_output_schema is a JSON Schema that validates replies', async () => {
  const { expected_output_schema } = await handoffOf({
    to: '06-message-queues',
    reason: 'This is about brokers.',
    conversation: [QUESTION],
  });
  const validate = new Ajv2020().compile(expected_output_schema);
  expect(validate({ design: 'One topic per tenant.', delivery: 'At least once.', risks: [] })).toBe(true);
  expect(validate({ design: 'One topic per tenant.' })).toBe(false);
});

test('accepts chat messages and uses the last user message as the question', async () => {
  const conversation = [
    { role: 'user', content: 'We have five regions.' },
    { role: 'assistant', content: 'Then three replicas are enough.' },
    { role: 'user', content: 'And which schema?' },
  ];
  const handoff = await handoffOf({ to: '03-database-design', reason: 'Schema.', conversation });
  expect(handoff.question).toBe('And which schema?');
  expect(handoff.inputs).toEqual(['We have five regions.', 'Then three replicas are enough.']);
});

test('keeps the trace ID over two handoffs and rejects a third', async () => {
  const first = await handoffOf({ to: '03-database-design', reason: 'Schema.', conversation: [QUESTION] });
  const next = { to: '06-message-queues', reason: 'Events.', conversation: [QUESTION], trace_id: first.trace_id };
  const second = await handoffOf({ ...next, visited: ['03-database-design'] });
  expect(second).toMatchObject({ depth: 2, trace_id: first.trace_id });
  await expect(handoffOf({ ...next, visited: ['03-database-design', '04-api-design'] })).rejects.toThrow(
    'handoff/too_deep',
  );
});

test.each([
  ['an unknown agent', { to: '03-databse-design' }, /handoff\/unknown_agent/],
  ['an agent that has already seen the question', { visited: ['03-database-design'] }, /handoff\/loop/],
  ['this agent itself', { to: '02-distributed-systems' }, /handoff\/loop/],
  ['no question', { conversation: [{ kind: 'input', text: 'Five nodes' }] }, /input\/missing/],
])('rejects %s', async (_, overrides, expected) => {
  const call = { to: '03-database-design', reason: 'Schema.', conversation: [QUESTION], ...overrides };
  await expect(handoffOf(call)).rejects.toThrow(expected);
});

test('accepts any recipient without an agent list, and only listed recipients with one', async () => {
  const request = { to: 'database-team', reason: 'Its settings.', conversation: [QUESTION] };
  expect(await handoffOf(request)).toMatchObject({ to: 'database-team', depth: 1 });
  await expect(handoffOf({ ...request, agents: ['api-team'] })).rejects.toThrow('handoff/unknown_agent');
});

test('works without the built-in agents', async () => {
  const request = { reason: 'Its settings.', conversation: [QUESTION, { kind: 'assumption', text: 'One region' }] };
  const { handoff, message } = await toolCaller('prepare_handoff').resultOf(request);
  expect(handoff).toMatchObject({ to: 'user' });
  expect(message).toBe(
    `${QUESTION.text}\n\nWhy you are asked: Its settings.\n\nAssumed, not verified:\n- One region\n\nPlease reply with: answer, assumptions.`,
  );
  expect(await handoffOf({ ...request, to: 'database-design' })).not.toHaveProperty('if_unavailable');
  expect((await handoffOf({ ...request, to: '03-database-design' })).if_unavailable).toContain('database schemas');
  const agents = ['Explore', 'db:schema-reviewer'];
  expect(await handoffOf({ ...request, to: 'db:schema-reviewer', agents })).toMatchObject({ depth: 1 });
  await expect(handoffOf({ ...request, to: 'dba', agents })).rejects.toThrow(
    /one of Explore, db:schema-reviewer, user/,
  );
});

test('accepts an agent listed by the caller and expects the default reply format', async () => {
  const handoff = await handoffOf({
    to: '04-api-design',
    reason: 'Its interface.',
    conversation: [QUESTION],
    agents: ['04-api-design'],
  });
  expect(handoff.expected_output_schema.required).toEqual(['answer', 'assumptions']);
});

test('solve_problem includes a handoff for its follow-up question', async () => {
  const solveTool = toolCaller('solve_problem');
  const { handoff, evidence } = await solveTool.resultOf({
    problem_type: 'replication',
    nodes: 2,
    consistency_requirement: 'eventual',
  });
  expect(handoff).toMatchObject({ to: '03-database-design', depth: 1, visited: ['02-distributed-systems'] });
  const runs = (all: unknown) => (all as { run?: string }[]).map(({ run }) => run);
  expect(runs((handoff as Handoff).evidence)).toEqual(runs(evidence));
  expect(await solveTool.resultOf({ problem_type: 'conflict', nodes: 1 })).not.toHaveProperty('handoff');
});

test('includes the same specification that solve_problem returns for the problem', async () => {
  const problem = { problem_type: 'consensus', nodes: 5, failure_tolerance: 2 };
  const request = { to: 'verification-team', reason: 'They check designs.', conversation: [QUESTION], problem };
  const { specification } = await handoffOf(request);
  expect(specification?.specification).toMatch(/^Nodes == 1 \.\. 5\nQuorum == 3$/m);
  const include = ['specification'];
  const solution = await toolCaller('solve_problem').resultOf({ ...problem, include, response_format: 'brief' });
  expect(solution.specification).toEqual(specification);
  expect(await toolCaller('review_solution').resultOf({ problem, solution })).toMatchObject({ verdict: 'holds' });
});

test('the message has the problem, its design and the specification', async () => {
  const problem = { problem_type: 'consensus', nodes: 5, failure_tolerance: 2 };
  const { resultOf } = toolCaller<{ handoff: Handoff; message: string }>('prepare_handoff');
  const { handoff, message } = await resultOf({ reason: 'A review.', conversation: [QUESTION], problem });
  const { specification, invariants } = handoff.specification!;
  for (const part of [JSON.stringify(problem), 'Raft on 5 nodes', specification, `- invariant ${invariants[0]}`])
    expect(message).toContain(part);
});

test('an outage reaches the message, so the summary does not call it ignored', async () => {
  const problem = { problem_type: 'consensus', system: 'etcd', nodes: 3, down: ['n1'] };
  const { resultOf } = toolCaller<{ summary: string; message: string }>('prepare_handoff');
  const { summary, message } = await resultOf({ reason: 'A review.', conversation: [QUESTION], problem });
  expect(message).toContain('"down":["n1"]');
  expect(message).toContain('not a model of etcd');
  expect(summary).not.toContain('no effect');
});

const AGENTS = ['01-system-design-fundamentals', '03-database-design', '06-message-queues'];

test.each([
  [{ reason: 'The overall architecture is open.' }, AGENTS[0]],
  [{ reason: 'Replication depends on the database.' }, AGENTS[1]],
  [{ reason: 'It needs an event-driven architecture.' }, AGENTS[2]],
  [{ reason: 'A schema.', to: 'user' }, 'user'],
  [{ reason: 'A schema.', visited: [AGENTS[1]] }, 'user'],
])('%j is addressed to %s', async (request, to) => {
  expect(await handoffOf({ agents: AGENTS, conversation: [QUESTION], ...request })).toMatchObject({ to });
});

test.each([
  { reason: 'A schema.' },
  { reason: 'A database or a queue.', agents: AGENTS },
  { reason: 'Eventual consistency.', agents: AGENTS },
])('%j goes to the user, with the candidates', async (request) => {
  const { summary } = await toolCaller('prepare_handoff').resultOf({ conversation: [QUESTION], ...request });
  expect(summary).toMatch(/^For user:(?!.*no effect).*03-database-design/);
});

test.each(['mysql', 'kafka', 'cassandra', 'hazelcast'])('%s gets no design of another protocol', async (system) => {
  const problem = { problem_type: 'replication', system, nodes: 3, consistency_requirement: 'strong' };
  expect(await handoffOf({ reason: 'A review.', conversation: [QUESTION], problem })).not.toHaveProperty(
    'specification',
  );
  const solution = await toolCaller('solve_problem').resultOf({ ...problem, include: ['specification'] });
  expect(solution.summary).toContain(system === 'hazelcast' ? 'there is no verdict' : 'no TLA+ specification');
  expect(JSON.stringify(solution)).not.toMatch(/\bRaft|MODULE|"election_timeout_min_ms":150\b/);
});
