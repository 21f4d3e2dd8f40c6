/** Runs the transcripts in the docs, and checks that the docs mention only what exists. */
import { execFileSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { examplesOf, followPage, matches } from '../e2e/transcript.ts';
import { SERVER_LIMITS } from '../src/app/bin/server-limits.ts';
import { FAILURE_CODES } from '../src/kernel/failure.ts';
import { inputSchemaOf, outputSchemaOf } from '../src/runtime/registry/json-schema.ts';
import { schemaRows } from '../src/runtime/registry/schema-rows.ts';
import { SKIP_GO } from '../src/runtime/sandboxes/go/testdata/toolchain.ts';
import { registry } from '../tools/index.ts';
import { builtProgram } from './build/testdata/built-program.ts';

const ROOT = fileURLToPath(new URL('../', import.meta.url));
const read = (path: string): string => readFileSync(ROOT + path, 'utf8');

const scratch = mkdtempSync(join(tmpdir(), 'quorate-readme-'));
const program = join(await builtProgram(), 'quorate.mjs');
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

// Examples import the library by its package name.
const installed = join(scratch, 'node_modules/quorate');
mkdirSync(installed, { recursive: true });
cpSync(`${ROOT}package.json`, join(installed, 'package.json'));
symlinkSync(dirname(program), join(installed, 'dist'));

/** Returns stdout and stderr, regardless of the exit code. */
function runInShell(command: string, folder: string): string {
  const script = `quorate() { ${process.execPath} ${program} "$@"; }; { ${command}; } 2>&1; true`;
  const env = {
    ...process.env,
    NO_COLOR: '1',
    COLUMNS: undefined,
    QUORATE_STATE_DIR: scratch,
    NODE_PATH: `${ROOT}node_modules`,
  };
  return execFileSync('bash', ['-c', script], { cwd: folder, env, encoding: 'utf8' });
}

/** `npm run smoke` follows the tutorial, with the tarball. */
const PAGES = [
  'README.md',
  ...readdirSync(`${ROOT}docs`, { recursive: true, encoding: 'utf8' }).map((name) => `docs/${name}`),
].filter((path) => path.endsWith('.md') && path !== 'docs/start/tutorial.md' && examplesOf(read(path)).length > 0);

test.for(PAGES)('the transcripts in %s', async (path, { skip }) => {
  skip(SKIP_GO && read(path).includes('$ quorate example hashicorp-raft'), 'needs Go');
  const folder = mkdtempSync(join(scratch, 'page-'));
  cpSync(`${ROOT}examples`, join(folder, 'examples'), { recursive: true });
  expect(await followPage(read(path), folder, runInShell)).not.toEqual([]);
});

test('the output matcher handles wildcards and whitespace', () => {
  expect(matches(['a', '…', 'z'], 'a\nb\nz\n')).toBe(true);
  expect(matches(['a', '…'], 'a')).toBe(true);
  expect(matches(['a b'], 'a\n  b')).toBe(true);
  expect(matches(['a', '…', 'b', '…', 'c'], 'a b x b c')).toBe(true);
  expect(matches(['a', '…', 'z'], 'a b')).toBe(false);
  expect(matches(['a'], 'a b')).toBe(false);
  expect(matches(['a', 'b'], 'a')).toBe(false);
  expect(matches(['b', '…'], 'a b')).toBe(false);
  expect(matches(['a', '…', 'c', '…', 'b', '…'], 'a b c')).toBe(false);
});

test('the docs list exactly the environment variables that the source reads', () => {
  const sources = readdirSync(`${ROOT}src`, { recursive: true, encoding: 'utf8' }).filter((path) =>
    /(?<!\.test)\.ts$/.test(path),
  );
  const variablesOf = (text: string): string[] => text.match(/\bQUORATE_[A-Z_]+/g) ?? [];
  const inCode = sources.flatMap((path) => variablesOf(read(`src/${path}`)));
  expect(new Set(variablesOf(read('docs/reference/command-line.md')))).toEqual(new Set(inCode));
});

describe('docs mention only existing tools, fields and limits', () => {
  const tools = registry.tools.map(({ name }) => name);
  const fields = registry.tools.flatMap((tool) =>
    [...schemaRows(inputSchemaOf(tool)), ...schemaRows(outputSchemaOf(tool))].flatMap(({ path }) =>
      path.split(/[.[\]]+/),
    ),
  );
  const known = new Set([...tools, ...fields, ...Object.keys(FAILURE_CODES), ...Object.keys(SERVER_LIMITS)]);
  const documents = [
    'agent.md',
    'skills/distributed-systems/SKILL.md',
    'README.md',
    'CONTRIBUTING.md',
    'docs/reference/command-line.md',
    'docs/reference/serving.md',
  ];
  const prompts = readdirSync(`${ROOT}prompts`).map((name) => `prompts/${name}`);

  test.each([...documents, ...prompts])('%s', (path) => {
    const mentioned = [...read(path).matchAll(/`([a-z]+(?:_[a-z]+)+)`/g)].map((match) => match[1] ?? '');
    expect(mentioned.filter((name) => !known.has(name) && name !== 'verb_noun')).toEqual([]);
  });
});

test.each(['CONTRIBUTING.md', 'docs/architecture.md'])('%s mentions only files that exist', (path) => {
  const paths = read(path).match(/(?<=`)(?:src|tools|scripts|e2e|docs)\/[\w./-]+(?=`)/g) ?? [];
  expect(paths.length).toBeGreaterThan(10);
  expect(paths.filter((each) => !/NAME|verb-noun/.test(each) && !existsSync(ROOT + each))).toEqual([]);
});

test('the index of the manual lists every page', () => {
  const index = read('docs/README.md');
  const pages = readdirSync(`${ROOT}docs`, { recursive: true, encoding: 'utf8' }).filter((path) =>
    /^(?!adr|README).*\.md$/.test(path),
  );
  expect(pages.filter((path) => !index.includes(`](${path})`))).toEqual([]);
});
