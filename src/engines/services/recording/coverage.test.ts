import { expect, test } from 'vitest';
import { stepWith } from '../testdata/runs.ts';
import { missingOperations } from './coverage.ts';
import { writingOperations } from './openapi.ts';

const PATHS = {
  '/users/{id}': { get: {}, put: {}, delete: {} },
  '/users/me': { put: {} },
  '/files/{name}.json/': { $ref: '#/components/pathItems/file' },
  '/orders': { post: {} },
  'x-note': {},
};

test.each([
  { swagger: '2.0', basePath: '/api/v1' },
  { servers: [{ url: '/api/v1/' }] },
  {
    servers: [
      { url: 'https://other.test' },
      { url: 'https://{host}/api/{version}', variables: { version: { default: 'v1' } } },
    ],
  },
])('an operation is covered only by a successful request of its own: %j', (servers) => {
  const document = { ...servers, paths: PATHS, components: { pathItems: { file: { post: {} } } } };
  const steps = [
    ['PUT', '/api/v1/users/me', 200],
    ['POST', '/api/v1/files/$name.json?a=/b', 201],
    ['DELETE', '/api/v1/admin/users/1', 200],
    ['POST', '/api/v1/orders', 403],
  ].map(([method, path, status]) =>
    stepWith({
      request: { method: String(method), path: String(path), headers: {}, save: {} },
      status: Number(status),
    }),
  );
  expect(missingOperations(writingOperations(document, 'api.yaml'), steps)).toEqual([
    'PUT /users/{id}',
    'DELETE /users/{id}',
    'POST /orders',
  ]);
});

test.each([
  ['<html>', 'has no paths'],
  [{ paths: { '/a': { $ref: 'a.yaml' } } }, 'a path is not in the document'],
])('%j is rejected', (document, message) => {
  expect(() => writingOperations(document, 'api.yaml')).toThrow(message);
});
