import { expect, test } from 'vitest';
import { Spare } from './spare.ts';

const executor = {} as never;
const isReleased = (spare: Spare) =>
  Promise.race([spare.released.then(() => true), new Promise((resolve) => setImmediate(resolve, false))]);

test('the testbed joins the search only after the one confirmation that uses it', async () => {
  const spare = new Spare();
  expect(await spare.use(async () => 'not offered')).toBeUndefined();
  spare.offer(Promise.resolve(executor));
  const wasReleased = await spare.use(() => {
    spare.release();
    return isReleased(spare);
  });
  expect(wasReleased).toBe(false);
  expect(await isReleased(spare)).toBe(true);
  expect(await spare.use(async () => 'not fresh')).toBeUndefined();
});

test('a testbed that joined the search is not fresh', async () => {
  const spare = new Spare();
  spare.offer(Promise.resolve(executor));
  spare.release();
  expect(await isReleased(spare)).toBe(true);
  expect(await spare.use(async () => 'not fresh')).toBeUndefined();
});
