import { expect, test } from 'vitest';
import type { Result } from '../../kernel/failure.ts';
import { createMemoryRunStore } from '../store/memory-run-store.ts';
import { createInProcessExecutor } from './in-process-executor.ts';
import { poolTools } from './testdata/pool-tools.ts';

const codeOf = (outcome: Result<unknown>): string => (outcome.ok ? 'ok' : outcome.failure.code);

/** An executor whose clock advances by 1 ms per read. */
function executorWithClock() {
  let now = 0;
  return createInProcessExecutor({ registry: poolTools, runs: createMemoryRunStore(), nowMs: () => now++ });
}

test('does not start a call that is already canceled', async () => {
  const signal = AbortSignal.abort();
  const progress = (): never => expect.unreachable();
  const outcome = await executorWithClock().call('compute_slowly', { million_steps: 1 }, { signal, progress });
  expect(codeOf(outcome)).toBe('call/cancelled');
});

test('cancels a waiting tool through its signal', async () => {
  const controller = new AbortController();
  const progress = (): void => controller.abort();
  const call = executorWithClock().call('wait_for_abort', {}, { signal: controller.signal, progress });
  expect(codeOf(await call)).toBe('call/cancelled');
});

test('cancels a computing tool through its budget when a progress callback aborts', async () => {
  const controller = new AbortController();
  const progress = (): void => controller.abort();
  const options = { signal: controller.signal, progress };
  const outcome = await executorWithClock().call('compute_slowly', { million_steps: 1_000_000 }, options);
  expect(codeOf(outcome)).toBe('call/cancelled');
});

test('measures the time limit with the injected clock', async () => {
  const outcome = await executorWithClock().call('compute_slowly', { million_steps: 1000, time_limit_ms: 20 });
  expect(outcome).toMatchObject({ ok: true, value: { summary: 'stopped: time limit of 20 ms reached' } });
});

test('the time limit of the executor overrides the limit of the call', async () => {
  let now = 0;
  const options = { registry: poolTools, runs: createMemoryRunStore(), nowMs: () => now++, timeLimitMs: 90 };
  const outcome = await createInProcessExecutor(options).call('compute_slowly', {
    million_steps: 1000,
    time_limit_ms: 20,
  });
  expect(outcome).toMatchObject({ ok: true, value: { summary: 'stopped: time limit of 90 ms reached' } });
});

test('returns a failure for an unknown tool', async () => {
  expect(codeOf(await executorWithClock().call('no_such_tool', {}))).toBe('input/unknown_tool');
});
