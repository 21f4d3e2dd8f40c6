import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { VOTE_AMNESIA } from '../../engines/simulator/testdata/vote-amnesia-trace.ts';
import type { Trace } from '../../engines/simulator/trace.ts';
import type { DrawnEvent, DrawnTrace } from './drawn-trace.ts';
import { renderSpaceTime, SPACE_TIME_EVENTS_MAX, spaceTimeLanes, tickStep } from './space-time.ts';
import { randomTrace } from './testdata/random-trace.ts';
import { markupFaults } from './testdata/xml-checker.ts';
import { px } from './xml.ts';

const RUN: DrawnTrace = VOTE_AMNESIA satisfies Trace;

describe('the checker of markup', () => {
  test.each([
    ['<a b="c"><d/></a>', []],
    ['<a><b></a></b>', ['</a> closes <b>']],
    ['<a b=c/>', ['not markup at 0: <a b=c/>']],
    ['<a>x & y</a>', ['a bare & at 5']],
    ['<a/><b/>', ['2 roots']],
    ['<a>', ['<a> is never closed']],
    ['<a b="1" b="2"/>', ['b twice in <a>']],
  ])('%s', (markup, faults) => {
    expect(markupFaults(markup)).toEqual(faults);
  });
});

test('roles follow one another on the lane of their node, each with its term', () => {
  const { spans, lanes } = spaceTimeLanes(RUN);
  const roles = spans.filter(({ lane, look }) => lane === 0 && look.tone !== 'fault');
  expect(lanes.map(({ name }) => name)).toEqual(['n1', 'n2', 'n3']);
  expect(roles.map(({ labels }) => labels?.[0])).toEqual(['follower 0', 'candidate 1', 'leader 1']);
  expect(roles.map(({ look }) => look.tone)).toEqual(['band', 'band', 'leader']);
  expect(roles.slice(1).map(({ fromPx }) => fromPx)).toEqual(roles.slice(0, -1).map(({ toPx }) => toPx));
});

test('messages run from lane to lane, lost ones end on the way, and the broken step is marked', () => {
  const { arrows, marks, moments } = spaceTimeLanes(RUN);
  const vote = arrows.find(({ hover }) => hover?.().includes('n2 → n1: Vote term 1'));
  expect(vote).toMatchObject({ from: { lane: 1 }, to: { lane: 0 }, end: 'arrived' });
  expect(arrows.filter(({ end }) => end === 'lost')).toHaveLength(6);
  expect(marks.filter(({ look }) => look.tone === 'ring')).toMatchObject([{ lane: 2 }]);
  expect(moments.map(({ hover }) => hover?.())).toEqual([
    '208 ms: election safety is violated: n1 and n3 both lead term 1',
  ]);
});

test('a node is shown as down for as long as it really was', () => {
  const down = spaceTimeLanes(RUN).spans.filter(({ look }) => look.means === 'down');
  expect(down.map(({ lane, hover }) => [lane, hover?.()])).toEqual([[1, 'n2 is down, from 122 ms to 170 ms']]);
});

test('a fault of the whole network lies over every lane and is named once', () => {
  const link: DrawnEvent = { kind: 'fault', atUs: 10, untilUs: 90, fault: 'link', nodes: [], text: 'a fifth is lost' };
  const { spans } = spaceTimeLanes({ names: ['a', 'b', 'c'], events: [link], endUs: 100, omitted: 0 });
  expect(spans.map(({ lane, labels }) => [lane, labels])).toEqual([
    [0, ['bad links']],
    [1, []],
    [2, []],
  ]);
});

test('a window shows its part alone, with what reaches into it', () => {
  const { head, arrows, spans } = spaceTimeLanes(RUN, { window: { fromUs: 180_000, toUs: 215_000 } });
  expect(head.map(({ text }) => text)).toContainEqual(expect.stringContaining('180 to 215 ms of 262 ms'));
  expect(arrows.map(({ hover }) => hover?.()).join()).toContain('178 ms: n1 → n2: AppendEntries term 1, empty');
  expect(spans.map(({ look }) => look.means)).not.toContain('cut off');
  expect(spans.flatMap(({ labels = [] }) => labels)).toContain('leader 1');
});

test.each([[{ fromUs: 5, toUs: 5 }], [{ fromUs: 0, toUs: Number.NaN }]])(
  'a window without length is refused: %o',
  (window) => {
    expect(() => renderSpaceTime(RUN, { window })).toThrow('the window must begin before it ends');
  },
);

test('long runs are narrowed to what led to the violation, and say so', () => {
  const heartbeats = Array.from(
    { length: 30_000 },
    (_, index): DrawnEvent => ({
      kind: 'message',
      atUs: index * 100,
      id: index,
      from: 0,
      to: 1 + (index % 2),
      text: 'Heartbeat',
      deliveredUs: index * 100 + 700,
    }),
  );
  const violation: DrawnEvent = { kind: 'violation', atUs: 2_500_050, property: 'validity', text: 'no' };
  const events = [...heartbeats.slice(0, 25_001), violation, ...heartbeats.slice(25_001)];
  const trace = { names: ['a', 'b', 'c'], events, endUs: 3_000_000, omitted: 12 };
  const { head, arrows } = spaceTimeLanes(trace);
  expect(head[1]?.text).toBe(
    '1,700.1 to 2,699.9 ms of 3,000 ms, 10,000 events, 20,001 more events are not drawn, 12 events were not recorded',
  );
  expect(arrows).toHaveLength(SPACE_TIME_EVENTS_MAX - 1);
  expect(renderSpaceTime(trace).length).toBeLessThan(3_000_000);
});

test('ticks stand at 1, 2 or 5 times a power of ten', () => {
  expect([0.7, 9.5, 100, 100.1, 1234.5, 50_000].map(tickStep)).toEqual([1, 10, 100, 200, 2000, 50_000]);
});

test('coordinates have at most one decimal and no negative zero', () => {
  expect([-0.04, 1 / 3, 12].map(px)).toEqual(['0', '0.3', '12']);
});

describe('whatever the trace', () => {
  test('the diagram is well-formed markup, the same twice, without a number that is none', () => {
    fc.assert(
      fc.property(randomTrace(), (trace) => {
        const svg = renderSpaceTime(trace, { title: trace.names.join('<') });
        expect(markupFaults(svg)).toEqual([]);
        expect(svg.replaceAll(/>[^<]*</g, '><')).not.toMatch(/NaN|Infinity|undefined/);
        expect(renderSpaceTime(trace, { title: trace.names.join('<') })).toBe(svg);
      }),
      { seed: 42, numRuns: 80 },
    );
  });

  test('coordinates of everything unclipped lie inside the picture', () => {
    fc.assert(
      fc.property(randomTrace(), (trace) => {
        const svg = renderSpaceTime(trace);
        const [, width, height] = /viewBox="0 0 (\S+) (\S+)"/.exec(svg)!.map(Number);
        for (const [, x, y] of svg.matchAll(/<text x="([^"]+)" y="([^"]+)"/g)) {
          expect(Number(x)).toBeGreaterThanOrEqual(0);
          expect(Number(x)).toBeLessThanOrEqual(width!);
          expect(Number(y)).toBeLessThanOrEqual(height!);
        }
      }),
      { seed: 43, numRuns: 50 },
    );
  });
});
