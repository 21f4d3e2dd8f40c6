import { expect, test } from 'vitest';
import type { Page } from '../render/page.ts';
import { renderServiceViolation } from './service-violation.ts';

const PAGE: Page = { columns: 100, paint: (_, text) => text };
const LONG = 'column, '.repeat(18);
const RESULT = {
  summary: LONG.repeat(2),
  verdict: 'violated',
  conflict: {
    text: 'Lost update.',
    statements: [1, 2].map((step) => ({ step, text: LONG, source: `shop.py:${step}` })),
  },
  steps: Array.from({ length: 11 }, (_, index) => `${index + 1}. ${LONG} ⇒ ERROR: ${LONG} [RESPONSE LOST]`),
  rows: Array(10).fill(LONG),
  exception: 'A: \u001b[2JKeyError: 1',
  next_steps: ['Fix it.', 'Search again.'],
};

test('a long report fits in 40 lines, and keeps sources, errors and faults', () => {
  const text = renderServiceViolation(RESULT, ['next_steps'], PAGE);
  expect(text.trimEnd().split('\n').length).toBeLessThanOrEqual(40);
  expect(text).toMatch(
    /shop\.py:1.*shop\.py:2.*11\. [^\n]*⇒ ERROR[^\n]*\[RESPONSE LOST\].*8 more.*KeyError.*Search again/s,
  );
  expect(text).not.toContain('\u001b');
});

test('requested steps are not clipped', () => {
  expect(renderServiceViolation(RESULT, ['steps'], PAGE)).not.toContain('…');
});
