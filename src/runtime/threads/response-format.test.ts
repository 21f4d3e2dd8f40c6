import { expect, test } from 'vitest';
import { withDefaultFormat } from './response-format.ts';
import type { ToolExecutor } from './tool-executor.ts';

const echo: ToolExecutor = {
  call: async (_name, args) => ({ ok: true, value: { args } }),
  close: async () => {},
};

test.each([
  ['no arguments', undefined, { response_format: 'brief' }],
  ['other arguments', { a: 1 }, { response_format: 'brief', a: 1 }],
  ['an explicit format', { response_format: 'detailed' }, { response_format: 'detailed' }],
  ['a list', [1], [1]],
])('calls with %s', async (_, args, sent) => {
  expect(await withDefaultFormat('brief', echo).call('t', args)).toEqual({ ok: true, value: { args: sent } });
});

test('does not wrap the executor for concise, which is the tool default', () => {
  expect(withDefaultFormat('concise', echo)).toBe(echo);
});
