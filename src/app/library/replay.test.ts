import { expect, test } from 'vitest';
import type { Driver } from './api/tla.ts';
import { checkSpecification, replayBehaviors, replayCounterexample } from './tla.ts';

const model = {
  specification: String.raw`EXTENDS Naturals, TLC
CONSTANT Node
VARIABLE count
Init == count = [n \in Node |-> 0]
Add(n) == count[n] < 2 /\ count' = [count EXCEPT ![n] = @ + 1]
Lower(n) == count[n] = 2 /\ \E to \in 0 .. 1 : count' = [count EXCEPT ![n] = to]
Next == \E n \in Node : Add(n) \/ Lower(n)
Nodes == Permutations(Node)`,
  config: 'INIT Init NEXT Next SYMMETRY Nodes CONSTANT Node = {a, b}',
  time_limit_ms: 600_000,
};

type Counts = Map<string, number>;
const driverWith = (actions: Driver<Counts>['actions'] = {}): Driver<Counts> => ({
  init: async ({ count }) => new Map(Object.entries(count)),
  actions: {
    Add: async (counts, { n }) => counts.set(n, counts.get(n)! + 1),
    Lower: (counts, { n }, next) => counts.set(n, next.count[n]),
    ...actions,
  },
  state: (count) => ({ count }),
});

test('covers every transition, without symmetry reduction', async () => {
  expect(await replayBehaviors(model, driverWith())).toMatchObject({ transitions: 24, covered: 24 });
});

test('accepts code that makes only one of the allowed choices', async () => {
  expect(await replayBehaviors(model, driverWith({ Lower: (counts, { n }) => counts.set(n, 1) }))).toMatchObject({
    verdict: 'holds',
    covered: 18,
  });
});

test('reports a shortest behavior, the action and the differing values', async () => {
  const driver = driverWith({ Add: (counts, { n }) => counts.set(n, counts.get('b') === 2 ? 7 : counts.get(n)! + 1) });
  const mismatch = {
    action: 'Add',
    behavior: [{}, { args: { n: 'b' } }, { args: { n: 'b' } }, { args: { n: 'a' } }],
    differences: [{ path: 'count[a]', expected: '1', actual: '7' }],
  };
  await expect(replayBehaviors(model, driver)).rejects.toMatchObject({ name: 'VerdictError', result: { mismatch } });
});

test.each([
  [driverWith({ Lower: () => Promise.reject(new Error('closed')) }), /step 3, Lower\(.\): it threw Error: closed/],
  [{ ...driverWith(), actions: {} }, /no mapping for Add, Lower/],
  [{ ...driverWith(), state: () => ({}) }, /of the variables count/],
  [{ ...driverWith(), state: () => ({ cuont: 1 }) }, /cuont/],
])('rejects driver %#', async (driver, message) => {
  await expect(replayBehaviors(model, driver)).rejects.toThrow(message);
});

test('a counterexample shows whether the code has the design bug', async () => {
  const violated = { ...model, invariants: ['\\A n \\in Node : count[n] < 2'] };
  expect((await replayCounterexample(violated, driverWith())).reproduced).toBe(true);
  expect(
    (await replayCounterexample(violated, driverWith({ Add: (counts, { n }) => counts.set(n, 1) }))).reproduced,
  ).toBe(false);
  await expect(replayBehaviors(violated, driverWith())).rejects.toThrow('replayCounterexample');
  await expect(replayCounterexample(model, driverWith())).rejects.toThrow('no counterexample');
});

test('the library accepts limits above those of a server', async () => {
  const { summary } = await checkSpecification({ ...model, max_states: 1e9, max_memory_mb: 100_000 });
  expect(summary).toMatch(/^Specification has 6 distinct states/);
});
