import { expect, test } from 'vitest';
import type { ToolExecutor } from '../../../runtime/threads/tool-executor.ts';
import { checkServiceTest } from './check-service-test.ts';

const TEST = { actions: [{ post: '/pay', json: {} }], never: { twice: 'select from quorate.calls' } };
const FOUND = { verdict: 'violated', faults: [{}] };
const HOLDS = { verdict: 'holds', faults: [] };

async function problemOf(answer: object, ...results: Record<string, unknown>[]): Promise<string | undefined> {
  const executor: ToolExecutor = { call: async () => ({ ok: true, value: results.shift()! }), close: async () => {} };
  return (await checkServiceTest(JSON.stringify(answer), { detects: 'pay' }, executor)).problem;
}

test('a test passes only if a race or fault violates it on the bug, and it holds on the fix', async () => {
  expect(await problemOf(TEST, FOUND, HOLDS)).toBeUndefined();
  expect(await problemOf(TEST, HOLDS)).toContain('with the bug is holds');
  expect(await problemOf(TEST, FOUND, FOUND)).toContain('after the fix is violated');
  expect(await problemOf(TEST, FOUND, { verdict: 'unknown' })).toContain('after the fix is unknown');
  expect(await problemOf(TEST, { ...FOUND, faults: [] })).toContain('without a race or fault');
});

test.each([{ actions: [{ run: 'true' }] }, { never: { a: { run: 'true' } } }, { never: { a: 'check.mjs' } }])(
  'an answer cannot name a program: %j',
  async (keys) => {
    expect(await problemOf({ ...TEST, ...keys })).toContain('invalid test');
  },
);
