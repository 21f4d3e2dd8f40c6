import { expect, test } from 'vitest';
import { parseDocument } from './parse-document.ts';

const failureOf = (text: string, source = 'standard input') =>
  parseDocument(text, source).then(
    (value) => expect.fail(`it was read as ${JSON.stringify(value)}`),
    (error: { failure: { message: string; received: string } }) => error.failure,
  );

test.each([
  ['JSON', '{"nodes": ["a", "b"], "availability": 0.99}'],
  ['YAML', '# Ours\nnodes:\n  - a\n  - b\navailability: 0.99\n'],
  ['YAML with CRLF line endings', '---\r\nnodes: [a, b]\r\navailability: 0.99\r\n'],
])('%s gives the same input', async (_, text) => {
  expect(await parseDocument(text, 'standard input')).toEqual({ nodes: ['a', 'b'], availability: 0.99 });
});

test.each([
  ['nodes: 5\n  quorum: 3\n', /is not valid YAML: line 1, column \d+$/],
  ['nodes: 5\nnodes: 7\n', /is not valid YAML: line 2, column 1$/],
  ['nodes: !count 5\n', /is not valid YAML: line 1, column 8$/],
  ['a: 1\n---\nb: 2\n', /is not valid YAML: line 2, column 1$/],
  ['{"nodes": 5,}', /is not valid JSON: line 1, column 13$/],
  ['nodes = 5\n', /is not valid JSON: line 1, column 1$/],
  ['', /is not valid JSON: line 1, column 1$/],
])('rejects %j and reports the position', async (text, message) => {
  expect((await failureOf(text)).message).toMatch(message);
});

test('a .yml or .yaml extension forces YAML', async () => {
  expect(await parseDocument('{nodes: 5,}', 'system.yml')).toEqual({ nodes: 5 });
  expect((await failureOf('{nodes: 5', 'system.yaml')).message).toMatch(
    /^system.yaml is not valid YAML: line 1, column/,
  );
});
