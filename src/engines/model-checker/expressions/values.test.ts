import { expect, test } from 'vitest';
import { renderValue } from './values.ts';

test('renderValue truncates after 100 characters and adds an ellipsis', () => {
  for (let length = 80; length < 110; length++) {
    const padding = 'x'.repeat(length);
    const texts = [`["${padding}", 1, [true]]`, `{a: ["${padding}"], b: null}`, `"${padding}"`];
    const values = [[padding, 1, [true]], { a: [padding], b: null, absent: undefined }, padding];
    expect(values.map(renderValue)).toEqual(texts.map((text) => (text.length > 100 ? `${text.slice(0, 100)}…` : text)));
  }
});
