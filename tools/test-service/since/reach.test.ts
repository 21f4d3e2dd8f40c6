import { expect, test } from 'vitest';
import { requestsReaching } from '../../../src/engines/services/changes/reaching-requests.ts';
import { nameGraphOf } from '../../../src/runtime/services/changes/name-graph.ts';
import { parseReferences } from '../../../src/runtime/services/changes/syntax/parse-javascript.ts';

/** Request 1 is `POST /api/orders` and runs `order`; request 2 is `GET /api/users/7` and runs `user`. The edit is at `EDIT`. */
function reach(library: string, app: string): number[] | 'all' {
  const sources = new Map([
    ['lib/tools.js', library],
    ['app.js', app],
  ]);
  const graph = nameGraphOf(new Map([...sources].map(([name, source]) => [name, parseReferences(name, source)!])));
  const named = (name: string) => graph.functions.get('app.js')!.filter((each) => each.name === name);
  const at = library.indexOf('EDIT');
  const target = graph.functions
    .get('lib/tools.js')!
    .findLast(({ offsets }) => offsets!.start < at && at < offsets!.end)!;
  const steps = [
    { number: 1, request: { method: 'POST', path: '/api/orders', headers: {}, save: {} }, calls: named('order') },
    { number: 2, request: { method: 'GET', path: '/api/users/7', headers: {}, save: {} }, calls: named('user') },
  ];
  const numbers = requestsReaching([target], { graph, steps, startup: named('main') });
  return 'reason' in numbers ? 'all' : [...numbers].sort((a, b) => a - b);
}

const NAMED = 'export function f() { EDIT }';

test.each<[string, string, string, number[] | 'all']>([
  ['a catch clause', NAMED, 'function order() { try {} catch { f() } } function user() {}', [1]],
  ['a callback that never ran', NAMED, 'function order() { save().catch(() => f()) }', [1]],
  ['a chain of functions', NAMED, 'function g() { f() } function h() { g() } function user() { h() }', [2]],
  ['a renamed import', NAMED, "import { f as g } from 'x'; function user() { g() }", [2]],
  ['a default export', 'export default () => { EDIT }', "import g from './lib/tools.js'; function user() { g() }", [2]],
  [
    'an assigned module',
    'module.exports = function () { EDIT }',
    "const g = require('./lib/tools'); function user() { g() }",
    [2],
  ],
  [
    'the output of tsc',
    'exports.f = f; function f() { EDIT }',
    "const a_1 = require('./a'); function order() { (0, a_1.f)() }",
    [1],
  ],
  ['a method', 'class A { fetch() { EDIT } }', 'function order() { tools.fetch() }', [1]],
  ['a wrapped handler', 'exports.f = wrap(() => { EDIT })', "router.get('/preview/:id', auth, tools.f)", []],
  ['a route of the startup', NAMED, "function main() { app.get('/preview', f) }", []],
  ['the error handler of a route', NAMED, "router.post('/orders', order, f); function order() {}", [1]],
  ['a mounted middleware', NAMED, "app.use('/api', f)", [1, 2]],
  ['an optional segment', NAMED, "app.all('/users(/all)?', f)", [1, 2]],
  ['a route for another method', NAMED, "router.get('/orders', f)", []],
  ['a route with a parameter', NAMED, "router.get('/users/:id', f)", [2]],
  ['a route for the start of the path', NAMED, "router.get('/users', f)", []],
  ['a route with a wildcard', NAMED, "router.get('/api/*', f)", [2]],
  ['a branch for GET', NAMED, "function order({ method }) { if (method === 'GET') f() }", []],
  ['an overridden method', NAMED, "function order(req) { if (req.method === 'DELETE') f() }", [1]],
  ['the retry of a call', NAMED, "async function order(method) { await send(); if (method === 'GET') f() }", [1]],
  ['a script', NAMED, 'function cli() { f() } if (require.main === module) cli().catch(exit)', []],
  ['the error handler of a loop', NAMED, 'for (;;) try { poll() } catch { f() }', 'all'],
  ['the continuation of a script', NAMED, 'if (isMain) connect().then(() => { return f() })', []],
  ['the error handler of a script', NAMED, 'work().catch(() => f())', 'all'],
  [
    'a namesake of its module',
    'export default () => { EDIT }',
    "import g from './lib/tools.js'; listen(tools); function user() { g() }",
    [2],
  ],
  ['a middleware', NAMED, 'app.use(f)', 'all'],
  ['a listener of the startup', NAMED, "function main() { pool.on('error', f) }", 'all'],
  ['a member of an option', 'configure({ onError() { EDIT } })', 'function order() { onError() }', 'all'],
  ['a computed name', 'const kinds = { mail() { EDIT } }', 'function order() { kinds[kind]() }', 'all'],
  ['an override', 'class A extends B { onError() { super.onError(); EDIT } }', 'function order() {}', 'all'],
  ['only itself', 'function f() { f(); EDIT }', 'function order() {}', 'all'],
])('the requests that reach a function through %s', (_, library, app, expected) => {
  expect(reach(library, app)).toEqual(expected);
});
