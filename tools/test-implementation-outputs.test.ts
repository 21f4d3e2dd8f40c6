/** The answer formats of `test_implementation`, with programs that run in simulated time. */
import { expect, test } from 'vitest';
import { type AnswerFormat, answeringIn } from '../src/runs/answer-format.ts';
import { createInProcessExecutor } from '../src/runs/in-process-executor.ts';
import { createMemoryRunStore } from '../src/runs/memory-run-store.ts';
import { createGossip } from '../src/trials/testdata/gossip.mjs';
import { SimulatedPrograms } from '../src/trials/testdata/simulated-programs.ts';
import { registry } from './index.ts';

async function call(format: AnswerFormat, input: object) {
  const programs = Object.assign(new SimulatedPrograms(1, { gossip: createGossip }), { close: () => {} });
  const executor = createInProcessExecutor({ registry, programs, runs: createMemoryRunStore(), nowMs: () => 0 });
  const outcome = await programs.run(answeringIn(format, executor).call('test_implementation', input));
  return outcome.ok ? outcome.value : expect.fail(outcome.failure.message);
}

const BROADCAST = { program: ['gossip'], workload: 'broadcast', nodes: 2, seconds: 1, faults: [] };

test.each(['brief', 'concise', 'detailed'] as const)('a server with --answers %s runs the test', async (format) => {
  const answer = await call(format, { ...BROADCAST, include: ['log'] });
  expect(answer).toMatchObject({ verdict: 'holds', findings: [], log: '' });
  expect('replay' in answer).toBe(format !== 'brief');
});
