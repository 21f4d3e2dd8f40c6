/** Small histories for the diagram tests. */
import type { DiagramHistory, DiagramOperation } from '../history-data.ts';

const MS = 1_000_000;

type OperationSpec = Pick<DiagramOperation, 'process' | 'f' | 'input' | 'output'> & { readonly from: number; readonly to?: number };

/** Times are in milliseconds. Events are numbered in time order. */
function operationsOf(specs: readonly OperationSpec[]): readonly DiagramOperation[] {
  const times = specs.flatMap(({ from, to }) => (to === undefined ? [from] : [from, to])).sort((a, b) => a - b);
  return specs.map(({ from, to, ...operation }, id) => ({
    ...operation,
    id,
    key: undefined,
    outcome: to === undefined ? 'open' : 'ok',
    invoked: times.indexOf(from),
    completed: to === undefined ? Infinity : times.indexOf(to),
    invokedNs: from * MS,
    invokedLine: times.indexOf(from) + 1,
    ...(to === undefined ? {} : { completedNs: to * MS, completedLine: times.indexOf(to) + 1 }),
  }));
}

export const STALE_READ: DiagramHistory = {
  processes: ['0', '1', '2'],
  operations: operationsOf([
    { process: 0, f: 'write', input: 1, output: null, from: 0, to: 8 },
    { process: 1, f: 'read', input: null, output: 1, from: 5, to: 12 },
    { process: 2, f: 'write', input: 3, output: null, from: 10 },
    { process: 0, f: 'write', input: 2, output: null, from: 15, to: 21 },
    { process: 1, f: 'read', input: null, output: 1, from: 30, to: 34 },
    { process: 0, f: 'read', input: null, output: 2, from: 32, to: 40 },
  ]),
  finding: {
    verdict: 'violated',
    sentence: 'process 1 read 1 (line 10), but when that read completed, the value had to be 2 or 3',
    culprit: 4,
    proof: [{ operation: 0 }, { operation: 3 }, { operation: 4 }],
    isMinimal: true,
    orders: [
      [
        { operation: 0, state: '1' },
        { operation: 1, state: '1' },
        { operation: 3, state: '2' },
      ],
    ],
    states: [
      { state: '2', why: 'it would have returned 2', leftBy: [3] },
      { state: '3', why: 'it would have returned 3', leftBy: [2] },
    ],
    edges: [],
    notes: [],
  },
};

export const WRITE_SKEW: DiagramHistory = {
  processes: ['a', 'b'],
  operations: operationsOf([
    { process: 0, f: 'txn', input: null, output: [['r', 'x', 0], ['w', 'y', 1]], from: 0, to: 9 },
    { process: 1, f: 'txn', input: null, output: [['r', 'y', 0], ['w', 'x', 1]], from: 3, to: 7 },
  ]),
  finding: {
    verdict: 'violated',
    sentence: 'serializable is violated by G2-item (write skew)',
    proof: [
      { operation: 0, name: 'T1' },
      { operation: 1, name: 'T2' },
    ],
    isMinimal: true,
    orders: [],
    states: [],
    edges: [
      { from: 0, to: 1, kind: 'rw', reason: "T1 < T2, because T1 read x = 0 and did not observe T2's write of x = 1" },
      { from: 1, to: 0, kind: 'rw', reason: "but T2 < T1, because T2 read y = 0 and did not observe T1's write of y = 1" },
    ],
    notes: [{ name: 'Models ruled out', text: 'serializable' }],
  },
};
