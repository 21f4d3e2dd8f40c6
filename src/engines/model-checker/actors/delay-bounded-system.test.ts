import { describe, expect, test } from 'vitest';
import { attempt } from '../../../kernel/failure.ts';
import { getProtocol } from '../../protocols/catalog.ts';
import { defaultSettings } from '../../protocols/settings.ts';
import { type CheckRequest, DEFAULT_SEARCH } from '../check-request.ts';
import { type ClusterRequest, NO_FAULTS } from '../cluster/cluster-request.ts';
import { successorsOf } from '../explore/path.ts';
import { prepareSubject } from '../subject.ts';
import type { TransitionSystem } from '../transition-system.ts';

const ELECTION = 'election timer fires on n1';

/** Two Raft nodes and one write, in one term. */
function systemOf(lateStepsMax: number | undefined, firstSteps: readonly string[] = []): TransitionSystem {
  const cluster: ClusterRequest = {
    protocol: 'raft',
    nodes: 2,
    settings: defaultSettings(getProtocol('raft').settings),
    network: 'unordered_non_duplicating',
    bounds: { termMax: 1, timeoutsMax: 1, attemptsMax: 1, ...(lateStepsMax === undefined ? {} : { lateStepsMax }) },
    faults: { ...NO_FAULTS, crashes: 1, partitions: 1 },
    operations: [[{ kind: 'write', key: 0, value: 1 }]],
    checksHistory: false,
  };
  const request: CheckRequest = {
    subject: { kind: 'protocol', cluster },
    search: DEFAULT_SEARCH,
    properties: [],
    fairness: 'none',
    firstSteps,
  };
  return prepareSubject(request).system;
}

/** All reachable combinations of node and client states, found by a minimal breadth-first search. */
function reachedIn(system: TransitionSystem, from?: Int32Array): ReadonlySet<string> {
  const rows = new Set<string>();
  const views = new Set<string>();
  let level = from === undefined ? rowsAfter(system, undefined) : [from];
  while (level.length > 0) {
    const fresh = level.filter((row) => rows.size < rows.add(row.join()).size);
    for (const row of fresh) {
      const { nodes, environment } = system.describeState(row, 0);
      views.add(JSON.stringify([nodes, environment]));
    }
    level = fresh.flatMap((row) => rowsAfter(system, row));
  }
  return views;
}

function rowsAfter(system: TransitionSystem, row: Int32Array | undefined): Int32Array[] {
  const { words, width, count } = successorsOf(system, row);
  return Array.from({ length: count }, (_, index) => words.slice(index * width, (index + 1) * width)).filter(
    (each) => system.isWithinBoundary?.(each, 0) !== false,
  );
}

describe('delay bounding', () => {
  const unbounded = reachedIn(systemOf(undefined));
  const byLimit = [0, 1, 2, 30].map((limit) => reachedIn(systemOf(limit)));

  test('reaches only states of the unbounded system', () => {
    for (const reached of byLimit) expect([...reached].filter((view) => !unbounded.has(view))).toEqual([]);
  });

  test('reaches more states as the bound grows, and all states with a large bound', () => {
    const sizes = byLimit.map(({ size }) => size);
    expect(sizes).toEqual(sizes.toSorted((a, b) => a - b));
    expect(sizes[0]).toBeLessThan(unbounded.size / 2);
    expect(sizes.at(-1)).toBe(unbounded.size);
  });
});

describe('first steps', () => {
  test('restrict the search to the states reachable after them', () => {
    const free = systemOf(undefined);
    const [start] = rowsAfter(free, undefined);
    const { actions, words, width, count } = successorsOf(free, start);
    const texts = Array.from(actions.subarray(0, count), (action) => free.describeAction(start!, 0, action).text);
    const index = texts.indexOf(ELECTION);
    const downstream = reachedIn(free, words.slice(index * width, (index + 1) * width));
    const all = reachedIn(systemOf(undefined, [ELECTION]));
    const before = [...all].filter((view) => !downstream.has(view));
    expect(before).toHaveLength(1);
    expect(all.size).toBe(downstream.size + 1);
  });

  test('may omit immediate deliveries', () => {
    const requestStep = 'client 0 sends a request to n1: {"kind":"write","key":0,"value":1}';
    expect(reachedIn(systemOf(0, [ELECTION, requestStep])).size).toBeGreaterThan(5);
    expect(attempt(() => systemOf(undefined, [ELECTION, 'n1 receives AppendEntries']))).toMatchObject({
      ok: false,
      failure: { code: 'input/invalid', path: 'first_steps[1]' },
    });
  });
});
