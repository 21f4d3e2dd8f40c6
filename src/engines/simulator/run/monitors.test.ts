import { describe, expect, test } from 'vitest';
import type { ClusterView, CompletedRequest, Property } from '../../protocols/property.ts';
import type { NodeState } from '../../protocols/protocol.ts';
import { Monitors } from './monitors.ts';

interface Counter extends NodeState<unknown> {
  readonly count: number;
}

const state = (self: number, count: number): Counter => ({ config: {}, self, count });

const answer: CompletedRequest = {
  request: { client: 0, number: 1, command: { kind: 'read' } },
  response: { status: 'ok', value: 9 },
  node: 1,
};

function cluster(properties: readonly Property<Counter>[]) {
  const states = [state(0, 0), state(1, 0)];
  const answered: CompletedRequest[] = [];
  const view: ClusterView<Counter> = { states, up: [true, true], answered };
  const monitors = new Monitors(properties, view);
  return {
    monitors,
    set: (atUs: number, node: number, count: number): void => {
      const before = states[node];
      const after = state(node, count);
      states[node] = after;
      monitors.changed(atUs, node, before, after);
    },
    answer: (atUs: number): void => {
      answered.push(answer);
      monitors.answered(atUs, answer);
    },
  };
}

const text = { statement: '' };
const small: Property<Counter> = {
  ...text,
  kind: 'always',
  name: 'small',
  holds: ({ states }) => (states.some(({ count }) => count > 5) ? 'a count is above 5' : undefined),
};
/** The same property as an incremental monitor. */
const smallMonitored: Property<Counter> = {
  ...text,
  kind: 'always',
  name: 'small',
  monitor: () => ({ changed: (_node, _before, { count }) => (count > 5 ? 'a count is above 5' : undefined) }),
};

test.each([
  ['evaluated on the full state', small],
  ['monitored incrementally', smallMonitored],
])('a property that is %s is reported once, at the violating change', (_name, property) => {
  const { monitors, set } = cluster([property]);
  set(10, 0, 5);
  set(20, 1, 6);
  set(30, 0, 7);
  expect(monitors.violations).toEqual([{ property: 'small', text: 'a count is above 5', atUs: 20, node: 1 }]);
});

describe('a monitor', () => {
  test('takes precedence over the full-state predicate', () => {
    const { monitors, set } = cluster([{ ...small, monitor: () => ({}) }]);
    set(10, 0, 9);
    expect(monitors.violations).toEqual([]);
  });

  test('is created anew for each run', () => {
    const stateful: Property<Counter> = {
      ...text,
      kind: 'always',
      name: 'changes once',
      monitor: () => {
        let changes = 0;
        return { changed: () => (++changes > 1 ? 'changed twice' : undefined) };
      },
    };
    const first = cluster([stateful]);
    const second = cluster([stateful]);
    first.set(10, 0, 1);
    second.set(20, 0, 1);
    expect([first.monitors.violations, second.monitors.violations]).toEqual([[], []]);
    second.set(30, 0, 2);
    expect(second.monitors.violations).toHaveLength(1);
  });
});

test('checks responses and reports the responding node', () => {
  const property: Property<Counter> = {
    ...text,
    kind: 'always',
    name: 'true answers',
    holds: ({ answered, states }) =>
      answered.length > 0 && states[1]?.count !== 9 ? 'n2 answered 9, and holds 0' : undefined,
  };
  const { monitors, set, answer: respond } = cluster([property]);
  set(10, 0, 1);
  respond(20);
  expect(monitors.violations).toEqual([
    { property: 'true answers', text: 'n2 answered 9, and holds 0', atUs: 20, node: 1 },
  ]);
});

test('records reached sometimes properties, and evaluates liveness on demand', () => {
  const { monitors, set } = cluster([
    { ...text, kind: 'sometimes', name: 'three', reached: ({ states }) => states[0]?.count === 3 },
    { ...text, kind: 'sometimes', name: 'four', reached: ({ states }) => states[0]?.count === 4 },
    {
      ...text,
      kind: 'eventually',
      name: 'equal',
      holds: ({ states }) => (states[0]?.count === states[1]?.count ? undefined : 'n1 and n2 differ'),
    },
  ]);
  for (const count of [1, 3, 2]) set(count, 0, count);
  expect(monitors.reached).toEqual(['three']);
  expect(monitors.pending()).toEqual([{ property: 'equal', text: 'n1 and n2 differ' }]);
  set(5, 1, 2);
  expect(monitors.pending()).toEqual([]);
  expect(monitors.violations).toEqual([]);
});

test("skips liveness while the failures exceed the protocol's tolerance", () => {
  const { monitors, set } = cluster([
    { ...text, kind: 'eventually', name: 'equal', holds: () => 'n1 and n2 differ' },
    {
      ...text,
      kind: 'eventually',
      name: 'small',
      exceedsFaultTolerance: ({ states }) => states[0]?.count === 9,
      holds: () => undefined,
    },
  ]);
  set(10, 0, 9);
  expect(monitors.pending()).toBeUndefined();
  set(20, 0, 1);
  expect(monitors.pending()).toEqual([{ property: 'equal', text: 'n1 and n2 differ' }]);
});
