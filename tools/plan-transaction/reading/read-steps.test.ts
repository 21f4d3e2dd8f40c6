/** The same step in many forms. */
import { expect, test } from 'vitest';
import { type GivenStep, readSteps } from './read-steps.ts';

const CHARGE = {
  name: 'charge',
  participant: 'bank',
  action: 'take',
  kind: 'compensatable',
  compensation: { name: 'refund', isIdempotent: true },
  isIdempotent: true,
  timeoutMs: 2000,
  maxAttempts: 4,
};

const written: readonly GivenStep[] = [
  {
    name: 'charge',
    participant: 'bank',
    action: 'take',
    type: 'compensatable',
    idempotent: true,
    compensation: { name: 'refund', idempotent: true },
    timeout_ms: 2000,
    max_attempts: 4,
  },
  {
    id: 'charge',
    service: 'bank',
    operation: 'take',
    kind: 'Compensable',
    isIdempotent: 'yes',
    compensatingAction: 'refund',
    compensation_idempotent: true,
    timeout: '2s',
    retries: 3,
  },
  {
    step: 'charge',
    system: 'bank',
    do: 'take',
    reversible: true,
    idempotency_key: 'order id',
    undo: { action: 'refund', idempotent: 'true' },
    timeoutSeconds: 2,
    retry: { max_attempts: 4 },
  },
];

test.each(written.map((step) => [JSON.stringify(step), step] as const))('%s', (_, step) => {
  const { steps, unread } = readSteps([step, 'pack']);
  expect(steps[0]).toMatchObject(CHARGE);
  expect(unread).toEqual([]);
});

test('compensations may be steps that another names, or that name another', () => {
  const linked = readSteps([{ name: 'charge', compensation: 'refund' }, 'pack', { name: 'refund', idempotent: false }]);
  const linking = readSteps(['charge', 'pack', { name: 'refund', compensates: 'charge', idempotent: false }]);
  expect(linked).toEqual(linking);
  expect(linked.steps.map(({ name, kind }) => `${name} ${kind}`)).toEqual(['charge compensatable', 'pack pivot']);
  expect(linked.steps[0]?.compensation).toEqual({ name: 'refund', isIdempotent: false });
});

test.each([
  ['what comes last and cannot be undone decides', [{ name: 'a', undo: 'b' }, 'c'], ['compensatable', 'pivot']],
  [
    'messages to people come after the decision',
    [{ name: 'a', undo: 'b' }, 'c', 'sendEmail'],
    ['compensatable', 'pivot', 'retriable'],
  ],
  ['compensations were forgotten', ['a', 'b', 'c'], ['compensatable', 'compensatable', 'pivot']],
  [
    'what stands around a pivot follows from it',
    ['a', { name: 'b', pivot: true }, 'c'],
    ['compensatable', 'pivot', 'retriable'],
  ],
] as const)('kinds that were not said: %s', (_, given, kinds) => {
  expect(readSteps(given).steps.map(({ kind }) => kind)).toEqual(kinds);
});
