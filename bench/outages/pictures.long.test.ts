/** The page and the SVG of recorded logs show the nodes, leaders and outages of the result, in the selected period. */
import { readFileSync } from 'node:fs';
import { afterAll, expect, test } from 'vitest';
import { caseCount } from '../../scripts/testdata/test-size.ts';
import { formatSeconds } from '../../src/kernel/outage.ts';
import { createPrng } from '../../src/kernel/prng.ts';
import {
  exceededLimits,
  type Picture,
  readPage,
  readSvg,
  textOf,
} from '../../src/render/diagrams/testdata/read-picture.ts';
import { pageMarkup } from '../../src/render/diagrams/testdata/xml-checker.ts';
import { createLogFolders } from '../../tools/interpret-logs/testdata/log-folders.ts';
import { loadLogs, loadRecordings, RECORDING_SETS } from './recordings.ts';

const { write, call, remove } = createLogFolders();
afterAll(remove);

async function draw(input: object) {
  const result = await call({ ...input, include: ['page_html', 'timeline_svg'], response_format: 'detailed' });
  const { page_html: html = '', timeline_svg: svg = '' } = result;
  return { ...result, html, svg, page: readPage(html), exported: readSvg(svg) };
}

/** The time of day at a position in seconds, by the labels of the axis. */
function secondsAt({ ticks }: Picture, xPx: number): number {
  const [first, second] = ticks.map((tick) => ({ xPx: tick.xPx, seconds: secondsOf(tick.text) }));
  if (first === undefined || second === undefined) return Number.NaN;
  return first.seconds + ((xPx - first.xPx) * (second.seconds - first.seconds)) / (second.xPx - first.xPx);
}

function secondsOf(time: string): number {
  const [hours = 0, minutes = 0, seconds = 0] = (/\d\d:\d\d(:[\d.]+)?/.exec(time)?.[0] ?? '').split(':').map(Number);
  return 3600 * hours + 60 * minutes + seconds;
}

const etcdExample = (): string[] => [
  write(
    Object.fromEntries(
      ['n1.log', 'n2.log', 'n3.log'].map((name) => [
        name,
        readFileSync(new URL(`../../examples/etcd/${name}`, import.meta.url), 'utf8'),
      ]),
    ),
  ),
];

test('Patroni until 10:49: the picture ends there, and says who stepped down, who took over, and for how long', async () => {
  const { page, exported, svg } = await draw({ paths: [write(loadLogs('set1', 'patroni-async'))], until: '10:49:00' });
  expect(secondsAt(page, page.lengthPx)).toBeCloseTo(secondsOf('10:49:00'), 1);
  expect(exported.outages.map(({ label }) => label)).toEqual([
    'Writes stop for 23 s: pg1 is partitioned, pg0 takes over, writes may be lost',
  ]);
  expect(textOf(svg)).toContain('stepped down');
  expect(svg).not.toContain('<title>pg1 was partitioned');
  expect(page.leaders.at(-1)).toMatchObject({ node: 'pg0', toPx: expect.closeTo(page.lengthPx) });
});

test('the evidence is numbered in the order of time, in the picture and on the page', async () => {
  const { html, svg, findings } = await draw({ paths: [write(loadLogs('set1', 'patroni-async'))], until: '10:49:00' });
  const order = (text: string): string[] => [...new Set(text.match(/demoting self|promoted self|pg_rewind/g))];
  const inTime = ['demoting self', 'promoted self', 'pg_rewind'];
  expect(order(JSON.stringify(findings[0]?.evidence))).not.toEqual(inTime);
  expect(order(textOf(svg, 'ln-foot'))).toEqual(inTime);
  expect(order(/Evidence<\/h2>(.*?)<\/ol>/s.exec(html)?.[1] ?? '')).toEqual(inTime);
});

test('the etcd example has its outage on one axis, and the remedy of its summary', async () => {
  const { exported, html, svg, summary } = await draw({ paths: etcdExample() });
  expect(exported.outages.map(({ label }) => label)).toEqual(['Writes stop for 14 s']);
  expect(textOf(svg)).toContain(summary);
  expect(html).toMatch(/Compact the history and defragment.*Do now<\/h2>\n<ol>\n<li>Back up.*Totals<\/h2>/s);
  expect(pageMarkup(html).match(/<figure/g)).toHaveLength(1);
});

test('a period that ends before the outage of the etcd example does not draw the time of that outage', async () => {
  const { page, exported } = await draw({ paths: etcdExample(), until: '15:20:05' });
  expect(secondsAt(page, page.lengthPx)).toBeCloseTo(secondsOf('15:20:05'), 1);
  expect(secondsOf(exported.ticks.at(-1)?.text ?? '')).toBeLessThanOrEqual(secondsOf('15:20:05'));
});

test('of a daily period, the picture shows one day', async () => {
  const text = ['02', '03', '04']
    .flatMap((day) => ['09:00', '10:05', '11:00'].map((time) => `2027-01-${day} ${time}:00 INFO request served`))
    .join('\n');
  const { svg } = await draw({ logs: [{ text }], since: '10:00', until: '10:30' });
  expect(textOf(svg)).toMatch(/covers (2027-01-0\d) 10:00:00 to \1 10:30:00 UTC/);
});

test('logs without timestamps get no date and no time, and logs without a year get no year', async () => {
  const lines = [
    '[INFO] raft_election: Node 3 became leader for term 42',
    '[WARN] replication_lag: Follower 2 is 1500ms behind',
    '[ERROR] split_brain: Detected two leaders in term 42',
  ];
  const undated = await draw({ logs: [{ text: lines.join('\n') }] });
  for (const markup of [undated.svg, pageMarkup(undated.html)]) expect(markup).not.toMatch(/1970|00:00|UTC/);
  expect(undated.exported.ticks.map(({ text }) => text)).toEqual(['line 1', 'line 2', 'line 3']);
  const yearless = await draw({ logs: [{ text: lines.map((line, at) => `Apr  5 11:07:1${at} ${line}`).join('\n') }] });
  expect(textOf(yearless.svg)).toContain('covers 04-05 11:07:10 to 04-05 11:07:12 UTC');
});

const RECORDINGS = RECORDING_SETS.flatMap((set) =>
  loadRecordings(set)
    .filter(({ product }) => product !== 'mongodb')
    .map((recording) => ({ set, ...recording })),
);

test('for random periods of recorded logs, the pictures have the nodes, leaders and outages of the result', async () => {
  const rng = createPrng(11);
  const seen = { none: 0, one: 0, several: 0 };
  for (let index = 0; index < caseCount(120); index++) {
    const {
      set,
      id,
      started_at: startedAt,
      faults,
    } = RECORDINGS[rng.nextInt(RECORDINGS.length)] as (typeof RECORDINGS)[0];
    const fromMs = Date.parse(startedAt) + 1000 * rng.nextInt(1 + Math.floor(faults.at(-1)?.start_s ?? 0));
    const [since = '', until = ''] = [fromMs, fromMs + 1000 * (5 + rng.nextInt(120))].map((ms) =>
      new Date(ms).toISOString(),
    );
    const context = `${set}/${id} from ${since} to ${until}`;
    const result = await draw({ paths: [write(loadLogs(set, id))], since, until });
    const { page, exported, outages = [], leaders, coverage, svg, summary } = result;
    expect(exceededLimits(svg), context).toEqual([]);
    expect(textOf(svg, 'ln-title').slice(0, 20), context).toBe(summary.slice(0, 20));
    expect(secondsAt(page, 0), context).toBeGreaterThan(secondsOf(since) - 0.01);
    expect(secondsAt(page, page.lengthPx), context).toBeLessThan(secondsOf(until) + 0.01);
    const nodes = new Set([...coverage.sources.map(({ node }) => node), ...leaders.map(({ leader }) => leader)]);
    for (const { lanes } of [page, exported]) expect(lanes, context).toEqual(expect.arrayContaining([...nodes]));
    // The bar of a leader that was lost ends at its crash, which may be before the period.
    const drawn = page.leaders.map(({ node }) => node);
    const listed = leaders.map(({ leader }) => leader);
    const lasting = leaders.filter(({ ended }) => ended !== 'lost').map(({ leader }) => leader);
    expect(listed, context).toEqual(expect.arrayContaining([...drawn, ...exported.leaders.map(({ node }) => node)]));
    expect(drawn, context).toEqual(expect.arrayContaining(lasting));
    expect(page.outages, context).toHaveLength(outages.length);
    for (const [
      rank,
      { started_at: start = '', length_s: length, leader_before: before, leader_after: after },
    ] of outages.entries()) {
      const { fromPx, label } = page.outages[rank] as Picture['outages'][0];
      expect(secondsAt(page, fromPx), context).toBeCloseTo(Math.max(secondsOf(start), secondsAt(page, 0)), 1);
      if (length !== undefined) expect(label, context).toContain(`for ${formatSeconds(length)}`);
      if (after !== undefined && after !== before) expect(label, context).toContain(`${after} takes over`);
    }
    expect(exported.outages[0]?.label, context).toBe(page.outages[0]?.label);
    seen[outages.length === 0 ? 'none' : outages.length === 1 ? 'one' : 'several'] += 1;
  }
  for (const [name, count] of Object.entries(seen)) expect(count, name).toBeGreaterThan(0);
});
