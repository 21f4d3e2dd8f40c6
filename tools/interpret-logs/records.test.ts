/** Tests how lines become records, through the table that a SQL query reads. */
import * as fc from 'fast-check';
import { afterAll, describe, expect, test } from 'vitest';
import { createLogFolders } from './testdata/log-folders.ts';
import { recordsOf, recordsOfText } from './testdata/records.ts';

const { root, write, call, remove } = createLogFolders();
afterAll(remove);

const at = (second: number) =>
  new Date(Date.UTC(2026, 10, 5, 8, 0, second)).toISOString().replace('T', ' ').slice(0, -1);
const routine = (from: number, until: number, text = 'INFO main - refreshed the cache') =>
  Array.from({ length: (until - from) / 2 }, (_, index) => `${at(from + 2 * index)} ${text}`);
const TIME = '2026-11-05 08:00:00.000';
const ISO = '2026-11-05T08:00:00.000Z';

describe('the fields of', () => {
  test.each<[string, string | object, object]>([
    ['Bunyan', { name: 'x', level: 50, msg: 'no', time: ISO }, { level: 'error', message: 'no' }],
    ['zap', { level: 'warn', ts: 1793865600, msg: 'slow', took: '1m1.5s' }, { level: 'warn', duration_ms: 61_500 }],
    [
      'Serilog',
      { '@t': ISO, '@l': 'Warning', '@mt': 'low {Disk}', '@tr': 'ab12' },
      { level: 'warn', message: 'low {Disk}', trace: 'ab12' },
    ],
    [
      'ECS',
      {
        '@timestamp': ISO,
        'log.level': 'ERROR',
        message: 'no',
        service: { name: 'cart' },
        trace: { id: 'ab12' },
        event: { duration: 2e6 },
        error: { type: 'IOError', message: 'full' },
      },
      { level: 'error', service: 'cart', trace: 'ab12', duration_ms: 2, cause: 'IOError: full' },
    ],
    [
      'a JSON access log',
      {
        time_iso8601: ISO,
        request_method: 'GET',
        request_uri: '/api/v2/users/17?a=1',
        status: '503',
        request_time: '0.250',
      },
      { status: 503, duration_ms: 250, route: 'GET /api/v2/users/<*>' },
    ],
    [
      'a duration without a unit',
      { time: ISO, msg: 'done', duration: 12 },
      { duration_ms: null, fields: '{"duration":12}' },
    ],
    ['a status that is no HTTP status', { time: ISO, msg: 'job', status: 'fail' }, { status: null, level: null }],
    [
      "a request's body and host",
      { time: ISO, req: { body: 'x', hostname: 'shop.example' }, msg: 'in' },
      { message: 'in', source: 'log' },
    ],
    [
      'logfmt',
      `ts=${ISO} level=error msg="no \\"route\\"" err="dial: refused"`,
      { level: 'error', message: 'no "route"', cause: 'dial: refused' },
    ],
    ['a level before the time', `WARN  [main] ${TIME} slow`, { level: 'warn', message: '[main] slow' }],
    ['a development server', `${TIME} GET /cart 200 12.5 ms`, { status: 200, duration_ms: 12.5, route: 'GET /cart' }],
    [
      'a sentence with pairs',
      `${TIME} INFO called service=cart trace_id=ab12cd34`,
      { service: 'log', trace: 'ab12cd34' },
    ],
  ])('%s', (_, line, expected) => {
    expect(recordsOfText(typeof line === 'string' ? line : JSON.stringify(line))).toMatchObject([
      { time: TIME, ...expected },
    ]);
  });
});

test('lines of one shape keep their own numeric level, and their own level before the time', () => {
  const pino = [30, 50, 40].map((level) => JSON.stringify({ level, time: 1793865600000, msg: 'done' }));
  const klog = ['I', 'E', 'W'].map((letter) => `${letter}1105 08:00:00.000000 1 a.go:1] done`);
  for (const lines of [pino, klog])
    expect(recordsOfText(lines.join('\n')).map(({ level }) => level)).toEqual(['info', 'error', 'warn']);
});

describe('a stack trace', () => {
  const python = (type: string) => ['Traceback (most recent call last):', '  File "a.py", line 1, in f', `${type}: x`];
  test.each([
    [
      'of Java',
      ['a.b.FooException: outer', '\tat a.B.c(B.java:1)', 'Caused by: java.io.IOException: inner', '\t... 3 more'],
      'java.io.IOException: inner',
    ],
    [
      'of Node.js',
      ['TypeError: fetch failed', '    at f (a.js:1:1) {', '  [cause]: Error: connect ECONNREFUSED', '}'],
      'Error: connect ECONNREFUSED',
    ],
    [
      'with a direct cause',
      [
        ...python('OSError'),
        '',
        'The above exception was the direct cause of the following exception:',
        '',
        ...python('pool.Timeout'),
      ],
      'OSError: x',
    ],
    [
      'of a failed handler',
      [
        ...python('KeyError'),
        '',
        'During handling of the above exception, another exception occurred:',
        '',
        ...python('pool.Timeout'),
      ],
      'pool.Timeout: x',
    ],
    [
      'with a prefix on every line',
      python('KeyError').map((line) => `${TIME} 7 ERROR nova.api ${line}`),
      'KeyError: x',
    ],
  ])('%s belongs to its record', (_, lines, cause) => {
    const records = recordsOfText([`${TIME} ERROR failed`, ...lines, `${at(1)} INFO next`].join('\n'));
    expect(records).toMatchObject([
      { message: 'failed', cause },
      { message: 'next', continuation: null },
    ]);
  });

  test('of a crash is a record of its own', () => {
    const records = recordsOfText(
      [`${TIME} INFO serving`, 'panic: nil map', '', 'goroutine 1 [running]:', 'main.main()'].join('\n'),
    );
    expect(records).toMatchObject([{ continuation: null }, { time: TIME, level: 'fatal', cause: 'panic: nil map' }]);
  });
});

test('a log of stack frames is a log, and its last cause is quoted', async () => {
  const trace = [
    'java.lang.IllegalStateException: segment 7 has a bad checksum',
    ...Array(250).fill('\tat shop.Store.open(Store.java:1)'),
  ];
  const crashes = routine(0, 120, '[main] ERROR shop.Store - cannot start').flatMap((line) => [line, ...trace]);
  const { summary } = await call({
    paths: [write({ 'n1.log': routine(0, 120).join('\n'), 'n2.log': crashes.join('\n') })],
  });
  expect(summary).toMatch(/60 times .*bad checksum.*n2\.log:1/);
});

describe('a long prefix', () => {
  const line = (second: number, name: string, text: string) =>
    `${at(second)} [CTX:[${name},${'0a'.repeat(90)}]] [http-1] ${text}`;
  const text = Array.from({ length: 200 }, (_, n) => [line(n, 'front', 'INFO asks'), line(n, 'cart', 'ERROR denied')])
    .flat()
    .join('\n');

  test('does not hide the level, and the answer says that no service was found', async () => {
    const { digest, roles } = await call({ logs: [{ text }] });
    expect(digest).toMatchObject([{ trend: 'steady', count: 200 }]);
    expect(roles).toMatchObject({ service: '(none)', level: '(text)', trace: '(none)' });
  });

  test('gives its service to a pattern', async () => {
    const { digest, roles } = await call({ logs: [{ text }], roles: { pattern: String.raw`CTX:\[(?<service>\w+)` } });
    expect(digest).toMatchObject([{ trend: 'steady', count: 200, nodes: ['cart'] }]);
    expect(roles).toMatchObject({ service: '(pattern)' });
  });
});

test('an empty stream of a source that logged is no silent source', async () => {
  const lines = routine(0, 120).join('\n');
  const files = {
    'job.out.log': lines,
    'job.err.log': '',
    'cart.log': lines.replaceAll('main', 'cart'),
    'ads.log': '',
  };
  expect((await call({ paths: [write(files)] })).summary).toContain('Nothing was logged by ads.');
});

test('a document of whole logs has a source per key, also an empty or undated one', async () => {
  const front = [...routine(0, 60), ...routine(60, 120, 'ERROR main - payment refused the connection')];
  const text = JSON.stringify(
    { front: front.join('\n'), cart: routine(0, 120), payment: '', ads: 'waiting to start' },
    null,
    1,
  );
  const { summary, digest } = await call({ paths: [write({ 'logs.json': text })] });
  expect(digest?.find(({ rank }) => rank === 1)).toMatchObject({ first: '08:01:00', count: 30, nodes: ['front'] });
  expect(summary).toContain('Nothing was logged by payment.');
  expect(summary).toContain('from 3 services');
});

test('numbered tasks are separate sources of one service, even if two logged the same', () => {
  const files = Object.fromEntries(
    [0, 1, 2].map((n) => [`task_1790000000000_0042_00000${n}.log`, routine(0, 4 + 2 * (n % 2)).join('\n')]),
  );
  const records = recordsOf({ paths: [write(files)] }, root);
  expect(new Set(records.map(({ source }) => source)).size).toBe(3);
  expect(new Set(records.map(({ service }) => service))).toEqual(new Set(['task']));
});

test('programs that log the same host name stay separate sources', () => {
  const line = (msg: string) => JSON.stringify({ time: ISO, hostname: 'laptop-1', msg });
  const records = recordsOf({ paths: [write({ 'api.log': line('a'), 'cart.log': line('b') })] }, root);
  expect(records.map(({ source }) => source)).toEqual(['api', 'cart']);
});

describe('assigned roles', () => {
  test('name the columns of a table', () => {
    const text = `When;Who;How bad;What;Spent\n${ISO};cart-0;E;no route;1.5\n`;
    const roles = { time: 'When', source: 'Who', level: 'How bad', message: 'What', duration: 'Spent:s' };
    expect(recordsOfText(text, roles)).toMatchObject([
      { time: TIME, source: 'cart-0', service: 'cart', level: 'error', message: 'no route', duration_ms: 1500 },
    ]);
  });

  test('name JSON paths and logfmt keys, and win over known names', () => {
    const json = JSON.stringify({
      time: '2020-01-01T00:00:00Z',
      meta: { at: ISO, team: 'cart' },
      service: 'other',
      msg: 'x',
    });
    expect(recordsOfText(json, { time: '$.meta.at', service: 'meta.team' })).toMatchObject([
      { time: TIME, service: 'cart' },
    ]);
    expect(recordsOfText(`time=${ISO} unit=cart-1 msg=x`, { source: 'unit' })).toMatchObject([{ source: 'cart-1' }]);
  });

  test('take a time, a message and a field from a pattern', () => {
    const pattern = String.raw`^(?<time>\d+)\|(?<level>\w)\|(?<region>\w+)\|(?<message>.*)`;
    expect(recordsOfText('1793865600|W|eu|disk is slow', { pattern })).toMatchObject([
      { time: TIME, level: 'warn', message: 'disk is slow', fields: '{"region":"eu"}' },
    ]);
  });

  test.each([
    [{ service: 'nope' }, 'roles.service had no effect'],
    [{ pattern: 'x(?<service>yz)' }, 'roles.pattern had no effect'],
  ])('%j is reported, because no line has it', async (roles, note) => {
    expect((await call({ logs: [{ text: `${TIME} INFO a` }], roles })).summary).toContain(note);
  });

  test.each([
    ['(', 'invalid regular expression'],
    ['abc', 'no named group'],
    ['(?<service>(a+)+)$', 'too slow'],
  ])('the pattern %s is refused', async (pattern, message) => {
    await expect(call({ logs: [{ text: `${TIME} ${'a'.repeat(60)}!` }], roles: { pattern } })).rejects.toThrow(message);
  });
});

describe('a table', () => {
  test('without a time is refused, with its columns', async () => {
    const text = 'pod,level,message\ncart-0,ERROR,no route\n';
    await expect(call({ logs: [{ text }] })).rejects.toThrow(
      /without a readable time, whose columns are pod, level, message/,
    );
    const { summary } = await call({ paths: [write({ 'a.csv': text, 'n1.log': routine(0, 9).join('\n') })] });
    expect(summary).toContain('Not analyzed: a.csv (a table without a readable time');
  });

  test('with a date that has two readings is refused until the caller chooses', async () => {
    const text = 'Date,Message\n"11/5/2026, 8:00:00 AM",started\n';
    await expect(call({ logs: [{ text }] })).rejects.toThrow('Date:mdy');
    expect(recordsOfText(text, { time: 'Date:mdy' })).toMatchObject([{ time: TIME }]);
    expect(recordsOfText(`${text}"11/25/2026, 8:00:00 AM",later\n`)[0]).toMatchObject({ time: TIME });
  });

  test('keeps every cell and line number, whatever its quoting, order and size', async () => {
    const message = fc.stringMatching(/^[a-z][a-z,;"\t ]{0,30}[a-z](?:\n[a-z]{1,9})?$/);
    const property = fc.property(
      fc.array(message, { minLength: 2, maxLength: 20 }),
      fc.constantFrom(',', ';', '\t'),
      fc.constantFrom('\n', '\r\n'),
      fc.constantFrom(1, 400),
      fc.boolean(),
      (some, delimiter, lineEnd, copies, isReversed) => {
        const messages = Array(copies)
          .fill(some)
          .flat()
          .map((text, index) => ({ time: at(2 * index), text: `x ${text}` }));
        const rows = (isReversed ? messages.toReversed() : messages).map(
          ({ time, text }) => `${time}${delimiter}"${text.replaceAll('"', '""')}"`,
        );
        const file = [`time${delimiter}message`, ...rows].join(lineEnd);
        const records = recordsOf({ paths: [write({ 'a.csv': file })] }, root);
        const lines = file.split('\n');
        expect(
          records.map(({ time, message, continuation }) => ({
            time,
            text: [message, continuation ?? []].flat().join('\n'),
          })),
        ).toEqual(messages);
        expect(records.filter(({ time, line }) => !lines[Number(line) - 1]?.startsWith(String(time)))).toEqual([]);
      },
    );
    await fc.assert(property, { seed: 5, numRuns: 15 });
  });
});

describe('a JSON document', () => {
  const events = routine(0, 8).map((message, index) => ({ timestamp: 1793865600000 + 2000 * index, message }));
  const whole = JSON.stringify({ events, nextToken: 'a b', searched: [] }, null, 2);

  test.each([
    ['as it is', whole],
    ['in a Markdown fence', `\`\`\`json\n${whole}\n\`\`\`\n`],
    ['with a trailing comma and NaN', whole.replace(/cache"/, '$&, "ratio": NaN,')],
    ['in pages', [events.slice(2), events.slice(0, 2)].map((page) => JSON.stringify({ events: page })).join('\n')],
  ])('has only its entries %s', (_, text) => {
    expect(recordsOfText(text).map(({ time }) => time)).toEqual([0, 2, 4, 6].map(at));
  });

  test('that is cut off is read up to there, and the answer says so', async () => {
    const text = whole.slice(0, whole.indexOf(at(4)));
    expect(recordsOfText(text)).toHaveLength(2);
    expect((await call({ logs: [{ text }] })).summary).toContain('its JSON is cut off or invalid');
  });
});

test('shuffled lines give the records of the ordered ones', async () => {
  const entries = routine(0, 400).map(
    (line, index) => `${line} ${index}${index % 7 === 0 ? '\n\tat a.B.c(B.java:1)' : ''}`,
  );
  const [shuffled = []] = await fc.sample(fc.shuffledSubarray(entries, { minLength: entries.length }), {
    seed: 3,
    numRuns: 1,
  });
  const read = (lines: readonly string[]) => recordsOfText(lines.join('\n')).map((record) => ({ ...record, line: 0 }));
  expect(read(shuffled)).toEqual(read(entries));
});

test('no answer, page or query returns a credential', async () => {
  const line = `${at(61)} ERROR main - cannot reach postgres://app:hunter2a@db/shop with Authorization: Bearer hunter2b password=hunter2c`;
  const text = [...routine(0, 60), line].join('\n');
  const wrapped = text
    .split('\n')
    .map((log) => JSON.stringify({ log, time: ISO, api_key: 'hunter2d' }))
    .join('\n');
  for (const input of [
    { logs: [{ text: line }] },
    { paths: [write({ 'a.log': text })] },
    { paths: [write({ 'a.json': wrapped })] },
  ]) {
    const queries = [{ match: 'reach' }, { templates: 'all' }].map((query) => call({ ...input, query }));
    const diagnosis = call({ ...input, response_format: 'detailed', include: ['page_html', 'events'] });
    for (const result of await Promise.all([diagnosis, ...queries])) {
      expect(JSON.stringify(result)).toContain('password=***');
      expect(JSON.stringify(result)).not.toContain('hunter2');
    }
    expect((await call({ ...input, query: { match: 'hunt[e]r' } })).lines).toEqual([]);
  }
});

test.each([
  (agent: string, at: number) =>
    `10.0.0.1 - - [05/Jan/2027:10:00:${10 + at} +0000] "GET / HTTP/1.1" 200 24 "-" "${agent}"`,
  (agent: string, at: number) =>
    JSON.stringify({ time: `2027-01-05T10:00:${10 + at}Z`, path: '/', status: 200, http_user_agent: agent }),
])('a user agent reports no event: %#', async (line) => {
  const text = Array.from({ length: 40 }, (_, at) =>
    line(at === 20 ? 'Out of memory: Killed process 12 (x)' : 'curl', at),
  ).join('\n');
  const { findings, events, digest = [] } = await call({ logs: [{ text }] });
  expect([findings, events, digest.filter(({ trend }) => trend === 'exited')]).toEqual([[], [], []]);
});
