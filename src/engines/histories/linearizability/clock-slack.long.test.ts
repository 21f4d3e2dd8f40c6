import { describe, expect, it } from 'vitest';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng, type Prng } from '../../../kernel/prng.ts';
import { minimizeViolation } from '../explanation/minimize-history.ts';
import type { History, Operation } from '../history.ts';
import { modelOf } from '../models/catalog.ts';
import { RANDOM_OBJECTS, randomHistory } from '../testdata/random-histories.ts';
import { type ClockSlack, findClockSlack } from './clock-slack.ts';
import { checkLinearizability } from './linearizability.ts';
import { interpretAll } from './partition.ts';
import { BruteForceChecker } from './testdata/brute-force.ts';

const REGISTER = RANDOM_OBJECTS.find(({ name }) => name === 'register of repeated values')!;

/** Adds timestamps up to 20 µs apart, and occasionally makes a read return an unwritten value. */
function withTimes(history: History, rng: Prng): History {
  const times: number[] = [];
  for (let event = 0; event < 2 * history.operations.length; event++) {
    times.push((times[event - 1] ?? 1_000_000) + 1 + rng.nextInt(20_000));
  }
  const operations = history.operations.map((operation) => {
    const output = operation.f === 'read' && rng.nextInt(20) === 0 ? 9 : operation.output;
    const timed = { ...operation, output, invokedNs: times[operation.invoked]! };
    return operation.completed === Infinity ? timed : { ...timed, completedNs: times[operation.completed]! };
  });
  return { ...history, operations };
}

/** Slack matters only where it closes the gap between a completion and an invocation, half of it from each side. */
function bruteForceSlack({ operations }: History, orders: BruteForceChecker): ClockSlack {
  const gaps = operations.flatMap((a) => operations.map((b) => b.invokedNs! - (a.completedNs ?? Infinity)));
  const slacks = [...new Set(gaps.filter((gap) => gap > 0).map((gap) => Math.ceil(gap / 2)))].sort((a, b) => a - b);
  const slackNs = slacks.find((slack) => {
    const stretched = operations.map((operation) => ({
      ...operation,
      invoked: operation.invokedNs! - slack,
      completed: (operation.completedNs ?? Infinity) + slack,
    }));
    return orders.hasLegalOrder(interpretAll(stretched, modelOf(REGISTER.spec)));
  });
  return slackNs === undefined ? { outcome: 'never' } : { outcome: 'holds_from', slackNs };
}

/** Clock errors allow any order that keeps the order of each client. */
function hasLegalInterleaving(orders: BruteForceChecker, rest: readonly Operation[], done: Operation[] = []): boolean {
  if (rest.length === 0) return orders.hasLegalOrder(interpretAll(done, modelOf(REGISTER.spec)));
  const invoked = 2 * done.length;
  return rest.some((next, index) => {
    if (rest.some(({ process, completed }) => process === next.process && completed < next.invoked)) return false;
    const placed = { ...next, invoked, completed: next.completed === Infinity ? Infinity : invoked + 1 };
    return hasLegalInterleaving(orders, rest.toSpliced(index, 1), [...done, placed]);
  });
}

describe('the clock slack that explains a violation', () => {
  it('equals the minimum found by brute force', () => {
    const rng = createPrng(3);
    const orders = new BruteForceChecker(modelOf(REGISTER.spec));
    const outcomes = { holds_from: 0, never: 0, unknown: 0, no_times: 0 };
    let explicable = 0;
    for (let index = 0; index < 2000; index++) {
      const shape = { operations: 5, processes: 3, openOneIn: 5, faultyOneIn: 1 };
      const history = withTimes(randomHistory(rng, REGISTER, shape), rng);
      const { violation } = checkLinearizability(history, REGISTER.spec, {}, stepBudget(1e6));
      if (violation === undefined) continue;
      const actual = findClockSlack(history, REGISTER.spec, stepBudget(1e7));
      const proof = minimizeViolation(violation, REGISTER.spec, stepBudget(1e6)).operations;
      const withProof = findClockSlack(history, REGISTER.spec, stepBudget(1e7), proof);
      const isExplicable = hasLegalInterleaving(orders, history.operations);
      expect(isExplicable ? [actual] : [actual, { outcome: 'never' }]).toContainEqual(withProof);
      explicable += Number(isExplicable);
      const expected = bruteForceSlack(history, orders);
      if (JSON.stringify(actual) !== JSON.stringify(expected)) expect({ history, actual }).toEqual(expected);
      outcomes[actual.outcome] += 1;
    }
    expect(outcomes).toMatchObject({ unknown: 0, no_times: 0 });
    expect(Math.min(outcomes.holds_from, outcomes.never, explicable)).toBeGreaterThan(20);
  });

  it('is not computed without timestamps', () => {
    const history = randomHistory(createPrng(1), REGISTER, {
      operations: 5,
      processes: 3,
      openOneIn: 5,
      faultyOneIn: 1,
    });
    expect(findClockSlack(history, REGISTER.spec, stepBudget(1e6))).toEqual({ outcome: 'no_times' });
  });
});
