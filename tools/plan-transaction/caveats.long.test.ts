import { expect, test } from 'vitest';
import { outboxCondition } from '../../src/engines/transactions/outbox-steps.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { TransactionReport } from './schema.ts';

const { resultOf } = toolCaller<TransactionReport>('plan_transaction');

test.each([
  [['put a', 'put b'], ['s3']],
  [
    ['upload file', 'publish event'],
    ['s3', 'sqs'],
  ],
])('%j on %j is neither a local transaction nor an outbox', async (steps, participants) => {
  expect((await resultOf({ steps, participants })).pattern).toBe('saga');
});

test.each([
  [undefined, false, true],
  [true, false, false],
  [false, true, false],
])('a saga with fence=%s: inconsistent %s, fence assumed %s', async (fence, isInconsistent, isAssumed) => {
  const steps = ['car', 'hotel'].map((name) => ({
    name,
    compensation: `cancel ${name}`,
    ...(fence !== undefined && { fence }),
  }));
  const { summary, lint, crash_matrix: matrix } = await resultOf({ pattern: 'saga', steps });
  expect(matrix.some(({ outcome }) => outcome === 'inconsistent')).toBe(isInconsistent);
  expect(lint.some(({ rule }) => rule === 'action-after-compensation')).toBe(isInconsistent);
  expect(summary.includes('The runs assume a fence')).toBe(isAssumed);
  expect(summary).not.toContain('No effect');
});

const branch = (name: string) => ({ name, participant: name, confirm: 'confirm', cancel: 'cancel', fence: true });

test.each([
  [{ pattern: 'tcc', steps: [branch('redis'), branch('mysql')] }, 'does not cover writes to redis:'],
  [
    {
      pattern: 'saga',
      steps: [
        { name: 'a', compensation: 'undo' },
        { name: 'pay', type: 'pivot' },
      ],
    },
    'If pay times out',
  ],
  [{ pattern: '2pc', participants: ['a', 'b'].map((name) => ({ name, system: 'mysql' })) }, 'use one connection'],
  [{ steps: ['charge', 'save'], participants: ['stripe', 'mysql'] }, 'same Idempotency-Key'],
  [{ pattern: '2pc', participants: ['mysql', 'oracle'] }, 'durable log'],
  [{ pattern: 'saga', steps: ['a', 'b'], participants: ['mysql'] }, 'use that transaction instead'],
  [{ steps: [{ name: 'a', compensation: 'undo' }, 'b', 'c'] }, 'apply only if c cannot be rejected'],
  [{ steps: [{ name: 'a', type: 'pivot' }, 'b'] }, 'can be rejected must precede a'],
  [{ steps: ['a', 'b', 'c'], participants: ['mysql', 'mysql', 's3'] }, 'planned as one local transaction'],
  [{ participants: ['crm', 'billing'], requirements: ['atomic'] }, 'services and APIs rarely have'],
  [{ steps: ['a', 'b'], participants: ['mysql'], requirements: ['atomic'] }, 'only at the serializable level'],
  [{ steps: ['a', 'b', 'publish'], pattern: 'outbox' }, 'assumes a separate system for each step'],
  [{ steps: ['write'], participants: ['cassandra'] }, 'atomic only if cassandra'],
  [{ participants: ['s3', 'stripe'], requirements: ['isolation'] }, 'only if every participant offers reserve'],
  [{ steps: ['a', 'b'], participants: ['redis'] }, 'check that it can commit or roll back'],
  [{ steps: ['a', 'b'], participants: ['mysql', 'mysql'] }, 'uses the same database instance'],
  [{ pattern: '2pc', participants: ['mariadb galera', 'oracle'] }, 'only if mariadb galera can prepare'],
  [{ pattern: '2pc', participants: ['yugabytedb (postgres)', 'oracle'] }, 'which is not known'],
  [{ pattern: '2pc', participants: [{ name: 'kafka', xa: true }, 'oracle'] }, 'relies on xa=true for kafka'],
  [{ participants: ['postgres', 'mysql'], requirements: ['serializable'] }, 'isolation if reads take locks'],
  [{ pattern: '2pc', participants: ['mongodb a', 'mongodb b'] }, 'Within one deployment'],
  [{ pattern: 'outbox', steps: ['a', 'b'] }, 'fits unless b can be rejected'],
  [{ pattern: 'outbox', steps: ['publish a', 'publish b'] }, 'an outbox row for every step'],
  [{ pattern: 'saga', steps: ['a', 'b'] }, 'The input names no compensation'],
  [{ pattern: '2pc', participants: [{ name: 'mysql', xa: false }, 'oracle'] }, 'behind mysql supports XA'],
  [{ pattern: '2pc', participants: [{ name: 'legacy', xa: false }, 'oracle'] }, 'last-resource commit'],
  [{ steps: ['receive message', 'ack', 'save'] }, 'a crash after ack loses the remaining work'],
  [{ pattern: 'local', participants: ['oracle', 'oracle'] }, 'use one connection'],
  [{ pattern: 'after_commit hook', steps: ['save', 'enqueue'] }, 'is not atomic'],
  [{ steps: ['receive message', 'save'], participants: ['activemq', 'oracle'] }, 'With XA, the receive can join'],
  [{ steps: ['announce', 'save'], participants: ['kafka', 'postgres'] }, 'set delivery: true'],
  [{ steps: ['save order', 'publish event'] }, 'at least once'],
  [{ steps: ['save order', 'send email'], requirements: ['exactly once'] }, 'cannot be exactly once'],
  [{ steps: ['consume from kafka', 'produce to kafka'] }, 'sendOffsetsToTransaction'],
])('the result of %j states its condition', async (request, expected) => {
  const { summary, assumptions, next_steps: steps } = await resultOf(request);
  expect([summary, ...assumptions, ...steps].join(' ')).toContain(expected);
});

const chargeThenUpdate = (participant: string) => [
  { name: 'charge', participant, type: 'pivot' },
  { name: 'update', participant: 'sql database' },
];

test.each(['payment gateway', 'third-party API', 'stripe'])('a first step at %s gets a saga', async (participant) => {
  const { pattern, summary } = await resultOf({ steps: chargeThenUpdate(participant) });
  expect(pattern).toBe('saga');
  expect(summary).toContain(`Record the saga in your own database before calling ${participant}`);
});

test.each([
  ['acquirer', true],
  ['billing API', true],
  ['activemq', true],
  ['orders-db', false],
  ['payment gateway postgres', false],
])('an outbox at %s is conditional: %s', async (participant, isConditional) => {
  const { pattern, summary } = await resultOf({ steps: chargeThenUpdate(participant) });
  expect(pattern).toBe('outbox');
  expect(summary.startsWith('Outbox and inbox fits these steps, but only if')).toBe(isConditional);
  expect(summary.includes('first record the intent')).toBe(isConditional);
});

const at = (participant: string, ...names: string[]) => names.map((name) => ({ name, participant }));

test.each([
  [
    { steps: ['save', 'send message'], participants: ['mysql', { name: 'broker', system: 'kafka' }] },
    'outbox',
    'outbox row',
  ],
  [{ steps: [...at('postgres', 'a', 'b'), ...at('smtp', 'send email')] }, 'outbox', 'one local transaction'],
  [{ steps: ['save', 'send email'], participants: ['postgres'] }, 'outbox', 'outbox row'],
  [{ steps: ['save', 'charge via stripe'], participants: ['postgres'] }, 'saga', 'Idempotency-Key'],
  [{ steps: [...at('db', 'insert email'), ...at('cognito', 'sign up')] }, 'saga', 'the transaction of insert email'],
  [
    { steps: ['save', 'index'], participants: ['mysql', 'elasticsearch'], requirements: ['atomic'] },
    'outbox',
    'impossible',
  ],
  [
    { steps: ['save', 'index'], participants: ['mysql', 'elasticsearch'], requirements: ['isolation'] },
    'outbox',
    'closest',
  ],
  [{ steps: ['save', 'sign up'], participants: ['mysql', 'cognito'], requirements: ['atomic'] }, 'saga', 'impossible'],
  [{ steps: ['receive webhook', 'add credits'], participants: ['stripe', 'postgres'] }, 'local', 'inbox table'],
  [{ steps: [{ name: 'add credits', idempotent: false }] }, 'local', 'takes effect twice'],
  [{ steps: ['a', 'b'] }, 'saga', 'assumes a separate system for each step'],
  [{ steps: at('ledger', 'a', 'b') }, 'local', 'only if ledger can commit'],
  [{ steps: at('stripe', 'charge'), requirements: ['exactly-once'] }, 'local', 'Idempotency-Key'],
  [{ participants: ['postgresql', 'postgresql'] }, '2pc', 'use one connection'],
])('%j is planned as %s', async (request, expectedPattern, sentence) => {
  const { pattern, summary, assumptions } = await resultOf(request);
  expect(pattern).toBe(expectedPattern);
  expect([summary, ...assumptions].join(' ')).toContain(sentence);
});

test('solve_problem states the same precondition of an outbox', async () => {
  const solver = toolCaller<{ summary: string }>('solve_problem');
  const { summary } = await solver.resultOf({ problem_type: 'transaction', response_format: 'brief' });
  expect(summary).toContain(outboxCondition());
});
