import { expect, test } from 'vitest';
import { protocolNamed } from './catalogue.ts';
import type { Answered } from './property.ts';
import { standardSettings } from './settings.ts';

const acknowledged = [1, 2, 3].map(
  (number): Answered => ({
    request: { client: 0, number, command: { kind: 'write', key: 0, value: number } },
    response: { status: 'ok' },
    node: 0,
  }),
);

/**
 * Of three acknowledged writes, how many are lost in a moment; states are as they start but for what is given of the
 * first nodes.
 */
function countLost(protocol: string, changes: readonly object[]): number | undefined {
  const definition = protocolNamed(protocol);
  const config = definition.configure({
    nodes: definition.nodes.standard,
    settings: standardSettings(definition.settings),
  });
  const states = definition.nodeNames(config).map((_, node) => {
    const { state } = definition.protocol.initial(config, node, undefined, 0);
    return { ...state, ...changes[node] };
  });
  const view = { states, up: states.map(() => true), answered: acknowledged };
  const counting = definition.protocol.properties(config).filter((each) => each.kind === 'always' && each.countLost);
  expect(counting.map(({ name }) => name)).toEqual([expect.stringMatching(/^no acknowledged (write|record) is lost$/)]);
  return counting.map((each) => (each.kind === 'always' ? each.countLost?.(view) : undefined))[0];
}

const kept = (...numbers: number[]) => numbers.map((number) => ({ client: 0, number, epoch: 1, value: number }));

test.each(['primary-backup', 'isr-log'])(
  '%s has lost what its leader lacks, or, without one, what nobody has',
  (name) => {
    const follower = { lead: null, log: kept(1, 2) };
    expect(countLost(name, [follower, { lead: {}, epoch: 2, joined: 2, log: kept(1) }])).toBe(2);
    expect(countLost(name, [follower, { lead: {}, epoch: 2, joined: 2, log: kept(1, 2, 3) }])).toBe(0);
    expect(countLost(name, [follower, { log: kept(1) }])).toBe(1);
  },
);

test('Raft has lost what its latest leader has neither in its log nor in its snapshot', () => {
  const request = (number: number) => ({ client: 0, number, command: { kind: 'write', key: 0, value: number } });
  const logOf = (sessions: object[], ...numbers: number[]) => ({
    snapshotIndex: 0,
    snapshotTerm: 0,
    snapshotMachine: { appliedIndex: 0, values: [], sessions },
    entries: numbers.map((number) => ({ term: 1, request: request(number), membership: null })),
  });
  const follower = { term: 2, log: logOf([], 1, 2) };
  expect(countLost('raft', [follower, { role: 'leader', term: 2, log: logOf([], 1) }])).toBe(2);
  expect(countLost('raft', [follower, { role: 'leader', term: 2, log: logOf([{ number: 2 }], 3) }])).toBe(0);
  expect(countLost('raft', [follower, { role: 'leader', term: 1, log: logOf([], 1) }])).toBe(1);
});

test('a chain has lost what one of its servers lacks', () => {
  expect(countLost('chain-replication', [{ hist: kept(1, 2, 3) }, { hist: kept(1, 2) }, { hist: kept(1, 2) }])).toBe(1);
});
