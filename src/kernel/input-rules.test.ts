import { expect, test } from 'vitest';
import { adjustedAnswer, applyInputRules, type InputRule } from './input-rules.ts';
import { renderAnswer } from './render-answer.ts';

const ANSWER = { outcome: 'It survives.', facts: ['Quorums have 2.'], remedy: 'Add a node.' };
const answerAfter = (rules: InputRule<object>[]) => renderAnswer(adjustedAnswer(ANSWER, applyInputRules({}, rules)));

test('each rule sees the changes of the rules before it', () => {
  const rules: InputRule<{ a?: number; b?: number }>[] = [
    () => ({ change: { a: 1 } }),
    () => undefined,
    ({ a = 0 }) => ({ change: { b: a + 1 } }),
  ];
  expect(applyInputRules({}, rules).input).toEqual({ a: 1, b: 2 });
});

test("a rule's condition follows the outcome", () => {
  expect(answerAfter([() => ({ change: {}, conditions: ['n1 is the primary.'] })]).summary).toBe(
    'It survives. Quorums have 2. Add a node. n1 is the primary.',
  );
});

test('an undecided request begins with the reason, and states the outcome only with its assumption', () => {
  const undecided = { reason: 'The DCS decides.', assumption: 'the DCS is external' };
  expect(answerAfter([() => ({ change: {}, undecided, remedy: 'Set dcs.' })])).toEqual({
    summary: 'The DCS decides. Set dcs. The rest of this answer assumes that the DCS is external. It survives.',
    assumptions: ['Quorums have 2.'],
    next_steps: ['Add a node.'],
  });
});
