import { expect, test } from 'vitest';
import { lastWrite } from './last-write.ts';
import { orderVersions } from './order-versions.ts';

const cart = [
  { id: 'v1', value: 1, clock: { A: 1 }, timestampMs: 1000 },
  { id: 'v2', value: 2, clock: { A: 2 }, timestampMs: 1200 },
  { id: 'v3', value: 3, clock: { A: 1, B: 1 }, timestampMs: 1180 },
];
const resolve = (versions: typeof cart, skewMs: number) => lastWrite(versions, orderVersions(versions), skewMs);

test('a sibling is lost, but a causally overwritten version is not', () => {
  expect(resolve(cart, 0)).toMatchObject({ winner: 1, lost: [2], provenSkew: undefined });
});

test('the winner is certain only if the clock skew is smaller than the timestamp gap', () => {
  expect(resolve(cart, 19)?.candidates).toEqual([1]);
  expect(resolve(cart, 20)?.candidates).toEqual([1, 2]);
});

/**
 * Kingsbury 2013: on Riak, a clock that runs ahead makes later writes vanish, however many replicas acknowledge them.
 */
test('a fast clock discards later writes, and the versions prove the skew', () => {
  const ahead = [{ id: 'old', value: 0, clock: { A: 1 }, timestampMs: 9000 }];
  const after = Array.from({ length: 5 }, (_, index) => ({
    id: `b${index}`,
    value: index,
    clock: { A: 1, B: index + 1 },
    timestampMs: 1000 + index,
  }));
  expect(resolve([...ahead, ...after] as typeof cart, 0)).toMatchObject({
    winner: 0,
    lost: [5],
    candidates: [5],
    provenSkew: { ms: 8000, earlier: 0, later: 1 },
  });
});

test('versions without timestamps have no last write, unless their clocks are totally ordered', () => {
  const first = { id: 'a', value: 0, clock: 3 };
  const second = { id: 'b', value: 1, clock: 4 };
  expect(lastWrite([first, second], orderVersions([first, second]), 0)).toMatchObject({
    winner: 1,
    candidates: undefined,
  });
  const vectors = [{ id: 'a', value: 0, clock: { A: 1 } }];
  expect(lastWrite(vectors, orderVersions(vectors), 0)).toBeUndefined();
});
