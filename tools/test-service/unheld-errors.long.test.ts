import { expect, test } from 'vitest';
import { run } from './testdata/project.ts';

test('the steps show the error of a request that is forwarded at once', async () => {
  const job = `const redis = new (require('ioredis'))(process.env.REDIS_URL);
    redis.select(99).catch(() => redis.set('failed', 1)).then(() => process.exit());`;
  const report = await run(
    { service: undefined, redis: true, actions: [{ run: 'node job.cjs' }], never: { failed: 'keys.mjs' } },
    { schedules: 1 },
    { 'job.cjs': job, 'keys.mjs': 'export default ({ redis }) => redis;' },
  );
  expect(JSON.stringify(report)).toContain('2. A → redis: SELECT 99 ⇒ ERR DB index is out of range');
});
