/** Tests each check on records just inside and just outside its reporting threshold. */

import { describe, expect, test } from 'vitest';
import type { Value } from '../../histories/history.ts';
import { NODE_CHECKS } from '../drivers/nodes/checks.ts';
import type { ClientOperation } from '../operation-log.ts';
import type { TestRun } from '../test-plan.ts';
import { failures, fault, operations, recordedRun, type TestRunFields } from '../testdata/recorded-run.ts';
import { blameOf, describeOperation, type Finding } from './finding.ts';
import { findMinorityResponses } from './minority-responses.ts';
import { findNodeErrors, findStall, findUnavailability } from './progress.ts';

type Case = [description: string, fields: TestRunFields, findings: string[]];

const singleOperation = (fields: Partial<ClientOperation>): ClientOperation => operations(1, 0, fields)[0]!;
const lineOf = ({ kind, text, others }: Finding): string => `${kind}: ${text}${others === 0 ? '' : ` (+${others})`}`;

function checkResponses(testRun: TestRun): Finding[] {
  return [...NODE_CHECKS.responses(testRun), ...(testRun.plan.workload.check.violations?.(testRun) ?? [])];
}

function expectCases(check: (testRun: TestRun) => Finding[], cases: Case[]): void {
  test.each(cases)('%s', (_, fields, findings) => {
    expect(check(recordedRun(fields)).map(lineOf)).toEqual(findings);
  });
}

describe('wrong responses', () => {
  const echoes = (...outputs: Value[]): TestRunFields => ({
    workload: 'echo',
    operations: [...outputs.map((output) => singleOperation({ input: 'a', output })), ...failures(1, 0)],
  });
  const ids = (...responses: [node: number, id: Value][]): TestRunFields => ({
    workload: 'unique-ids',
    operations: responses.map(([node, output]) => singleOperation({ node, output })),
  });
  const transactions = (writes: number, reads: number, empty: Value, last: Value = empty): TestRunFields => ({
    workload: Array.isArray(empty) ? 'txn-list-append' : 'txn-rw-register',
    operations: [
      ...operations(writes, 0, { output: [['w', 1, 5]] }),
      ...operations(reads - 1, 0, { output: [['r', 1, empty]] }),
      singleOperation({ output: [['r', 1, last]] }),
    ],
  });
  expectCases(checkResponses, [
    ['correct echoes', echoes('a', 'a'), []],
    ['wrong echoes', echoes('a', 'b', 'c'), ['wrong-answer: an echo of "a" came back as "b" (+1)']],
    ['distinct ids', ids([0, 1], [0, '1'], [1, 2]), []],
    ['an id from two nodes', ids([0, 1], [2, 7], [1, 1]), ['duplicate-id: the id 1 was issued twice, by n0 and n1']],
    ['an id twice from one node', ids([2, 1], [2, 1]), ['duplicate-id: the id 1 was issued twice, by n2 alone']],
    [
      'registers that always read empty',
      transactions(20, 20, null),
      ['reads-nothing: all 20 reads returned nothing, although 20 writes were acknowledged'],
    ],
    [
      'lists that always read empty',
      transactions(21, 22, []),
      ['reads-nothing: all 22 reads returned nothing, although 21 writes were acknowledged'],
    ],
    ['too few writes for a finding', transactions(19, 20, null), []],
    ['too few reads for a finding', transactions(20, 19, null), []],
    ['one register read with a value', transactions(20, 20, null, 5), []],
    ['one list read with a value', transactions(20, 20, [], [5]), []],
    [
      'a reply of the wrong type',
      { invalidResponses: [{ operation: singleOperation({}), text: 'read_ok' }] },
      ['wrong-answer: write got an unexpected response: read_ok'],
    ],
  ]);
});

describe('final reads', () => {
  const reads = (...outputs: Value[]): ClientOperation[] =>
    outputs.map((output, node) => singleOperation({ f: 'read', node, output }));
  const add = (input: number, outcome: ClientOperation['outcome'] = 'ok'): ClientOperation =>
    singleOperation({ f: 'add', input, outcome });
  const set = (...outputs: Value[]): TestRunFields => ({
    workload: 'g-set',
    operations: [add(1), add(2), add(3, 'open'), add(4, 'failed'), ...reads([])],
    finalReads: reads(...outputs),
  });
  const counter = (adds: ClientOperation[], ...outputs: Value[]): TestRunFields => ({
    workload: 'pn-counter',
    operations: adds,
    finalReads: reads(...outputs),
  });
  const commits = (listed: Value): TestRunFields => ({
    workload: 'kafka',
    operations: [singleOperation({ f: 'commit', input: { a: 5 } })],
    finalReads: [
      singleOperation({ f: 'poll', output: {} }),
      singleOperation({ f: 'list_committed', node: 1, output: listed }),
    ],
  });
  expectCases(checkResponses, [
    ['every acknowledged element', set([1, 2], [3, 2, 1]), []],
    [
      'missing elements',
      set([1], [1, 2], []),
      ['lost: n2 is missing 2 of 2 acknowledged elements, such as 1, which n0 acknowledged (+1)'],
    ],
    ['sums with and without a timed-out add', counter([add(2), add(-5, 'open'), add(9, 'failed')], 2, -3), []],
    [
      'a sum between the possible ones',
      counter([add(2), add(5, 'open')], 3, 7, 3),
      ['wrong-sum: n0 and n2 read 3, but the sum of the additions is from 2 to 7'],
    ],
    ['a sum as text', counter([add(2)], '2'), ['wrong-sum: n0 read "2", but the sum of the additions is 2']],
    ['a commit that is kept', commits({ a: 5 }), []],
    [
      'a committed offset that regressed',
      commits({ a: 4 }),
      ['commit-forgotten: offset 5 of log a was committed, but the final read on n1 lists 4'],
    ],
    [
      'a node that does not respond',
      { ...set(), finalReads: [...reads([1, 2]), singleOperation({ f: 'read', node: 1, outcome: 'open' })] },
      ['no-progress: n1 did not respond to the final read after all faults had healed: no response'],
    ],
  ]);
});

describe('responses without a majority', () => {
  const responses = (reachedNodes: number[]): ClientOperation[] => [
    singleOperation({ reachedNodes }),
    singleOperation({ f: 'read', reachedNodes }),
    singleOperation({ reachedNodes: [0], outcome: 'failed' }),
    singleOperation({}),
  ];

  test.each([
    [5, [0, 1, 2], 'all', []],
    [5, [0, 1], 'all', ['acknowledged-by-few', 'answered-alone']],
    [4, [0, 1], 'all', ['acknowledged-by-few', 'answered-alone']],
    [3, [0, 1], 'all', []],
    [3, [0], 'writes', ['acknowledged-by-few']],
    [3, [0], 'none', []],
  ] as const)(
    'a request in a cluster of %i reached %j, and a majority is needed for %s',
    (nodes, reachedNodes, majorityFor, kinds) => {
      const plan = { ...recordedRun({ nodes }).plan, majorityFor };
      const findings = findMinorityResponses(plan, responses([...reachedNodes]));
      expect(findings.map(({ kind, operation, others }) => [kind, operation?.f, others])).toEqual(
        kinds.map((kind) => [kind, kind === 'answered-alone' ? 'read' : 'write', 0]),
      );
      for (const { text } of findings)
        expect(text).toContain(reachedNodes.length === 1 ? 'no other node' : `only 2 of ${nodes}`);
    },
  );

  test('a workload that needs no majority has no such findings', () => {
    expect(findMinorityResponses(recordedRun({ workload: 'broadcast' }).plan, responses([0]))).toEqual([]);
  });
});

describe('protocol errors', () => {
  const times = (count: number, kind: TestRun['record']['nodeErrors'][number]['kind']): TestRunFields => ({
    nodeErrors: Array.from({ length: count }, () => ({ kind, atMs: 0, node: 1, text: 'details' })),
  });
  expectCases(findNodeErrors, [
    ['a node that exits', times(2, 'node-ended'), ['node-ended: n1 exited unexpectedly: details (+1)']],
    ['a client that exits after successes', times(1, 'client-ended'), []],
    [
      'a client that exits without a success',
      { ...times(1, 'client-ended'), operations: failures(2, 0) },
      ['client-ended: the client exited unexpectedly: details'],
    ],
    ['two late responses', { ...times(2, 'answers-late'), workload: 'echo' }, []],
    ['three late responses', { ...times(3, 'answers-late'), workload: 'echo' }, ['answers-late: n1: details (+2)']],
    ['late responses of nodes that wait for a majority', times(3, 'answers-late'), []],
  ]);
});

describe('a stall', () => {
  const timedOutRequests = (startMs: number, nodes = [0, 1, 2]): ClientOperation[] =>
    nodes.map((node) => singleOperation({ node, startMs, outcome: 'open' }));
  const success = singleOperation({ endMs: 1_000 });
  const text = 'no-progress: the nodes stopped responding: no request succeeded for the last 10 s';
  expectCases(findStall, [
    [
      '10 s after the last success',
      { operations: [success, ...timedOutRequests(11_000)] },
      [`${text}, without any fault`],
    ],
    ['less than 10 s after it', { operations: [success, ...timedOutRequests(10_999)] }, []],
    [
      '10 s after the last fault',
      { operations: [success, ...timedOutRequests(14_000)], faults: [fault('pause')] },
      [`${text}, although all faults had healed`],
    ],
    [
      'less than 10 s after the last fault',
      { operations: [success, ...timedOutRequests(13_999)], faults: [fault('pause')] },
      [],
    ],
    ['without any success before', { operations: timedOutRequests(20_000) }, []],
    [
      'a node that received no request since the last success',
      { operations: [success, ...timedOutRequests(1_000), ...timedOutRequests(20_000, [1, 2])] },
      [],
    ],
  ]);
});

describe('an availability of 75%', () => {
  const rejected = singleOperation({ f: 'cas', outcome: 'failed', isRejected: true });
  const pending = singleOperation({ outcome: 'open' });
  const timedOut = singleOperation({ f: 'read', outcome: 'open', error: 'timeout' });
  expectCases(
    (testRun) => findUnavailability(testRun, 0.75),
    [
      ['exactly met', { operations: [...operations(2, 0), rejected, pending, timedOut] }, []],
      [
        'missed by a timeout',
        { operations: [...operations(1, 0), rejected, pending, timedOut] },
        ['unavailable: only 2 of 3 requests succeeded; the first failure was a read: timeout'],
      ],
      [
        'missed by an error',
        { operations: [...operations(2, 0), ...failures(1, 0, 'busy')] },
        ['unavailable: only 2 of 3 requests succeeded; the first failure was a write: busy'],
      ],
    ],
  );
});

test.each([
  ['client-ended', {}, 'client'],
  ['not-ready', {}, 'surroundings'],
  ['no-progress', { latenessMs: 250 }, 'program'],
  ['no-progress', { latenessMs: 251 }, 'surroundings'],
  ['unavailable', { clockSpeed: 2 }, 'surroundings'],
  ['lost', { latenessMs: 900, clockSpeed: 2 }, 'program'],
] as const)('%s with %j is blamed on the %s', (kind, fields, blame) => {
  expect(blameOf({ kind }, recordedRun(fields).record)).toBe(blame);
});

test.each([
  [{ key: 3, input: 7 }, 'write 3=7 by c1'],
  [{ f: 'read', key: 3, input: null }, 'read 3 by c1'],
  [{ f: 'add', key: undefined, input: 7 }, 'add 7 by c1'],
])('%j is described as "%s"', (fields, text) => {
  expect(describeOperation(singleOperation(fields))).toBe(text);
});
