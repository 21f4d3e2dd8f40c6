import { expect, test } from 'vitest';
import { formatTimestamp, parseTimestamp } from './calendar.ts';

test.each(['2026-02-28T23:59:59.999Z', '2024-02-29 00:00', '1970-01-01T00:00:00+05:30', '2000-12-31T12:30:15-0800'])(
  'parses %s like Date.parse',
  (text) => {
    const withZone = /(?:Z|[+-]\d\d:?\d\d)$/.test(text) ? text : `${text}Z`;
    expect(parseTimestamp(text)).toBe(Date.parse(withZone));
    expect(formatTimestamp(parseTimestamp(text) ?? 0)).toBe(new Date(withZone).toISOString());
  },
);

test.each(['2026-01-01', '2026-01-01T24:00Z', 'yesterday'])('rejects %s as a timestamp', (text) => {
  expect(parseTimestamp(text)).toBeUndefined();
});
