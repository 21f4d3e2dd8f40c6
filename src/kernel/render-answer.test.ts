import { expect, test } from 'vitest';
import { addToAnswer, minor, withoutMinorNotes } from './answer.ts';
import { renderAnswer } from './render-answer.ts';
import { arg, args, call, command, listText, quote, sentenceText, spellText, text } from './text.ts';

const sentence = (words: number) => `${'word '.repeat(words - 1)}end.`;
const ignored = (name: string) => ({ what: `${name} had no effect`, harmlessBecause: `${name} is unused` });

test('a summary has the outcome, facts, the remedy, conditions and ignored input, in this order', () => {
  const summaryOf = (answer: object) => renderAnswer({ outcome: 'O.', ...answer }).summary;
  expect(summaryOf({ remedy: 'R.', facts: ['F.'] })).toBe('O. F. R.');
  expect(summaryOf({ ignored: [ignored('a'), ignored('b')], conditions: ['C.'], remedy: 'R.' })).toBe(
    'O. R. C. a had no effect: a is unused. b had no effect: b is unused.',
  );
});

test.each([
  [{ facts: ['F1.', 'F2.', 'F3.'], remedy: 'R.' }, 'O. F1. F2. F3. R.', ['D.']],
  [{ facts: [sentence(80), 'F2.'] }, 'O.', [sentence(80), 'F2.', 'D.']],
  [{ facts: [sentence(79)] }, `O. ${sentence(79)}`, ['D.']],
  [
    { remedy: sentence(75), ignored: [ignored('a')] },
    `O. ${sentence(75)} a had no effect.`,
    ['a had no effect: a is unused.', 'D.'],
  ],
])('only text beyond 80 words opens the assumptions, case %#', (additions, summary, assumptions) => {
  expect(renderAnswer({ outcome: 'O.', details: ['D.'], ...additions })).toMatchObject({ summary, assumptions });
});

test('a command ends the summary without a period, and is set apart if a sentence follows', () => {
  const answer = { outcome: 'O.', remedy: text`Run: ${command('quorate test')}` };
  expect(renderAnswer(answer).summary).toBe('O. Run: quorate test');
  expect(renderAnswer({ ...answer, conditions: ['C.'] }).summary).toBe('O. Run: `quorate test`. C.');
});

test('no limit removes a condition', () => {
  const conditions = [50, 60, 70, 80].map(sentence);
  expect(renderAnswer({ outcome: 'O.', facts: ['F.'], conditions }).summary).toBe(['O.', ...conditions].join(' '));
});

test('a sentence appears once, in its most prominent place', () => {
  const answer = {
    outcome: 'O.',
    facts: ['C.', 'O.'],
    conditions: ['C.'],
    details: ['C.', 'D.', 'D.'],
    remedy: 'R.',
    nextSteps: ['R.', 'N.'],
  };
  expect(renderAnswer(answer)).toEqual({ summary: 'O. R. C.', assumptions: ['D.'], next_steps: ['N.'] });
});

test('additions follow the items of the answer, and a second remedy becomes a next step', () => {
  const report = {
    answer: { outcome: 'O.', remedy: 'R1.', details: ['D1.', undefined, ''], nextSteps: [minor('N.')] },
  };
  const { answer } = addToAnswer(report, { remedy: 'R2.', details: [minor('D2.')] });
  expect(renderAnswer(answer)).toEqual({ summary: 'O. R1.', assumptions: ['D1.', 'D2.'], next_steps: ['R2.', 'N.'] });
  expect(renderAnswer(withoutMinorNotes(answer))).toMatchObject({ assumptions: ['D1.'], next_steps: ['R2.'] });
});

test.each([
  [text`Raise ${listText([arg('a'), arg('b.c'), arg('d')], 'or')} to ${0}.`, 'Raise a, b.c or d to 0.'],
  [
    args({ on: true, mode: 'semi-sync', name: 'a b', n: '1', list: ['x'] }),
    'on=true mode=semi-sync name="a b" n="1" list=["x"]',
  ],
  [text`Use ${call('read_run')}: ${call('read_run', { limit: 2 })}`, 'Use read_run: read_run {"limit":2}'],
  [text`Run ${command('quorate init')}, then: ${command('quorate scan')}`, 'Run `quorate init`, then: quorate scan'],
  [sentenceText(text`raise ${arg('a')}`), 'Raise a.'],
  [sentenceText(text`${arg('a')} is low`), 'a is low.'],
  [sentenceText(''), ''],
  [text`It logged ${quote('a  "b"=c.')}.`, 'It logged "a  "b"=c.".'],
])('%j survives a copy between threads, and is spelled for agents', (value, expected) => {
  expect(spellText(structuredClone(value))).toBe(expected);
});
