import { expect, test } from 'vitest';
import type { HttpAction } from './service-plan.ts';
import { graphqlField, isSuccess } from './success.ts';

const request = (fields: Partial<HttpAction>): HttpAction => ({ method: 'POST', path: '/', headers: {}, ...fields });
const errors = [{ message: 'no' }];

test.each<[Partial<HttpAction>, number, unknown, boolean]>([
  [{}, 399, null, true],
  [{}, 400, {}, false],
  [{ status: 404 }, 404, {}, true],
  [{ status: 201 }, 200, {}, false],
  [{}, 200, { data: null, errors, extensions: {} }, false],
  [{}, 200, [{ data: 1 }, { errors }], false],
  [{}, 200, { errors: [] }, true],
  [{}, 200, { errors: 'none' }, true],
  [{}, 200, { imported: 3, errors }, true],
  [{ json: { query: '{ a }' } }, 200, { took: 3, errors }, false],
  [{ expect: { errors } }, 200, { errors }, true],
  [{ expect: 'paid' }, 200, 'is paid', true],
  [{ expect: 'paid' }, 200, 'open', false],
  [{ expect: 'paid' }, 500, 'paid', false],
  [{ expect: { a: { b: 1 }, c: null } }, 200, { a: { b: 1, d: 2 } }, true],
  [{ expect: { a: 1, b: 2 } }, 200, { a: 1, b: '2' }, false],
  [{ expect: {} }, 200, [], false],
  [{ expect: [2, 1] }, 200, [1, 2, 3], true],
  [{ expect: [2, 4] }, 200, [1, 2], false],
  [{ expect: [] }, 200, [], true],
  [{ expect: [] }, 200, [1], false],
  [{ expect: [] }, 200, '', false],
])('%j with %i %j succeeds: %s', (fields, status, body, expected) => {
  expect(isSuccess(request(fields), { status, body: JSON.stringify(body) })).toBe(expected);
});

test.each<[Partial<HttpAction>, string | undefined]>([
  [{ json: { query: '# { no }\nmutation Pay($a: In = { b: ")\\"" }) {  alias : pay(a: $a) { id } }' } }, 'pay'],
  [{ json: { query: 'query One { one } query Two { two }', operationName: 'Two' } }, 'two'],
  [{ json: [{ query: 'fragment F on T { id } query{cart{...F}}' }] }, 'cart'],
  [{ path: '/?query=%7Bcart%7D' }, 'cart'],
  [{ form: { query: '{ cart }' } }, 'cart'],
  [{ body: 'mutation { pay }' }, 'pay'],
  [{ json: { extensions: { persistedQuery: {} } } }, 'persisted query'],
  [{ json: { operationName: 'Pay', extensions: { persistedQuery: {} } } }, 'Pay'],
  [{ json: { query: 'red { shoes }', operationName: 1 } }, undefined],
  [{}, undefined],
])('the GraphQL field of %j is %s', (fields, expected) => {
  expect(graphqlField(request(fields))).toBe(expected);
});
