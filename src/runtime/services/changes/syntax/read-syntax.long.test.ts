import { expect, test } from 'vitest';
import { createProject } from '../../../sweeps/testdata/project.ts';
import { readSyntax } from './read-syntax.ts';

const SOURCES = {
  js: `const { lock } = require('./locks');
const pool = connect({ size: 1 });
/** Sells a seat. */
async function sell(id) {
  if (id) await lock(/a/, 1n);
  return pool.run(() => 'sold');
}
class Seat { save() {} free() {} }
app.post('/sell', (request) => sell(request.id));
module.exports = { sell };`,
  ts: "import { lock, type Id } from './locks';\nexport function sell(id: Id): void { lock(id); }",
  go: `package main

//go:embed schema.sql
var schema string

// Sells a seat.
func sell() int {
	send('"', "http://a b", \`/* raw */\`)
	return seats / 2
}
`,
  py: `from locks import lock
import signals
ATOMIC = True
class Seat:
    @atomic
    def sell(self, id):
        """Sells a seat."""
        with lock:
            read(id)
            write('sold')
`,
};

test.each<[keyof typeof SOURCES, string | RegExp, string, string]>([
  ['js', 'Sells a seat.', 'Sells\n * one seat.', ''],
  ['js', 'await lock(/a/, 1n);', '{\n await (lock(/a/, 1n,))\n }', ''],
  ['js', 'size: 1', '"size": 0x1', ''],
  ['js', '/a/', '/b/', 'sell'],
  ['js', '1n', '2n', 'sell'],
  ['js', 'await ', '', 'sell'],
  ['js', 'sell(id)', 'sell(id = {})', 'sell'],
  ['js', "'sold'", "'held'", 'callback'],
  ['js', 'request.id', 'request.seat', 'post /sell'],
  ['js', '{ lock }', '{ lock, unlock }', 'declarations'],
  ['js', 'module.exports = {', 'const refund = () => {};\n$& refund,', 'declarations, new refund'],
  ['js', 'app.post', "app.get('/', () => {});\n$&", 'declarations, new get /'],
  ['js', 'module.exports = {', 'const retries = 0;\n$& retries,', 'module'],
  ['js', './locks', './no-locks', 'module'],
  ['js', /^/, "require('./patch');", 'module'],
  ['js', /^/, 'const connect = require("other");', 'module'],
  ['js', /$/, "const kinds = new Set(['a']);", 'declarations'],
  ['js', /$/, 'pool.resize(9);', 'module'],
  ['js', /^/, "'use strict';", 'declarations'],
  ['js', /$/, "app.put('/seats/:id', sell);", 'declarations'],
  ['js', /$/, "app.post('/sell', sell);", 'module'],
  ['js', /$/, "app.use('/seats', sell);", 'module'],
  ['js', /^(.*)\n(.*)/, '$2\n$1', 'declarations'],
  ['js', /^.*|if \(id\).*/g, '', 'declarations, sell'],
  ['js', /^.*/, '', 'module'],
  ['js', /const pool.*|return pool.*/g, '', 'module, sell'],
  ['js', /app.post.*/, '', 'module'],
  ['js', 'size: 1', 'size: 1, retry() {}', 'module, new retry'],
  ['js', 'save() {}', '', 'module'],
  ['js', 'save() {}', '$& } class Other {', 'module'],
  ['ts', '(id: Id): void', '<Key extends Id>(id: Key)', ''],
  ['ts', /$/, '\ninterface Seat { id: Id }', ''],
  ['ts', /$/, '\nexport const retries = 0;', 'module'],
  ['ts', /$/, '\nnamespace Setup { lock(1); }', 'not parsed'],
  ['go', 'Sells a seat.', "Sells\n// a user's seat.", ''],
  ['go', '/ 2', '/   2 /* half */ // of them\r\n', ''],
  ['go', /^/, '/* A license.\n */\n\n', ''],
  ['go', 'return ', 'return /*\n*/', 'not parsed'],
  ['go', '//a b', '//a  b', 'not parsed'],
  ['go', 'raw', 'text', 'not parsed'],
  ['go', 'schema.sql', 'other.sql', 'not parsed'],
  ['go', /^/, '//go:build linux\n\n', 'not parsed'],
  ['py', 'Sells a seat."""', 'Sells."""  # once', ''],
  ['py', "'sold'", '\n"sold",\n', ''],
  ['py', '    write', 'write', 'Seat.sell'],
  ['py', 'self, id', 'self, id: int', 'Seat.sell'],
  ['py', 'import lock', 'import lock, unlock', 'declarations'],
  ['py', /$/, 'FEE = 1\n@route\ndef refund():\n    return FEE', 'declarations, new refund'],
  ['py', /$/, 'log = getLogger()\ndef refund():\n    log.info(1)', 'declarations, new refund'],
  ['py', /from.*?\n(.*)with lock/s, '$1with self', 'declarations, Seat.sell'],
  ['py', 'import signals\n', '', 'module'],
  ['py', /from.*/, '', 'module'],
  ['py', /$/, 'ACKS_LATE = False', 'module'],
  ['py', /$/, 'from dummy import lock', 'module'],
  ['py', /$/, 'from local import *', 'module'],
  ['py', '    @atomic\n', '', 'module'],
  ['py', /$/, 'def', 'not parsed'],
])('in %s, replacing %s by %j changes: %s', async (language, text, replacement, expected) => {
  const [name, source] = [`app.${language}`, SOURCES[language]];
  const edited = source.replace(text, replacement);
  const roots = { root: createProject({ [name]: source }), newRoot: createProject({ [name]: edited }) };
  const change = (await readSyntax(roots, [name], ['python3'])).get(name);
  const parts = change && [
    change.edit && (change.edit.onlyDeclares ? 'declarations' : 'module'),
    ...change.functions.map((each) => each.edit && `${each.isNew ? 'new ' : ''}${each.name || 'callback'}`),
  ];
  expect(edited).not.toBe(source);
  expect(parts?.filter(Boolean).join(', ') ?? 'not parsed').toBe(expected);
});

test('an option that moves to another object is an edit', async () => {
  const [root, newRoot] = ['{ a: { retries: 0 }, b: {} }', '{ a: {}, b: { retries: 0 } }'].map((options) =>
    createProject({ 'a.js': `const options = ${options};` }),
  );
  const change = (await readSyntax({ root: root!, newRoot: newRoot! }, ['a.js'], [])).get('a.js');
  expect(change?.edit?.onlyDeclares).toBe(false);
});

test('a comment of a cgo file is code', async () => {
  const withLimit = (limit: number) => createProject({ 'a.go': `package a\n// #define LIMIT ${limit}\nimport "C"\n` });
  expect(await readSyntax({ root: withLimit(1), newRoot: withLimit(2) }, ['a.go'], [])).toEqual(new Map());
});
