/** Recognizes the commands that run a Go program. */
import { existsSync, readdirSync, statSync } from 'node:fs';
import { basename, dirname, join, resolve } from 'node:path';
import { NotSimulatable } from '../../../kernel/sandbox.ts';
import type { Launch } from '../language.ts';
import { findBinaryTarget, isGoBinary, isMainFile } from './binary-source.ts';
import { linkerVariables, parseTags, type Target } from './target.ts';

/** The flags of `go run` that take a value, and those that do not change what a simulated program does. */
const VALUE_FLAGS: ReadonlySet<string> = new Set(['C', 'gcflags', 'ldflags', 'mod', 'p', 'tags']);
const IGNORED_FLAGS: ReadonlySet<string> = new Set(['a', 'buildvcs', 'gcflags', 'p', 'race', 'trimpath', 'v', 'x']);

const DEFAULTS = { go: 'go', variables: {}, tags: [], buildFlags: [], assumptions: [] } as const;

/** Splits the leading `.go` files, or else the first word, from the program's arguments. */
function splitPackages(words: readonly string[]): [packages: string[], args: string[]] {
  const firstOther = words.findIndex((word) => !word.endsWith('.go'));
  const count = firstOther < 0 ? words.length : Math.max(firstOther, 1);
  return [words.slice(0, count), words.slice(count)];
}

function parseGoRun(launch: Launch, go: string, words: string[]): Target {
  const buildFlags: string[] = [];
  let tags: string[] = [];
  let { directory } = launch;
  while (words[0]?.startsWith('-')) {
    const [, name = '', inlineValue] = /^--?([^=]*)(?:=(.*))?$/s.exec(words.shift() ?? '') ?? [];
    const value = inlineValue ?? (VALUE_FLAGS.has(name) ? words.shift() : undefined) ?? '';
    if (name === 'C') directory = resolve(directory, value);
    else if (name === 'ldflags') buildFlags.push(...linkerVariables(value));
    else if (name === 'tags') tags = parseTags(value);
    else if (name === 'mod') buildFlags.push(`-mod=${value}`);
    else if (!IGNORED_FLAGS.has(name)) throw new NotSimulatable(`go run is given the flag -${name}`);
  }
  if (!existsSync(directory)) throw new NotSimulatable('the directory of go run -C does not exist');
  const [packages, args] = splitPackages(words);
  const [first] = packages;
  if (first === undefined) throw new NotSimulatable('go run is given no package');
  if (first.includes('@'))
    throw new NotSimulatable(`${first} is not a local package; check out its source and run that`);
  return { ...DEFAULTS, go, directory, packages, tags, buildFlags, argv: [basename(first, '.go'), ...args] };
}

/** Returns undefined if the command does not run a Go program. That case needs no toolchain. */
export async function findTarget(launch: Launch): Promise<Target | undefined> {
  const [program = '', ...args] = launch.command;
  if (statSync(program).isDirectory()) {
    if (!readdirSync(program).some((name) => isMainFile(join(program, name)))) return undefined;
    return { ...DEFAULTS, directory: program, packages: ['.'], argv: launch.command };
  }
  if (/^go(1[\d.]+)?(\.exe)?$/.test(basename(program)) && args[0] === 'run') {
    return parseGoRun(launch, program, args.slice(1));
  }
  if (program.endsWith('.go')) {
    const [files, rest] = splitPackages(launch.command);
    const packages = files.map((file) => resolve(launch.directory, file));
    return { ...DEFAULTS, directory: dirname(program), packages, argv: [program, ...rest] };
  }
  return isGoBinary(program) ? findBinaryTarget(launch, program) : undefined;
}
