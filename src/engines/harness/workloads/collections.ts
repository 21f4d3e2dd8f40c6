/** Workloads for servers that store unique numbers in a set or an append-only log. With `keys`, there are several sets. */

import { canonicalJson } from '../../../kernel/canonical-json.ts';
import type { Value } from '../../histories/history.ts';
import type { Finding, RecordedRun } from '../checks/finding.ts';
import { namesOf } from '../checks/finding.ts';
import type { ClientOperation } from '../operation-log.ts';
import { asNumberList } from './client-values.ts';
import type { Request } from './request.ts';
import { plainRequest } from './request.ts';
import type { Workload } from './workload.ts';

/** A read returns the whole collection, so frequent reads would make the history quadratic. */
const REQUESTS_PER_READ = 50;
/** An early successful read shows that the client can read, so that a failing final read is the store's fault. */
const REQUESTS_PER_FIRST_READ = 4;
const PARTITION = '0';

export const set: Workload = collection('add', {
  name: 'set',
  options: ['keys'],
  check: { violations: findUnwritten },
  activity: 'add elements to a set and read it',
  property: 'set integrity (no lost or unwritten elements)',
});

export const log: Workload = collection('append', {
  name: 'log',
  options: [],
  check: { history: { model: 'log', consistency: 'intact-log', rewrite: toLogCall } },
  activity: 'append to a log and read it',
  property: 'log integrity (no loss, duplication or reordering)',
});

function collection(
  write: string,
  description: Pick<Workload, 'name' | 'options' | 'check' | 'activity' | 'property'>,
): Workload {
  return {
    ...description,
    runsOn: ['servers'],
    clientValues: { read: 'a list, such as [3,7]' },
    example: { type: write, value: 1 },
    isWrite: ({ f }) => f === write,
    lists: {
      added: ({ f, key, input }) => (f === write ? [{ key, value: input }] : []),
      observed: ({ f, key, output }) => (f === 'read' ? [{ key, values: output as readonly Value[] }] : []),
    },
    create: ({ rng, steps = [], keys }) => {
      const hasKeys = keys !== undefined && description.options.includes('keys');
      const atRandomKey = (request: Request): Request => (hasKeys ? atKey(request, rng.nextInt(keys)) : request);
      const reserved = new Set(steps.map(({ body }) => body?.value));
      let written = 0;
      let hasRead = false;
      const read: Request = {
        f: 'read',
        input: null,
        body: { type: 'read' },
        outputOf: ({ value }) => {
          hasRead = true;
          return asNumberList(value);
        },
      };
      const add = (value: number): Request => plainRequest(write, value, { type: write, value });
      const addNext = (): Request => {
        do written += 1;
        while (reserved.has(written));
        return add(written);
      };
      return {
        next: () =>
          atRandomKey(rng.nextInt(hasRead ? REQUESTS_PER_READ : REQUESTS_PER_FIRST_READ) === 0 ? read : addNext()),
        requestFor: ({ type, value, key: named = 0 }) => {
          if (typeof named === 'object') return undefined;
          const key = hasKeys ? named : undefined;
          if (type === 'read') return atKey(read, key);
          return type === write && typeof value === 'number' && Number.isSafeInteger(value)
            ? atKey(add(value), key)
            : undefined;
        },
        probe: () => atRandomKey(addNext()),
        readAll: (operations) =>
          hasKeys ? [...new Set(operations.map(({ key }) => key))].map((key) => atKey(read, key)) : [read],
      };
    },
  };
}

function atKey(request: Request, key: Value | undefined): Request {
  return key === undefined ? request : { ...request, key, body: { ...request.body, key } };
}

/** Finds elements of a set that no client added, or whose addition failed. */
function findUnwritten(testRun: RecordedRun): Finding[] {
  const { operations } = testRun.record;
  const adds = new Map<Value, ClientOperation>(
    operations.flatMap((add) => (add.f === 'add' ? [[add.input, add]] : [])),
  );
  for (const operation of operations) {
    if (operation.f !== 'read' || operation.outcome !== 'ok') continue;
    const [value, ...others] = (operation.output as readonly Value[]).filter(
      (element) => (adds.get(element)?.outcome ?? 'failed') === 'failed',
    );
    if (value === undefined) continue;
    const { node, endMs: atMs = 0 } = operation;
    const reason = adds.has(value) ? 'although the client reported its addition as failed' : 'which no client added';
    const text = `a read on ${namesOf(testRun, [node])} returned ${canonicalJson(value).slice(0, 80)}, ${reason}`;
    return [{ kind: 'wrong-answer', atMs, text, operation, nodes: [node], others: others.length }];
  }
  return [];
}

/** The log checker expects sends and polls. The position of a value in a read is its offset. */
function toLogCall(operation: ClientOperation): ClientOperation {
  if (operation.f !== 'read') return { ...operation, f: 'send', key: PARTITION, output: null };
  const values = (operation.output ?? []) as readonly Value[];
  return { ...operation, f: 'poll', output: { [PARTITION]: values.map((value, offset) => [offset, value]) } };
}
