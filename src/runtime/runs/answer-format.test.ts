import { expect, test } from 'vitest';
import { answeringIn } from './answer-format.ts';
import type { ToolExecutor } from './tool-executor.ts';

const echo: ToolExecutor = {
  call: async (_name, args) => ({ ok: true, value: { args } }),
  close: async () => {},
};

test.each([
  ['none', undefined, { response_format: 'brief' }],
  ['others', { a: 1 }, { response_format: 'brief', a: 1 }],
  ['a form of their own', { response_format: 'detailed' }, { response_format: 'detailed' }],
  ['a list', [1], [1]],
])('calls with %s', async (_, args, sent) => {
  expect(await answeringIn('brief', echo).call('t', args)).toEqual({ ok: true, value: { args: sent } });
});

test('concise is the default of the tools', () => {
  expect(answeringIn('concise', echo)).toBe(echo);
});
