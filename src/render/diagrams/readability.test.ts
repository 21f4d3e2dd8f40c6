/** A diagram opens on the cause, and has whole labels, consistent colors and a complete legend. */
import { expect, test } from 'vitest';
import { VOTE_AMNESIA } from '../../engines/simulator/testdata/vote-amnesia-trace.ts';
import type { DiagramOperation } from './history-data.ts';
import { describeOperation, formatMoment } from './history-timeline/describe-operation.ts';
import { historyLanes } from './history-timeline.ts';
import { latencySection } from './latency-chart.ts';
import { roleColors } from './role-colors.ts';
import { renderSpaceTime, spaceTimeLanes } from './space-time.ts';
import { type DiagramSteps, renderStepLanes, stepLanes } from './step-lanes.ts';
import { STALE_READ, WRITE_SKEW } from './testdata/small-histories.ts';
import { markupErrors } from './testdata/xml-checker.ts';
import type { DiagramState } from './trace-data.ts';

const textsOf = (svg: string): string[] => [...svg.matchAll(/<text[^>]*>([^<]*)/g)].map(([, text]) => text ?? '');

const STEPS: DiagramSteps = {
  title: 'Queue',
  violation: 'The queue overflows',
  property: 'Bounded',
  lanes: [
    {
      name: 'queue',
      states: [['<<>>'], ['<<[type |-> "prepare", ballot |-> 12, acceptor |-> "a1", value |-> none]>>']],
    },
  ],
  steps: [{ text: 'initial state' }, { text: 'SendPrepareToEveryAcceptor(proposer1, 12)', by: 0 }],
};

test('the clients of the proof are in the top lanes', () => {
  const { lanes } = historyLanes({ ...STALE_READ, processes: ['18', '19', '1'] });
  expect(lanes.map(({ name }) => name)).toEqual(['state', '18', '19', '1']);
});

test('long values and step names wrap instead of being truncated', () => {
  const text = textsOf(renderStepLanes(STEPS)).join(' ');
  expect(text).not.toContain('…');
  for (const word of ['SendPrepareToEveryAcceptor(proposer1,', 'acceptor', 'none]']) expect(text).toContain(word);
});

test('the color of a usual role does not depend on the order of appearance, and other roles differ from it', () => {
  const colorsOf = (...roles: string[]) => roleColors(roles.map((role) => ({ role, leads: false })));
  const colors = colorsOf('store', 'candidate', 'leader', 'follower');
  expect([...colorsOf('follower', 'candidate', 'leader')].every(([role, color]) => colors.get(role) === color)).toBe(
    true,
  );
  expect(new Set(colors.values()).size).toBe(4);
});

test.each([
  ['a run', spaceTimeLanes(VOTE_AMNESIA)],
  ['a stale read', historyLanes(STALE_READ)],
  ['a cycle', historyLanes(WRITE_SKEW)],
  ['steps', stepLanes(STEPS)],
])('every shape of %s has a legend entry', (_, { spans, arrows, marks, moments }) => {
  const styles = [...spans, ...arrows, ...marks]
    .map(({ style }) => style)
    .filter(({ tone }) => tone !== 'caption' && tone !== 'link');
  expect([...styles, ...moments].filter(({ legend }) => legend === undefined)).toEqual([]);
});

test('the red line says what happened, and not the name of the property', () => {
  expect(spaceTimeLanes(VOTE_AMNESIA).moments[0]?.labels?.[0]).toBe('n1 and n3 both lead term 1');
});

test('the logs show the commit that is lost, and the leader that lacks it', () => {
  const leader = (node: number, term: number, entry: number, commitIndex: number): DiagramState => {
    const log = { firstIndex: 1, terms: [1, entry], commitIndex };
    return { kind: 'state', atUs: term * 1000, node, role: 'leader', term, leads: true, state: '', cause: '', log };
  };
  const svg = renderSpaceTime({
    names: ['n1', 'n5'],
    events: [leader(0, 4, 2, 2), leader(1, 5, 3, 1), { kind: 'violation', atUs: 5000, property: 'p', text: 't' }],
    endUs: 6000,
    omitted: 0,
    lostCommit: { index: 2, term: 2, node: 0, atUs: 4000, position: 0, missingOn: 1 },
  });
  expect(textsOf(svg).join(' ')).toMatch(/n1 commits entry 2 of term 2.*n5 lacks the committed entry 2 of term 2/);
  const marked = [...svg.matchAll(/ln-lost-entry"><title>([^,]*)/g)].map(([, title]) => title);
  expect(new Set(marked)).toEqual(new Set(['entry 2 of term 2']));
  expect(markupErrors(svg)).toEqual([]);
});

test('the latency chart counts the outcomes, and has a band and a table row per fault', () => {
  const html = latencySection({
    operations: [
      ...Array.from({ length: 18 }, () => ({ outcome: 'ok', startMs: 0, endMs: 0 }) as const),
      { outcome: 'ok', startMs: 20, endMs: 30 },
      { outcome: 'open', startMs: 25 },
    ],
    faults: [{ name: 'down', what: 'kill <n1>', fromMs: 10, toMs: 40, messagesAffected: 7 }],
  });
  expect(textsOf(html)).toEqual(expect.arrayContaining(['succeeded (19)', 'failed (0)', 'indeterminate (1)', 'down']));
  expect(html).toContain('class="ch-fault"><title>kill &#60;n1&#62;</title>');
  expect(html).toContain('<td>10</td><td>40</td><td>7</td><td>1</td>');
  expect(html).not.toContain('NaN');
  expect(latencySection({ operations: [{ outcome: 'open', startMs: 0 }], faults: [] })).toBe('');
});

test('a read of null differs from a read without a result, and short times keep their unit', () => {
  const read = { ...(WRITE_SKEW.operations[0] as DiagramOperation), output: [['r', 'x', null]] };
  expect([read, { ...read, outcome: 'open' as const }].map(describeOperation)).toEqual(['r(x) = null', 'r(x) = ?']);
  expect([12, 12_500, 12e6].map((ns) => formatMoment(ns, undefined, 0))).toEqual(['12 ns', '12.5 µs', '12 ms']);
});
