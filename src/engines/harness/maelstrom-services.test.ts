/** The consistency guarantees of each service. */
import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { createServices } from './maelstrom-services.ts';

function service(name: string, seed = 1) {
  const handler = createServices(createPrng(seed)).get(name);
  if (handler === undefined) throw new Error(name);
  return handler;
}

const write = (key: string, value: number) => ({ type: 'write', key, value });
const read = (key: string) => ({ type: 'read', key });

test('lin-kv returns the last value and rejects a compare-and-set from another value', () => {
  const send = service('lin-kv');
  expect(send(read('x'), 'n1')).toMatchObject({ type: 'error', code: 20 });
  expect(send({ type: 'cas', key: 'x', from: 1, to: 2 }, 'n1')).toMatchObject({ code: 20 });
  expect(send({ type: 'cas', key: 'x', from: 1, to: 2, create_if_not_exists: true }, 'n1')).toEqual({ type: 'cas_ok' });
  expect(send(read('x'), 'n2')).toEqual({ type: 'read_ok', value: 2 });
  expect(send({ type: 'cas', key: 'x', from: 1, to: 3 }, 'n2')).toMatchObject({ type: 'error', code: 22 });
});

test('seq-kv allows stale reads, but guarantees monotonic reads and read-your-writes', () => {
  const seen = new Map<string, number[]>();
  const send = service('seq-kv');
  for (let value = 1; value <= 200; value++) {
    expect(send(write('x', value), 'writer')).toEqual({ type: 'write_ok' });
    expect(send(read('x'), 'writer')).toEqual({ type: 'read_ok', value });
    for (const caller of ['a', 'b']) {
      const { value: observed = 0 } = send(read('x'), caller) as { value?: number };
      seen.set(caller, [...(seen.get(caller) ?? []), observed]);
    }
  }
  for (const values of seen.values()) {
    expect(values).toEqual([...values].sort((a, b) => a - b));
    expect(values.some((value, index) => value < index + 1)).toBe(true);
    expect(values.every((value, index) => value >= index + 1 - 32)).toBe(true);
  }
});

test('lww-kv can temporarily miss a write, and lin-tso returns increasing timestamps', () => {
  const send = service('lww-kv');
  send(write('x', 1), 'n1');
  const responses = Array.from({ length: 50 }, () => send(read('x'), 'n1').type);
  expect(new Set(responses)).toEqual(new Set(['error', 'read_ok']));
  expect(responses.at(-1)).toBe('read_ok');
  const clock = service('lin-tso');
  expect([clock({ type: 'ts' }, 'a'), clock({ type: 'ts' }, 'b')]).toEqual([
    { type: 'ts_ok', ts: 0 },
    { type: 'ts_ok', ts: 1 },
  ]);
});

test('seq-kv can keep a reader on its old state until it sends a write or a compare-and-set', () => {
  const send = createServices(createPrng(1), true).get('seq-kv') ?? expect.unreachable();
  send(write('x', 1), 'reader');
  send(write('x', 2), 'writer');
  for (let attempt = 0; attempt < 50; attempt++) expect(send(read('x'), 'reader').value).toBe(1);
  expect(send({ type: 'cas', key: 'x', from: 0, to: 0 }, 'reader')).toMatchObject({ code: 22 });
  expect(send(read('x'), 'reader').value).toBe(2);
  send(write('x', 3), 'writer');
  send(write('other', 1), 'reader');
  expect(send(read('x'), 'reader').value).toBe(3);
});
