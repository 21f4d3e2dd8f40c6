/** Generates the logs of applications that no format knows, and checks how their warnings and errors are grouped. */
import { afterAll, expect, test } from 'vitest';
import { compactMessage } from './compact-message.ts';
import { createLogFolders } from './testdata/log-folders.ts';

const { write, call, remove } = createLogFolders();
afterAll(remove);

const START_MS = Date.parse('2026-05-04T10:00:00Z');

/** `lineAt` is asked once per second. */
function logOf(seconds: number, lineAt: (second: number) => string | false): string {
  return Array.from({ length: seconds }, (_, second) => {
    const line = lineAt(second);
    return line === false ? '' : `${new Date(START_MS + 1000 * second).toISOString()} ${line}\n`;
  }).join('');
}

const interpret = (files: Record<string, string>) => call({ paths: [write(files)] });

const traceOf = (cause: string): string =>
  `\norg.shop.JobException: I/O error\n\tat org.shop.Job.run(Job.java:1)\nCaused by: ${cause}\n\tat org.shop.Net.open(Net.java:2)`;

test('a job that fails every two minutes is one row, with its message and its cause', async () => {
  const failure = `ERROR Scheduled task failed${traceOf('java.net.UnknownHostException: bank.example')}`;
  const { summary, digest } = await interpret({
    'billing.log': logOf(7200, (second) =>
      second >= 3600 && second % 120 === 1 ? failure : second % 20 === 0 && 'INFO polled',
    ),
  });
  expect(summary).toMatch(
    /in billing, 30 times from .* 11:00:01 to 11:58:01 UTC: .*Scheduled task failed … .*Caused by: .*UnknownHostException: bank.example/,
  );
  expect(digest).toMatchObject([{ count: 30, peer: 'bank.example' }]);
});

test('one message with two causes is two rows', async () => {
  const causeAt = (second: number) =>
    second < 400 ? 'java.io.EOFException: closed' : 'java.io.IOException: disk full';
  const { digest = [] } = await interpret({
    'app.log': logOf(600, (second) =>
      second >= 300 && second % 10 === 0 ? `ERROR failed${traceOf(causeAt(second))}` : 'INFO served',
    ),
  });
  expect(digest.map(({ count, continuation }) => [count, continuation?.split(': ').at(-1)])).toEqual([
    [10, 'closed'],
    [20, 'disk full'],
  ]);
});

test.each([
  [
    'a steady warning',
    (second: number) => (second % 2 ? 'WARN the topic letters does not exist' : 'INFO polled'),
    /300 times .*letters/,
  ],
  [
    'trouble without a level',
    (second: number) => (second === 300 ? 'backend pay is unavailable' : 'served a page'),
    /backend pay is unavailable/,
  ],
])('%s is quoted', async (_, lineAt, expected) => {
  expect((await interpret({ 'app.log': logOf(600, lineAt) })).summary).toMatch(expected);
});

test('a routine message that begins late is no row', async () => {
  const log = logOf(600, (second) => (second > 300 && second % 2 === 0 ? 'INFO exported a report' : 'INFO served'));
  expect((await interpret({ 'app.log': log })).digest).toEqual([]);
});

const callerOf = (fromSecond: number, errorAt: (second: number) => string): string =>
  logOf(600, (second) => (second >= fromSecond && second < 400 ? `ERROR ${errorAt(second)}` : 'INFO served'));

test('errors that name one peer are one row', async () => {
  const files = {
    'cart.log': callerOf(300, () => 'publish failed: dial tcp 10.0.0.5:9092: connect: connection refused'),
    'mail.log': callerOf(310, () => 'consumer crashed: connect ECONNREFUSED 10.0.0.5:9092'),
    'stock.log': callerOf(320, () => 'cannot connect to kafka/10.0.0.5:9092'),
  };
  const { digest = [] } = await interpret(files);
  expect(digest.filter(({ trend }) => trend === 'new')).toMatchObject([
    { service: 'cart', peer: '10.0.0.5:9092', also_in: ['mail', 'stock'] },
  ]);
});

test('a message that names several peers has none', async () => {
  const log = callerOf(300, (second) => `cannot connect to 10.0.0.${second % 7}:9092`);
  const { digest = [] } = await interpret({ 'cart.log': log });
  expect(digest.filter(({ trend }) => trend === 'new').map(({ peer }) => peer)).toEqual([undefined]);
});

test.each([
  ['a busy source that hangs', (second: number) => second < 300 || second >= 540, ['10:04:59']],
  ['a source that works in batches', (second: number) => second % 300 < 130, []],
  ['a source that is idle after its startup', (second: number) => second < 50 || second >= 300, []],
])('silences of %s', async (_, isBusy, starts) => {
  const log = logOf(900, (second) => isBusy(second) && '"GET /orders HTTP/1.1" 200 17');
  const { digest = [], summary } = await interpret({ 'api.log': log });
  expect(digest.filter(({ trend }) => trend === 'silent').map(({ first }) => first)).toEqual(starts);
  expect(summary.includes('to 10:09:00 UTC, api logged nothing')).toBe(starts.length > 0);
});

test('a quotation drops stack frames first, and keeps the peer with the word before it', () => {
  const frames = ' at org.shop.Step.run(Step.java:7)'.repeat(40);
  expect(compactMessage(`StoreException: cannot open a socket${frames}`, 100)).toBe(
    'StoreException: cannot open a socket …',
  );
  const filler = 'and so on '.repeat(20);
  expect(compactMessage(`failed ${filler}connecting to db:5432 ${filler}`, 100)).toContain(' … to db:5432 … ');
});

test('a late single error with an exception outranks a frequent warning, and the groups left out are counted', async () => {
  const word = (index: number) => `${'abcdefghijklmnopqrst'[index]}x`.repeat(3);
  const lineAt = (second: number) => {
    if (second === 900) return `ERROR the commit failed${traceOf('java.io.IOException: disk full')}`;
    if (second % 20 === 10 && second < 400)
      return `WARN ${word(Math.floor(second / 20))}${' deprecated'.repeat(1 + Math.floor(second / 20))}`;
    return second % 2 ? 'WARN the cache is cold' : 'INFO served';
  };
  const { digest = [], digest_omits: omitted } = await interpret({ 'app.log': logOf(1000, lineAt) });
  expect(digest.find(({ rank }) => rank === 1)).toMatchObject({
    count: 1,
    at: expect.stringMatching(/^app.log/),
    continuation: expect.stringContaining('disk full'),
  });
  expect(digest.length + (omitted ?? 0)).toBe(22);
});

test('the logs of two programs in one folder are two services', async () => {
  const quiet = logOf(300, () => 'INFO polled');
  const { summary } = await interpret({
    'store/api.log': logOf(300, () => 'INFO answered'),
    'store/volume.log': logOf(300, (second) => (second === 200 ? 'ERROR no space' : 'INFO copied')),
    'images/api.log': quiet,
  });
  expect(summary).toMatch(/from 3 services .* in store volume, once/);
});

test('a quotation marks every cut, and keeps both ends of a connection', () => {
  const filler = 'while the task was reporting its progress to the master '.repeat(3);
  const message = `WARN trace_id=0af7651916cd43dd8448eb211c80319c ${filler}no route from web-1/10.0.0.7 to 10.0.0.9:8020 ${filler}user=alice`;
  const parts = compactMessage(message, 120).split('…');
  for (const part of parts) expect(message).toContain(part.trim());
  expect(parts).toContain(' from web-1/10.0.0.7 to 10.0.0.9:8020 ');
  expect(parts.at(-1)).toBe('');
});
