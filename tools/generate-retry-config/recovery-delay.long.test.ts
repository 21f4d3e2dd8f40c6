/** How soon a call continues after an outage that is shorter than `outage_ms`. */
import { expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { RetryReport } from './schema.ts';
import { targetNames } from './target-configs.ts';

const { resultOf } = toolCaller<RetryReport>('generate_retry_config');
const GRPC_READ = { operation: 'shop.Orders/Get', idempotent: true, targets: ['grpc'], outage_ms: 30_000 };

test('gRPC waits for its connection, and spreads its four retries evenly over the outage', async () => {
  const { configs, outage, summary } = await resultOf(GRPC_READ);
  expect(JSON.parse(configs[0]?.content ?? '').methodConfig).toMatchObject([
    { waitForReady: true, timeout: expect.any(String), retryPolicy: { initialBackoff: '10s', maxBackoff: '10s' } },
  ]);
  expect(outage?.recovery_delay_ms).toBe(12_000);
  expect(summary).toMatch(/resumes within 12 s.*max_reconnect_backoff_ms to 3000.*waitForReady: true/);
  expect(summary).not.toContain('forgotten its key');
});

test('gRPC outlasts refused connections without a retry, so a write needs no key', async () => {
  const call = { ...GRPC_READ, idempotent: false, outage_errors: ['connect_failure'] };
  const { configs, outage, verdict } = await resultOf(call);
  expect([verdict, outage?.recovery_delay_ms]).toEqual([undefined, 3600]);
  expect(configs[0]?.content).toMatch(/"waitForReady": true,\s+"timeout"/);
  expect(configs[0]?.content).not.toContain('UNAVAILABLE');
});

test.each(targetNames().filter((name) => name !== 'nginx' && name !== 'gateway-api'))(
  'the delay for %s covers each wait that can start during the outage, and is below the outage',
  async (target) => {
    const { outage, schedule } = await resultOf({ ...GRPC_READ, operation: 'PUT /a', targets: [target] });
    const waitsMs = schedule.filter((_, index) => (schedule[index - 1]?.waited_ms.min ?? 0) < GRPC_READ.outage_ms);
    expect(outage?.recovery_delay_ms).toBeGreaterThanOrEqual(Math.max(...waitsMs.map(({ wait_ms }) => wait_ms.max)));
    expect(outage?.recovery_delay_ms).toBeLessThanOrEqual((2 / 3) * GRPC_READ.outage_ms);
  },
);
