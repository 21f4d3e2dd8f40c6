/** The checkers for objects, models included, compared with independent sequential specifications. */
import { describe, expect, test } from 'vitest';
import { caseCount } from '../../../../scripts/testdata/test-size.ts';
import { stepBudget } from '../../../kernel/budget.ts';
import { createPrng } from '../../../kernel/prng.ts';
import type { History, Operation } from '../history.ts';
import { checkLinearizability } from '../linearizability/linearizability.ts';
import { interpretAll } from '../linearizability/partition.ts';
import { possibleFinalStates, possibleResults } from '../linearizability/possible-outcomes.ts';
import { modelOf } from '../models/catalog.ts';
import { ObjectChecker } from '../object-consistency/object-checker.ts';
import { implies, OBJECT_MODELS } from '../object-consistency/object-models.ts';
import { sequentialFinalStates } from '../object-consistency/sequential-outcomes.ts';
import {
  finalStates,
  PROGRAM_ORDER,
  REAL_TIME,
  REFERENCE_OBJECTS,
  type ReferenceObject,
  recordHistory,
  verdictByDefinition,
} from './testdata/reference-objects.ts';

const largeBudget = () => stepBudget(1e7);

function* cases(name: string, count: number, length = 6): Generator<[ReferenceObject, History]> {
  const rng = createPrng(1).fork(name);
  for (let index = 0; index < count; index++) {
    const object = REFERENCE_OBJECTS[name]!(rng);
    yield [object, recordHistory(rng, object, length)];
  }
}

/** Builds the message only on failure, which matters in loops. */
function check(isCorrect: boolean, { spec }: ReferenceObject, { operations }: History, actual: unknown): void {
  if (!isCorrect) expect.fail([spec, ...operations, actual].map((line) => JSON.stringify(line)).join('\n'));
}

describe.each(Object.keys(REFERENCE_OBJECTS))('%s', (name) => {
  test('linearizability agrees with brute force', () => {
    const verdicts = new Set<string>();
    for (const [object, history] of cases(name, caseCount(300))) {
      const expected = verdictByDefinition(object, history.operations, REAL_TIME);
      const { verdict } = checkLinearizability(history, object.spec, {}, largeBudget());
      check(verdict === expected, object, history, verdict);
      verdicts.add(verdict);
    }
    expect(verdicts.size).toBe(2);
  });

  test('sequential consistency agrees with brute force and implies the weaker models', () => {
    const verdicts = new Set<string>();
    for (const [object, history] of cases(name, caseCount(80), 5)) {
      const expected = verdictByDefinition(object, history.operations, PROGRAM_ORDER);
      const checker = new ObjectChecker(history, object.spec);
      const actual = checker.check('sequential', largeBudget());
      check(actual.verdict === expected, object, history, actual);
      verdicts.add(expected);
      if (expected === 'violated') continue;
      for (const model of OBJECT_MODELS.filter((weaker) => implies('sequential', weaker)))
        check(checker.check(model, largeBudget()).verdict !== 'violated', object, history, model);
    }
    expect(verdicts.size).toBe(2);
  });

  test('a small budget gives the same verdict or unknown', () => {
    let unknowns = 0;
    for (const [object, history] of cases(name, 15, 5)) {
      const checker = new ObjectChecker(history, object.spec);
      for (const model of ['linearizable', 'sequential', 'causal', 'pram'] as const) {
        const expected = checker.check(model, largeBudget()).verdict;
        for (const steps of [1, 4, 16]) {
          const { verdict } = checker.check(model, stepBudget(steps));
          check(verdict === expected || verdict === 'unknown', object, history, { model, steps, verdict });
          if (verdict !== expected) unknowns += 1;
        }
      }
    }
    expect(unknowns).toBeGreaterThan(0);
  });
});

const textsOf = (values: Iterable<unknown>): string[] =>
  [...new Set([...values].map((value) => JSON.stringify(value)))].sort();

describe('possible outcomes', () => {
  test('the final states under sequential consistency are complete or reported as unknown', () => {
    const outcomes = new Set<string>();
    for (const [object, history] of cases('counter', 40, 5)) {
      const expected = textsOf(finalStates(object, history.operations, PROGRAM_ORDER));
      for (const steps of [3, 10, 1e6])
        for (const { states, outcome } of sequentialFinalStates(history, object.spec, stepBudget(steps))) {
          const actual = textsOf(states.map(({ value }) => value));
          const isUnknown = outcome === 'unknown' && steps < 1e6;
          check(isUnknown || actual.join() === expected.join(), object, history, { steps, actual, expected });
          outcomes.add(outcome);
        }
    }
    expect([...outcomes].sort()).toEqual(['all', 'none', 'unknown']);
  });

  test.each(['cas-register', 'counter', 'fifo-queue', 'stack', 'bank'])('the final states of a %s', (name) => {
    for (const [object, history] of cases(name, caseCount(80), 5)) {
      const expected = textsOf(finalStates(object, history.operations, REAL_TIME));
      for (const { states, outcome } of possibleFinalStates(history, object.spec, largeBudget())) {
        const actual = textsOf(states.map(({ value }) => value));
        const isCorrect = actual.join() === expected.join() && outcome === (expected.length > 0 ? 'all' : 'none');
        check(isCorrect, object, history, { actual, expected });
      }
    }
  });

  test.each(['cas-register', 'counter'])('the possible results of an open read of a %s', (name) => {
    let reads = 0;
    for (const [object, history] of cases(name, 400, 5)) {
      const { operations } = history;
      const read = operations.find(({ f, outcome }) => f === 'read' && outcome === 'open');
      if (read === undefined || verdictByDefinition(object, operations, REAL_TIME) === 'violated') continue;
      const withOutput = (output: number | null): Operation[] =>
        operations.with(read.id, { ...read, outcome: 'ok', output, completed: 1000 });
      const expected = [null, ...Array.from({ length: 17 }, (_, index) => index - 8)].filter(
        (output) => verdictByDefinition(object, withOutput(output), REAL_TIME) === 'holds',
      );
      const { results, isComplete } = possibleResults(history, object.spec, read.id, largeBudget());
      check(isComplete && textsOf(results).join() === textsOf(expected).join(), object, history, {
        results,
        expected,
      });
      reads += 1;
    }
    expect(reads).toBeGreaterThan(10);
  });

  test.each([
    ['the operation does not exist', 'counter', 99],
    ['the operations of the model return nothing', 'mutex', 0],
  ])('reports no results if %s', (_, name, id) => {
    for (const [{ spec }, history] of cases(name, 5))
      expect(possibleResults(history, spec, id, largeBudget())).toEqual({ results: [], isComplete: false });
  });
});

// Otherwise a shrunk counterexample could show a violation that only the shrinking introduced.
test.each(['cas-register', 'set', 'fifo-queue', 'stack', 'unordered-queue'])(
  'a linearizable %s history stays linearizable after removing an operation and its dependents',
  (name) => {
    for (const [object, history] of cases(name, 100)) {
      if (verdictByDefinition(object, history.operations, REAL_TIME) === 'violated') continue;
      const model = modelOf(object.spec);
      const actions = interpretAll(history.operations, model);
      for (const index of actions.keys()) {
        const removed = new Set([index]);
        for (const each of removed) for (const other of model.dependents!(actions, each)) removed.add(other);
        const rest = actions.filter((_, at) => !removed.has(at)).map(({ operation }) => operation);
        check(verdictByDefinition(object, rest, REAL_TIME) === 'holds', object, history, rest);
      }
    }
  },
);
