import { expect, test } from 'vitest';
import type { Incident, IncidentEvent } from '../../table/timeline/incident.ts';
import { withCrashTimes } from './crash-times.ts';
import type { Links } from './links.ts';

const [CRASHED, WITNESS] = [0, 1];
const closure = (timeMs: number, about: number) =>
  ({ type: 'member_unreachable', node: WITNESS, about, timeMs, details: { kind: 'reset' } }) as IncidentEvent;

test.each([
  ['names the node', [closure(20_000, CRASHED), closure(30_000, WITNESS)]],
  ['names no peer', [closure(20_000, WITNESS), closure(30_000, CRASHED)]],
])('the first closed connection dates the crash of an idle node, if it %s', (_, events) => {
  const incident = { events, writers: [], meter: () => {} } as unknown as Incident;
  const links = { isOutdated: () => false } as unknown as Links;
  const crash = { kind: 'crash', node: CRASHED, fromMs: 1_000, untilMs: 60_000, evidence: [] };
  expect(withCrashTimes([crash], links, incident)).toMatchObject([{ fromMs: 20_000, lastLineMs: 1_000 }]);
});
