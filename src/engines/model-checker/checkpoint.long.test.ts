import { describe, expect, it } from 'vitest';
import { stepBudget } from '../../kernel/budget.ts';
import { attempt } from '../../kernel/failure.ts';
import { getProtocol } from '../protocols/catalog.ts';
import { readSettings } from '../protocols/settings.ts';
import { Check } from './check.ts';
import { type CheckRequest, DEFAULT_SEARCH, type SearchRequest, type Subject } from './check-request.ts';
import type { ClusterRequest } from './cluster/cluster-request.ts';
import { ByteReader, ByteWriter } from './explore/checkpoint-codec.ts';

const BYTES_MAX = 1e8;

const ONE_TIMEOUT = { termMax: 1, messagesPerLinkMax: 1, timeoutsMax: 1, attemptsMax: 1 };
const NO_FAULTS = { crashes: 0, diskLosses: 0, losses: 0, partitions: 0 };

const model = (name: string, config: Record<string, string>): Subject => ({ kind: 'model', model: name, config });

function cluster(change: Partial<ClusterRequest> = {}, protocol = 'raft'): Subject {
  const definition = getProtocol(protocol);
  return {
    kind: 'protocol',
    cluster: {
      protocol,
      nodes: 3,
      settings: readSettings(protocol, definition.settings, {}),
      network: 'unordered_non_duplicating',
      bounds: ONE_TIMEOUT,
      faults: NO_FAULTS,
      operations: [[{ kind: 'write', key: 0, value: 1 }]],
      checksHistory: true,
      ...change,
    },
  };
}

function requestOf(subject: Subject, search: Partial<SearchRequest> = {}): CheckRequest {
  return { subject, search: { ...DEFAULT_SEARCH, ...search }, properties: [], fairness: 'weak' };
}

function saveCheckpoint(check: Check): Uint8Array {
  const into = new ByteWriter(BYTES_MAX);
  check.save(into);
  expect(into.isFull).toBe(false);
  return into.written;
}

/** Runs a check in short slices, each in a new `Check` restored from the previous checkpoint. */
function runInSlices(request: CheckRequest, steps: number): { readonly check: Check; readonly slices: number } {
  let check = new Check(request);
  let slices = 1;
  while (!check.run(stepBudget(steps))) {
    expect(check.canResume).toBe(true);
    check = new Check(request, new ByteReader(saveCheckpoint(check)));
    slices += 1;
  }
  return { check, slices };
}

function outcomeOf(check: Check): unknown {
  const { bytes: _, ...counts } = check.statistics;
  return { counts, ending: check.termination, properties: check.properties, finding: check.finding };
}

const SUBJECTS: readonly (readonly [string, CheckRequest, number])[] = [
  ['a model, breadth-first', requestOf(model('two_phase_commit', { rms: '4' })), 2000],
  ['a model with exact states', requestOf(model('two_phase_commit', { rms: '4' }), { isExact: true }), 2000],
  ['a model, depth-first', requestOf(model('two_phase_commit', { rms: '4' }), { order: 'depth_first' }), 2000],
  ['actors with a linearizability check', requestOf(model('single_copy_register', { clients: '3' })), 1000],
  [
    'a buggy model with symmetry, continuing after the violation',
    requestOf(model('increment_lock', { threads: '4', lock: 'false' }), {
      order: 'depth_first',
      continueAfterViolation: true,
    }),
    100,
  ],
  ['a cluster with a crash', requestOf(cluster({ faults: { ...NO_FAULTS, crashes: 1 } })), 500],
  [
    'a cluster with a violation and its counterexample',
    requestOf(
      cluster({
        variant: 'forgets-vote',
        bounds: { ...ONE_TIMEOUT, timeoutsMax: 2 },
        faults: { ...NO_FAULTS, crashes: 1 },
      }),
    ),
    1000,
  ],
  [
    'a cluster with message loss, exact states, depth-first, without symmetry',
    requestOf(cluster({ faults: { ...NO_FAULTS, losses: 1 } }), {
      isExact: true,
      order: 'depth_first',
      usesSymmetry: false,
    }),
    2000,
  ],
  [
    'a cluster on an ordered network with a partition',
    requestOf(cluster({ network: 'ordered', faults: { ...NO_FAULTS, partitions: 1 } })),
    1000,
  ],
  [
    'a cluster with two delayed steps and a fixed first step',
    {
      ...requestOf(cluster({ bounds: { ...ONE_TIMEOUT, timeoutsMax: 3, lateStepsMax: 2 } })),
      firstSteps: ['election timer fires on n1'],
    },
    300,
  ],
];

describe('an exploration that is repeatedly saved and resumed', () => {
  it.each(SUBJECTS)('gives the same result as an uninterrupted run: %s', (_name, request, steps) => {
    const uninterrupted = new Check(request);
    uninterrupted.run(stepBudget(1e9));
    const { check, slices } = runInSlices(request, steps);
    expect(slices).toBeGreaterThan(2);
    expect(outcomeOf(check)).toEqual(outcomeOf(uninterrupted));
  });
});

it('a check that stopped at the state limit resumes with a higher limit', () => {
  const request = requestOf(model('two_phase_commit', { rms: '4' }), { statesMax: 500 });
  const check = new Check(request);
  expect(check.run(stepBudget(1e9))).toBe(true);
  expect(check.canResume).toBe(true);
  const more = { ...request, search: { ...request.search, statesMax: 10_000 } };
  const next = new Check(more, new ByteReader(saveCheckpoint(check)));
  next.run(stepBudget(1e9));
  expect(next.statistics).toMatchObject({ unique: 1568, generated: 8258, depth: 14 });
  expect(next.canResume).toBe(false);
});

it('a resumed check completes liveness checking that ran out of time', () => {
  const request = requestOf(model('increment_lock', { threads: '4', lock: 'true' }));
  const properties = ['eventually counter = 4'];
  const livenessRequest = { ...request, properties };
  const uninterrupted = new Check(livenessRequest);
  uninterrupted.run(stepBudget(1e9));
  const check = new Check(livenessRequest);
  expect(check.run(stepBudget(uninterrupted.statistics.generated + 10))).toBe(true);
  const timedOut = { status: 'unknown', text: 'no time was left for liveness checking' };
  expect(check.properties.at(-1)).toMatchObject(timedOut);
  expect(check.canResume).toBe(true);
  const next = new Check(livenessRequest, new ByteReader(saveCheckpoint(check)));
  next.run(stepBudget(1e9));
  expect(next.properties).toEqual(uninterrupted.properties);
  expect(next.canResume).toBe(false);
  // A check that spent its whole budget on liveness would fail the same way on every resume.
  const again = new Check(livenessRequest, new ByteReader(saveCheckpoint(check)));
  again.run(stepBudget(10));
  expect(again.properties.at(-1)).toMatchObject(timedOut);
  expect(again.canResume).toBe(false);
});

it('random walks and iterative deepening cannot be resumed', () => {
  for (const order of ['random_walk', 'iterative_deepening'] as const) {
    const check = new Check(requestOf(model('two_phase_commit', { rms: '5' }), { order }));
    expect(check.run(stepBudget(1000))).toBe(false);
    expect(check.canResume).toBe(false);
  }
});

it('rejects a checkpoint from another protocol, and a truncated checkpoint', () => {
  const raft = new Check(requestOf(cluster()));
  raft.run(stepBudget(500));
  const bytes = saveCheckpoint(raft);
  const otherProtocol = requestOf(cluster({}, 'multi-paxos'));
  for (const [request, checkpoint] of [
    [otherProtocol, bytes],
    [raft.request, bytes.subarray(0, bytes.length / 2)],
    [raft.request, bytes.subarray(0, 10)],
  ] as const)
    expect(attempt(() => new Check(request, new ByteReader(checkpoint)))).toMatchObject({
      ok: false,
      failure: { code: 'model/foreign_checkpoint' },
    });
});

it('stops writing a checkpoint at the size limit', () => {
  const check = new Check(requestOf(model('two_phase_commit', { rms: '5' })));
  check.run(stepBudget(10_000));
  const into = new ByteWriter(1000);
  check.save(into);
  expect(into.isFull).toBe(true);
  expect(into.written.length).toBeLessThanOrEqual(1000);
});
