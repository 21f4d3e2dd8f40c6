import { expect, test, vi } from 'vitest';
import { poolTools } from '../../runtime/threads/testdata/pool-tools.ts';
import { findTool, registryTools } from './agent-tools.ts';

const RUNNING = { running: { elapsed_seconds: 48 } };
const RESTARTED = { running: { elapsed_seconds: 48, changed_input: 'app.py' } };

test.each([
  ['ends', { verdict: 'holds' }],
  ['starts again', RESTARTED],
])('one call of the model waits until its job %s', async (_, last) => {
  const results = [...Array(9).fill(RUNNING), last];
  const call = vi.fn(async () => ({ ok: true, value: results.shift() }) as const);
  const tools = registryTools(poolTools, { call, close: async () => {} });
  expect(await findTool(tools, 'wait_for_abort').call({}, {})).toEqual({ ok: true, value: last });
  expect(call).toHaveBeenCalledTimes(10);
});
