/** Compares queries with a naive search of the generated lines, and tests their limits and the cache. */
import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { countTokens } from 'gpt-tokenizer/encoding/o200k_base';
import { afterAll, describe, expect, test } from 'vitest';
import { caseCount } from '../../../scripts/testdata/test-size.ts';
import { createPrng } from '../../../src/kernel/prng.ts';
import { zipOf } from '../../../src/runtime/archives/testdata/write-archives.ts';
import { createLogFolders } from '../testdata/log-folders.ts';

const { write, call, remove } = createLogFolders();
afterAll(remove);

interface Line {
  readonly at: string;
  readonly node: string;
  readonly ms: number;
  readonly level: number;
  readonly template: string;
  readonly text: string;
}

const START_MS = Date.UTC(2026, 2, 17);
const DAY_MS = 86_400_000;
const MESSAGES = [
  [0, 'INFO served cart <*> in <*> ms, with enough padding to fill several spans of the file quickly'],
  [0, 'INFO geöffnet: gate <*> for the next cart in the queue, with enough padding to fill several spans'],
  [1, 'WARN gate <*> is slow'],
  [2, 'ERROR no gate for cart <*>'],
] as const;
const iso = (ms: number): string => new Date(ms).toISOString();

/** Covers about two days. Timestamps sometimes step back, as between threads, and errors have a stack trace. */
function generate(file: string, seed: number, fromMs: number): readonly Line[] {
  const prng = createPrng(seed);
  const lines: Line[] = [];
  for (let ms = fromMs; lines.length < 3000; ms += (prng.nextInt(130) - 5) * 1000) {
    const [level, template] = MESSAGES[prng.nextInt(20) > 0 ? prng.nextInt(2) : 2 + prng.nextInt(2)] ?? MESSAGES[0];
    const add = (line: Pick<Line, 'level' | 'template' | 'text'>): number =>
      lines.push({ ...line, at: `${file}:${lines.length + 1}`, node: file.slice(0, 2), ms });
    add({ level, template, text: `${iso(ms)} ${template.replaceAll('<*>', () => String(prng.nextInt(3000)))}` });
    if (level === 2) add({ level: 0, template: 'at Gate.open(Gate.java)', text: '  at Gate.open(Gate.java)' });
  }
  return lines;
}

const FILES = {
  'n1.log.1.gz': generate('n1.log.1.gz', 1, START_MS),
  'n1.log': generate('n1.log', 2, START_MS + 2.2 * DAY_MS),
  'n2.log': generate('n2.log', 3, START_MS + DAY_MS),
  'n3.log': generate('n3.log', 4, START_MS),
};
const ALL = Object.values(FILES)
  .flat()
  .sort((a, b) => a.ms - b.ms);
const textOf = (name: keyof typeof FILES, end = '\n'): string => FILES[name].map(({ text }) => text).join(end);
const ENCODED = {
  'n1.log.1.gz': gzipSync(textOf('n1.log.1.gz')),
  'n1.log': textOf('n1.log'),
  'n2.log': textOf('n2.log', '\r\n'),
  'n3.log': Buffer.from(`\ufeff${textOf('n3.log')}`, 'utf16le'),
};
const FOLDER = write(ENCODED);
const ARCHIVE = write({ 'b.zip': zipOf(ENCODED) });

function randomQuery(seed: number) {
  const prng = createPrng(seed);
  const pick = <T>(...options: T[]): T => options[prng.nextInt(options.length)] as T;
  const query = {
    match: pick(undefined, undefined, 'CART 2\\d ', 'geöffnet.*?[^\\d]77 ', 'slow$', '^\\s+at', 'gate 1(?!\\d)'),
    exclude: pick(undefined, undefined, 'padding', '[13579] '),
    node: pick(undefined, undefined, 'n1', 'n3'),
    level: pick(undefined, undefined, 'warn', 'error'),
    limit: 1 + prng.nextInt(30),
  };
  const fromMs = START_MS + prng.nextInt(3 * 24) * 3_600_000;
  const [period, isInPeriod] = pick<[object, (ms: number) => boolean]>(
    [{}, () => true],
    [{ since: iso(fromMs), until: iso(fromMs + DAY_MS / 2) }, (ms) => ms >= fromMs && ms <= fromMs + DAY_MS / 2],
    [{ since: '23:00', until: '1:30' }, (ms) => iso(ms).slice(11) >= '23' || iso(ms).slice(11) <= '01:30:00.000Z'],
  );
  const matches = (pattern: string, text: string): boolean => new RegExp(pattern, 'i').test(text);
  const expected = ALL.filter(
    ({ text, node, level, ms }) =>
      matches(query.match ?? '', text) &&
      !matches(query.exclude ?? '(?!)', text) &&
      node === (query.node ?? node) &&
      level >= [undefined, 'warn', 'error'].indexOf(query.level) &&
      isInPeriod(ms),
  );
  const ask = (extra: object) =>
    call({ paths: [seed % 2 === 0 ? FOLDER : ARCHIVE], ...period, query: { ...query, ...extra } });
  return { prng, limit: query.limit, expected, ask };
}

describe.each(Array.from({ length: caseCount(75) }, (_, seed) => seed))('random query %i', (seed) => {
  const { prng, limit, expected, ask } = randomQuery(seed);

  test('returns a page of lines in time order', async () => {
    const offset = prng.nextInt(2) * prng.nextInt(40);
    const { lines = [], next_steps: steps } = await ask({ offset });
    const page = expected.slice(offset, offset + limit);
    expect(lines.map(({ at, excerpt }) => [at, excerpt])).toEqual(
      page.map(({ at, text }) => [at, text.replace(/^\S+Z /, '').trim()]),
    );
    for (const [index, { time = '' }] of lines.entries())
      expect(iso(page[index]?.ms ?? 0)).toContain(time.replace(' ', 'T'));
    expect(steps !== undefined).toBe(expected.length > offset + limit);
  });

  test('returns the lines around a location', async () => {
    const anchor = prng.nextInt(ALL.length);
    const earlier = new Set(ALL.slice(0, anchor));
    const middle = expected.filter((line) => earlier.has(line)).length;
    const from = Math.max(0, Math.min(middle - Math.floor(limit / 2), expected.length - limit));
    const { lines = [] } = await ask({ around: ALL[anchor]?.at });
    expect(lines.map(({ at }) => at)).toEqual(expected.slice(from, from + limit).map(({ at }) => at));
  });

  test('counts templates', async () => {
    const { templates = [] } = await ask({ templates: 'all', limit: 10 });
    expect(templates.map(({ template }) => template).sort()).toEqual(
      [...new Set(expected.map(({ template }) => template))].sort(),
    );
    for (const { template, count, nodes, at, first = '', last = first } of templates) {
      const own = expected.filter((line) => line.template === template);
      expect({ count, nodes, at }).toEqual({
        count: own.length,
        nodes: [...new Set(own.map(({ node }) => node))].sort(),
        at: own[0]?.at,
      });
      expect(iso(own.at(-1)?.ms ?? 0)).toContain(last.replace(' ', 'T'));
    }
  });
});

const at = (time: string, message: string): string => `2026-03-${time} ${message}\n`;
const ask = (text: string, args: object) => call({ paths: [write({ 'db.log': text })], ...args });

test('merges lines by corrected clocks, and reports the correction', async () => {
  const example = (node: string): string =>
    readFileSync(new URL(`../testdata/incidents/etcd-leader-crash/${node}.log`, import.meta.url), 'utf8');
  const files = { 'n1.log': example('n1'), 'n2.log': example('n2'), 'n3.log': example('n3') };
  const query = { match: 'term 3' };
  const skewed = await call({
    paths: [write({ ...files, 'n3.log': files['n3.log'].replaceAll('10:20:', '12:20:') })],
    query,
  });
  expect(skewed.lines).toEqual((await call({ paths: [write(files)], query })).lines);
  expect(skewed.summary).toContain('Clock corrections: n3 -7200 s');
});

test('a line logged before the year is known gets that year', async () => {
  const text = `Mar 18 07:00:00 early\n${at('18 07:00:05', 'late')}`;
  expect((await ask(text, { since: '2026-03-18', query: {} })).lines).toMatchObject([
    { excerpt: 'early' },
    { excerpt: 'late' },
  ]);
});

const DAYS = ['17 06:00:00', '17 23:59:00', '18 07:18:20', '18 12:00:00', '19 07:18:40', '19 12:00:00']
  .map((time, index) => at(time, `I | raft: aaaaaaaaaaaaaaa1 became leader at term ${index + 1}`))
  .join('');

test('a time without a date matches on every day', async () => {
  const { lines = [], summary } = await ask(DAYS, { query: { around: '07:18:10', limit: 2 } });
  expect([summary, ...lines.map((line) => line.at)]).toEqual([
    '2 lines around 07:18:10 on 2 days.',
    'db.log:3',
    'db.log:5',
  ]);
  const { events } = await ask(DAYS, { since: '07:18', until: '07:19' });
  expect(events.map(({ term }) => term)).toEqual([3, 5]);
});

test('new templates differ from the earlier period or a healthy run in more than numbers and names', async () => {
  const topics = (time: string, names: string): string =>
    names
      .split('')
      .map((name) => at(time, `INFO rolled the segment of topic ${name}s now`))
      .join('');
  const before = topics('18 07:00:00', 'abcdefghij') + at('18 07:00:01', 'INFO peers 1, 2 are up');
  const after =
    topics('18 08:00:00', 'xy') +
    at('18 08:00:01', 'INFO peers 1, 2, 3 are up') +
    at('18 08:00:02', 'INFO peers 3 are down');
  const expected = [{ template: 'INFO peers <*> are down', count: 1 }];
  expect((await ask(before + after, { since: '07:30', query: { templates: 'new' } })).templates).toMatchObject(
    expected,
  );
  expect((await ask(after, { query: { baseline: [write({ 'ok.log': before })] } })).templates).toMatchObject(expected);
  expect((await ask(before, { query: { templates: 'all' } })).templates?.[0]).toMatchObject({
    template: 'INFO rolled the segment of topic <*> now',
    count: 10,
  });
});

test('shows the match in a long JSON line, and accepts its own abbreviated locations', async () => {
  const line = (pad: string): string =>
    `${JSON.stringify({ level: 'warn', ts: '2026-03-18T07:00:00Z', msg: 'slow', pad, error: 'needle' })}\n`;
  const paths = [write({ 'db_n1_5c1e00aa/main/0.log': line('x'.repeat(900)), 'db_n2_5c1e00ab/main/0.log': line('') })];
  const { lines = [] } = await call({ paths, query: { match: 'needle' } });
  expect(lines[0]).toMatchObject({
    at: 'n1/…/0.log:1',
    excerpt: expect.stringMatching(/^warn slow pad=x+ … x+ error=needle$/),
  });
  expect((await call({ paths, query: { around: lines[1]?.at, limit: 1 } })).lines).toEqual([lines[1]]);
});

test.each([
  { query: { match: 'absent' } },
  { since: '2030-01-01', query: {} },
  { since: '2030-01-01', query: { templates: 'new' } },
])('an empty result costs under 60 tokens: %j', async (args) => {
  expect(countTokens(JSON.stringify(await call({ paths: [FOLDER], ...args })))).toBeLessThan(60);
});

test.each(['match', 'exclude'])(
  'a backtracking pattern in %s is interrupted, and the result is incomplete',
  async (field) => {
    const result = await ask(at('18 07:00:00', `${'a'.repeat(80)}!`), {
      query: { [field]: '(a+)+$' },
      time_limit_ms: 200,
    });
    expect(result).toMatchObject({ complete: false, summary: expect.stringMatching(/^No match so far.*too slow/) });
  },
);

test('a search that skipped a damaged file is incomplete', async () => {
  const paths = [write({ 'n1.log': DAYS, 'n2.log.gz': gzipSync(DAYS).subarray(0, 40) })];
  expect(await call({ paths, query: { match: 'absent' } })).toMatchObject({
    complete: false,
    summary: expect.stringContaining('n2.log.gz was not read'),
  });
});

test.each([
  [{ match: 'a(b' }, /invalid regular expression.*a\\\\\(b/s],
  [{ around: 'db.log:7' }, /a line from 1 to 6/],
  [{ around: 'other.log:1' }, /no log has this name/],
  [{ around: '25:61' }, /neither a location nor a time/],
  [{ node: 'n9' }, /one of db/],
  [{ templates: 'new' }, /need a baseline/],
])('rejects %j', async (query, message) => {
  await expect(ask(DAYS, { query })).rejects.toThrow(message);
});

test('the query that a diagnosis suggests returns the cited line', async () => {
  const paths = [write({ 'db.log': at('18 07:00:00', '[ERROR] split_brain: Detected two leaders in term 42') })];
  const { next_steps: steps } = await call({ paths, response_format: 'brief' });
  const suggested = { query: JSON.parse(/query=(\{.*?\})/.exec(steps[0] ?? '')?.[1] ?? '') };
  expect((await call({ paths, ...suggested })).lines).toMatchObject([{ at: 'db.log:1' }]);
});
