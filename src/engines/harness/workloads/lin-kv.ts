/** Reads, writes and compare-and-sets on a few keys. Values are unique, so a read identifies the write that it saw. */

import type { Value } from '../../histories/history.ts';
import { KEY_DOES_NOT_EXIST, PRECONDITION_FAILED } from '../message.ts';
import { successes } from '../operation-log.ts';
import type { OperationSummary, Request, RequestSource, WorkloadOptions } from './request.ts';
import { PROBE_KEY, plainRequest } from './request.ts';
import type { Workload } from './workload.ts';

const KEYS = 5;
/** Generated values start at 1. */
const CLOSING_VALUE = 0;

export const linKv: Workload = {
  name: 'lin-kv',
  runsOn: ['nodes', 'servers'],
  options: ['keys'],
  check: { history: { model: 'kv', consistency: 'linearizable' } },
  isRegister: true,
  activity: 'read, write and compare-and-set keys',
  property: 'linearizability',
  example: { type: 'write', key: 1, value: 5 },
  isWrite: ({ f }) => f !== 'read',
  needsMajority: true,
  hasCas: true,
  notes: ({ record: { operations } }) => {
    const attempts = operations.filter(({ f }) => f === 'cas');
    return casNotes(attempts.length, successes(attempts).length);
  },
  create: (options) => registerSource(options, true),
};

/** For stores without compare-and-set. */
export const linKvRw: Workload = {
  ...linKv,
  name: 'lin-kv-rw',
  activity: 'read and write keys',
  hasCas: false,
  create: (options) => registerSource(options, false),
};

export function casNotes(attempts: number, succeeded: number): string[] {
  if (attempts === 0 || succeeded > 0) return [];
  return ['No cas succeeded, so compare-and-set was not tested. The workload lin-kv-rw omits it.'];
}

function registerSource({ rng, keys = KEYS }: WorkloadOptions, hasCas: boolean): RequestSource {
  let written = 0;
  const lastSeen = new Map<Value, Value>();
  const read = (key: Value): Request => ({
    f: 'read',
    key,
    input: null,
    outputWithoutKey: null,
    body: { type: 'read', key },
    outputOf: ({ value }) => {
      if (value !== undefined) lastSeen.set(key, value);
      return value;
    },
  });
  return {
    readBack: ({ f, key }) => (f === 'read' || typeof key !== 'number' ? undefined : read(key)),
    next: () => {
      const key = rng.nextInt(keys);
      const from = lastSeen.get(key);
      const choice = rng.nextInt(hasCas ? 3 : 2);
      if (choice === 0) return read(key);
      written += 1;
      return choice === 1 || from === undefined ? write(key, written) : cas(key, from, written);
    },
    requestFor: ({ type, key, value, from, to }) => {
      if (key === undefined) return undefined;
      if (type === 'read') return read(key);
      if (type === 'write') return value === undefined ? undefined : write(key, value);
      return hasCas && type === 'cas' && from !== undefined && to !== undefined ? cas(key, from, to) : undefined;
    },
    probe: () => write(PROBE_KEY, ++written),
    readAll: (operations) => usedKeys(operations).map(read),
    closingRequests: (operations) => {
      const used = usedKeys(operations);
      return [...used.map(read), write(used[0] ?? 0, CLOSING_VALUE), read(used[0] ?? 0)];
    },
  };
}

function usedKeys(operations: readonly OperationSummary[]): Value[] {
  return [...new Set(operations.map(({ key = 0 }) => key))];
}

function write(key: Value, value: Value): Request {
  return { ...plainRequest('write', value, { type: 'write', key, value }), key };
}

function cas(key: Value, from: Value, to: Value): Request {
  // The history represents a missing key as null, which a program may distinguish from it.
  const mismatchCodes = from === null ? [] : [PRECONDITION_FAILED, KEY_DOES_NOT_EXIST];
  return { ...plainRequest('cas', [from, to], { type: 'cas', key, from, to }), key, mismatchCodes };
}
