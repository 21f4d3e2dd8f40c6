/** What each service may and may not return. */
import { expect, test } from 'vitest';
import { createPrng } from '../../kernel/prng.ts';
import { createServices } from './services.ts';

function service(name: string, seed = 1) {
  const found = createServices(createPrng(seed)).get(name);
  if (found === undefined) throw new Error(name);
  return found;
}

const write = (key: string, value: number) => ({ type: 'write', key, value });
const read = (key: string) => ({ type: 'read', key });

test('lin-kv returns the last value, and refuses a compare-and-set of another one', () => {
  const ask = service('lin-kv');
  expect(ask(read('x'), 'n1')).toMatchObject({ type: 'error', code: 20 });
  expect(ask({ type: 'cas', key: 'x', from: 1, to: 2 }, 'n1')).toMatchObject({ code: 20 });
  expect(ask({ type: 'cas', key: 'x', from: 1, to: 2, create_if_not_exists: true }, 'n1')).toEqual({ type: 'cas_ok' });
  expect(ask(read('x'), 'n2')).toEqual({ type: 'read_ok', value: 2 });
  expect(ask({ type: 'cas', key: 'x', from: 1, to: 3 }, 'n2')).toMatchObject({ type: 'error', code: 22 });
});

test('seq-kv shows old values to others, but never goes back for one caller, and shows each its own writes', () => {
  const seen = new Map<string, number[]>();
  const ask = service('seq-kv');
  for (let value = 1; value <= 200; value++) {
    expect(ask(write('x', value), 'writer')).toEqual({ type: 'write_ok' });
    expect(ask(read('x'), 'writer')).toEqual({ type: 'read_ok', value });
    for (const caller of ['a', 'b']) {
      const { value: read_ = 0 } = ask(read('x'), caller) as { value?: number };
      seen.set(caller, [...(seen.get(caller) ?? []), read_]);
    }
  }
  for (const values of seen.values()) {
    expect(values).toEqual([...values].sort((a, b) => a - b));
    expect(values.some((value, index) => value < index + 1)).toBe(true);
    expect(values.every((value, index) => value >= index + 1 - 32)).toBe(true);
  }
});

test('lww-kv can lose sight of a write for a while, and lin-tso counts', () => {
  const ask = service('lww-kv');
  ask(write('x', 1), 'n1');
  const answers = Array.from({ length: 50 }, () => ask(read('x'), 'n1').type);
  expect(new Set(answers)).toEqual(new Set(['error', 'read_ok']));
  expect(answers.at(-1)).toBe('read_ok');
  const clock = service('lin-tso');
  expect([clock({ type: 'ts' }, 'a'), clock({ type: 'ts' }, 'b')]).toEqual([
    { type: 'ts_ok', ts: 0 },
    { type: 'ts_ok', ts: 1 },
  ]);
});
