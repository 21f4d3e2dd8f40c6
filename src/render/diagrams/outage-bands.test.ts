import { expect, test } from 'vitest';
import { drawOutageLabels, outagesInView } from './lanes/outage-shapes.ts';
import { type DiagramOutage, outageBands, rangeOfOutages } from './outage-bands.ts';
import { textOf } from './testdata/read-picture.ts';

const FAILOVER = { length_s: 23, trigger: 'crash', node: 'n1', leader_before: 'n1', leader_after: 'n2' } as const;
const bandsOf = (...outages: readonly Partial<DiagramOutage>[]) =>
  outageBands(
    outages.map((outage) => ({ fromMs: 100, untilMs: 200, ...outage })),
    (ms) => ms,
  );

test.each<[Partial<DiagramOutage>, string]>([
  [FAILOVER, 'Writes stop for 23 s: n1 crashes, n2 takes over'],
  [{ ...FAILOVER, trigger: 'rejoin', node: 'n3' }, 'Writes stop for 23 s: n3 rejoins, n2 takes over from n1'],
  [{ ...FAILOVER, trigger: 'pause', leader_after: 'n1' }, 'Writes stop for 23 s: n1 pauses'],
  [{ min_length_s: 2, ongoing: true }, 'Writes stop for at least 2 s until the end'],
  [
    { max_length_s: 4, trigger: 'restart_all', lost_writes: 3 },
    'Writes stop for at most 4 s: all nodes restart, 3 writes lost',
  ],
  [{ kind: 'requests', lost_writes: 0 }, 'Requests fail'],
])('labels %o', (outage, label) => {
  expect(bandsOf(outage)[0]?.labels[0]).toBe(label);
});

test('a narrow view has a shorter label, and a long label leaves room for its neighbor', () => {
  const labelsAt = (widthPx: number, ...outages: readonly Partial<DiagramOutage>[]): string =>
    textOf(drawOutageLabels(bandsOf(...outages), { leftPx: 80, tops: [30, 90] }, widthPx));
  expect(labelsAt(380, FAILOVER)).toBe('Writes stop for 23 s: n1 → n2');
  expect(labelsAt(380, FAILOVER, { fromMs: 220, untilMs: 230, length_s: 2 })).toBe('23 s 2 s');
});

test('a band is clamped to the view, and a very short one stays visible', () => {
  const bands = bandsOf({ fromMs: -50 }, { fromMs: 120, untilMs: 120 }, { fromMs: 400, untilMs: 500 });
  expect(outagesInView(bands, (px) => px, 150)).toMatchObject([
    { fromPx: 0, toPx: 150 },
    { fromPx: 120, toPx: 123 },
  ]);
});

test('the range has the outages near the worst, and not one that would shrink it to a line', () => {
  const outages = [0, 30, 5000].map((fromMs) => ({ fromMs, untilMs: fromMs + 10 }));
  expect(rangeOfOutages(outages)).toEqual({ fromMs: 0, untilMs: 40 });
  expect(rangeOfOutages([])).toBeUndefined();
});
