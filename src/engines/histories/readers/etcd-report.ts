/**
 * The `operations.json` files of etcd's robustness tests, projected onto one register per key.
 *
 * Each request becomes its reads and writes of single keys, which all span the request. A condition on a revision
 * becomes a compare-and-set of the value that had that revision. The projection of a linearizable history is
 * linearizable, so every violation is real. It omits the atomicity across keys and the order of revisions.
 */
import * as z from 'zod';
import type { Value } from '../history.ts';
import type { SourceRecord } from './edn.ts';
import { failTooMany } from './operation-json.ts';
import type { SourceEvent, SourceNotes } from './source-event.ts';
import { failUnreadable } from './source-failure.ts';
import { eventsInTimeOrder, type TimedOperation } from './time-order.ts';

const list = <Item extends z.ZodType>(item: Item) =>
  z
    .array(item)
    .nullish()
    .transform((items) => items ?? []);
/** Long values are recorded as a hash. */
const value = z
  .object({ Value: z.string().default(''), Hash: z.number().default(0) })
  .prefault({})
  .transform(({ Value: text, Hash: hash }) => (hash === 0 ? text : `hash ${hash}`));
/** Lease ids exceed 2^53, so the parser returns most of them as strings. */
const leaseId = z.union([z.number(), z.string()]).transform(String).prefault(0);
const range = z.object({
  Start: z.string(),
  End: z.string().default(''),
  Limit: z.number().default(0),
  Revision: z.number().default(0),
  KeysOnly: z.boolean().default(false),
});
const rangeResult = z.object({ KVs: list(z.object({ Key: z.string(), Value: value, ModRevision: z.number() })) });
const step = z.discriminatedUnion('Type', [
  z.object({ Type: z.literal('range-operation'), Range: range }),
  z.object({ Type: z.literal('put-operation'), Put: z.object({ Key: z.string(), Value: value, LeaseID: leaseId }) }),
  z.object({ Type: z.literal('delete-operation'), Delete: z.object({ Key: z.string() }) }),
]);
const condition = z.object({
  Key: z.string(),
  ExpectedRevision: z.number().default(0),
  ExpectedVersion: z.number().default(0),
});
const requestSchema = z.object({
  ClientId: z.number(),
  Call: z.number(),
  Return: z.number(),
  Input: z.object({
    Range: range.nullish(),
    Txn: z
      .object({ Conditions: list(condition), OperationsOnSuccess: list(step), OperationsOnFailure: list(step) })
      .nullish(),
    LeaseRevoke: z.object({ LeaseID: leaseId }).nullish(),
  }),
  Output: z.object({
    Range: rangeResult.nullish(),
    Txn: z.object({ Failure: z.boolean().default(false), Results: list(rangeResult) }).nullish(),
    Revision: z.number().default(0),
  }),
});

type Request = z.output<typeof requestSchema> & { readonly line: number };
type Step = z.output<typeof step>;
type Range = z.output<typeof range>;
type RangeResult = z.output<typeof rangeResult>;

interface Access {
  readonly f: 'get' | 'put' | 'delete' | 'cas';
  readonly key: string;
  readonly value: Value;
  /** The write may take effect at any later time, or never. */
  readonly isOpen: boolean;
}

const HISTORICAL_READ = {
  was: 'skipped as a read of an earlier revision',
  harmlessBecause: 'such a read is not meant to be linearizable',
};

export function isEtcdReport(firstLine: string): boolean {
  return /^\{"ClientId":\d+,"Input":\{"Type":"\w+","LeaseGrant":/.test(firstLine.replaceAll(' ', ''));
}

export function* etcdReportEvents(
  records: Iterable<SourceRecord>,
  notes: SourceNotes,
  operationsMax: number,
): Generator<SourceEvent> {
  const requests = Array.from(records, parseRequest);
  const store = new StoreFacts(requests);
  const operations: TimedOperation[] = [];
  for (const request of requests) {
    const isHistorical = (request.Input.Range?.Revision ?? 0) > 0;
    if (isHistorical)
      notes.skip(request, 'historical_read', 'skipped: the request reads an earlier revision', HISTORICAL_READ);
    for (const [part, access] of (isHistorical ? [] : accessesOf(request, store)).entries()) {
      if (operations.length >= operationsMax) failTooMany(request.line, operationsMax);
      operations.push(operationOf(request, access, part));
    }
  }
  const text = 'each key was checked separately; revisions, watches and atomicity across keys were not checked';
  notes.skip({ line: 1 }, 'projected', text, { harmlessBecause: 'the verdict is only about single keys' });
  yield* eventsInTimeOrder(operations, notes);
}

function parseRequest({ line, value: record }: SourceRecord): Request {
  const parsed = requestSchema.safeParse(record);
  if (parsed.success) return { ...parsed.data, line };
  const [issue] = parsed.error.issues;
  return failUnreadable({ line }, `not a request of an etcd robustness report: ${issue?.path.join('.')} is invalid`, {
    expected: issue?.message ?? 'a request',
    nextStep: 'pass the folder of the report, which has client-1/operations.json and so on',
  });
}

/** Facts about the keys that only the whole report gives. */
class StoreFacts {
  /** The keys that some request writes, with the period in which each may exist. */
  readonly lifetimes = new Map<string, { fromNs: number; untilNs: number }>();
  readonly leasedKeys = new Map<string, Set<string>>();
  private readonly values = new Map<string, string>();

  constructor(requests: readonly Request[]) {
    const lastPutNs = new Map<string, number>();
    for (const request of requests) {
      const { Call: call, Return: returned, Output: output } = request;
      for (const { KVs: pairs } of [...(output.Txn?.Results ?? []), ...(output.Range ? [output.Range] : [])])
        for (const pair of pairs) if (pair.Value !== '') this.values.set(`${pair.ModRevision} ${pair.Key}`, pair.Value);
      for (const each of stepsOf(request)) {
        if (each.Type !== 'put-operation') continue;
        const { Key: key, Value: written, LeaseID: lease } = each.Put;
        const fromNs = Math.min(call, this.lifetimes.get(key)?.fromNs ?? Infinity);
        this.lifetimes.set(key, { fromNs, untilNs: Infinity });
        lastPutNs.set(key, Math.max(output.Txn ? returned : Infinity, lastPutNs.get(key) ?? 0));
        if (output.Txn) this.values.set(`${output.Revision} ${key}`, written);
        if (lease !== '0') this.leasedKeys.set(lease, (this.leasedKeys.get(lease) ?? new Set<string>()).add(key));
      }
    }
    for (const request of requests.filter(({ Output: output }) => output.Txn)) {
      for (const each of stepsOf(request)) {
        if (each.Type !== 'delete-operation') continue;
        const lifetime = this.lifetimes.get(each.Delete.Key);
        if (lifetime !== undefined && request.Call > (lastPutNs.get(each.Delete.Key) ?? 0))
          lifetime.untilNs = Math.min(lifetime.untilNs, request.Return);
      }
    }
  }

  /** Revision 0 means that the key does not exist. Undefined if no request reveals the value. */
  valueAt(key: string, revision: number): Value | undefined {
    return revision === 0 ? null : this.values.get(`${revision} ${key}`);
  }
}

/** The steps that ran or, without a response, that may have run. */
function stepsOf({ Input: { Txn: txn }, Output: output }: Request): readonly Step[] {
  if (!txn) return [];
  if (!output.Txn) return [...txn.OperationsOnSuccess, ...txn.OperationsOnFailure];
  return output.Txn.Failure ? txn.OperationsOnFailure : txn.OperationsOnSuccess;
}

function accessesOf(request: Request, store: StoreFacts): Access[] {
  const { Input: input, Output: output } = request;
  if (input.Range) return output.Range ? readsOf(request, input.Range, output.Range, store) : [];
  if (input.LeaseRevoke) {
    // A later put may have detached the key from the lease, so each deletion is optional.
    const keys = [...(store.leasedKeys.get(input.LeaseRevoke.LeaseID) ?? [])];
    return keys.map((key) => ({ f: 'delete', key, value: null, isOpen: true }));
  }
  const written = new Set<string>();
  return stepsOf(request).flatMap((each, index): Access[] => {
    if (each.Type === 'range-operation') {
      const result = output.Txn?.Results[index];
      return result === undefined ? [] : readsOf(request, each.Range, result, store);
    }
    const [key, value] = each.Type === 'put-operation' ? [each.Put.Key, each.Put.Value] : [each.Delete.Key, null];
    const isGuarded = !written.has(key) && input.Txn?.OperationsOnSuccess.includes(each) === true;
    written.add(key);
    const guard = input.Txn?.Conditions.find(
      ({ Key: name, ExpectedVersion: version }) => name === key && version === 0,
    );
    const expected = isGuarded && guard !== undefined ? store.valueAt(key, guard.ExpectedRevision) : undefined;
    const isOpen = !output.Txn;
    if (expected !== undefined) return [{ f: 'cas', key, value: [expected, value], isOpen }];
    return [{ f: value === null ? 'delete' : 'put', key, value, isOpen }];
  });
}

/** A range also observes that its other keys are absent, which matters only while they may exist. */
function readsOf(request: Request, asked: Range, { KVs: pairs }: RangeResult, store: StoreFacts): Access[] {
  const read = (key: string, result: Value): Access => ({ f: 'get', key, value: result, isOpen: false });
  const present = asked.KeysOnly ? [] : pairs.map((pair) => read(pair.Key, pair.Value));
  if (asked.End === '') return pairs.length === 0 ? [read(asked.Start, null)] : present;
  const isCut = asked.Limit > 0 && pairs.length >= asked.Limit;
  const end = isCut ? (pairs.at(-1)?.Key ?? '') : asked.End;
  const returned = new Set(pairs.map((pair) => pair.Key));
  const absent = [...store.lifetimes].filter(
    ([key, { fromNs, untilNs }]) =>
      key >= asked.Start && key < end && !returned.has(key) && fromNs <= request.Return && request.Call <= untilNs,
  );
  return [...present, ...absent.map(([key]) => read(key, null))];
}

/** The accesses of one request are concurrent, so each needs a process of its own. */
function operationOf(request: Request, { f, key, value: data, isOpen }: Access, part: number): TimedOperation {
  const client = String(request.ClientId);
  const base = { line: request.line, process: part === 0 ? client : `${client} (part ${part + 1})`, f, key };
  return {
    invocation: { ...base, type: 'invoke', value: f === 'get' ? null : data, timeNs: request.Call },
    completion: isOpen ? undefined : { ...base, type: 'ok', value: data, timeNs: request.Return },
  };
}
