import { expect, test } from 'vitest';
import type { DiagramIncident } from './incident-data.ts';
import { renderIncidentPage } from './incident-page.ts';
import { incidentLanes, renderIncidentTimeline } from './incident-timeline.ts';
import { viewsOf } from './lanes/in-view.ts';
import { LANES_SCRIPT } from './page/page-script.generated.ts';

const HOSTILE = '</title><script>alert(1)</script>" onload="x\u0000';

/** Ten seconds map to 1040 px, so the 5 s mark is in the middle. */
const incident: DiagramIncident = {
  clock: 'date',
  fromMs: 0,
  untilMs: 10_000,
  focus: { fromMs: 0, untilMs: 10_000 },
  outages: [{ fromMs: 5000, untilMs: 7500, trigger: 'crash', node: HOSTILE }],
  services: [
    {
      name: HOSTILE,
      bins: [{ requests: 2, failed: 1 }],
      series: [{ caption: HOSTILE, values: [1], changed: [0, 1] }],
      marks: [{ kind: 'stop', atMs: 1, text: HOSTILE }],
    },
  ],
  strips: [
    {
      fromMs: 1,
      untilMs: 2,
      service: HOSTILE,
      label: 'new',
      isAlarming: true,
      count: 1,
      counts: [1],
      place: HOSTILE,
      text: HOSTILE,
    },
  ],
  nodes: [
    { name: HOSTILE, log: { fromMs: 0, untilMs: 10_000 }, clock: { offsetMs: 2000, uncertaintyMs: 500 } },
    { name: 'n2' },
  ],
  leadershipPeriods: [{ node: 0, fromMs: 0, untilMs: 5000, role: 'leader', label: 'term 1', group: '' }],
  faults: [{ node: 0, kind: 'crash', fromMs: 5000, untilMs: Number.POSITIVE_INFINITY, text: HOSTILE }],
  events: [{ node: 1, atMs: 5000, text: HOSTILE, isDecisive: true }],
  omittedEvents: 0,
  evidence: [
    { node: 1, atMs: 5000, place: 'n2.log:7', text: HOSTILE },
    { node: 1, atMs: 5000, place: 'n2.log:8', text: 'x'.repeat(100_000) },
  ],
};

test('time is to scale: leadership ends where the crash begins, and the crash extends to the edge', () => {
  const { spans, lengthPx } = incidentLanes(incident);
  const leadership = spans.find(({ style }) => style.legend === 'leader');
  const crash = spans.find(({ style }) => style.legend === 'down');
  expect([leadership?.toPx, crash?.fromPx, crash?.toPx]).toEqual([lengthPx / 2, lengthPx / 2, lengthPx]);
});

test('evidence markers with the same time do not overlap', () => {
  const diagram = incidentLanes(incident);
  const { lanes, lengthPx } = diagram;
  const { marks } = viewsOf(diagram)({ range: { fromPx: 0, toPx: lengthPx }, widthPx: lengthPx }, lengthPx, () => true);
  const [first, second] = marks.filter(({ style }) => style.tone === 'number');
  expect((second?.xPx ?? 0) - (first?.xPx ?? 0)).toBeGreaterThanOrEqual(16);
  expect([first?.originalXPx, second?.originalXPx]).toEqual([first?.xPx, first?.xPx]);
  expect(lanes[0]?.note).toBe('clock 2.0 s ahead ± 500 ms');
});

test('log text is escaped and truncated in the diagram and on the page', () => {
  const svg = renderIncidentTimeline(incident, { title: HOSTILE, details: HOSTILE });
  const page = renderIncidentPage({
    title: HOSTILE,
    summary: HOSTILE,
    isFailure: true,
    incident,
    parts: [{ heading: HOSTILE, style: 'quotations', items: [{ label: HOSTILE, lines: [HOSTILE] }] }],
  });
  for (const text of [svg, page]) {
    expect(text).not.toMatch(/<script>alert|" onload="x/);
    expect(text.length).toBeLessThan(40_000 + (text === page ? LANES_SCRIPT.text.length : 0));
  }
});
