/** Whole entries, their times and their numbers, in the forms that collectors and spreadsheets give them. */
import { afterAll, describe, expect, test } from 'vitest';
import { createLogFolders } from './testdata/log-folders.ts';
import { recordsOf, recordsOfText } from './testdata/records.ts';

const { root, write, call, remove } = createLogFolders();
afterAll(remove);

const timeAt = (second: number): string => new Date(Date.UTC(2027, 0, 4, 10, 0, second)).toISOString();
const linesOf = (count: number, line: (second: number) => string): string =>
  Array.from({ length: count }, (_, second) => `${line(second)}\n`).join('');
const summaryOf = async (text: string): Promise<string> => (await call({ logs: [{ text }] })).summary;

describe('a container', () => {
  const partsOf = (line: string): string[] => line.match(/.{1,16384}/gs) ?? [];
  const RUNTIMES = {
    cri: (line: string, time: string, stream: string) =>
      partsOf(line).map((part, at, all) => `${time} ${stream} ${at < all.length - 1 ? 'P' : 'F'} ${part}`),
    docker: (line: string, time: string, stream: string) =>
      partsOf(`${line}\n`).map((log) => JSON.stringify({ log, stream, time })),
  };

  test.each(Object.entries(RUNTIMES))('joins the split lines of %s, across chunks and the other stream', (_, split) => {
    const text = linesOf(30, (second) => {
      const time = timeAt(second);
      const line = JSON.stringify({ time, dump: 'word '.repeat(700 * second), level: 'error', msg: 'export' });
      const [first, ...rest] = split(line, time, 'stdout');
      return [first, ...split('INFO between', time, 'stderr'), ...rest].join('\n');
    });
    const records = recordsOf({ paths: [write({ '0.log': text })] }, root);
    expect(records.map(({ level, message }) => `${level} ${message}`)).toEqual(
      Array.from({ length: 30 }, () => ['error export', 'info between']).flat(),
    );
    const lines = text.split('\n');
    for (const { line, message } of records)
      expect(lines[Number(line) - 1]).toContain(message === 'export' ? 'dump' : 'between');
  });

  test("decodes journald's bytes, and masks their credentials", () => {
    const entry = (MESSAGE: unknown): string =>
      JSON.stringify({ __REALTIME_TIMESTAMP: '1799150400000000', PRIORITY: '6', MESSAGE });
    const text = [[...Buffer.from('\u001b[31mERROR\u001b[0m refused\n  password=hunter2')], null].map(entry).join('\n');
    expect(recordsOfText(text)).toMatchObject([
      { level: 'error', message: 'refused', continuation: '  password=***' },
      { message: expect.stringContaining('--all') },
    ]);
  });

  test.each(['Запрос выполнен', '请求完成', 'ολοκληρώθηκε'])('takes the message %s for no stack frame', (msg) => {
    const text = linesOf(5, (second) => JSON.stringify({ time: timeAt(second), level: 'info', msg }));
    expect(recordsOfText(text).map(({ message }) => message)).toEqual(Array(5).fill(msg));
  });

  test('keeps apart messages that have a number and no spaces', () => {
    const text = linesOf(
      2,
      (second) => `${timeAt(second)} ERROR ${second === 0 ? '无法连接数据库' : '队列已满'}${second}次`,
    );
    expect(recordsOfText(text).map(({ template }) => template)).toEqual(['无法连接数据库<*>次', '队列已满<*>次']);
  });

  test('takes a padded level for no indentation', () => {
    const entry = (MESSAGE: string): string => JSON.stringify({ __REALTIME_TIMESTAMP: '1799150400000000', MESSAGE });
    const records = recordsOfText(['ERROR refused', ' INFO stored'].map(entry).join('\n'));
    expect(records.map(({ level, message }) => `${level} ${message}`)).toEqual(['error refused', 'info stored']);
  });

  test.each([
    ['syslog', '<131>Jan  5 12:00:01 host1 app[811]: cannot reach database', 'error'],
    ['RFC 5424', '<132>1 2027-01-05T12:00:01.000Z host1 app 811 - - queue is long', 'warn'],
    ['a line with its own level', '<131>Jan  5 12:00:01 host1 app[811]: INFO started', 'info'],
    ['GELF', '{"version":"1.1","host":"a","short_message":"no database","timestamp":1799150400,"level":3}', 'error'],
    [
      'Loki',
      '{"data":{"result":[{"stream":{"detected_level":"error"},"values":[["1799150402000000000","no database"]]}]}}',
      'error',
    ],
  ])('keeps the level of %s', (_, text, level) => {
    expect(recordsOfText(text)).toMatchObject([{ level }]);
  });

  test('prefers an inner record to its collector', () => {
    const record = { error_severity: 'FATAL', message: 'too many clients', application_name: 'psql' };
    const line = (second: number): string =>
      JSON.stringify({ level: 'info', ts: timeAt(second), msg: 'record', logging_pod: 'db-1', record });
    expect(recordsOfText(linesOf(3, line))[0]).toMatchObject({
      level: 'fatal',
      message: 'too many clients',
      service: 'db',
    });
  });

  const events = [0, 1].map((second) => ({ timestamp: timeAt(second), message: 'INFO served' }));
  test.each([
    [{ results: events, status: 'Running' }, 'status is Running'],
    [{ results: events, statistics: { recordsMatched: 52_000 }, status: 'Complete' }, 'only 2 of its 52000 matches'],
    [{ events, nextToken: 'abc' }, 'further pages'],
    [{ timed_out: true, hits: { total: { value: 2 }, hits: events } }, 'timed out'],
    [{ timed_out: false, hits: { total: { value: 900 }, hits: events } }, 'only 2 of its 900 matches'],
    [{ timed_out: false, _shards: { total: 5, failed: 0 }, hits: { total: { value: 2 }, hits: events } }, undefined],
    [{ events, nextForwardToken: 'f/1' }, undefined],
  ])('says what the reply %j lacks', async (reply, gap) => {
    const { summary, complete } = await call({ logs: [{ text: JSON.stringify(reply) }], query: { match: 'served' } });
    expect(complete).toBe(gap === undefined ? undefined : false);
    if (gap !== undefined)
      for (const each of [summary, await summaryOf(JSON.stringify(reply))]) expect(each).toContain(gap);
  });

  test('has no record in an empty reply', () => {
    expect(recordsOfText('{"status":"success","data":{"resultType":"streams","result":[],"stats":{}}}')).toEqual([]);
  });

  test('takes no URL for a service', () => {
    const line = (second: number): string =>
      JSON.stringify({
        timestamp: timeAt(second),
        jsonPayload: { statusDetails: 'sent' },
        httpRequest: { requestUrl: `https://shop.example/${['cart', 'items'][second % 2]}`, status: 200 },
      });
    expect(new Set(recordsOfText(linesOf(20, line)).map(({ service }) => service)).size).toBe(1);
  });
});

describe('a time', () => {
  test.each([
    ['Mon Jan 04 2027 11:05:00 GMT+0100', undefined],
    ['2027-01-04 12:05:00 UTC+02:00', undefined],
    ['2027-01-04 05:05:00 GMT-5', undefined],
    ['2027-01-04 11:05:00 BST', undefined],
    ['2027-01-04 20:05:00 AEST', undefined],
    ['2027-01-04 1:05:00 p.m. +03:00', undefined],
    ['2027-01-04 1:05:00\u202fpm +03:00', undefined],
    ['2027-01-04 15:35:00 IST', { zone: '+05:30' }],
    ['2027-01-04 10:05:00Z', { zone: '+05:30' }],
    ['04.01.2027 10:05:00', undefined],
    ['04/01/27 10:05:00', { time: 'dmy' }],
    ['[1/4/2027, 10:05:00 AM]', { time: 'mdy' }],
    ['27/01/04 10:05:00 INFO TaskSetManager:', undefined],
  ])('%s is read with %j', (time, roles) => {
    expect(recordsOfText(`${time} ERROR payment failed\n`, roles)).toMatchObject([{ time: '2027-01-04 10:05:00.000' }]);
  });

  test.each([
    '{"status": "active", "name": "cirros", "created_at": "2027-01-04T15:00:00Z"}',
    '| created_at       | 2027-01-04T15:00:00Z   |',
    '      <nova:creationTime>2027-01-04 15:00:00</nova:creationTime>',
  ])('in the payload %s dates no record', async (payload) => {
    const text = linesOf(200, (second) => `${timeAt(second)} INFO got image${second === 70 ? `\n${payload}` : ''}`);
    expect(await summaryOf(text)).toMatch(/^The logs have 20[01] records in 3 min, with 0 errors and 0 warnings\.$/);
  });

  test('with an ambiguous date or zone names the argument that settles it', async () => {
    await expect(summaryOf(linesOf(3, () => '04/01/27 10:05:00 ERROR failed'))).rejects.toThrow(/04\/01\/27.*dmy/s);
    expect(await summaryOf(linesOf(3, () => '2027-01-04 10:05:00 IST ERROR failed'))).toMatch(/several meanings.*zone/);
    await expect(call({ logs: [{ text: 'x' }], roles: { zone: 'Berlin' } })).rejects.toThrow(/no offset.*\+01:00/s);
  });

  test('shows its order of day and month at midnight', () => {
    const text = '04/01/2027 23:59:59 INFO a\n05/01/2027 00:00:01 INFO b\n';
    expect(recordsOfText(text).map(({ time }) => String(time).slice(0, 10))).toEqual(['2027-01-04', '2027-01-05']);
  });

  const logsOf = (idOf: (second: number) => string) => [
    { node: 'gateway', text: linesOf(200, (second) => `${timeAt(second)} INFO done request_id=a${second}bcdef1234`) },
    {
      node: 'billing',
      text: linesOf(200, (second) => `${timeAt(second + 3600).slice(0, 19)} INFO paid ${idOf(second)}`),
    },
  ];

  test('gets its zone from shared traces, and else names the argument', async () => {
    const shared = logsOf((second) => `request_id=a${second}bcdef1234`);
    expect(recordsOf({ logs: shared }).find(({ source }) => source === 'billing')?.time).toBe(
      '2027-01-04 10:00:00.000',
    );
    expect((await call({ logs: shared })).summary).not.toMatch(/zone|clock/);
    expect((await call({ logs: logsOf(() => '') })).summary).toMatch(/billing have no zone.*zone/);
  });
});

describe('a table', () => {
  const tableOf = (delimiter: string, durations: readonly string[]): string =>
    [['time', 'status', 'duration_ms'], ...durations.map((cell, second) => [timeAt(second), '200.0', `"${cell}"`])]
      .map((cells) => `${cells.join(delimiter)}\n`)
      .join('');

  test.each([
    [',', ['12.5', '1,234.5', '1,234'], [12.5, 1234.5, 1234]],
    [';', ['12,5', '1.234,5', '1.234', '1 234,5'], [12.5, 1234.5, 1234, 1234.5]],
    [',', ['12,5', '1,234'], [12.5, 1.234]],
    [';', ['12', '13', '1.234'], [12, 13, null]],
  ])('with %s has the numbers %j', (delimiter, cells, expected) => {
    const records = recordsOfText(tableOf(delimiter, cells));
    expect(records.map(({ status, duration_ms: ms }) => [status, ms])).toEqual(expected.map((ms) => [200, ms]));
  });

  test('counts the cells that fail', async () => {
    const summary = await summaryOf(tableOf(',', ['1', '2', '#VALUE!', '', '3', '4', '1..2']));
    expect(summary).toContain('2 cells of the column duration_ms could not be read, first at log:4');
  });

  test('that is not UTF-8 says so', async () => {
    const paths = [write({ 'a.csv': Buffer.from(`time,message\n${timeAt(0)},Größe falsch\n`, 'latin1') })];
    expect((await call({ paths, query: { match: 'Größe' } })).summary).toMatch(/No match.*not UTF-8/);
  });
});

test('a field inside a stack trace is no field of the log', async () => {
  const rolesWith = async (message: string, next: string) => {
    const lines = [`2026-02-03T08:00:00Z ERROR ${message}`, next, '\tat com.shop.Api.call(Api.java:7)'];
    const { roles = {} } = await call({ logs: [{ text: [...lines, '2026-02-03T08:00:01Z INFO done'].join('\n') }] });
    return Object.keys(roles);
  };
  expect(await rolesWith('call failed status=503', 'Caused by: java.io.IOException: reset')).toContain('status');
  expect(await rolesWith('call failed', 'Caused by: java.io.IOException: status=503')).not.toContain('status');
});
