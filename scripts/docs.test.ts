/** Checks that the docs mention only what exists. */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { describe, expect, test } from 'vitest';
import { matches } from '../e2e/transcript.ts';
import { SERVER_LIMITS } from '../src/app/bin/server-limits.ts';
import { FAILURE_CODES } from '../src/kernel/failure.ts';
import { TROUBLESHOOTING_PAGE } from '../src/kernel/services/coded-verdict.ts';
import { REASON_CODES } from '../src/kernel/services/reason-codes.ts';
import { inputSchemaOf, outputSchemaOf } from '../src/runtime/registry/json-schema.ts';
import { schemaRows } from '../src/runtime/registry/schema-rows.ts';
import { registry } from '../tools/index.ts';

const ROOT = fileURLToPath(new URL('../', import.meta.url));
const read = (path: string): string => readFileSync(ROOT + path, 'utf8');
const GUIDES = ['CONTRIBUTING.md', ...filesIn('docs/contributing', /\.md$/)];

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
    ...GUIDES,
    'docs/reference/command-line.md',
    'docs/reference/serving.md',
  ];
  const prompts = readdirSync(`${ROOT}prompts`).map((name) => `prompts/${name}`);

  test.each([...documents, ...prompts])('%s', (path) => {
    const mentioned = [...read(path).matchAll(/`([a-z]+(?:_[a-z]+)+)`/g)].map((match) => match[1] ?? '');
    expect(mentioned.filter((name) => !known.has(name) && name !== 'verb_noun')).toEqual([]);
  });
});

test('the guides for contributors mention only files that exist', () => {
  const guides = [...GUIDES, 'docs/architecture.md'].map(read).join('');
  const paths = guides.match(/(?<=`)(?:src|tools|scripts|e2e|docs)\/[\w./-]+(?=`)/g) ?? [];
  expect(paths.length).toBeGreaterThan(10);
  expect(paths.filter((each) => !/NAME|verb-noun/.test(each) && !existsSync(ROOT + each))).toEqual([]);
});

test('the index of the manual or the guide for contributors lists every page', () => {
  const index = read('docs/README.md') + read('CONTRIBUTING.md').replaceAll('](docs/', '](');
  const pages = readdirSync(`${ROOT}docs`, { recursive: true, encoding: 'utf8' }).filter((path) =>
    /^(?!adr|README).*\.md$/.test(path),
  );
  expect(pages.filter((path) => !index.includes(`](${path})`))).toEqual([]);
});

function filesIn(folder: string, pattern: RegExp): string[] {
  return readdirSync(ROOT + folder, { recursive: true, encoding: 'utf8' })
    .map((path) => `${folder}/${path}`)
    .filter((path) => pattern.test(path));
}

test('the troubleshooting page lists exactly the reason codes, and the source uses each', () => {
  const codes = Object.keys(REASON_CODES);
  expect(read(TROUBLESHOOTING_PAGE).match(/(?<=^\| `)[^`]+/gm)).toEqual(codes);
  const source = ['src/engines/services', 'src/runtime', 'tools/test-service']
    .flatMap((folder) => filesIn(folder, /(?<!\.test)\.ts$/).map(read))
    .join('');
  expect(codes.filter((code) => !source.includes(`'${code}'`))).toEqual([]);
});

test('links to a section name an existing heading', () => {
  const anchorsOf = (url: URL): string[] =>
    (readFileSync(url, 'utf8').match(/(?<=^#+ ).*/gm) ?? []).map((heading) =>
      heading
        .toLowerCase()
        .replaceAll(/[^\w -]/g, '')
        .replaceAll(' ', '-'),
    );
  const links = ['README.md', 'CHANGELOG.md', 'SECURITY.md', ...filesIn('docs', /\.md$/)].flatMap((page) =>
    (read(page).match(/(?<=\]\()(?:[\w./-]+\.md)?#[^)]+/g) ?? []).map(
      (link) => new URL(link, new URL(`../${page}`, import.meta.url)),
    ),
  );
  expect(links).not.toEqual([]);
  expect(links.filter((url) => !anchorsOf(url).includes(url.hash.slice(1))).map(String)).toEqual([]);
});
