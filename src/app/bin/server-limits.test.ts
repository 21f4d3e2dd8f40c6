import { expect, test } from 'vitest';
import { HTTP_LIMITS } from '../mcp/http/http-limits.ts';
import { parseServerLimits, SERVER_LIMITS } from './server-limits.ts';

test('every limit can be set, in its own unit', () => {
  const defaults = Object.entries(SERVER_LIMITS).map(([name, limit]) => `${name}=${limit.defaultValue}`);
  const { pool, http } = parseServerLimits(defaults, true);
  expect(HTTP_LIMITS).toMatchObject(http);
  expect([Object.keys(pool).length, Object.keys(http).length]).toEqual([8, 7]);
  expect(pool).toMatchObject({ callTimeMaxMs: 50_000, jobIdleMs: 600_000 });
  expect(parseServerLimits(['threads=8', 'threads=9'], false)).toEqual({ pool: { workersMax: 9 }, http: {} });
});

test.each([
  [['thread=8'], /^there is no such limit/, '--limit threads='],
  [['threads'], /^there is no such limit/, '--limit threads='],
  [['threads=0'], /^the limit is out of range/, '--limit threads='],
  [['calls=8'], /^calls has no effect without --http/, '--limit calls='],
])('rejects %j and suggests an example', (args, message, example) => {
  expect(() => parseServerLimits(args, false)).toThrow(
    expect.objectContaining({
      failure: expect.objectContaining({
        message: expect.stringMatching(message),
        nextStep: expect.stringContaining(example),
      }),
    }),
  );
});
