/**
 * Transactions of a few reads and writes, or reads and appends. Each key is retired after a number of writes, which
 * keeps lists short and gives registers fresh initial values.
 */
import type { Value } from '../../histories/history.ts';
import type { Request, Workload, WorkloadOptions } from './workload.ts';

const KEYS = 10;
const OPERATIONS_MAX = 4;
const WRITES_PER_KEY_MAX = 16;

export const txnListAppend: Workload = transactions('append');
export const txnRwRegister: Workload = transactions('w');

function transactions(write: 'append' | 'w'): Workload {
  return {
    activity: write === 'append' ? 'read and append to lists in transactions' : 'read and write keys in transactions',
    property: 'strict serializability',
    example: {
      type: 'txn',
      txn: [
        [write, 1, 5],
        ['r', 2, null],
      ],
    },
    isWrite: ({ input }) => (input as readonly (readonly Value[])[]).some(([f]) => f === write),
    needsMajority: false,
    hasTopology: false,
    create: (options) => {
      const nextOperation = operations(write, options);
      const { rng, operationsPerTransactionMax: lengthMax = OPERATIONS_MAX } = options;
      const isMicroOperation = (micro: Value): boolean =>
        Array.isArray(micro) && micro.length === 3 && (micro[0] === 'r' || micro[0] === write);
      return {
        next: () => transaction(Array.from({ length: 1 + rng.nextInt(lengthMax) }, nextOperation)),
        requestFor: ({ type, txn }) =>
          type === 'txn' && Array.isArray(txn) && txn.every(isMicroOperation) ? transaction(txn) : undefined,
        closingRequests: (history) => {
          const used = history.flatMap(({ input }) =>
            (input as readonly (readonly Value[])[]).map(([, key = 0]) => key),
          );
          const keys = used.length === 0 ? [0] : [...new Set(used)].slice(-KEYS);
          return keys.map((key) => transaction([['r', key, null]]));
        },
      };
    },
  };
}

function transaction(operations: readonly Value[]): Request {
  return {
    f: 'txn',
    input: operations,
    body: { type: 'txn', txn: operations },
    outputOf: ({ txn }) => (Array.isArray(txn) && txn.length === operations.length ? txn : undefined),
  };
}

function operations(write: 'append' | 'w', options: WorkloadOptions): () => Value {
  const { rng, keys = KEYS, writesPerKeyMax = WRITES_PER_KEY_MAX } = options;
  const active = Array.from({ length: keys }, (_, key) => ({ key, writes: 0 }));
  let nextKey = keys;
  return () => {
    const slot = rng.nextInt(keys);
    const { key, writes } = active[slot] ?? { key: 0, writes: 0 };
    if (rng.nextInt(2) === 0) return ['r', key, null];
    active[slot] = writes + 1 < writesPerKeyMax ? { key, writes: writes + 1 } : { key: nextKey++, writes: 0 };
    return [write, key, writes + 1];
  };
}
