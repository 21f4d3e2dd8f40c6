/** Each test writes lines whose right grouping or count follows from how they were generated. */
import { afterAll, expect, test } from 'vitest';
import { createPrng } from '../../src/kernel/prng.ts';
import { createLogFolders } from './testdata/log-folders.ts';
import { recordsOf, recordsOfText } from './testdata/records.ts';

const { root, write, call, remove } = createLogFolders();
afterAll(remove);

const timeAt = (second: number): string => new Date(Date.UTC(2027, 0, 4, 10, 0, second)).toISOString();
const linesOf = (count: number, line: (second: number) => string): string =>
  Array.from({ length: count }, (_, second) => `${line(second)}\n`).join('');
const random = createPrng(1);
const name = (): string => Array.from({ length: 7 }, () => 'bcghjkmqvwxyz'[random.nextInt(13)]).join('');

function countsOf(text: string): Record<string, number> {
  const counts: Record<string, number> = {};
  for (const { template } of recordsOfText(text)) counts[String(template)] = (counts[String(template)] ?? 0) + 1;
  return counts;
}

test.each([
  ['a name', () => `login failed for ${name()}`, 'login failed for <*>'],
  ['an address', () => `cannot mail ${name()}.${name()}@example.com today`, 'cannot mail <*>@example.com today'],
  ['a slug', () => `no page /shop/${name()}-${name()} was found`, 'no page /shop/<*> was found'],
  ['two names', () => `user ${name()} may not see team ${name()}`, 'user <*> may not see team <*>'],
])('%s without a digit is variable, in text, JSON and logfmt', (_, message, template) => {
  const forms = [
    (second: number) => `${timeAt(second)} ERROR ${message()}`,
    (second: number) => JSON.stringify({ time: timeAt(second), level: 'error', msg: message(), agent: name() }),
    (second: number) => `time=${timeAt(second)} level=error msg="${message()}" agent=${name()}`,
  ];
  for (const form of forms) expect(countsOf(linesOf(200, form))).toEqual({ [template]: 200 });
});

test('a few values, exceptions and the one-word events of JSON stay apart', () => {
  const states = linesOf(100, (second) => `${timeAt(second)} INFO link state: ${second % 2 ? 'up' : 'down'}`);
  const exceptions = linesOf(100, (second) => `${timeAt(second)} ERROR job ended with ${name()}Exception`);
  const events = linesOf(100, (second) => JSON.stringify({ time: timeAt(second), level: 'info', event: name() }));
  expect([states, exceptions, events].map((text) => Object.keys(countsOf(text)).length)).toEqual([2, 100, 100]);
});

test('a name that is a level or a credential is read as such among many other names', () => {
  const token = `sk_${'live'}_${name()}${name()}`;
  const text = linesOf(100, (second) => `${timeAt(second)} job of ${['ERROR', token][second - 98] ?? name()} ended`);
  const records = recordsOfText(text).slice(-3);
  expect(records.map(({ level }) => level)).toEqual([null, 'error', null]);
  expect(records[2]?.message).toBe('job of *** ended');
});

test('names give no false incident and hide no real one, and all views have the same templates', async () => {
  const message = (second: number): string =>
    second >= 23_000 && second % 4 === 0 ? 'cannot connect to the database' : `login failed for ${name()}`;
  const logs = [{ text: linesOf(25_000, (second) => `${timeAt(second)} ERROR ${message(second)}`) }];
  const { digest } = await call({ logs });
  expect(digest?.map(({ trend, count }) => [trend, count])).toEqual([
    ['steady', 24_500],
    ['new', 500],
  ]);
  const { templates } = await call({ logs, query: { templates: 'all' } });
  expect(templates?.map(({ template, count }) => [template, count])).toEqual([
    ['ERROR login failed for <*>', 24_500],
    ['ERROR cannot connect to the database', 500],
  ]);
});

test('a name in the incident is not new if the baseline had many', async () => {
  const logins = (count: number): string =>
    linesOf(count, (second) => `${timeAt(second)} INFO login of user ${name()}`);
  const folder = write({ 'before/a.log': logins(30), 'now/a.log': `${logins(2)}${timeAt(9)} INFO cache is cold\n` });
  const query = { templates: 'new', baseline: [`${folder}/before`] };
  const { templates } = await call({ paths: [`${folder}/now`], query });
  expect(templates?.map(({ template }) => template)).toEqual(['INFO cache is cold']);
});

const request = (second: number) => ({
  time: timeAt(second),
  pod: 'api-1',
  msg: 'request',
  status: 200 + (second % 5),
});
const EXPORTS: Record<string, readonly [header: string, line: (second: number) => string]> = {
  jsonl: ['', (second) => JSON.stringify(request(second))],
  csv: ['time,pod,message\n', (second) => `${timeAt(second)},api-1,served ${second}`],
  tsv: ['time\tmessage\n', (second) => `${timeAt(second)}\tserved ${second}`],
  log: ['', (second) => `[pod/api-1/app] ${timeAt(second)} INFO served ${second}`],
};

test.each(Object.entries(EXPORTS))('overlapping %s exports count a record once', (extension, [header, line]) => {
  // The record of second 30 was really logged twice.
  const lines = [...Array.from({ length: 60 }, (_, second) => second), 30].sort((a, b) => a - b).map(line);
  for (const order of [lines, lines.toReversed()]) {
    const [a, b] = [order.slice(0, 40), order.slice(20)].map((part) => `${header}${part.join('\n')}\n`);
    const records = recordsOf({ paths: [write({ [`a.${extension}`]: a ?? '', [`b.${extension}`]: b ?? '' })] }, root);
    expect(records).toHaveLength(61);
    expect(new Set(records.map(({ source }) => source)).size).toBe(1);
  }
});

test('replicas that log the same lines stay separate sources', () => {
  const lines = linesOf(60, (second) => `${timeAt(second)} INFO served ${second}`);
  const folder = write({ 'api-1.log': lines, 'api-2.log': lines.slice(lines.indexOf(timeAt(20))) });
  expect(recordsOf({ paths: [folder] }, root)).toHaveLength(100);
});

test('the suggested pattern separates the services of a merged file', async () => {
  const text = linesOf(
    90,
    (second) => `${timeAt(second)} [ctx:${['cart', 'pay', 'stock'][second % 3]},10.0.0.1] INFO served`,
  );
  const answer = JSON.stringify(await call({ logs: [{ text }] }));
  const pattern = String.raw`\[ctx:(?<service>[a-z][a-z_-]+)[\],]`;
  expect(answer.replaceAll(/\\+/g, '\\')).toContain(pattern);
  expect(new Set(recordsOfText(text, { pattern }).map(({ service }) => service))).toEqual(
    new Set(['cart', 'pay', 'stock']),
  );
});

test('the ids of instances are one service, and a status is found by the ending of its name', () => {
  const rows = ['qWzKx', 'WzKxP', 'zKxPm'].map((instanceId, second) => ({
    time: timeAt(second),
    responseStatusCode: 503,
    instanceId,
    message: '',
  }));
  const records = recordsOf({ paths: [write({ 'shop.json': JSON.stringify(rows) })] }, root);
  expect(records.map(({ service, status }) => [service, status])).toEqual(rows.map(() => ['shop', 503]));
});

test("a proxy's long session has the time of its end", async () => {
  const clock = (second: number): string => timeAt(second).slice(11, 19);
  const text = linesOf(100, (second) => {
    const start = clock(second % 50 === 49 ? second - 900 : second);
    return `Jan  4 ${clock(second)} lb haproxy[7]: 10.0.0.9:4000 [04/Jan/2027:${start}.000] web cart/c1 1/0/9 512 -- 1/1/0/0/0 0/0`;
  });
  expect((await call({ logs: [{ text }] })).summary).not.toMatch(/jumps|concatenated/);
  expect(recordsOfText(text)[49]?.time).toBe('2027-01-04 10:00:49.000');
});
