import { expect, test } from 'vitest';
import { readableBody } from '../../model/html.ts';
import { describeUndefinedVariables } from '../../oracles/undefined-variables.ts';
import { action, planWith } from '../../testdata/runs.ts';
import { readFromCalls, readFromResponse } from './save.ts';

const PAGE = {
  status: 403,
  cookies: [],
  headers: { location: '/pages/17/edit', 'content-type': 'text/html' },
  body: `<style>p { color: red }</style><meta name="csrf" content="m1"><!-- <input name="token" value="old"> -->
    <h1>Not&nbsp;allowed</h1><INPUT value='a&amp;b>' name=token><input name=size value=s><input name=size value=m checked>
    <select name=color><option value=r><option value=g selected></select><textarea name=note>hi</textarea>`,
};
const SESSION = {
  variables: new Map([['ACTOR', 'ann']]),
  cookies: new Map([['xsrf;/', { name: 'xsrf', value: 'a%3D', path: '/' }]]),
};

test.each([
  [{ form: 'token' }, 'a&b>'],
  [{ form: 'csrf' }, 'm1'],
  [{ form: 'size' }, 'm'],
  [{ form: 'color' }, 'g'],
  [{ form: 'note' }, 'hi'],
  [{ form: 'other' }, undefined],
  [{ cookie: 'xsrf' }, 'a='],
  [{ header: 'Location', match: '/(\\d+)/' }, '17'],
  [{ header: 'constructor' }, undefined],
  [{ match: 'r.d' }, 'red'],
])('%j saves %s', (source, value) => {
  expect(readFromResponse(source, PAGE, SESSION)).toBe(value);
});

test('the last matching stub call has the value, without JSON escapes', () => {
  const calls = ['mail ann@', 'mail ann@', 'mail bob@', 'chat ann@'].map((line, index) => {
    const [stub = '', to = ''] = line.split(' ');
    return { stub, method: 'POST', path: '/', route: null, body: { to, text: `code=c${index}\nBye` } };
  });
  expect(readFromCalls({ stub: 'mail', contains: '$ACTOR@', match: 'code=(\\S+)' }, calls, SESSION)).toBe('c1');
  expect(readFromCalls({ stub: 'mail', field: 'body.to' }, calls, SESSION)).toBe('bob@');
});

test('a report shows the text of a page', () => {
  expect(readableBody(PAGE)).toBe('Not allowed hi');
});

test('only references that nothing has defined yet are reported', () => {
  const actions = [
    action(
      'A',
      { path: '/$id?$top=1', save: { id: 'id', n: 'n' } },
      { body: '$n $ACTOR $$cash', form: { a: '$typo' } },
    ),
    action('B', { json: { query: 'query ($first: Int) { items(first: $first) }' } }),
  ];
  expect(describeUndefinedVariables(planWith({ actions }))).toMatch(/^\$id and \$typo are not defined/);
  expect(describeUndefinedVariables(planWith({ actions: actions.slice(1) }))).toBeUndefined();
});
