/** A correct node for every workload. All nodes use one state, as if it were in a database, and exchange no messages. */
import { itemAt } from '../../../kernel/invariant.ts';
import type { NodeProgram } from './simulated-programs.ts';

interface Request {
  readonly type: string;
  readonly msg_id?: number;
  readonly key: string;
  readonly offsets: Readonly<Record<string, number>>;
  readonly txn: readonly (readonly [string, number, unknown])[];
  readonly [field: string]: unknown;
}

export function createSharedStore(workload: string): NodeProgram {
  const values = new Map<unknown, unknown>();
  const listOf = (key: unknown): unknown[] => (values.get(key) as unknown[] | undefined) ?? [];
  const append = (key: unknown, value: unknown): number => {
    values.set(key, [...listOf(key), value]);
    return listOf(key).length;
  };
  const committed: Record<string, number> = {};
  const balances = [100, 100, 100, 100, 100];
  const expiries = new Map<string, number>();
  let counter = 0;
  const handlers: Record<string, (request: Request, nowMs: number) => object | undefined> = {
    topology: () => undefined,
    echo: ({ echo }) => ({ echo }),
    generate: () => ({ id: counter++ }),
    broadcast: ({ message }) => void append('set', message),
    add: ({ element, delta }) => {
      if (typeof delta === 'number') counter += delta;
      else append('set', element);
      return undefined;
    },
    acquire: ({ key, value }, nowMs) => {
      if (values.has(key) && nowMs < (expiries.get(key) ?? 0)) return { type: 'error', code: 22 };
      values.set(key, value);
      expiries.set(key, nowMs + 2_000);
      return { value: ++counter };
    },
    release: ({ key, value }) => void (values.get(key) === value && values.delete(key)),
    enqueue: ({ value }) => void append('queue', value),
    dequeue: () => ({ value: listOf('queue').shift() ?? null }),
    transfer: (request) => {
      const { from, to, amount } = request as unknown as Record<'from' | 'to' | 'amount', number>;
      if (itemAt(balances, from) < amount) return { type: 'error', code: 22 };
      balances[from] = itemAt(balances, from) - amount;
      balances[to] = itemAt(balances, to) + amount;
      return undefined;
    },
    read: ({ key }) => {
      if (workload === 'bank') return { value: [...balances] };
      if (workload.startsWith('lin-kv')) return { value: values.get(key) ?? null };
      return workload.endsWith('counter') ? { value: counter } : { value: listOf('set'), messages: listOf('set') };
    },
    write: ({ key, value }) => void values.set(key, value),
    cas: ({ key, from, to }) => (values.get(key) === from ? void values.set(key, to) : { type: 'error', code: 22 }),
    send: ({ key, msg }) => ({ offset: append(key, msg) - 1 }),
    poll: ({ offsets }) => ({
      msgs: Object.fromEntries(
        Object.entries(offsets).map(([log, first]) => [log, [...listOf(log).entries()].slice(first)]),
      ),
    }),
    commit_offsets: ({ offsets }) => void Object.assign(committed, offsets),
    list_committed_offsets: () => ({ offsets: committed }),
    txn: ({ txn }) => ({
      txn: txn.map(([f, key, value]) => {
        if (f === 'append') append(key, value);
        if (f === 'w') values.set(key, value);
        return [f, key, f === 'r' ? (values.get(key) ?? null) : value];
      }),
    }),
  };
  return ({ send, nowMs }) =>
    (from, request: Request) => {
      const handler = handlers[request.type];
      if (handler) send(from, { type: `${request.type}_ok`, ...handler(request, nowMs()), in_reply_to: request.msg_id });
    };
}
