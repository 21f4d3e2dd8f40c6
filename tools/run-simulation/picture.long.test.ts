/** The outages, the timeline, the page and the SVG of a simulation show one run. */
import { expect, test } from 'vitest';
import { caseCount } from '../../scripts/testdata/test-size.ts';
import { formatSeconds, type Outage } from '../../src/kernel/outage.ts';
import { createPrng, type Prng } from '../../src/kernel/prng.ts';
import {
  exceededLimits,
  type Picture,
  readPage,
  readSvg,
  textOf,
} from '../../src/render/diagrams/testdata/read-picture.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SimulationReport } from './schema.ts';

const { resultOf } = toolCaller<SimulationReport>('run_simulation', { form: 'whole' });

async function draw(input: object) {
  const result = await resultOf({ ...input, include: ['page_html', 'space_time_svg'], response_format: 'detailed' });
  const { page_html: html = '', space_time_svg: svg = '' } = result;
  return { ...result, html, svg, pictures: [readPage(html), readSvg(svg)] };
}

/** The nodes that are drawn as leaders at a position. */
function leadersAt({ leaders }: Picture, xPx: number): string[] {
  return leaders.filter(({ fromPx, toPx }) => fromPx - 0.2 <= xPx && xPx <= toPx + 0.2).map(({ node }) => node);
}

/** The time at a position, by the labels of the axis. */
function secondsAt({ ticks }: Picture, xPx: number): number {
  const [first, second] = ticks.slice(ticks.length > 3 ? 1 : 0).map((tick) => ({
    xPx: tick.xPx,
    seconds: Number.parseFloat(tick.text.replaceAll(',', '')) / (tick.text.endsWith('ms') ? 1000 : 1),
  }));
  if (first === undefined || second === undefined) return Number.NaN;
  return first.seconds + ((xPx - first.xPx) * (second.seconds - first.seconds)) / (second.xPx - first.xPx);
}

function expectBand(picture: Picture, outage: Outage, isWorst: boolean): void {
  const { start_s: start, length_s: length, leader_before: before, leader_after: after } = outage;
  const band = picture.outages.find(({ fromPx }) => Math.abs(secondsAt(picture, fromPx) - start) < 0.02);
  if (band === undefined) throw new Error(`no band begins at ${start} s`);
  if (before !== undefined && outage.trigger !== 'rejoin') expect(leadersAt(picture, band.fromPx)).toContain(before);
  if (after !== undefined) expect(leadersAt(picture, band.toPx)).toContain(after);
  if (!isWorst || length === undefined) return;
  expect(band.label).toContain(`for ${formatSeconds(length)}`);
  expect(Math.abs(secondsAt(picture, band.toPx) - start - length)).toBeLessThan(0.03);
}

test('a lost leader: the outage, the timeline and both pictures name the same nodes, and the command repeats them', async () => {
  const result = await draw({ protocol: 'raft', scenario: 'leader-lost', runs: 3 });
  const { outages, timeline, html, svg, pictures, summary } = result;
  expect(outages).toMatchObject([{ start_s: 2, length_s: 0.17, leader_before: 'n1', leader_after: 'n2' }]);
  expect(timeline).toContain('2,000 ms: n1 down from 2000 ms on');
  expect(timeline.filter((entry) => entry.includes('becomes leader')).at(-1)).toContain('n2 becomes leader');
  for (const picture of pictures) {
    expect(picture.outages).toMatchObject([{ label: 'Writes stop for 0.17 s: n1 crashes, n2 takes over' }]);
    expect(picture.leaders.map(({ node }) => node)).toEqual(['n1', 'n2']);
  }
  expect(textOf(svg, 'ln-title')).toMatch(/^When the leader is killed/);
  expect(textOf(svg)).toContain(summary);
  expect(exceededLimits(svg)).toEqual([]);
  expect(html).not.toContain('ch-root');
  // A narrow window opens on the focus too, so the outage must fill a good part of it.
  const { focus, outages: bands } = readPage(html);
  expect(
    ((bands[0]?.toPx ?? 0) - (bands[0]?.fromPx ?? 0)) / ((focus?.toPx ?? 0) - (focus?.fromPx ?? 0)),
  ).toBeGreaterThan(0.3);
  const replayed = await draw({ replay: /--replay ([\w.-]+)/.exec(html)?.[1] });
  expect([replayed.timeline, replayed.outages]).toEqual([timeline, outages]);
});

test.each([
  { system: 'redis-sentinel', nodes: 3, settings: { 'down-after-milliseconds': 3000 } },
  { protocol: 'primary-backup', settings: { mode: 'asynchronous' } },
])('a violation shows its own run, with the failover of that run as its band: %o', async (call) => {
  const { verdict, timeline, pictures } = await draw({ ...call, runs: 3, scenario: 'leader-lost' });
  expect(verdict).toBe('violated');
  expect(timeline.join('\n')).toContain('is violated');
  const [before, after] = timeline.flatMap((entry) => /(n\d) (?:becomes|starts as) primary/.exec(entry)?.[1] ?? []);
  const [crashMs = 0, promotionMs = 0] = [`${before} down`, `${after} becomes primary`].map((words) =>
    Number.parseFloat(timeline.find((entry) => entry.includes(words))?.replaceAll(',', '') ?? ''),
  );
  const label = `Failover takes ${formatSeconds((promotionMs - crashMs) / 1000)}: ${after} takes over from ${before}`;
  for (const picture of pictures) expect(picture.outages).toMatchObject([{ label }]);
});

test('a late outage of a long run is drawn with its messages, and the timeline has no false gap', async () => {
  const faults = [{ kind: 'crash', at_ms: 100_000, nodes: ['leader'] }];
  const {
    outages = [],
    pictures,
    svg,
    timeline,
  } = await draw({ protocol: 'raft', runs: 1, duration_ms: 160_000, faults });
  expect(svg).toMatch(/events were not recorded.*ln-lost/s);
  expect(exceededLimits(svg)).toEqual([]);
  for (const picture of pictures) expectBand(picture, outages[0] as Outage, true);
  expect(
    timeline.filter((entry) => /no request succeeds for \d+,\d/.test(entry) && !entry.includes('the end')),
  ).toEqual([]);
});

test('the band of an uncalibrated product has no length, like its outage', async () => {
  const { outages, pictures } = await draw({ system: 'consul', nodes: 3, runs: 1, scenario: 'leader-lost' });
  expect(outages?.map(({ length_s: length }) => length)).toEqual([undefined]);
  for (const picture of pictures) expect(picture.outages[0]?.label).toMatch(/^Writes stop: n\d crashes/);
});

function randomCall(rng: Prng): object {
  const pick = <Item>(items: readonly Item[]): Item => items[rng.nextInt(items.length)] as Item;
  const faults = [500, 4000].slice(0, 1 + rng.nextInt(2)).map((earliestMs) => {
    const atMs = earliestMs + rng.nextInt(1000);
    const fault = { kind: pick(['crash', 'pause', 'partition']), nodes: [pick(['leader', 'follower'])] };
    return { ...fault, at_ms: atMs, until_ms: atMs + 100 + rng.nextInt(1500) };
  });
  const cluster = { protocol: pick(['raft', 'zab', 'multi-paxos', 'viewstamped-replication']), nodes: pick([3, 5]) };
  return { ...cluster, faults, runs: 1 + rng.nextInt(3), duration_ms: 7000, seed: rng.nextInt(1000) };
}

test('under random faults, the pictures have the nodes, leaders and outages of the result', async () => {
  const rng = createPrng(7);
  const seen = { none: 0, one: 0, several: 0, takeover: 0 };
  for (let index = 0; index < caseCount(30); index++) {
    const call = randomCall(rng);
    const { nodes, outages = [], timeline, pictures, svg, summary, verdict } = await draw(call);
    const [page] = pictures as [Picture];
    const [worst, ...others] = outages as Outage[];
    expect(verdict, JSON.stringify(call)).not.toBe('violated');
    expect(textOf(svg)).toContain(summary);
    expect(exceededLimits(svg)).toEqual([]);
    const elected = timeline.flatMap(
      (entry) => /(\w+) (?:becomes|starts as) (?:leader|primary)/.exec(entry)?.[1] ?? [],
    );
    expect(new Set(page.leaders.map(({ node }) => node)), JSON.stringify(call)).toEqual(new Set(elected));
    for (const picture of pictures) {
      expect(picture.lanes).toEqual(nodes);
      if (worst === undefined) expect(picture.outages).toEqual([]);
      else expectBand(picture, worst, true);
    }
    // The displayed run may lack an outage that only some runs have.
    for (const outage of others.filter((each) => 'share_of_runs' in each && each.share_of_runs === 1))
      expectBand(page, outage, false);
    seen[outages.length === 0 ? 'none' : outages.length === 1 ? 'one' : 'several'] += 1;
    seen.takeover += Number(worst?.leader_after !== worst?.leader_before);
  }
  for (const [name, count] of Object.entries(seen)) expect(count, name).toBeGreaterThan(0);
});
