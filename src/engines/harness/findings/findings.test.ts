/** Each judge, on records just inside and just outside of what it reports. */
import { describe, expect, test } from 'vitest';
import type { Value } from '../../histories/history.ts';
import type { TrialOperation } from '../clients.ts';
import { failures, fault, operations, recordedTrial, type TrialFields } from '../testdata/recorded-trial.ts';
import { findWrongAnswers } from './answers.ts';
import { blamedFor, describeOperation, type Finding, type Trial } from './finding.ts';
import { findUnsafeAnswers } from './knowledge.ts';
import { findInLastAnswers } from './last-answers.ts';
import { findMissteps, findStandstill, findUnavailability } from './progress.ts';

type Case = [description: string, fields: TrialFields, findings: string[]];

const one = (fields: Partial<TrialOperation>): TrialOperation => operations(1, 0, fields)[0]!;
const lineOf = ({ kind, text, others }: Finding): string => `${kind}: ${text}${others === 0 ? '' : ` (+${others})`}`;

function expectCases(judge: (trial: Trial) => Finding[], cases: Case[]): void {
  test.each(cases)('%s', (_, fields, findings) => {
    expect(judge(recordedTrial(fields)).map(lineOf)).toEqual(findings);
  });
}

describe('wrong answers', () => {
  const echoes = (...outputs: Value[]): TrialFields => ({
    workload: 'echo',
    operations: [...outputs.map((output) => one({ input: 'a', output })), ...failures(1, 0)],
  });
  const ids = (...answers: [node: number, id: Value][]): TrialFields => ({
    workload: 'unique-ids',
    operations: answers.map(([node, output]) => one({ node, output })),
  });
  const transactions = (writes: number, reads: number, empty: Value, last: Value = empty): TrialFields => ({
    workload: Array.isArray(empty) ? 'txn-list-append' : 'txn-rw-register',
    operations: [
      ...operations(writes, 0, { output: [['w', 1, 5]] }),
      ...operations(reads - 1, 0, { output: [['r', 1, empty]] }),
      one({ output: [['r', 1, last]] }),
    ],
  });
  expectCases(findWrongAnswers, [
    ['correct echoes', echoes('a', 'a'), []],
    ['wrong echoes', echoes('a', 'b', 'c'), ['wrong-answer: an echo of "a" came back as "b" (+1)']],
    ['distinct ids', ids([0, 1], [0, '1'], [1, 2]), []],
    ['an id from two nodes', ids([0, 1], [2, 7], [1, 1]), ['duplicate-id: the id 1 was given twice, by n0 and n1']],
    ['an id twice from one node', ids([2, 1], [2, 1]), ['duplicate-id: the id 1 was given twice, by n2 alone']],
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
    ['too few writes to tell', transactions(19, 20, null), []],
    ['too few reads to tell', transactions(20, 19, null), []],
    ['one register read with a value', transactions(20, 20, null, 5), []],
    ['one list read with a value', transactions(20, 20, [], [5]), []],
    [
      'a reply of the wrong type',
      { oddAnswers: [{ operation: one({}), text: 'read_ok' }] },
      ['wrong-answer: write was answered with something else: read_ok'],
    ],
  ]);
});

describe('final reads', () => {
  const showing = (...outputs: Value[]): TrialOperation[] =>
    outputs.map((output, node) => one({ f: 'read', node, output }));
  const add = (input: number, outcome: TrialOperation['outcome'] = 'ok'): TrialOperation =>
    one({ f: 'add', input, outcome });
  const set = (...outputs: Value[]): TrialFields => ({
    workload: 'g-set',
    operations: [add(1), add(2), add(3, 'open'), add(4, 'failed'), ...showing([])],
    lastAnswers: showing(...outputs),
  });
  const counter = (adds: TrialOperation[], ...outputs: Value[]): TrialFields => ({
    workload: 'pn-counter',
    operations: adds,
    lastAnswers: showing(...outputs),
  });
  const commits = (listed: Value): TrialFields => ({
    workload: 'kafka',
    operations: [one({ f: 'commit', input: { a: 5 } })],
    lastAnswers: [one({ f: 'poll', output: {} }), one({ f: 'list_committed', node: 1, output: listed })],
  });
  expectCases(findInLastAnswers, [
    ['every acknowledged element', set([1, 2], [3, 2, 1]), []],
    [
      'missing elements',
      set([1], [1, 2], []),
      ['lost: n2 does not show 2 of 2 acknowledged elements, such as 1, which n0 acknowledged (+1)'],
    ],
    ['sums with and without a timed-out add', counter([add(2), add(-5, 'open'), add(9, 'failed')], 2, -3), []],
    [
      'a sum between the possible ones',
      counter([add(2), add(5, 'open')], 3, 7, 3),
      ['wrong-sum: n0 and n2 show 3, but the sum of what was added is from 2 to 7'],
    ],
    ['a sum as text', counter([add(2)], '2'), ['wrong-sum: n0 shows "2", but the sum of what was added is 2']],
    ['a commit that is kept', commits({ a: 5 }), []],
    [
      'a commit that went back',
      commits({ a: 4 }),
      ['commit-forgotten: offset 5 of log a was committed, but in the end n1 lists 4'],
    ],
    [
      'a node that does not answer',
      { ...set(), lastAnswers: [...showing([1, 2]), one({ f: 'read', node: 1, outcome: 'open' })] },
      ['no-progress: n1 did not answer the last read, when all faults were over: no answer'],
    ],
  ]);
});

describe('answers without a majority', () => {
  const answers = (knownBy: number[]): TrialOperation[] => [
    one({ knownBy }),
    one({ f: 'read', knownBy }),
    one({ knownBy: [0], outcome: 'failed' }),
    one({}),
  ];

  test.each([
    [5, [0, 1, 2], 'all', []],
    [5, [0, 1], 'all', ['acknowledged-by-few', 'answered-alone']],
    [4, [0, 1], 'all', ['acknowledged-by-few', 'answered-alone']],
    [3, [0, 1], 'all', []],
    [3, [0], 'writes', ['acknowledged-by-few']],
    [3, [0], 'none', []],
  ] as const)('of %i nodes %j know, and a majority is needed for %s', (nodes, knownBy, majorityFor, kinds) => {
    const plan = { ...recordedTrial({ nodes }).plan, majorityFor };
    const findings = findUnsafeAnswers(plan, answers([...knownBy]));
    expect(findings.map(({ kind, operation, others }) => [kind, operation?.f, others])).toEqual(
      kinds.map((kind) => [kind, kind === 'answered-alone' ? 'read' : 'write', 0]),
    );
    for (const { text } of findings)
      expect(text).toContain(knownBy.length === 1 ? 'no other node' : `only 2 of ${nodes}`);
  });

  test('a workload that needs no majority has none', () => {
    expect(findUnsafeAnswers(recordedTrial({ workload: 'broadcast' }).plan, answers([0]))).toEqual([]);
  });
});

describe('protocol errors', () => {
  const times = (count: number, kind: Trial['record']['missteps'][number]['kind']): TrialFields => ({
    missteps: Array.from({ length: count }, () => ({ kind, atMs: 0, node: 1, text: 'details' })),
  });
  expectCases(findMissteps, [
    ['a node that exits', times(2, 'node-ended'), ['node-ended: n1 ended by itself: details (+1)']],
    ['a client that exits after successes', times(1, 'client-ended'), []],
    [
      'a client that exits without a success',
      { ...times(1, 'client-ended'), operations: failures(2, 0) },
      ['client-ended: the client ended by itself: details'],
    ],
    ['two late answers', { ...times(2, 'answers-late'), workload: 'echo' }, []],
    ['three late answers', { ...times(3, 'answers-late'), workload: 'echo' }, ['answers-late: n1: details (+2)']],
    ['late answers of nodes that wait for a majority', times(3, 'answers-late'), []],
  ]);
});

describe('a standstill', () => {
  const unanswered = (startMs: number, nodes = [0, 1, 2]): TrialOperation[] =>
    nodes.map((node) => one({ node, startMs, outcome: 'open' }));
  const success = one({ endMs: 1_000 });
  const text = 'no-progress: the nodes stopped answering: no request succeeded for the last 10 s';
  expectCases(findStandstill, [
    ['10 s after the last success', { operations: [success, ...unanswered(11_000)] }, [`${text}, without any fault`]],
    ['less than 10 s after it', { operations: [success, ...unanswered(10_999)] }, []],
    [
      '10 s after the last fault',
      { operations: [success, ...unanswered(14_000)], faults: [fault('pause')] },
      [`${text}, although no fault was left`],
    ],
    [
      'less than 10 s after the last fault',
      { operations: [success, ...unanswered(13_999)], faults: [fault('pause')] },
      [],
    ],
    ['without any success before', { operations: unanswered(20_000) }, []],
    [
      'a node that was not asked since',
      { operations: [success, ...unanswered(1_000), ...unanswered(20_000, [1, 2])] },
      [],
    ],
  ]);
});

describe('an availability of 75%', () => {
  const refused = one({ f: 'cas', outcome: 'failed', isRefused: true });
  const underWay = one({ outcome: 'open' });
  const timedOut = one({ f: 'read', outcome: 'open', error: 'timeout' });
  expectCases(
    (trial) => findUnavailability(trial, 0.75),
    [
      ['exactly met', { operations: [...operations(2, 0), refused, underWay, timedOut] }, []],
      [
        'missed by a timeout',
        { operations: [...operations(1, 0), refused, underWay, timedOut] },
        ['unavailable: only 2 of 3 requests succeeded, first not read: timeout'],
      ],
      [
        'missed by an error',
        { operations: [...operations(2, 0), ...failures(1, 0, 'busy')] },
        ['unavailable: only 2 of 3 requests succeeded, first not write: busy'],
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
] as const)('%s with %j is blamed on the %s', (kind, fields, blamed) => {
  expect(blamedFor({ kind }, recordedTrial(fields).record)).toBe(blamed);
});

test.each([
  [{ key: 3, input: 7 }, 'write 3=7 by c1'],
  [{ f: 'read', key: 3, input: null }, 'read 3 by c1'],
  [{ f: 'add', key: undefined, input: 7 }, 'add 7 by c1'],
])('%j is described as "%s"', (fields, text) => {
  expect(describeOperation(one(fields))).toBe(text);
});
