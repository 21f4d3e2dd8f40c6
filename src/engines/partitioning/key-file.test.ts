import { expect, test } from 'vitest';
import { parseKeyFile } from './key-file.ts';

test.each<[string, string]>([
  ['one key per line', 'user-1\nMüller\norder 7'],
  ['surrounding whitespace', 'user-1 \n  Müller\norder 7\t\n  '],
  ['quotes', '"user-1"\n"Müller"\n"order 7"'],
  ['a header', 'key\nuser-1\nMüller\norder 7'],
  ['a column of a table', 'id;Partition Key;size\n1;user-1;5\n2;"Müller";6\n3;order 7;7'],
  ['a JSON list', '["user-1",\n "Müller", "order 7"]'],
])('parses %s', (_, text) => {
  expect(parseKeyFile(text.split('\n')).keys).toEqual(['user-1', 'Müller', 'order 7']);
});

test('keeps other punctuation as part of the key', () => {
  const lines = ['a,b', '[x]', '"a"b', 'tenant;1'];
  expect(parseKeyFile(lines)).toEqual({ keys: lines });
});

test.each([
  ['a title', 'Our keys\n\nkey,requests\nuser-1,3\nuser-2,4'],
  ['an Excel separator line', 'sep=;\nrequests;key\n3;user-1\n4;user-2'],
  ['a code fence', '```csv\nkey,requests\nuser-1,3\nuser-2,4\n```'],
])('ignores %s above a table', (_, text) => {
  expect(parseKeyFile(text.split('\n')).keys).toEqual(['user-1', 'user-2']);
});

test('treats "key" below the first line as a key', () => {
  expect(parseKeyFile(['user-1', 'key', 'user-2']).keys).toEqual(['user-1', 'key', 'user-2']);
});

test.each([
  ['a short row', 'id,key,size\n1,a,5\nb,6', /row 2 .* has 2 cells, but the header has 3/],
  ['a long row', 'key,size\na,5\nb,c,6', /row 2 .* has 3 cells, but the header has 2/],
  ['an unclosed quote', 'size,key\n5,"a\n6,b', /row 1 .* unterminated quote/],
])('rejects %s, because the key would come from the wrong cell', (_, text, message) => {
  expect(() => parseKeyFile(text.split('\n'))).toThrow(message);
});

test('a short row is accepted if the key is in the first column', () => {
  expect(parseKeyFile(['key,size', 'a,5', 'b']).keys).toEqual(['a', 'b']);
});
