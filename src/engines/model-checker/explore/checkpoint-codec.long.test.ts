import { expect, test } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { ByteReader, ByteWriter } from './checkpoint-codec.ts';

const ITEMS = [
  ...[0, 127, 128, 16_383, 16_384, 2 ** 32, Number.MAX_SAFE_INTEGER].map((value) => ['number', value] as const),
  ...[0, -1, 64, -65, 2 ** 31 - 1, -(2 ** 31)].flatMap((value) => [['word', value] as const, ['lane', value] as const]),
  ...[null, { é: [1, '→'] }, 'x'.repeat(70_000)].map((value) => ['json', value] as const),
];

const write = (writer: ByteWriter, [kind, value]: (typeof ITEMS)[number]): void => writer[kind](value as number);

test('values are read back in the order in which they were written', () => {
  const rng = createPrng(1);
  const items = Array.from({ length: 200 }, () => ITEMS[rng.nextInt(ITEMS.length)]!);
  const writer = new ByteWriter(2 ** 30);
  for (const item of items) write(writer, item);
  const reader = new ByteReader(writer.written);
  expect(items.map(([kind]) => [kind, reader[kind]()])).toEqual(items);
  expect(writer.isFull).toBe(false);
  expect(() => reader.number()).toThrow('checkpoint');
});

test.each([0, 9, 40, 1000])('a writer stops at its limit of %i bytes and stays full', (limit) => {
  const writer = new ByteWriter(limit);
  for (const item of ITEMS) write(writer, item);
  const { length } = writer.written;
  writer.number(1);
  expect([writer.isFull, writer.written.length]).toEqual([true, length]);
  expect(length).toBeLessThanOrEqual(limit);
});
