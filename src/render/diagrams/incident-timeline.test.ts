import { expect, test } from 'vitest';
import type { DrawnIncident } from './drawn-incident.ts';
import { renderIncidentPage } from './incident-page.ts';
import { incidentLanes, renderIncidentTimeline } from './incident-timeline.ts';
import { viewsOf } from './lanes/in-view.ts';
import { LANES_SCRIPT } from './page/page-script.generated.ts';

const HOSTILE = '</title><script>alert(1)</script>" onload="x\u0000';

/** Ten seconds on 1000 px and 40 more: what lies at half the time lies in the middle. */
const incident: DrawnIncident = {
  sentence: `${HOSTILE} died`,
  isFailure: true,
  fromMs: 0,
  untilMs: 10_000,
  wholeFromMs: 0,
  wholeUntilMs: 10_000,
  nodes: [
    { name: HOSTILE, log: { fromMs: 0, untilMs: 10_000 }, clock: { offsetMs: 2000, uncertaintyMs: 500 } },
    { name: 'n2' },
  ],
  reigns: [{ node: 0, fromMs: 0, untilMs: 5000, label: 'term 1', group: '' }],
  troubles: [{ node: 0, kind: 'crash', fromMs: 5000, untilMs: Number.POSITIVE_INFINITY, text: HOSTILE }],
  events: [{ node: 1, atMs: 5000, text: HOSTILE, isDecisive: true }],
  eventsLeftOut: 0,
  evidence: [
    { node: 1, atMs: 5000, place: 'n2.log:7', text: HOSTILE },
    { node: 1, atMs: 5000, place: 'n2.log:8', text: 'x'.repeat(100_000) },
  ],
};

test('time is to scale: a reign ends where the crash begins, which lasts to the edge', () => {
  const { spans, lengthPx } = incidentLanes(incident, 'Incident');
  const reign = spans.find(({ look }) => look.means === 'leads');
  const crash = spans.find(({ look }) => look.means === 'down');
  expect([reign?.toPx, crash?.fromPx, crash?.toPx]).toEqual([lengthPx / 2, lengthPx / 2, lengthPx]);
});

test('lines of one moment do not cover each other', () => {
  const picture = incidentLanes(incident, 'Incident');
  const { lanes, lengthPx } = picture;
  const { marks } = viewsOf(picture)(
    { stretch: { fromPx: 0, toPx: lengthPx }, widthPx: lengthPx },
    lengthPx,
    () => true,
  );
  const [first, second] = marks.filter(({ look }) => look.tone === 'number');
  expect((second?.xPx ?? 0) - (first?.xPx ?? 0)).toBeGreaterThanOrEqual(16);
  expect([first?.ofPx, second?.ofPx]).toEqual([first?.xPx, first?.xPx]);
  expect(lanes[0]?.note).toBe('clock 2.0 s ahead ± 500 ms');
});

test('texts of logs are escaped and bounded, in the picture and on the page', () => {
  const { svg } = renderIncidentTimeline(incident, HOSTILE);
  const page = renderIncidentPage({
    title: HOSTILE,
    incident,
    story: [HOSTILE],
    recovery: [HOSTILE],
    resolution: [HOSTILE],
    others: [HOSTILE],
  });
  for (const text of [svg, page]) {
    expect(text).not.toMatch(/<script>alert|" onload="x/);
    expect(text.length).toBeLessThan(40_000 + (text === page ? LANES_SCRIPT.text.length : 0));
  }
});
