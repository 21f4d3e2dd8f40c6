/** Recognizes the commands that run a Python program, and splits them into interpreter, options and program. */
import { closeSync, openSync, readSync, statSync } from 'node:fs';
import { basename } from 'node:path';
import { NotSimulatable } from '../../../kernel/sandbox.ts';

export interface PythonCommand {
  /** The words that start the interpreter, such as `python3` or `uv run python`. */
  readonly launcher: readonly string[];
  readonly options: readonly string[];
  /** A path as it was typed, or a module name. */
  readonly target: string;
  readonly isModule: boolean;
  readonly args: readonly string[];
}

const INTERPRETER = /^(?:python|pypy)[\d.]*t?$/;
const UV_OPTIONS_WITH_VALUE = new Set(['-p', '--python', '--project', '--with', '--extra', '--group', '--package']);
const UV_FLAG = /^(?:-q|-s|--(?:quiet|script|frozen|locked|offline|active|no-[a-z-]+|(?:python|project|with)=.*))$/;

/** Returns undefined if the command does not run Python. */
export function parseCommand(command: readonly string[]): PythonCommand | undefined {
  const direct = parseLauncher(command);
  if (direct !== undefined) return direct;
  const path = command[0] ?? '';
  if (!statSync(path, { throwIfNoEntry: false })?.isFile()) return undefined;
  const shebang = shebangOf(path);
  if (shebang !== undefined) return parseLauncher([...shebang, ...command], true);
  return path.endsWith('.py') ? parseLauncher(['python3', ...command]) : undefined;
}

function parseLauncher([program = '', ...words]: readonly string[], isShebang = false): PythonCommand | undefined {
  if (INTERPRETER.test(basename(program))) return parseInterpreterArguments([program], words);
  if (basename(program) !== 'uv' || words[0] !== 'run') return undefined;
  const launcher = [program, 'run'];
  const rest = words.slice(1);
  while (rest[0]?.startsWith('-') && rest[0] !== '-m') {
    const option = rest.shift() ?? '';
    if (UV_OPTIONS_WITH_VALUE.has(option)) launcher.push(option, ...rest.splice(0, 1));
    else if (!UV_FLAG.test(option)) throw new NotSimulatable(`the option ${option} of uv run is not supported`);
    else if (option !== '-s' && option !== '--script') launcher.push(option);
  }
  const [first = ''] = rest;
  if (INTERPRETER.test(first)) return parseInterpreterArguments([...launcher, first], rest.slice(1));
  if (!isShebang && first !== '-m' && !first.endsWith('.py')) return undefined;
  return parseInterpreterArguments([...launcher, 'python'], rest);
}

function parseInterpreterArguments(launcher: readonly string[], words: readonly string[]): PythonCommand {
  const options: string[] = [];
  const rest = [...words];
  let isModule = false;
  while (!isModule && rest[0]?.startsWith('-')) {
    const word = rest.shift() ?? '';
    if (word === '--') break;
    const match = /^-(?=.)([bBOPqsSu]*)(?:([mWX])(.*))?$/.exec(word);
    if (match === null) throw new NotSimulatable(`the Python option ${word} is not supported`);
    const [, flags, option, value] = match;
    if (flags) options.push(`-${flags}`);
    if (value) rest.unshift(value);
    if (option === 'm') isModule = true;
    else if (option !== undefined) options.push(`-${option}`, ...rest.splice(0, 1));
  }
  const [target, ...args] = rest;
  if (target === undefined) throw new NotSimulatable('the command names no Python file or module');
  return { launcher, options, target, isModule, args };
}

/** The words of the file's shebang line, without `env` and its options. */
function shebangOf(path: string): string[] | undefined {
  const head = Buffer.alloc(256);
  const descriptor = openSync(path, 'r');
  try {
    const line = /^#!(.*)/.exec(head.toString('utf8', 0, readSync(descriptor, head)))?.[1];
    return line
      ?.trim()
      .replace(/^\S*\/env\s+(?:-S\s*)?/, '')
      .split(/\s+/);
  } finally {
    closeSync(descriptor);
  }
}
