import { expect, test } from 'vitest';
import { camelCased } from './camel-cased.ts';

test('converts top-level keys to camelCase and leaves nested keys unchanged', () => {
  const fields = { keys: 3, rate_per_second: undefined, bandwidth_bytes_per_ms: 7, retry: { after_ms: 1 } };
  expect(camelCased(fields)).toStrictEqual({ keys: 3, bandwidthBytesPerMs: 7, retry: { after_ms: 1 } });
});
