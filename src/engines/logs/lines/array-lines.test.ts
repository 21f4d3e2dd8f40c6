import { expect, test } from 'vitest';
import { arrayLines } from './array-lines.ts';

const ARRAY = '[\n {\n  "a": "x } \\" {",\n  "b": {"c": 1}\n },\n {"a": 2}, {"a": 3}\n]\n';

test.each([1, 3, 1_000])('puts each array element on the line where it starts, with chunk size %i', (size) => {
  const chunks = ARRAY.match(new RegExp(`[^]{1,${size}}`, 'g')) ?? [];
  const lines = [...arrayLines(chunks)].join('').split('\n');
  expect(lines.map((line) => (line === '' ? undefined : JSON.parse(line)))).toEqual([
    undefined,
    { a: 'x } " {', b: { c: 1 } },
    undefined,
    undefined,
    undefined,
    { a: 2 },
    { a: 3 },
    undefined,
    undefined,
  ]);
});

test.each(['[2026-11-22 10:20:00] started\n', '[INFO] {"a":1}\n', '{"a":1}\n', '', ' ', '[', '\n\n[x'])(
  'leaves other text unchanged: %j',
  (text) => {
    expect([...arrayLines([text])].join('')).toBe(text);
    expect([...arrayLines(text.split(''))].join('')).toBe(text);
  },
);
