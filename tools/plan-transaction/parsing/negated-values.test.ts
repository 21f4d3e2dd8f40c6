import { expect, test } from 'vitest';
import { participantOf } from '../../../src/engines/transactions/participant.ts';
import { attempt } from '../../../src/kernel/failure.ts';
import { toolCaller } from '../../testdata/tool-caller.ts';
import { type RequirementsInput, readRequirements } from './read-requirements.ts';
import { readSteps } from './read-steps.ts';

test.each<[RequirementsInput, object]>([
  [['atomicity is not required'], { isolation: 'none' }],
  [['non-atomic'], { isolation: 'none' }],
  [["don't need strict isolation"], { isolation: 'none' }],
  [['no isolation'], { isolation: 'none' }],
  [['isolation: none'], { isolation: 'none' }],
  [['eventual consistency required'], { isolation: 'none' }],
  [['strong consistency with low latency'], { isolation: 'strict' }],
  [['low latency strong consistency'], { isolation: 'strict' }],
  [['consistency must not be violated'], { isolation: 'strict' }],
  [['strong (not eventual) consistency'], { isolation: 'strict' }],
  [['must not lose atomicity'], { isolation: 'strict' }],
  [["we can't sacrifice availability"], { isNonBlocking: true }],
  [['no consistency violations'], { isolation: 'strict' }],
  [['not long running'], { isLong: false }],
  [['no partitions'], { hasPartitions: false }],
  [['partitioned by customer'], { hasPartitions: false }],
  [['available under partitions'], { isNonBlocking: true, hasPartitions: true }],
  [['non-blocking', 'no duplicates'], { isNonBlocking: true, isExactlyOnce: true }],
  [['exactly once (no double charges)'], { isExactlyOnce: true }],
  [{ isolation: 'not required' }, { isolation: 'none' }],
  [{ isolation: 'no dirty reads' }, { isolation: 'strict' }],
  [{ style: 'orchestration, not choreography' }, { isChoreographed: false }],
  [{ external_effects: 'no' }, { hasExternalEffects: false }],
  [{ external_effects: [] }, { hasExternalEffects: false }],
  [{ external_effects: ['email'] }, { hasExternalEffects: true }],
])('the requirements %j mean %j', (input, expected) => {
  expect(readRequirements(input).requirements).toMatchObject(expected);
});

test.each(['availability over consistency', 'no long locks', 'no eventual consistency'])(
  '"%s" is refused',
  (phrase) => {
    expect(attempt(() => readRequirements([phrase]))).toMatchObject({ ok: false, failure: { path: 'requirements' } });
  },
);

const stepWith = (fields: object) => readSteps([{ name: 'charge', ...fields }]).steps[0];

test.each<[object, string, unknown]>([
  [{ idempotent: 'No' }, 'isIdempotent', false],
  [{ idempotency_key: 'order_id' }, 'isIdempotent', true],
  [{ idempotency_key: 'order_no' }, 'isIdempotent', true],
  [{ external_effect: 'no' }, 'hasExternalEffect', false],
  [{ compensation: 'None' }, 'compensation', undefined],
  [{ idempotent: 'not idempotent' }, 'isIdempotent', false],
  [{ compensation: 'not possible' }, 'compensation', undefined],
  [{ compensation: 'n/a' }, 'compensation', undefined],
  [{ compensation: 'no-op' }, 'compensation', { name: 'no-op' }],
  [{ timeout: 5000 }, 'timeoutMs', 5000],
  [{ timeout_ms: 30 }, 'timeoutMs', 30],
])('a step with %j has %s %j', (fields, name, expected) => {
  expect(stepWith(fields)?.[name as 'name']).toEqual(expected);
});

test.each<object>([
  { idempotent: 'not without a key' },
  { idempotent: 'unknown' },
  { compensation: 'not after shipping' },
  { on_failure: 'retry' },
])('a step with %j is refused', (fields) => {
  expect(attempt(() => stepWith(fields))).toMatchObject({ failure: { path: `steps[0].${Object.keys(fields)[0]}` } });
});

test('a short timeout without a unit is read as milliseconds, and the summary says so', async () => {
  const steps = [{ name: 'reserve', timeout: 500, compensation: 'release' }, { name: 'charge' }];
  const { summary } = await toolCaller('plan_transaction').resultOf({ steps });
  expect([stepWith({ timeout: 500 })?.timeoutMs, summary]).toEqual([
    500,
    expect.stringContaining('timeout=500 is in milliseconds'),
  ]);
});

test('a database that is described with a negation is not known to prepare', () => {
  expect([participantOf('MySQL without XA').canPrepare, participantOf('MySQL').canPrepare]).toEqual([undefined, true]);
});
