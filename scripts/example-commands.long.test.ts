/**
 * Runs the commands that the help, the example catalog and the docs show without their output. The commands of one
 * source run in order in one folder, so a later one may read what an earlier one wrote.
 */
import { exec } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { Command } from 'commander';
import { afterAll, expect, test } from 'vitest';
import { createProgram } from '../src/app/cli/command-line.ts';
import { EXAMPLE_CATALOG } from '../src/app/cli/commands/example-catalog.ts';
import type { CliContext } from '../src/app/cli/context.ts';
import { splitShellWords } from '../src/kernel/shell-words.ts';
import { registry } from '../tools/index.ts';
import { builtProgram } from './build/testdata/built-program.ts';
import { IS_FULL_SIZE } from './testdata/test-size.ts';

const ROOT = fileURLToPath(new URL('../', import.meta.url));

/** These commands are only parsed. */
const NOT_RUN = {
  'needs an API key, or the results of a model':
    /quorate ask (?!--backend scripted)|--spend-usd|eval (?:compare|grade)/,
  'needs another server or program':
    /quorate container |--queue|--store|example stores |doctor --server|kubectl|completion (?:zsh|fish)|redis-cli|setup .*--write/,
  'needs packages, and runs in the docs test': /example (?:hashicorp-raft|payments|checkout|saga) /,
  'needs packages, and runs in npm run e2e': /example agents /,
  'needs the files that the transcript of its page writes': /--scenario stale-read\.yaml/,
  "needs the user's service and recording": /^quorate (?:scan |sweep test_service scan=|test quorate-findings )/,
  "needs the user's repository": /--upgrade-from origin/,
  'runs in large-sizes.full.long.test.ts, which also checks the answers': /eval run --large/,
  'does not end': /serve .*--http/,
};
/** These commands run only with `FULL_TESTS=1`, and are otherwise parsed. */
const FULL_SIZE_ONLY = {
  'takes from several seconds to minutes':
    /^quorate eval(?: quorum .*)?$|eval (?:export|generate)|--seeds 50|--max-term 4|--mode real|maelstrom test/,
  'repeats the search of an example':
    /^quorate test \S+(?:raft\.mjs(?! --save)|broadcast\.py)|--scenario failing\.yaml$|client\.py \{address\}'$/,
};

/** The same goes for these sources, whose slow commands also run in the tests of those commands or in the docs test. */
const FULL_SIZE_SOURCES =
  /^quorate (?:(?:test|sweep|simulate|doctor) )?--help$|^the example (?:raft|register|crash)$|sweeps\.md$/;

/** No error, and a violated invariant. */
const TLC_VERDICT_CODES = [0, 12];

/** At full size, the help of `eval run` answers over 200 questions. */
const TIMEOUT_MS = 60_000 * (IS_FULL_SIZE ? 30 : 10);

const scratch = mkdtempSync(join(tmpdir(), 'quorate-commands-'));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));

// The installed package: the program finds its examples next to `package.json`.
const installed = join(scratch, 'package');
cpSync(await builtProgram(), join(installed, 'dist'), { recursive: true });
for (const name of ['package.json', 'examples', 'evals']) symlinkSync(ROOT + name, join(installed, name));
mkdirSync(join(scratch, 'bin'));
writeFileSync(
  join(scratch, 'bin/quorate'),
  `#!/bin/sh\nexec ${process.execPath} ${installed}/dist/quorate.mjs "$@"\n`,
  {
    mode: 0o755,
  },
);

/** The command line with inert actions, and the examples in the help of each command. */
async function inertProgram() {
  let text = '';
  const write = (each: string): void => {
    text += each;
  };
  const out = { write, isTerminal: false, columns: 1_000 };
  const cli = { registry, version: '0', terminal: { out, err: out, environment: {} } } as unknown as CliContext;
  const program = await createProgram(cli, () => {});
  const help = new Map<string, string[]>();
  const visit = (command: Command, name: string): void => {
    text = '';
    command.action(() => {}).outputHelp();
    help.set(`${name} --help`, text.match(/(?<=^ {2}\$ ).*/gm) ?? []);
    for (const each of command.commands) visit(each, `${name} ${each.name()}`);
  };
  visit(program, 'quorate');
  return { program, help };
}

/** The commands in indented blocks and `sh` blocks. */
function commandsOf(markdown: string): string[] {
  const blocks = [...markdown.matchAll(/^```(\w*)\n(.*?)^```$|^ {4}(quorate [^\n]*)$/gms)];
  const text = blocks.map(([, kind, fenced, indented]) => (kind === 'sh' ? fenced : indented) ?? '').join('\n');
  return (text.replaceAll('\\\n', '').match(/^quorate .*/gm) ?? []).map((line) => line.replace(/ +# .*/, ''));
}

const pages = [
  'README.md',
  'evals/README.md',
  ...readdirSync(`${ROOT}docs`, { recursive: true, encoding: 'utf8' }).map((name) => `docs/${name}`),
];
const sources = [
  // The examples in the help work in any folder, and those in the docs in a clone.
  ...[...(await inertProgram()).help].map(([name, commands]) => ({ name, commands, files: undefined })),
  ...EXAMPLE_CATALOG.map(({ name, command }) => ({
    name: `the example ${name}`,
    commands: [`quorate example ${name} && cd ${name} && ${command}`],
    files: undefined,
  })),
  ...pages
    .filter((path) => path.endsWith('.md'))
    .map((name) => ({ name, commands: commandsOf(readFileSync(ROOT + name, 'utf8')), files: 'examples' })),
].filter(({ commands }) => commands.length > 0);

function run(command: string, cwd: string, signal: AbortSignal): Promise<{ exitCode: number; output: string }> {
  const PATH = `${join(scratch, 'bin')}:${process.env.PATH}`;
  // The home is empty, but Go keeps its cache, which takes long to fill.
  const GOCACHE = process.env.GOCACHE ?? join(process.env.HOME ?? '', '.cache/go-build');
  const env = { PATH, GOCACHE, HOME: cwd, QUORATE_STATE_DIR: join(scratch, 'state') };
  return new Promise((resolve) => {
    const child = exec(command, { cwd, env, signal, shell: 'bash', maxBuffer: 2 ** 26 }, (error, stdout, stderr) =>
      resolve({ exitCode: error === null ? 0 : (error.code ?? -1), output: stdout + stderr }),
    );
    child.stdin?.end();
  });
}

/** Two seeds or runs exercise a command as well as hundreds. */
function withSmallSample(command: string): string {
  return command.replace(/(?<=--(?:seeds|runs) )\d+/, '2');
}

const hasRun = new Set<string>();

test('finds the commands', () => {
  expect(sources.flatMap(({ commands }) => commands).length).toBeGreaterThan(80);
});

test.for(sources)('$name', { timeout: TIMEOUT_MS }, async ({ name, commands, files }, { signal }) => {
  const folder = mkdtempSync(join(scratch, 'run-'));
  if (files !== undefined) cpSync(ROOT + files, join(folder, files), { recursive: true });
  for (const command of commands) {
    const isSkipped =
      !IS_FULL_SIZE &&
      (FULL_SIZE_SOURCES.test(name) || Object.values(FULL_SIZE_ONLY).some((pattern) => pattern.test(command)));
    if (isSkipped || hasRun.has(command) || Object.values(NOT_RUN).some((pattern) => pattern.test(command))) {
      const words = splitShellWords(command.replace(/^(?:.*&& |.*?\b)quorate | (?:[|>]|&&) .*|\)$/g, ''));
      await (await inertProgram()).program.parseAsync(words, { from: 'user' });
      continue;
    }
    if (!/--save|quorate example| > /.test(command)) hasRun.add(command);
    const { exitCode, output } = await run(IS_FULL_SIZE ? command : withSmallSample(command), folder, signal);
    // Real processes on a busy machine may do too little for a verdict.
    const allowed = command.startsWith('quorate tlc')
      ? TLC_VERDICT_CODES
      : /--server|example server|quorate\.yaml|--replay|--mode real|maelstrom/.test(command)
        ? [0, 1, 3]
        : [0, 1];
    expect(allowed, `${command}\n${output}`).toContain(exitCode);
    if (name.startsWith('the example') && !/(?:inputs|replay)$/.test(name)) expect(exitCode, output).not.toBe(0);
  }
});
