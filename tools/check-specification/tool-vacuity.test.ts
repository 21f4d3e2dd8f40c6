import { describe, expect, test } from 'vitest';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SpecificationResult } from './schema.ts';

const { resultOf } = toolCaller<SpecificationResult>('check_specification');

function check(lines: string, options: object = {}): Promise<SpecificationResult> {
  return resultOf({ specification: `EXTENDS Naturals, TLC\nVARIABLE x\n${lines}`, ...options });
}

const COUNTER = "Init == x = 0\nNext == x' = x + 1\nSpec == Init /\\ [][Next]_x /\\ WF_x(Next)";
const CYCLE = "Init == x = 0\nNext == x' = (x + 1) % 3";

describe('a vacuous check is unknown', () => {
  test.each([
    [
      'no initial state',
      "Init == x \\in 3..1\nNext == x' = x",
      { invariants: ['x < 0'] },
      /^No state satisfies the initial predicate Init,/,
    ],
    [
      'an inline initial predicate',
      "Spec == x \\in {} /\\ [][x' = x]_x",
      {},
      /^No state satisfies the initial predicate of Spec,/,
    ],
    [
      'a constraint that excludes every initial state',
      COUNTER,
      { constraints: ['x > 0'], invariants: ['x < 1'] },
      /^Every state that satisfies the initial predicate Init is outside the constraint x > 0,/,
    ],
    [
      'a constraint that cuts off every fair behavior',
      COUNTER,
      { constraints: ['x < 4'], properties: ['<>(x = 9)'] },
      /^No fair behavior stays within the constraint x < 4, so <>\(x = 9\) could/,
    ],
    [
      'fairness of an action that Next forbids',
      `${CYCLE}\nSpec == Init /\\ [][Next]_x /\\ SF_x(x' = 7)`,
      { properties: ['<>(x = 9)'] },
      /^No behavior satisfies the fairness conditions/,
    ],
    [
      'an unsatisfiable temporal conjunct',
      `${CYCLE}\nSpec == Init /\\ [][Next]_x /\\ []<>(x = 7)`,
      { properties: ['<>(x = 9)'] },
      /^No behavior satisfies the fairness conditions/,
    ],
    ['no property and no deadlock check', CYCLE, { check_deadlock: false }, /^No invariant or property was given/],
    [
      'no behavior and no ASSUME',
      'Small == x < 3',
      {},
      /^Nothing was checked, because Specification has no behavior and no ASSUME/,
    ],
    [
      'a property without a behavior',
      'ASSUME TRUE',
      { invariants: ['x < 3'] },
      /^Specification has no behavior to check x < 3 in/,
    ],
  ])('%s', async (_, lines, options, summary) => {
    const result = await check(lines, options);
    expect(result).toMatchObject({ verdict: 'unknown', summary: expect.stringMatching(summary) });
    expect(result.properties?.filter(({ status }) => status !== 'unknown')).toEqual([]);
    expect(result).not.toHaveProperty('checkpoint');
  });
});

describe('a check that exercised something holds', () => {
  test.each([
    ['deadlock freedom alone', CYCLE, {}],
    ['an assertion alone', `${CYCLE} /\\ Assert(x < 3, "too large")`, { check_deadlock: false }],
    ['an ASSUME alone', 'ASSUME 1 < 2', {}],
    [
      'an invariant under a constraint that cuts off every fair behavior',
      COUNTER,
      { constraints: ['x < 4'], invariants: ['x < 9'] },
    ],
    [
      'liveness where one fair behavior stays within the constraint',
      COUNTER.replace('x + 1', "x + 1 \\/ (x = 2 /\\ x' = 0)"),
      { constraints: ['x < 4'], properties: ['[]<>(x = 2)'] },
    ],
  ])('%s', async (_, lines, options) => {
    expect(await check(lines, options)).toMatchObject({ verdict: 'holds', basis: 'exhaustive' });
  });

  test('and reports that only evaluation errors were checked if the configuration has no property', async () => {
    const result = await check(CYCLE, { config: 'INIT Init NEXT Next CHECK_DEADLOCK FALSE' });
    expect(result).toMatchObject({
      verdict: 'holds',
      summary: expect.stringMatching(/^Only the absence of evaluation/),
    });
  });

  test('with the basis sampled where a random operator chose the states', async () => {
    const result = await check("Init == x = 0\nNext == x' = RandomElement(1..9)", { invariants: ['x < 10'] });
    expect(result).toMatchObject({ verdict: 'holds', basis: 'sampled', summary: expect.stringContaining('Random') });
  });
});

describe('the status of each property', () => {
  const statuses = async (lines: string, options: object) =>
    (await check(lines, options)).properties?.map(({ status }) => status);

  test('is holds for an invariant alongside a vacuous liveness property', async () => {
    const options = { constraints: ['x < 4'], invariants: ['x < 9'], properties: ['<>(x = 9)'] };
    expect(await statuses(COUNTER, options)).toEqual(['holds', 'unknown']);
  });

  test('is violated for every violated liveness property', async () => {
    const properties = ['<>(x = 1)', '<>(x = 0)', '<>(x = 2)'];
    expect(await statuses(CYCLE, { properties })).toEqual(['violated', 'holds', 'violated']);
  });

  test('is unknown if only its safety conjunct was checked', async () => {
    const options = { invariants: ['x < 2'], properties: ['[](x < 3) /\\ <>(x = 9)'], full_space: true };
    expect(await statuses(CYCLE, options)).toEqual(['violated', 'unknown']);
  });
});

test('only the assumptions that were evaluated count as exercised', async () => {
  expect((await check('ASSUME TRUE\nASSUME FALSE\nASSUME TRUE')).exercised).toMatchObject({ assumptions: 2 });
});

test('a model that never leaves its initial states holds, and the summary says so', async () => {
  const options = { invariants: ['x < 1'], check_deadlock: false };
  expect(await check("Init == x = 0\nNext == x > 0 /\\ x' = 1", options)).toMatchObject({
    verdict: 'holds',
    summary: expect.stringMatching(/Only initial states were checked: Next never fired\.$/),
  });
});
