/**
 * Properties have two forms: stateless checks of a single state or step, and monitors of a whole run. These tests
 * compare the two forms for all protocols and seeded bugs, and feed the stateless checks states that must violate them.
 */
import { describe, expect, test } from 'vitest';
import { getProtocol, PROTOCOLS } from './catalog.ts';
import type { AnyDefinition } from './definition.ts';
import type { AlwaysProperty, CompletedRequest, ViolationMessage } from './property.ts';
import type { NodeState } from './protocol.ts';
import { defaultSettings } from './settings.ts';
import { runRandomSchedule } from './testdata/random-schedule.ts';

/** Properties that depend on the history of the run, with the reason. */
const MONITOR_ONLY: Readonly<Record<string, string>> = {
  'raft: stable leader': 'depends on which nodes could reach the leader when it was deposed',
  'paxos: validity': 'a proposer forgets its proposal when it restarts',
  'fab-paxos: validity': 'as in Paxos',
  'dynamo: quorum reads see acknowledged writes': 'depends on the writes acknowledged before a read began',
  'dynamo: monotonic reads': 'depends on the values read before a read began',
  'lease-lock: tokens grow': 'depends on the tokens accepted before a lease was requested',
};

type State = NodeState<unknown>;
type Always = AlwaysProperty<State>;

function configOf(definition: AnyDefinition, variant?: string): unknown {
  const setup = { nodes: definition.nodes.default, settings: defaultSettings(definition.settings) };
  return definition.configure(variant === undefined ? setup : { ...setup, variant });
}

function alwaysOf(definition: AnyDefinition, config: unknown): readonly Always[] {
  return definition.protocol.properties(config).filter((each): each is Always => each.kind === 'always');
}

test('every property has a stateless check, except the listed ones', () => {
  const monitorOnly = PROTOCOLS.flatMap((definition) => {
    const variants = [undefined, ...definition.variants.map(({ name }) => name)];
    return variants
      .flatMap((variant) => alwaysOf(definition, configOf(definition, variant)))
      .filter((each) => each.holds === undefined && each.step === undefined)
      .map(({ name }) => `${definition.name}: ${name}`);
  });
  expect([...new Set(monitorOnly)].sort()).toEqual(Object.keys(MONITOR_ONLY).sort());
});

describe('monitors find every violation that the stateless checks find', () => {
  const cases = PROTOCOLS.flatMap((definition) =>
    definition.variants.map(({ name }) => ({ protocol: definition.name, definition, variant: name })),
  );

  test.each(cases)('$protocol with $variant', ({ definition, variant }) => {
    const config = configOf(definition, variant);
    const monitored = alwaysOf(definition, config).filter((each) => each.monitor !== undefined);
    for (let seed = 0; seed < 2; seed++) {
      const { byHolds, byMonitors } = runRandomSchedule({ definition, config, seed, steps: 250 });
      const isMonitored = monitored.some(({ name }) => byHolds?.startsWith(`${name}: `) === true);
      if (isMonitored) expect(byMonitors, byHolds).toBeDefined();
    }
  });

  test.each([
    ['raft', 'forgets-log', 'committed entries stay', 2],
    ['raft', 'forgets-log', 'no acknowledged write is lost', 13],
    ['raft', 'forgets-log', 'leader completeness', 36],
    ['raft', 'commit-index-regresses', 'commit index is monotonic', 2],
    ['paxos', 'disjoint-quorums', 'at most one value chosen', 0],
    ['multi-paxos', 'disjoint-quorums', 'at most one value chosen per slot', 0],
    ['multi-paxos', 'paxos-stale-promise-counted', 'at most one value chosen per slot', 43],
  ])('both forms find the seeded bug: %s with %s', (protocol, variant, property, seed) => {
    const definition = getProtocol(protocol);
    const config = configOf(definition, variant);
    const { byHolds, byMonitors } = runRandomSchedule({ definition, config, seed, steps: 300 });
    expect(byHolds).toMatch(new RegExp(`^${property}: `));
    expect(byMonitors).toBeDefined();
  });
});

/** Returns the initial states of a protocol with `changes` applied. */
function statesOf(protocol: string, changes: readonly object[], setup: { readonly [name: string]: boolean } = {}) {
  const definition = getProtocol(protocol);
  const { nodes, settings } = definition;
  const config = definition.configure({
    nodes: nodes.default,
    settings: { ...defaultSettings(settings), ...setup },
  });
  const states = definition.nodeNames(config).map((_, node) => {
    const { state } = definition.protocol.initial(config, node, undefined, 0);
    return { ...state, ...changes[node] };
  });
  const getProperty = (name: string): Always =>
    alwaysOf(definition, config).find((each) => each.name === name) as Always;
  return { states, getProperty };
}

function checkState(
  protocol: string,
  property: string,
  changes: readonly object[],
  answered: readonly CompletedRequest[] = [],
): ViolationMessage {
  const { states, getProperty } = statesOf(protocol, changes);
  return getProperty(property).holds?.({ states, up: states.map(() => true), answered });
}

/** Runs the property's `step` check on a transition of `node` (default 0). */
function checkStep(
  protocol: string,
  property: string,
  [before, after]: readonly [object, object],
  { node = 0, ...setup }: { readonly node?: number; readonly [name: string]: boolean | number | undefined } = {},
): ViolationMessage {
  const repeat = (change: object): object[] => Array.from({ length: node + 1 }, () => change);
  const flags = setup as { readonly [name: string]: boolean };
  const { states: from, getProperty } = statesOf(protocol, repeat(before), flags);
  const { states: to } = statesOf(protocol, repeat(after), flags);
  return getProperty(property).step?.(node, from[node] as State, to[node] as State);
}

describe('Raft', () => {
  const entry = (term: number, number: number) => ({
    term,
    request: { client: 0, number, command: { kind: 'write', key: 0, value: number } },
    membership: null,
  });
  const machine = { appliedIndex: 0, values: [], sessions: [] };
  const log = (...entries: object[]) => ({ snapshotIndex: 0, snapshotTerm: 0, snapshotMachine: machine, entries });
  const compacted = (...sessions: object[]) => ({
    snapshotIndex: 1,
    snapshotTerm: 1,
    snapshotMachine: { appliedIndex: 1, values: [1], sessions },
    entries: [],
  });
  const write: CompletedRequest = {
    request: { client: 0, number: 1, command: { kind: 'write', key: 0, value: 1 } },
    response: { status: 'ok' },
    node: 0,
  };

  test.each<[string, object, object, string | undefined]>([
    ['appends', { term: 2, log: log(entry(1, 1)) }, { term: 2, log: log(entry(1, 1), entry(2, 2)) }, undefined],
    [
      'replaces',
      { term: 2, log: log(entry(1, 1)) },
      { term: 2, log: log(entry(2, 2)) },
      'n1, leader of term 2, replaced its entry 1',
    ],
    [
      'deletes',
      { term: 2, log: log(entry(1, 1)) },
      { term: 2, log: log() },
      'n1, leader of term 2, replaced its entry 1',
    ],
    ['compacts', { term: 2, log: log(entry(1, 1)) }, { term: 2, log: compacted() }, undefined],
    ['moves to another term', { term: 2, log: log(entry(1, 1)) }, { term: 3, log: log() }, undefined],
  ])('leader append-only, when the leader %s', (_, before, after, violation) => {
    const leaders = [
      { role: 'leader', ...before },
      { role: 'leader', ...after },
    ] as const;
    expect(checkStep('raft', 'leader append-only', leaders)).toBe(violation);
  });

  test.each<[string, object, object, string | undefined]>([
    [
      'lacks the entry',
      { term: 1, commitIndex: 1, log: log(entry(1, 1)) },
      { term: 2, log: log() },
      'n2 leads term 2 with nothing at index 1, but n1 had committed an entry of term 1 in term 1',
    ],
    [
      'has a different entry',
      { term: 1, commitIndex: 1, log: log(entry(1, 1)) },
      { term: 2, log: log(entry(2, 2)) },
      'n2 leads term 2 with an entry of term 2 at index 1, but n1 had committed an entry of term 1 in term 1',
    ],
    [
      'has the entry',
      { term: 1, commitIndex: 1, log: log(entry(1, 1)) },
      { term: 2, log: log(entry(1, 1)) },
      undefined,
    ],
    [
      'has the entry in a snapshot',
      { term: 1, commitIndex: 1, log: log(entry(1, 1)) },
      { term: 2, log: compacted() },
      undefined,
    ],
    [
      'may have been elected before the commit',
      { term: 2, commitIndex: 1, log: log(entry(1, 1)) },
      { term: 2, log: log() },
      undefined,
    ],
  ])('leader completeness for a committed entry, when the leader %s', (_, server, leader, violation) => {
    expect(checkState('raft', 'leader completeness', [server, { role: 'leader', ...leader }])).toBe(violation);
  });

  test.each<[string, object, object, boolean]>([
    ['lacks the write', { term: 2 }, { log: log() }, true],
    ['has the write', { term: 2 }, { log: log(entry(1, 1)) }, false],
    ['has the write in a snapshot', { term: 2 }, { log: compacted({ number: 1, response: { status: 'ok' } }) }, false],
    ['is stale', { term: 3 }, { log: log() }, false],
  ])('durability of an acknowledged write, when the leader %s', (_, server, leader, isLost) => {
    const changes = [server, { role: 'leader', term: 2, ...leader }];
    expect(checkState('raft', 'no acknowledged write is lost', changes, [write]) !== undefined).toBe(isLost);
  });
});

describe('Paxos', () => {
  const accepted = (value: number, ballot: number) => ({ accepted: value, acceptedBallot: ballot });

  test.each<[string, object[], boolean]>([
    ['no value accepted', [], false],
    [
      'one value accepted by a quorum and an older one by a single node',
      [accepted(1, 1), accepted(2, 5), accepted(2, 5)],
      false,
    ],
    ['one value learned and another accepted by a single node', [{ learned: 1 }, accepted(2, 5)], false],
    ['one value learned and another accepted by a quorum', [{ learned: 1 }, accepted(2, 5), accepted(2, 5)], true],
    [
      'one value learned and another accepted by a majority across two ballots',
      [{ learned: 1 }, accepted(2, 5), accepted(2, 6)],
      false,
    ],
  ])('%s', (_, states, isViolated) => {
    expect(checkState('paxos', 'at most one value chosen', states) !== undefined).toBe(isViolated);
  });

  test.each<[string, object[], boolean]>(
    [
      ['one value applied and another accepted by a single node', [1, 2], false],
      ['one value applied and another accepted by a quorum', [1, 2, 2], true],
      ['one value applied and also accepted by a quorum', [1, 1, 1], false],
    ].map(([title, numbers, isViolated]) => [
      title as string,
      (numbers as number[]).map((number, node) => ({
        log: [{ ballot: number, client: 0, number, command: { kind: 'write', key: 0, value: number } }],
        commit: node === 0 ? 1 : 0,
      })),
      isViolated as boolean,
    ]),
  )('in one slot: %s', (_, states, isViolated) => {
    expect(checkState('multi-paxos', 'at most one value chosen per slot', states) !== undefined).toBe(isViolated);
  });

  test.each(['paxos', 'multi-paxos'])('%s reports a promised ballot that decreases', (protocol) => {
    const step = [{ promised: 6 }, { promised: 5 }] as const;
    expect(checkStep(protocol, 'promises are kept', step)).toContain('n1 had promised');
    expect(checkStep(protocol, 'promises are kept', [step[1], step[0]])).toBeUndefined();
  });
});

describe('Viewstamped Replication', () => {
  const operation = (number: number) => ({ client: 0, number, command: { kind: 'write', key: 0, value: number } });

  test.each<[string, object, object, boolean]>([
    ['the primary of a later view lacks it', { view: 0, commit: 1, log: [operation(1)] }, { view: 1, log: [] }, true],
    [
      'the primary of a later view has a different operation',
      { view: 0, commit: 1, log: [operation(1)] },
      { view: 1, log: [operation(2)] },
      true,
    ],
    [
      'the primary of a later view has it',
      { view: 0, commit: 1, log: [operation(1)] },
      { view: 1, log: [operation(1)] },
      false,
    ],
    ['a replica in the same view lacks it', { view: 1, commit: 1, log: [operation(1)] }, { view: 1, log: [] }, false],
    [
      'another replica commits a different operation',
      { view: 1, commit: 1, log: [operation(1)] },
      { view: 1, commit: 1, log: [operation(2)] },
      true,
    ],
  ])('an operation is committed and %s', (_, committed, other, isViolated) => {
    const changes = [
      { status: 'normal', ...committed },
      { status: 'normal', ...other },
    ];
    expect(checkState('viewstamped-replication', 'committed operations survive', changes) !== undefined).toBe(
      isViolated,
    );
  });

  test('reports a view number that decreases', () => {
    const check = (before: object, after: object) =>
      checkStep('viewstamped-replication', 'numbers only grow', [before, after]);
    expect(check({ view: 2 }, { view: 1 })).toBe('n1 went from view 2 back to 1');
    expect(check({ view: 2, commit: 0 }, { view: 3, commit: 1, log: [operation(1)] })).toBeUndefined();
  });
});

test('ABD reports a server whose tag decreases', () => {
  const registers = (time: number) => ({ registers: [{ time, client: 0, number: 1, value: time }] });
  expect(checkStep('abd-register', 'tags never decrease', [registers(2), registers(1)])).toContain(
    'n1 held key 0 as 2',
  );
  expect(checkStep('abd-register', 'tags never decrease', [registers(1), registers(2)])).toBeUndefined();
});

test('Dynamo reports a replica that resurrects a deleted value', () => {
  const version = (number: number, value: number | null) => ({
    store: [[{ client: 0, number, value, context: number > 1 ? [number - 1] : [], stampMs: number, node: 0 }]],
  });
  const check = (before: object, after: object) => checkStep('dynamo', 'a deleted key stays deleted', [before, after]);
  expect(check(version(2, null), version(1, 7))).toContain('n1 deleted key 0 and holds');
  expect(check(version(2, null), version(3, 7))).toBeUndefined();
  expect(check(version(1, 7), version(2, null))).toBeUndefined();
});

test('two-phase commit reports a process that reverses its decision', () => {
  const decided = (phase: string) => ({
    role: 'participant',
    transactions: [{ id: { client: 0, number: 1, epoch: 0 }, noVoter: 0, phase, rounds: 0 }],
  });
  const check = (before: string, after: string) =>
    checkStep('two-phase-commit', 'AC2 no reversal', [decided(before), decided(after)]);
  expect(check('committed', 'aborted')).toContain('has aborted T0.1, which it had committed');
  expect(check('prepared', 'aborted')).toBeUndefined();
  expect(check('committed', 'committed')).toBeUndefined();
});

describe('the resource protected by a lock', () => {
  const node = statesOf('lease-lock', []).states.findIndex(
    (state) => getProtocol('lease-lock').protocol.describe.role(state) === 'resource',
  );
  const last = (worker: number, attempt: number, token: number) => ({
    last: { lease: { worker, incarnation: 0, attempt }, token, value: token },
  });
  const check = (before: object, after: object, fenced: boolean) =>
    checkStep('lease-lock', 'mutual exclusion at the resource', [before, after], { node, fencing: fenced });

  test('must not accept a smaller token', () => {
    expect(check(last(node + 1, 1, 5), last(node + 2, 1, 3), true)).toContain('the resource accepts 3 from');
    expect(check(last(node + 1, 1, 3), last(node + 2, 1, 5), true)).toBeUndefined();
  });

  test('must not accept an older lease of the same worker when fencing is off', () => {
    expect(check(last(node + 1, 2, 0), last(node + 1, 1, 0), false)).toContain('acquired the lock later');
    expect(check(last(node + 1, 2, 0), last(node + 2, 1, 0), false)).toBeUndefined();
  });

  test('must have accepted every acknowledged write', () => {
    const completedRequest: CompletedRequest = {
      request: { client: 0, number: 2, command: { kind: 'lock_and_write' } },
      response: { status: 'ok' },
      node: node + 1,
    };
    const checkDone = (number: number) => {
      const changes = [...Array.from({ length: node }, () => ({})), { done: [{ client: 0, number }] }];
      return checkState('lease-lock', 'acknowledged writes took effect', changes, [completedRequest]);
    };
    expect(checkDone(1)).toBe('request 2 of client 0 was acknowledged, but the resource has not accepted it');
    expect(checkDone(2)).toBeUndefined();
  });
});
