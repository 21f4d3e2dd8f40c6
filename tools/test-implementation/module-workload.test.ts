/** Workload modules with real nodes, on a virtual clock. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { NodeProgram } from '../../src/engines/harness/testdata/simulated-programs.ts';
import { runSimulated } from './testdata/run-simulated.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-workload-'));
afterAll(() => rmSync(folder, { recursive: true }));

function counter(wrapsAt: number): NodeProgram {
  return ({ send }) => {
    let count = 0;
    return (from, { type, msg_id: id }: { type: string; msg_id: number }) => {
      const fields = type === 'next' ? { type: 'next_ok', value: count++ % wrapsAt } : { type: 'error', code: 10 };
      send(from, { ...fields, in_reply_to: id });
    };
  };
}

let files = 0;
function run(fields: string, wrapsAt = Infinity) {
  const workload = join(folder, `${++files}.mjs`);
  writeFileSync(workload, `export default { ${fields} };`);
  return runSimulated({ workload, nodes: 1, seconds: 2, faults: [] }, { counter: counter(wrapsAt) });
}

const SESSION = `*session() { const { value } = yield { type: 'next' }; yield { type: 'next', after: value }; }`;
const CHECK = `check({ history }) {
  const wrong = history.find(({ request, response }) => response?.value <= request.after);
  return wrong && 'the counter went back';
}`;

test('a request uses an earlier response, and the check decides', async () => {
  expect(await run(`${SESSION}, ${CHECK}`)).toMatchObject({ verdict: 'holds' });
  expect(await run(`${SESSION}, ${CHECK}`, 50)).toMatchObject({
    verdict: 'violated',
    summary: 'The counter went back.',
  });
});

test.each([
  [
    'a request type that never succeeds',
    `*session() { yield { type: 'next' }; yield { type: 'nxet' }; }`,
    'No nxet request succeeded',
  ],
  [
    'a final request that never succeeds',
    `${SESSION}, *final() { yield { type: 'raed' }; }`,
    "raed of the workload's final",
  ],
  [
    'a setup that never succeeds',
    `${SESSION}, *setup() { yield { type: 'create' }; }`,
    "create of the workload's setup",
  ],
])('%s gives no verdict', async (_, fields, reason) => {
  expect(await run(`${fields}, ${CHECK}`)).toMatchObject({
    verdict: 'unknown',
    summary: expect.stringContaining(reason),
  });
});

test('an exception in a session ends the run with an error', async () => {
  const session = `*session() { const { value } = yield { type: 'next' }; if (value > 20) value.a.b; }`;
  await expect(run(`${session}, ${CHECK}`)).rejects.toThrow(/\.mjs:1: session threw TypeError/);
});
