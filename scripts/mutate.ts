/** `npm run mutate -- AREA`: runs Stryker on a seeded sample of the area's lines, since all of them would take days. */
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { Stryker } from '@stryker-mutator/core';
import { Argument, Command, InvalidArgumentError } from 'commander';
import { AREAS, sourcesOf, testsOf } from './mutation-areas.ts';

const OPERATOR = /\S (?:[=!]==|[<>]=?|&&|\|\||[-+*/%]=?) \S/;
const COMMENT = /^\s*(?:\/[/*]|\*)/;

/** Mutants of wording, and those that replace a whole expression, would outnumber those of operators. */
const EXCLUDED_MUTATIONS = [
  'ArrayDeclaration',
  'ArrowFunction',
  'BlockStatement',
  'ConditionalExpression',
  'ObjectLiteral',
  'OptionalChaining',
  'Regex',
  'StringLiteral',
];

const command = new Command('npm run mutate --')
  .addArgument(new Argument('<areas...>', 'the code to mutate').choices(AREAS.map(({ name }) => name)))
  .option('--seed <n>', 'seed of the sample', positiveInteger, 1)
  .option('--lines <n>', 'lines to mutate in each area', positiveInteger, 20)
  .option('--at <ranges...>', 'FILE:FIRST-LAST, instead of a sample')
  .parse();
const { seed, lines, at } = command.opts<{ seed: number; lines: number; at?: string[] }>();

const files = execFileSync('git', ['ls-files', '--cached', '--others', '--exclude-standard'], { encoding: 'utf8' })
  .split('\n')
  .filter((file) => existsSync(file));

for (const area of AREAS.filter(({ name }) => command.args.includes(name))) {
  process.env.MUTATION_TESTS = JSON.stringify(testsOf(area, files));
  await new Stryker({
    mutate: at ?? sampleLines(sourcesOf(area, files)),
    mutator: { excludedMutations: EXCLUDED_MUTATIONS },
    testRunner: 'vitest',
    // Node.js loads the sources, so Vite does not know which tests import them.
    vitest: { configFile: 'scripts/mutation-vitest.config.ts', related: false },
    // Stryker would rewrite an existing file with a compiler API that TypeScript 7 lacks.
    tsconfigFile: 'none',
    disableTypeChecks: false,
    ignorePatterns: ['/dist'],
    cleanTempDir: 'always',
    dryRunTimeoutMinutes: 60,
    timeoutMS: 120_000,
    reporters: ['clear-text', 'progress'],
    clearTextReporter: { reportTests: false, logTests: false },
    thresholds: { high: 90, low: 85, break: 85 },
  }).runMutationTest();
}

/** A line's rank depends on its text, so that edits elsewhere do not change the sample. */
function sampleLines(sources: readonly string[]): string[] {
  const candidates = sources.flatMap((file) =>
    readFileSync(file, 'utf8')
      .split('\n')
      .flatMap((text, index) => {
        if (!OPERATOR.test(text) || COMMENT.test(text)) return [];
        const rank = createHash('sha256').update(`${seed} ${file} ${text}`).digest().readUInt32BE();
        return [{ rank, range: `${file}:${index + 1}-${index + 1}` }];
      }),
  );
  return candidates
    .sort((a, b) => a.rank - b.rank)
    .slice(0, lines)
    .map(({ range }) => range);
}

function positiveInteger(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('Expected a positive integer, e.g. 20.');
  return Number(text);
}
