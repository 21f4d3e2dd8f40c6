/** No answer, page, picture, query or error shows a secret, in any format and at any depth. */
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { builtProgram } from '../../scripts/build/testdata/built-program.ts';
import { maskCredentials } from '../../src/kernel/credentials/mask.ts';
import { isShown } from '../../src/kernel/credentials/testdata/shapes.ts';
import { createTextFiles } from '../../src/runtime/files/text-files.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import { TABLES } from './sql/table-schema.ts';
import { createLogFolders } from './testdata/log-folders.ts';
import { type Attributes, ENTRIES, EXPORTS, type Json } from './testdata/secret-exports.ts';
import { recordedExport } from './testdata/signal-exports.ts';

const { root, write, remove } = createLogFolders();
afterAll(remove);

/** SQL runs in a thread of the built program. */
const threads = { script: pathToFileURL(join(await builtProgram(), 'quorate.mjs')).href, fileRoots: [] };

async function outputOf(text: string, input: object): Promise<string> {
  const tool = toolCaller('interpret_logs', { files: createTextFiles([root], root), threads });
  return JSON.stringify(await tool.outcomeOf({ paths: [write({ 'export.log': text })], ...input }));
}

/** Neither value looks random or has a digit, so only its name tells them apart, and a template keeps both. */
const SECRET = 'Swordfish-trombone';
const SIBLING = 'Harmless-neighbor';

const inAnyDepth = (value: fc.Arbitrary<Json>, depthMax: number): fc.Arbitrary<Json> => {
  const wrappers: ((inner: Json) => Json)[] = [
    (inner) => [inner],
    (inner) => ['first', inner],
    (inner) => ({ data: inner }),
    (inner) => ({ size: 3, 'app.extra': inner }),
    (inner) => (typeof inner === 'string' ? inner : JSON.stringify(inner)),
  ];
  return fc
    .tuple(value, fc.array(fc.constantFrom(...wrappers), { maxLength: depthMax }))
    .map(([inner, chosen]) => chosen.reduce((each, wrap) => wrap(each), inner));
};

const names = fc.constantFrom(
  'password',
  'credentials',
  'http.request.header.authorization',
  'Cookie',
  'x-api-key',
  'secrets',
  'accessToken',
);
const below = inAnyDepth(fc.constant(SECRET), 3);
const named = fc.tuple(names, below).map(([name, value]): Attributes => ({ [name]: value }));
const carriers = fc.oneof(
  named,
  fc
    .tuple(names, below)
    .chain(([name, value]) => fc.constantFrom<Json>([{ name, value }], [{ value, key: name }], [[name, value]])),
  fc.constantFrom<Json>(
    ['app', '--db-password', SECRET],
    [`DB_PASSWORD=${SECRET}`],
    `https://shop.example/a;jsessionid=${SECRET}?key=${SECRET}`,
    { 'db.statement': `AUTH app ${SECRET}` },
    ['HELLO', '3', 'AUTH', 'app', SECRET],
  ),
);
/** A call costs more than an attribute, so an export has many. */
const attributes = fc
  .tuple(
    fc.array(named, { minLength: 2, maxLength: 4 }),
    fc.array(inAnyDepth(carriers, 3), { minLength: 8, maxLength: 8 }),
  )
  .map(
    ([direct, nested]): Attributes => ({
      ...Object.fromEntries(direct.flatMap(Object.entries)),
      ...Object.fromEntries(nested.map((value, at) => [`context_${'abcdefgh'[at]}`, value])),
      zone: SIBLING,
    }),
  );

const VIEWS = [
  { response_format: 'brief' },
  { response_format: 'concise' },
  { response_format: 'detailed', include: ['events', 'unrecognized', 'timeline_svg', 'page_html'] },
  { query: { templates: 'all' } },
  { query: { around: `export.log:${ENTRIES - 1}` } },
  { query: { level: 'error' } },
  // These calls fail, or find nothing.
  { roles: { time: 'missing' } },
  { query: { node: 'missing' } },
];

const FORMATS = Object.entries(EXPORTS).flatMap(([table, writers]) =>
  Object.entries(writers).map(([format, exportOf], index) => ({
    table,
    format,
    exportOf,
    seed: table.length + 10 * index,
  })),
);

/** An answer cuts long cells, so SQL itself searches all columns. Returns the number of rows with each text. */
async function rowsWith(text: string, table: string, parts: readonly string[]): Promise<number[]> {
  const columns = Object.keys(TABLES[table as keyof typeof TABLES]).join();
  const counts = parts.map((part) => `sum(instr(concat(${columns}), '${part}') > 0)`);
  return JSON.parse(await outputOf(text, { query: { sql: `SELECT ${counts.join()} FROM ${table}` } })).value.rows[0];
}

test.each(FORMATS)('$table in $format', async ({ table, exportOf, seed }) => {
  const property = fc.asyncProperty(attributes, async (own) => {
    const text = exportOf(own);
    expect(await rowsWith(text, table, ['ordfish', 'trombone', SIBLING])).toEqual([0, 0, ENTRIES]);
    for (const view of VIEWS) expect(isShown(await outputOf(text, view), SECRET), JSON.stringify(view)).toBe(false);
    if (table !== 'logs') return;
    // A pattern that matched could test a secret character by character.
    expect(await outputOf(text, { query: { match: 'Swo.dfish' } })).not.toContain('export.log:');
    expect(await outputOf(text, { query: { match: 'rejected' } })).toContain('export.log:');
  });
  await fc.assert(property, { seed, numRuns: 1, endOnFailure: true });
});

test('the masker hides every secret of many more attributes, in JSON and in quoted OTLP', async () => {
  const property = fc.property(attributes, (own) => {
    for (const format of ['JSON', 'logfmt', 'Docker', 'OTLP quoted in a line']) {
      const masked = maskCredentials(EXPORTS.logs[format]?.(own).split('\n', 1)[0] ?? '');
      expect([isShown(masked, SECRET), masked.includes(SIBLING)], masked).toEqual([false, true]);
    }
  });
  await fc.assert(property, { seed: 1, numRuns: 150, endOnFailure: true });
});

test('a document hides the secrets beside its entries, and shows the log of a service named auth', async () => {
  const text = JSON.stringify({
    secrets: { db: [SECRET], phrase: `a ${SECRET}` },
    headers: [['cookie', SECRET]],
    authorization: [`Basic ${SECRET}`],
    args: ['--db-password', SECRET],
    auth: ['2027-01-05T10:00:00Z ERROR order rejected', `java.io.IOException: ${SIBLING}`],
    cart: ['2027-01-05T10:00:01Z INFO order accepted'],
  });
  expect(await rowsWith(text, 'logs', [SECRET, SIBLING])).toEqual([0, 1]);
});

test.each([
  ['otlp-secrets.jsonl', 'spans', ['nl-BE', 'get user:42', 'page=2']],
  ['otlp-secrets.jsonl', 'logs', ['nl-BE', 'WRONGPASS', 'user=ann']],
  ['zipkin-secrets.json', 'spans', ['nl-BE', 'get user:42', '--port,8080']],
])("the export %s of OpenTelemetry's SDK has no secret in its %s", async (name, table, evidence) => {
  const text = recordedExport(name);
  expect(text).toContain('madeup-');
  const [secrets, ...shown] = await rowsWith(text, table, ['madeup', ...evidence]);
  expect([secrets, shown.includes(0)]).toEqual([0, false]);
  for (const view of VIEWS) expect(await outputOf(text, view)).not.toContain('madeup');
});
