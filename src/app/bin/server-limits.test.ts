import { expect, test } from 'vitest';
import { HTTP_LIMITS } from '../mcp/http/http-limits.ts';
import { SERVER_LIMITS, serverLimits } from './server-limits.ts';

test('every limit can be set, in its own unit', () => {
  const usual = Object.entries(SERVER_LIMITS).map(([name, limit]) => `${name}=${limit.usual}`);
  const { pool, http } = serverLimits(usual, true);
  expect(HTTP_LIMITS).toMatchObject(http);
  expect([Object.keys(pool).length, Object.keys(http).length]).toEqual([4, 7]);
  expect(serverLimits(['threads=8', 'threads=9'], false)).toEqual({ pool: { workersMax: 9 }, http: {} });
});

test.each([
  [['thread=8'], /^there is no such limit/, '--limit threads='],
  [['threads'], /^there is no such limit/, '--limit threads='],
  [['threads=0'], /^the limit is out of range/, '--limit threads='],
  [['calls=8'], /^calls has no effect without --http/, '--limit calls='],
])('%j is refused with an example', (given, message, example) => {
  expect(() => serverLimits(given, false)).toThrow(
    expect.objectContaining({
      failure: expect.objectContaining({
        message: expect.stringMatching(message),
        nextStep: expect.stringContaining(example),
      }),
    }),
  );
});
