/**
 * The examples in the manual are executed. A `console` block holds commands after `$ ` with the output they print; a
 * line with only `…` stands for any text. Line breaks and indentation do not matter.
 */
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, describe, expect, test } from 'vitest';
import { SERVER_LIMITS } from '../src/app/bin/server-limits.ts';
import { FAILURE_CODES } from '../src/kernel/failure.ts';
import { inputSchemaOf, outputSchemaOf } from '../src/runtime/registry/json-schema.ts';
import { schemaRows } from '../src/runtime/registry/schema-rows.ts';
import { registry } from '../tools/index.ts';
import { builtProgram } from './build/testdata/built-program.ts';

const ROOT = fileURLToPath(new URL('../', import.meta.url));
const read = (path: string): string => readFileSync(ROOT + path, 'utf8');

const scratch = mkdtempSync(join(tmpdir(), 'quorate-readme-'));
const program = join(await builtProgram(), 'quorate.mjs');
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

interface Example {
  readonly command: string;
  readonly output: readonly string[];
}

function examplesOf(markdown: string): Example[] {
  return [...markdown.matchAll(/^```console\n(.*?)^```$/gms)].flatMap(([, block]) =>
    (block ?? '')
      .split(/^\$ /m)
      .slice(1)
      .map((session) => {
        const [command = '', ...output] = session.trimEnd().split('\n');
        return { command, output };
      }),
  );
}

/** What the command prints on both outputs, whatever its exit code. */
function runInShell(command: string, folder = ROOT): string {
  const script = `quorate() { ${process.execPath} ${program} "$@"; }; { ${command}; } 2>&1; true`;
  const env = { ...process.env, NO_COLOR: '1', COLUMNS: undefined, QUORATE_STATE_DIR: scratch };
  return execFileSync('bash', ['-c', script], { cwd: folder, env, encoding: 'utf8' });
}

/** Whether `printed` is what `expected` shows; where lines are broken depends on the terminal and does not matter. */
function fits(expected: readonly string[], printed: string): boolean {
  const pieces = expected.join('\n').split(/^…$/m).map(withoutLayout);
  const text = withoutLayout(printed);
  let end = 0;
  for (const [index, piece] of pieces.entries()) {
    const isLast = index === pieces.length - 1;
    const start = isLast && piece !== '' ? text.lastIndexOf(piece) : text.indexOf(piece, end);
    if (start < end || (index === 0 && start > 0)) return false;
    end = start + piece.length;
    if (isLast && piece !== '' && end < text.length) return false;
  }
  return true;
}

function withoutLayout(text: string): string {
  return text.replaceAll(/\s+/g, ' ').trim();
}

describe('examples in the manual', () => {
  const examples = ['README.md', 'docs/command-line.md', 'docs/verdicts.md'].flatMap((path) => examplesOf(read(path)));

  test('there are some', () => {
    expect(examples.length).toBeGreaterThan(1);
  });

  test.each(examples.map((example) => [example.command, example] as const))('%s', (command, { output }) => {
    const printed = runInShell(command);
    if (!fits(output, printed)) expect(printed).toBe(output.join('\n'));
  });
});

/**
 * Its specifications are files beside each other, and what a `diff` block says is done to the last one before the next
 * command.
 */
test('examples in docs/specifications.md', () => {
  const markdown = read('docs/specifications.md');
  let path = '';
  for (const [block, kind, text = ''] of markdown.matchAll(/^```(tla|diff|console)\n(.*?)^```$/gms)) {
    if (kind === 'tla') {
      path = join(scratch, `${/MODULE (\w+)/.exec(text)?.[1]}.tla`);
      writeFileSync(path, text);
    } else if (kind === 'diff') writeFileSync(path, corrected(readFileSync(path, 'utf8'), text));
    else
      for (const { command, output } of examplesOf(block)) {
        const printed = runInShell(command, scratch);
        if (!fits(output, printed)) expect(printed).toBe(output.join('\n'));
      }
  }
  expect(path).toContain('Election.tla');
}, 60_000);

/** Lines after `-` and a space are in the text, and those after `+` and a space take their place. */
function corrected(text: string, diff: string): string {
  const side = (without: string): string =>
    diff.replaceAll(/^(.)(.*\n)/gm, (_, sign, line) => (sign === without ? '' : line));
  expect(text).toContain(side('+'));
  return text.replace(side('+'), () => side('-'));
}

test('the matcher accepts what it should and nothing else', () => {
  expect(fits(['a', '…', 'z'], 'a\nb\nz\n')).toBe(true);
  expect(fits(['a', '…'], 'a')).toBe(true);
  expect(fits(['a b'], 'a\n  b')).toBe(true);
  expect(fits(['a', '…', 'b', '…', 'c'], 'a b x b c')).toBe(true);
  expect(fits(['a', '…', 'z'], 'a b')).toBe(false);
  expect(fits(['a'], 'a b')).toBe(false);
  expect(fits(['a', 'b'], 'a')).toBe(false);
  expect(fits(['b', '…'], 'a b')).toBe(false);
  expect(fits(['a', '…', 'c', '…', 'b', '…'], 'a b c')).toBe(false);
});

test('the manual lists every environment variable of ours, and no other', () => {
  const sources = readdirSync(`${ROOT}src`, { recursive: true, encoding: 'utf8' }).filter((path) =>
    /(?<!\.test)\.ts$/.test(path),
  );
  const variablesOf = (text: string): string[] => text.match(/\bQUORATE_[A-Z_]+/g) ?? [];
  const inCode = sources.flatMap((path) => variablesOf(read(`src/${path}`)));
  expect(new Set(variablesOf(read('docs/command-line.md')))).toEqual(new Set(inCode));
});

describe('documents name only what exists', () => {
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
    'docs/command-line.md',
    'docs/serving.md',
  ];
  const prompts = readdirSync(`${ROOT}prompts`).map((name) => `prompts/${name}`);

  test.each([...documents, ...prompts])('%s', (path) => {
    const named = [...read(path).matchAll(/`([a-z]+(?:_[a-z]+)+)`/g)].map((match) => match[1] ?? '');
    expect(named.filter((name) => !known.has(name) && name !== 'verb_noun')).toEqual([]);
  });
});
