/** Every entry of `SPELLINGS` must parse to this step. */
import { expect, test } from 'vitest';
import { readSteps, type StepInput } from './read-steps.ts';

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

const SPELLINGS: readonly StepInput[] = [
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

test.each(SPELLINGS.map((step) => [JSON.stringify(step), step] as const))('%s', (_, step) => {
  const { steps, unread } = readSteps([step, 'pack']);
  expect(steps[0]).toMatchObject(CHARGE);
  expect(unread).toEqual([]);
});

test('a listed compensation can be linked from either the step or the compensation', () => {
  const linked = readSteps([{ name: 'charge', compensation: 'refund' }, 'pack', { name: 'refund', idempotent: false }]);
  const linking = readSteps(['charge', 'pack', { name: 'refund', compensates: 'charge', idempotent: false }]);
  expect(linked).toEqual(linking);
  expect(linked.steps.map(({ name, kind }) => `${name} ${kind}`)).toEqual(['charge compensatable', 'pack pivot']);
  expect(linked.steps[0]?.compensation).toEqual({ name: 'refund', isIdempotent: false });
});

test.each([
  ['the last step without a compensation is the pivot', [{ name: 'a', undo: 'b' }, 'c'], ['compensatable', 'pivot']],
  [
    'notifications are retriable',
    [{ name: 'a', undo: 'b' }, 'c', 'sendEmail'],
    ['compensatable', 'pivot', 'retriable'],
  ],
  [
    'without any compensation, only the last step is the pivot',
    ['a', 'b', 'c'],
    ['compensatable', 'compensatable', 'pivot'],
  ],
  [
    'steps around an explicit pivot get their kind from their position',
    ['a', { name: 'b', pivot: true }, 'c'],
    ['compensatable', 'pivot', 'retriable'],
  ],
] as const)('infers kinds: %s', (_, steps, kinds) => {
  expect(readSteps(steps).steps.map(({ kind }) => kind)).toEqual(kinds);
});
