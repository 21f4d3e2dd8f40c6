import { expect, test } from 'vitest';
import type { Row } from '../../../kernel/services/testbed.ts';
import type { Outcome } from '../model/outcome.ts';
import type { Step } from '../recording/step.ts';
import { usageOf } from '../recording/usage.ts';
import { planWith, stepWith } from '../testdata/runs.ts';
import { noteOf } from './notes.ts';

const [EARLIER, NOW] = ['2030-01-01T08:00:00Z', '2030-01-01T09:00:00Z'];
const SESSION = 'b7c1d9e3f5a24680';
const item = (source: string, row: Row) => ({ source, resource: source, row });

function noteFor(refusedWith: number, delta: Step['delta']): string | undefined {
  const headers = [`Bearer e30.${Buffer.from(`{"sid":"${SESSION}"}`).toString('base64url')}.signature`];
  const usage = usageOf([stepWith({ headers, delta })]);
  const violation = { kind: 'acknowledgement', when: 'serial', differences: [], refusedWith } as const;
  return noteOf({ violation, events: [], outcome: delta as Outcome }, planWith({ usage }));
}

test.each<[number, Row, Row, string | undefined]>([
  [401, { keys: '["a", "b"]' }, { keys: '["b"]' }, 'idempotent'],
  [401, { keys: ['a', 'b'], at: EARLIER }, { keys: ['b'], at: NOW }, 'idempotent'],
  [401, { active: true }, { active: false }, 'idempotent'],
  [401, { active: 1, at: EARLIER }, { active: 0, at: NOW }, 'idempotent'],
  [401, { active: true, cents: 0 }, { active: false, cents: 500 }, undefined],
  [403, { eligible: true }, { eligible: false }, undefined],
  [401, { used: false }, { used: true }, undefined],
  [401, { used_at: null }, { used_at: NOW }, undefined],
  [401, { key: 'a' }, { key: null }, 'idempotent'],
  [401, { key: 'a' }, { key: 'b' }, undefined],
  [401, { key: 'a', cents: 0 }, { key: null, cents: 500 }, undefined],
  [403, { claimed: false }, { claimed: true }, undefined],
])('two successes instead of a %d, which change %j to %j, have the note %s', (status, before, after, note) => {
  expect(noteFor(status, { removed: [item('users', before)], added: [item('users', after)] })).toBe(note);
});

test.each([
  [SESSION, 'idempotent'],
  ['another', undefined],
])('with any status, a request that deletes the session %s and touches its user has the note %s', (id, note) => {
  const removed = [item('sessions', { id }), item('users', { at: EARLIER })];
  expect(noteFor(400, { removed, added: [item('users', { at: NOW })] })).toBe(note);
});
