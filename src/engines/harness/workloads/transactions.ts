/**
 * Transactions of a few reads and writes, or reads and appends. Each key is retired after a number of writes, which
 * keeps lists short and gives registers fresh initial values.
 */

import { itemAt } from '../../../kernel/invariant.ts';
import type { MicroOperation, Value } from '../../histories/history.ts';
import { isList } from '../../histories/values.ts';
import type { Finding, RecordedRun } from '../checks/finding.ts';
import { successes } from '../operation-log.ts';
import { asNumberList } from './client-values.ts';
import type { OperationSummary, Request, WorkloadOptions } from './request.ts';
import type { Workload } from './workload.ts';

const KEYS = 10;
const OPERATIONS_MAX = 4;
const WRITES_PER_KEY_MAX = 16;
const KEYS_PER_FINAL_READ = 10;
/** Generated keys count upward from 0, and never get this far. */
const TRANSACTION_PROBE_KEY = 1_000_000_000;

export const txnListAppend: Workload = {
  ...transactions('append'),
  runsOn: ['nodes', 'servers'],
  clientValues: { txn: 'the transaction with its reads filled in, such as [["r",1,[3,4]],["append",1,5]]' },
  lists: {
    added: ({ input }) => microOperationsOf(input).flatMap(([f, key, value]) => (f === 'r' ? [] : [{ key, value }])),
    observed: ({ output = [] }) =>
      microOperationsOf(output).flatMap(([f, key, values]) => (f === 'r' && isList(values) ? [{ key, values }] : [])),
  },
};
export const txnRwRegister: Workload = transactions('w');

function transactions(write: 'append' | 'w'): Workload {
  const model = write === 'append' ? 'list-append' : 'rw-register';
  return {
    name: `txn-${model}`,
    runsOn: ['nodes'],
    options: ['keys', 'operationsPerTransactionMax', 'writesPerKeyMax'],
    check: { history: { model, consistency: 'strict-serializable' }, violations: findEmptyReads },
    activity: write === 'append' ? 'read and append to lists in transactions' : 'read and write keys in transactions',
    property: 'strict serializability',
    example: {
      type: 'txn',
      txn: [
        [write, 1, 5],
        ['r', 2, null],
      ],
    },
    isWrite: ({ input }) => microOperationsOf(input).some(([f]) => f === write),
    create: (options) => {
      const nextOperation = operations(write, options);
      const { rng, operationsPerTransactionMax: lengthMax = OPERATIONS_MAX } = options;
      const transaction = options.forServers === true ? serverTransaction : nodeTransaction;
      let probes = 0;
      const isMicroOperation = (micro: Value): boolean =>
        Array.isArray(micro) && micro.length === 3 && (micro[0] === 'r' || micro[0] === write);
      return {
        next: () => transaction(Array.from({ length: 1 + rng.nextInt(lengthMax) }, nextOperation)),
        requestFor: ({ type, txn }) =>
          type === 'txn' && Array.isArray(txn) && txn.every(isMicroOperation) ? transaction(txn) : undefined,
        probe: () => transaction([[write, TRANSACTION_PROBE_KEY, ++probes]]),
        readAll: (history) => {
          const reads = usedKeys(history).map((key) => ['r', key, null]);
          return Array.from({ length: Math.ceil(reads.length / KEYS_PER_FINAL_READ) }, (_, page) =>
            transaction(reads.slice(page * KEYS_PER_FINAL_READ, (page + 1) * KEYS_PER_FINAL_READ)),
          );
        },
        closingRequests: (history) => {
          const used = usedKeys(history);
          const keys = used.length === 0 ? [0] : used.slice(-KEYS);
          return keys.map((key) => transaction([['r', key, null]]));
        },
      };
    },
  };
}

function microOperationsOf(transaction: Value): readonly MicroOperation[] {
  return transaction as readonly MicroOperation[];
}

function usedKeys(history: readonly OperationSummary[]): Value[] {
  return [...new Set(history.flatMap(({ input }) => microOperationsOf(input).map(([, key]) => key)))];
}

/** Only the lists that were read are taken from the client's response, so it need not echo the rest exactly. */
function serverTransaction(operations: readonly Value[]): Request {
  return {
    f: 'txn',
    input: operations,
    body: { type: 'txn', value: operations },
    outputOf: ({ value: results }) => {
      const completed: Value[] = [];
      for (const [index, [f, key, appended]] of microOperationsOf(operations).entries()) {
        const result = isList(results) ? results[index] : undefined;
        const value = f === 'r' ? asNumberList(isList(result) ? result[2] : undefined) : appended;
        if (value === undefined) return undefined;
        completed.push([f, key, value]);
      }
      return completed;
    },
  };
}

function nodeTransaction(operations: readonly Value[]): Request {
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
    const { key, writes } = itemAt(active, slot);
    if (rng.nextInt(2) === 0) return ['r', key, null];
    active[slot] = writes + 1 < writesPerKeyMax ? { key, writes: writes + 1 } : { key: nextKey++, writes: 0 };
    return [write, key, writes + 1];
  };
}

/** With fewer operations, empty reads could be a coincidence. */
const WRITES_MIN = 20;

/** A store whose reads are always empty satisfies every weak consistency model, so it needs its own check. */
function findEmptyReads({ record }: RecordedRun): Finding[] {
  const completed = successes(record.operations);
  const microOps = completed.flatMap(({ output }) => (Array.isArray(output) ? (output as readonly Value[]) : []));
  const reads = microOps.filter((micro) => Array.isArray(micro) && micro[0] === 'r');
  const writes = microOps.length - reads.length;
  const isEmpty = (value: unknown): boolean => value === null || (Array.isArray(value) && value.length === 0);
  if (writes < WRITES_MIN || reads.length < WRITES_MIN || !reads.every((micro) => isEmpty((micro as Value[])[2]))) {
    return [];
  }
  const text = `all ${reads.length} reads returned nothing, although ${writes} writes were acknowledged`;
  return [{ kind: 'reads-nothing', atMs: completed.at(-1)?.startMs ?? 0, text, nodes: [], others: 0 }];
}
