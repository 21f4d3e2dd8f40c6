import { expect, test } from 'vitest';
import { readScript } from './read-script.ts';

test.each<[string, object]>([
  ['A: add(x)', { node: 'A', action: 'add', value: 'x' }],
  ['3. Replica A adds x.', { node: 'A', action: 'add', value: 'x' }],
  ['A.remove("x, y")', { node: 'A', action: 'remove', value: 'x, y' }],
  ['B merges in the state of C', { node: 'B', action: 'merge', peer: 'C' }],
  ['B: merge(C)', { node: 'B', action: 'merge', peer: 'C' }],
  ['e7: P4 sends m1 to P2', { id: 'e7', node: 'P4', action: 'send', message: 'm1', peer: 'P2' }],
  ['P2 receives message m1 from P4', { node: 'P2', action: 'receive', message: 'm1', peer: 'P4' }],
  ['e9: P3 local event', { id: 'e9', node: 'P3', action: 'local' }],
  ['A: increment', { node: 'A', action: 'increment', value: 1 }],
  ['A: write(3) @ 120', { node: 'A', action: 'write', value: 3, timestampMs: 120 }],
  ['A: set(x)', { node: 'A', action: 'write', value: 'x' }],
  ['A: set(title, {"de": "Fuge"})', { node: 'A', action: 'set', key: 'title', value: { de: 'Fuge' } }],
  ['A: set(list, [1, 2])', { node: 'A', action: 'set', key: 'list', value: [1, 2] }],
  ['A: delete(title)', { node: 'A', action: 'unset', key: 'title' }],
  ['A: delete(3, 2)', { node: 'A', action: 'delete', index: 3, count: 2 }],
  [`A: insert(0, 'ab')`, { node: 'A', action: 'insert', index: 0, value: 'ab' }],
  ['{"replica":"A","op":"add","element":"x","time":5}', { node: 'A', action: 'add', value: 'x', timestampMs: 5 }],
  ['sync', { node: '', action: 'sync' }],
  ['{"op":"merge","from":"A","to":"B"}', { node: 'B', action: 'merge', peer: 'A' }],
  ['{"type":"send","from":"A","to":"B","message":"m"}', { node: 'A', action: 'send', message: 'm', peer: 'B' }],
])('reads %s', (line, step) => {
  expect(readScript([line])).toEqual([{ id: 'e1', ...step }]);
});

test.each([
  '',
  'add(x)',
  'A: explode(x)',
  'A: add(x, y, z)',
  'A: insert(first, x)',
  'A: insert(-1, x)',
  '{"node":"A"}',
  '{"node":"A","op":"add","colour":1}',
])('rejects the malformed step "%s"', (line) => {
  expect(() => readScript([line])).toThrow('cannot be read');
});

test.each(['A: increment(x)', 'A: decrement(-1)', 'A: increment(0)'])('rejects the amount in "%s"', (line) => {
  expect(() => readScript([line])).toThrow('not an amount');
});

test('rejects a duplicate label', () => {
  expect(() => readScript(['e1: A local', 'e1: B local'])).toThrow('same label');
});
