import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { emptyTimestamp, readTimestamp } from './timestamp.ts';

/** Returns the timestamp in ISO format with `?` for a missing year or time zone, or undefined if parsing fails. */
function read(text: string): string | undefined {
  const timestamp = emptyTimestamp();
  if (!readTimestamp(Buffer.from(text), 0, timestamp)) return undefined;
  const iso = new Date(timestamp.ms).toISOString();
  return `${timestamp.hasYear ? iso.slice(0, 4) : '?'}${iso.slice(4, -1)}${timestamp.hasZone ? 'Z' : '?'}`;
}

test.each([
  ['2026-11-22T10:21:09.358Z', '2026-11-22T10:21:09.358Z'],
  ['2026-11-22T10:21:09.358+08:00', '2026-11-22T02:21:09.358Z'],
  ['2026-11-22T10:21:09-0700', '2026-11-22T17:21:09.000Z'],
  ['2016-12-20 21:44:08.310877', '2016-12-20T21:44:08.310?'],
  ['2017/05/02 01:00:13', '2017-05-02T01:00:13.000?'],
  ['2017/05/02 01:00:13.166', '2017-05-02T01:00:13.166?'],
  ['2023/03/28 21:10:44.902 +00:00', '2023-03-28T21:10:44.902Z'],
  ['22 Nov 2026 10:29:14.500', '2026-11-22T10:29:14.500?'],
  ['01 Dec 21:52:15.658', '?-12-01T21:52:15.658?'],
  ['2026-11-22 10:28:37,107', '2026-11-22T10:28:37.107?'],
  ['E0224 03:15:44.918330', '?-02-24T03:15:44.918?'],
  ['W191014 22:11:30.402117', '2019-10-14T22:11:30.402?'],
  ['Apr  5 11:07:19', '?-04-05T11:07:19.000?'],
  ['Apr 05 11:07:19.123456', '?-04-05T11:07:19.123?'],
  ['Feb 29 11:07:19', '?-02-29T11:07:19.000?'],
  ['2026-11-22 10:49:43.138906+00:00', '2026-11-22T10:49:43.138Z'],
  ['2026-11-22 10:49:43.138 UTC', '2026-11-22T10:49:43.138Z'],
  ['2026-07-22 10:49:43.138 CEST', '2026-07-22T08:49:43.138Z'],
  ['2026-11-22 10:49:43.138+00', '2026-11-22T10:49:43.138Z'],
  ['22-Jan-2016::10:11:12', '2016-01-22T10:11:12.000?'],
  ['171224  1:19:03', '2017-12-24T01:19:03.000?'],
  ['2026-11-22  9:35:16', '2026-11-22T09:35:16.000?'],
  ['20261122 10:35:16.874', '2026-11-22T10:35:16.874?'],
  ['2016-08-15T03:41:07.118204417', '2016-08-15T03:41:07.118?'],
  ['Tue, Jan 24 2017 10:11:12', '2017-01-24T10:11:12.000?'],
  ['Tue Jan 24 10:11:12 2017', '2017-01-24T10:11:12.000?'],
  ['Dec 23, 2026 1:15:16 PM org.example', '2026-12-23T13:15:16.000?'],
  ['Dec 23, 2026 12:15:16 AM', '2026-12-23T00:15:16.000?'],
  ['Tue Jan 24 10:11:12.123 [conn1]', '?-01-24T10:11:12.123?'],
  ['Nov 22, 2026 @ 10:21:09.358', '2026-11-22T10:21:09.358?'],
  ['2026-11-22 @ 10:21:09.358', '2026-11-22T10:21:09.358?'],
])('%s', (text, expected) => {
  expect(read(text)).toBe(expected);
});

test.each([
  '2026-13-01 10:00:00',
  '2026-11-22',
  '10.0.0.1:2380',
  '2026 members',
  '11/22/26 10:00:00',
  '1/2/3 10:00:00',
  'Marching 10',
  'E02',
  '127.0.0.1 - -',
  '',
])('rejects %s', (text) => {
  expect(read(text)).toBeUndefined();
});

test('parses arbitrary ISO timestamps like Date.parse', async () => {
  const minutes = fc.integer({ min: -14 * 60, max: 14 * 60 });
  await fc.assert(
    fc.property(fc.integer({ min: 0, max: 4_102_444_800_000 }), minutes, (ms, zone) => {
      const local = new Date(ms + zone * 60_000).toISOString().slice(0, -1);
      const sign = zone < 0 ? '-' : '+';
      const hours = String(Math.floor(Math.abs(zone) / 60)).padStart(2, '0');
      const text = `${local}${sign}${hours}:${String(Math.abs(zone) % 60).padStart(2, '0')}`;
      const timestamp = emptyTimestamp();
      expect(readTimestamp(Buffer.from(text), 0, timestamp)).toBe(true);
      expect(Math.round(timestamp.ms)).toBe(Date.parse(text));
      expect(timestamp.end).toBe(text.length);
    }),
    { seed: 7, numRuns: 500 },
  );
});
