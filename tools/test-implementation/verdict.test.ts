/** The verdict as a function of what a run recorded. */
import { describe, expect, test } from 'vitest';
import type { Finding } from '../../src/engines/harness/checks/finding.ts';
import {
  failures,
  fault,
  operations,
  recordedRun,
  SERVERS,
  type TestRunFields,
} from '../../src/engines/harness/testdata/recorded-run.ts';
import { type RenderedAnswer, renderAnswer } from '../../src/kernel/render-answer.ts';
import type { Verdict } from '../../src/kernel/verdict.ts';
import type { CheckedRun } from './check-run.ts';
import { isWorse, verdictOfRun, verdictOfRuns } from './verdict.ts';

type Worded = Verdict & RenderedAnswer;

function worded(verdict: Verdict): Worded {
  return { ...verdict, ...renderAnswer(verdict.answer) };
}

function verdictOf(fields: TestRunFields, checkedRun: Partial<CheckedRun> = {}): Worded {
  const consistency = (fields.workload ?? 'lin-kv') === 'lin-kv' ? 'linearizable' : undefined;
  const historyReport =
    consistency && ({ consistency, answer: { outcome: 'Out of time.' } } as CheckedRun['historyReport']);
  return worded(
    verdictOfRun({
      ...recordedRun(fields),
      findings: [],
      verdict: 'holds',
      history: 'holds',
      historyReport,
      ...checkedRun,
    }),
  );
}

const missed = fault('cut', { messagesAffected: 0 });
const reads = operations(20, 0, { f: 'read' });
const aroundFault = [...operations(20, 0), ...failures(20, 2_000), ...operations(20, 5_000)];
const servers = { command: SERVERS, faults: [fault('cut')] };
const transactions = (f: string) =>
  operations(20, 0, {
    f: 'txn',
    input: [
      ['r', 1, null],
      [f, 1, null],
    ],
  });

describe('a run without a violation', () => {
  test.each<[TestRunFields, string]>([
    [
      { operations: failures(3, 0, 'busy'), kinds: ['cut'], everyFault: true },
      'Nothing was checked, because no request succeeded (3 × "busy"): look for the cause in the node logs.',
    ],
    [{ operations: [] }, 'Nothing was checked, because no request succeeded: look'],
    [
      { operations: [...reads, ...failures(1, 0, 'a'), ...failures(4, 0, 'denied'), ...failures(2, 0, 'b')] },
      'No write was acknowledged (4 × "denied", 2 × "b", 1 × "a"): make sure that the clients can write.',
    ],
    [
      { operations: [...reads, ...['a', 'b', 'c', 'd'].flatMap((text) => failures(1, 0, text))] },
      'No write was acknowledged (1 × "a", 1 × "b", 1 × "c", 1 other error)',
    ],
    [{ workload: 'broadcast', operations: reads }, 'No write was acknowledged:'],
    [{ workload: 'g-counter', operations: reads }, 'No write was acknowledged:'],
    [{ workload: 'kafka', operations: operations(20, 0, { f: 'commit' }) }, 'No write was acknowledged:'],
    [{ workload: 'txn-list-append', operations: transactions('r') }, 'No write was acknowledged:'],
    [
      { faults: [fault('kill')], kinds: ['kill', 'pause'], everyFault: true },
      'The requested fault pause did not fit into the run: set seconds to at least 5.',
    ],
    [
      { nodes: 1, faults: [fault('kill', {}, 1)], kinds: ['kill', 'cut', 'bridge', 'pause'], everyFault: true },
      'The requested faults partition and bridge cannot run on 1 node: set nodes to at least 3. The requested fault pause did not fit into the run: set seconds to at least 5.',
    ],
    [
      { faults: [missed, fault('loss')], everyFault: true },
      'The fault partition hit no traffic: raise seconds or rate.',
    ],
    [{ faults: [missed], everyFault: true, traffic: false }, 'The fault partition hit no traffic: raise'],
    [
      { faults: [missed], everyFault: true, peerTraffic: 0 },
      'The fault partition hit no traffic, because the nodes sent each other no messages: limit faults to pause and kill, or set expect_traffic',
    ],
    [
      { ...servers, faults: [missed], peerTraffic: 0 },
      'The fault partition hit no traffic, because no server connected to a relay. They probably announce their own addresses: make them use',
    ],
    [
      { operations: [...operations(7, 0), ...failures(776, 10)] },
      'Only 7 of 783 requests succeeded, and a verdict needs 79 (776 × "timeout"): check the node logs',
    ],
    [{ operations: operations(9, 0) }, 'Only 9 of 9 requests succeeded, and a verdict needs 10:'],
    [
      {
        faults: [fault('kill')],
        operations: [...operations(500, 0), ...failures(200, 2_000), ...operations(5, 5_000)],
      },
      'Only 5 of 205 requests succeeded after the first fault began, and a verdict needs 21',
    ],
    [{ isStalled: true }, 'The nodes stopped responding before the end of the run: check the node logs'],
    [
      { ...servers, faults: [fault('pause', { toMs: 2_000 }), fault('cut'), fault('bridge', { toMs: 9_000 })] },
      'Failover was not tested, because n0 acknowledged every write and no other server took over during a fault of 3 s: raise timeouts.failover',
    ],
    [
      {
        faults: [fault('cut'), fault('pause', { fromMs: 5_000, toMs: 6_000 })],
        operations: aroundFault,
        everyFault: true,
      },
      'No request succeeded during any network fault: raise seconds',
    ],
  ])('is unknown if it was not exercised, case %#', (fields, beginning) => {
    const { verdict, basis, summary } = verdictOf(fields);
    expect(summary.slice(0, beginning.length)).toBe(beginning);
    expect([verdict, basis]).toEqual(['unknown', 'observed']);
  });

  const NO_FAILOVER = 'No other server took over during a fault, so failover was not tested.';
  const SILENT = 'No request succeeded during 1 fault.';

  test.each<[TestRunFields, string]>([
    [{ operations: operations(10, 0) }, ''],
    [{ operations: [...operations(100, 0), ...failures(5_000, 0)] }, ''],
    [{ workload: 'echo', operations: operations(10, 0, { f: 'echo' }) }, ''],
    [{ workload: 'txn-rw-register', operations: transactions('w') }, ''],
    [{ workload: 'kafka', operations: operations(20, 0, { f: 'send' }) }, ''],
    [{ workload: 'pn-counter', operations: operations(20, 0, { f: 'add' }) }, ''],
    [{ workload: 'g-set', operations: operations(20, 0, { f: 'add' }) }, ''],
    [{ faults: [missed, fault('cut')], everyFault: true }, ''],
    [
      { faults: [fault('succession')], kinds: ['succession', 'pause', 'cut'] },
      'The default faults pause and partition did not fit into the run: set seconds to at least 23.',
    ],
    [
      { nodes: 1, faults: [fault('pause', {}, 1)], kinds: ['cut', 'pause'], operations: aroundFault },
      'The default fault partition cannot run on 1 node: set nodes to at least 2.',
    ],
    [{ faults: [missed], operations: aroundFault }, 'The fault partition hit no traffic.'],
    [
      { faults: [missed], everyFault: true, traffic: false, peerTraffic: 0 },
      'The fault partition hit no traffic, because the nodes sent each other no messages.',
    ],
    [{ faults: [fault('cut')], operations: aroundFault }, SILENT],
    [
      { faults: [fault('cut')], operations: [...failures(19, 1_000), ...operations(20, 4_000), ...failures(1, 999)] },
      '',
    ],
    [{ faults: [fault('pause')], operations: aroundFault, everyFault: true }, SILENT],
    [{ faults: [fault('cut')], operations: aroundFault, everyFault: true, failover: false }, SILENT],
    [{ nodes: 2, faults: [fault('cut', {}, 2)], operations: aroundFault, everyFault: true }, SILENT],
    [{ ...servers, failover: false }, NO_FAILOVER],
    [{ ...servers, nodes: 2, faults: [fault('cut', {}, 2)] }, NO_FAILOVER],
    [{ ...servers, operations: [...operations(20, 0, { node: 1 }), ...operations(20, 2_000)] }, NO_FAILOVER],
    [
      {
        ...servers,
        faults: [fault('pause', { toMs: 1_500 }), fault('cut')],
        operations: operations(20, 2_000, { node: 1 }),
      },
      '',
    ],
    [{ ...servers, faults: [fault('kill')] }, ''],
  ])('holds, and names what was not tested, case %#', (fields, notes) => {
    const { verdict, summary } = verdictOf(fields);
    expect(summary.replace(/^No violation .*?(without faults|took effect)\. ?/, '')).toBe(notes);
    expect(verdict).toBe('holds');
  });

  test('reports the property that holds and the coverage counts', () => {
    const all = [...reads, ...operations(15, 2_000), ...failures(5, 2_000)];
    const { verdict, basis, summary, exercised } = verdictOf({
      faults: [missed, fault('cut'), fault('loss')],
      operations: all,
    });
    expect({ verdict, basis, summary, exercised }).toEqual({
      verdict: 'holds',
      basis: 'observed',
      summary:
        'No violation of linearizability was observed: 35 of 40 requests succeeded on 3 nodes, and 2 of 3 faults took effect.',
      exercised: { answers: 35, acknowledged_writes: 15, faults: 2, answers_during_faults: 15 },
    });
    const historyReport = { consistency: 'sequential' } as CheckedRun['historyReport'];
    expect(verdictOf({}, { historyReport }).summary).toBe(
      'No violation of the consistency model sequential was observed: 60 of 60 requests succeeded on 3 nodes, without faults.',
    );
  });

  test('is unknown if the history checker gave up', () => {
    expect(verdictOf({}, { history: 'unknown', verdict: 'unknown' })).toMatchObject({
      verdict: 'unknown',
      summary: 'The history checker reached no verdict. Out of time.',
    });
  });
});

describe('a run with findings', () => {
  const finding = (kind: Finding['kind'], text: string, atMs = 0): Finding => ({
    kind,
    text,
    atMs,
    nodes: [],
    others: 0,
  });

  test('is violated regardless of how little was exercised', () => {
    const findings = [finding('lost', 'a write was lost', 1_000), finding('not-json', 'b'), finding('lost', 'c')];
    expect(
      verdictOf(
        { operations: [], faults: [fault('loss', { messagesAffected: 0 }), fault('pause')] },
        { findings, verdict: 'violated' },
      ),
    ).toMatchObject({
      verdict: 'violated',
      summary: 'A write was lost. Fault at that time: n0 paused. Also: b. 1 more finding.',
    });
  });

  test.each<[TestRunFields, Finding['kind'], string]>([
    [{ latenessMs: 900 }, 'no-progress', 'n1 hangs, but this machine was too busy to blame the program.'],
    [{ clockSpeed: 4 }, 'no-progress', 'n1 hangs, but the clock ran too fast to blame the program.'],
    [{ faults: [fault('pause')] }, 'not-ready', 'n1 hangs.'],
  ])('is unknown if the program is not to blame, case %#', (fields, kind, summary) => {
    const checkedRun = { findings: [finding(kind, 'n1 hangs', 4_000)], verdict: 'unknown' } as const;
    expect(verdictOf(fields, checkedRun)).toMatchObject({ verdict: 'unknown', summary });
  });
});

describe('several runs', () => {
  const held = verdictOf({});
  const undecided = verdictOf({ operations: operations(1, 0) });
  const failed = verdictOf(
    {},
    { verdict: 'violated', findings: [{ kind: 'lost', text: 'lost', atMs: 0, nodes: [], others: 0 }] },
  );

  test('are ordered by severity', () => {
    const ordered = [held, undecided, failed];
    for (const [i, a] of ordered.entries()) for (const [j, b] of ordered.entries()) expect(isWorse(a, b)).toBe(i > j);
  });

  test.each([
    [held, [held], ' Other schedules may still fail.', 60],
    [held, [held, held], ' Of 2 runs, 2 held, 0 failed and 0 had no verdict. Other schedules may still fail.', 120],
    [undecided, [held, undecided, held], ' Of 3 runs, 2 held, 0 failed and 1 had no verdict.', 121],
    [failed, [undecided, failed, undecided], ' Of 3 runs, 0 held, 1 failed and 2 had no verdict.', 62],
  ])('combine the worst verdict with the total counts, case %#', (worst, verdicts, ending, answers) => {
    expect(worded(verdictOfRuns(worst, { verdicts, isInterrupted: false }))).toMatchObject({
      verdict: worst.verdict,
      basis: 'observed',
      summary: `${worst.summary}${ending}`,
      exercised: { runs: verdicts.length, answers },
    });
  });

  test('do not hold if they were interrupted', () => {
    expect(worded(verdictOfRuns(held, { verdicts: [held, held], isInterrupted: true }))).toMatchObject({
      verdict: 'unknown',
      summary: 'The test was interrupted in run 2: run it again.',
    });
  });
});
