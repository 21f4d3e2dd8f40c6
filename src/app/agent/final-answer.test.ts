import { expect, test } from 'vitest';
import { defaultAnswerSchema, finalAnswerTool } from './final-answer.ts';

test('the schema has no upper bound for a grammar compiler to unroll', () => {
  const schema = JSON.stringify(finalAnswerTool(defaultAnswerSchema).inputSchema);
  expect(schema).toContain('"minLength"');
  expect(schema).not.toMatch(/"max(?:Length|Items)"/);
});
