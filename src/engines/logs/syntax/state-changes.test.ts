import { expect, test } from 'vitest';
import { STATE_PATTERNS, stateChangeIn } from './state-changes.ts';

test.each(STATE_PATTERNS)('$kind: $sample', ({ kind, pattern, sample, program = '' }) => {
  expect(sample).toMatch(pattern);
  expect(stateChangeIn(sample, program)?.kind).toBe(kind);
});

test.each([
  ['Started Session 12 of User root.', 'systemd'],
  ['Started the nightly export.', 'billing'],
  ['[notice] 34#34: worker process 39 exited with code 0', ''],
  ['WSREP: Synchronized with group, ready for connections', ''],
])('%s is no change of state', (message, program) => {
  expect(stateChangeIn(message, program)).toBeUndefined();
});
