/** Recognizes the commands that run a JavaScript or TypeScript file. */
import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { NotSimulatable } from '../../../kernel/sandbox.ts';
import { readShebang } from '../../files/shebang.ts';

export interface ScriptCommand {
  /** As written in the command, so it may be relative and may lack an extension. */
  readonly script: string;
  readonly args: readonly string[];
}

const SCRIPT_EXTENSION = /\.[cm]?[jt]s$/;
const RUNNER = /^(?:node|nodejs|tsx|ts-node|ts-node-esm|ts-node-script|ts-node-transpile-only)(?:\.exe|\.cmd)?$/;
const NPX = /^npx(?:\.cmd)?$/;
/** These are Node.js scripts themselves, but they only start another process. */
const PACKAGE_MANAGER = /^(?:npm|npx|pnpm|pnpx|yarn)(?:\.cmd)?$/;
const NPX_FLAGS = new Set(['-y', '--yes', '--no', '--no-install', '--offline', '--prefer-offline', '--']);
const PRELOAD_FLAGS = new Set(['--import', '--require', '-r', '--loader', '--experimental-loader']);
const TYPESCRIPT_LOADER = /^(?:tsx|ts-node)(?:\/(?:esm|cjs|register)(?:\/transpile-only)?)?$/;

/** Flags that only affect diagnostics or memory limits, or enable what the sandbox always does. */
const NEUTRAL_FLAG = new RegExp(
  `^(?:-T|--(?:${[
    'no-warnings|no-deprecation|disable-warning=.*|trace-(?:warnings|deprecation|uncaught)|enable-source-maps',
    'max[-_](?:old|semi)[-_]space[-_]size=\\d+|stack-trace-limit=\\d+|unhandled-rejections=throw',
    'experimental-(?:strip-types|transform-types|modules|json-modules|require-module|detect-module)',
    'experimental-specifier-resolution=node|transpile-only|transpileOnly|esm|swc|files|no-cache',
  ].join('|')}))$`,
);

/** Returns undefined if the command runs something else. */
export function parseCommand(command: readonly string[], nodeOptions = ''): ScriptCommand | undefined {
  const [program = '', ...rest] = command;
  const isPackageManager = PACKAGE_MANAGER.test(basename(program));
  const words = runnerArguments(command) ?? (isPackageManager ? undefined : scriptArguments(program, rest));
  if (words === undefined) return undefined;
  skipFlags(nodeOptions.split(/\s+/).filter(Boolean), ' in NODE_OPTIONS');
  const [script, ...args] = skipFlags(words, '');
  if (script === undefined) throw new NotSimulatable('the command names no script');
  return { script, args };
}

/** The words after `node`, `tsx`, `npx tsx` and the like. */
function runnerArguments([program = '', ...rest]: readonly string[]): readonly string[] | undefined {
  if (RUNNER.test(basename(program))) return rest;
  if (!NPX.test(basename(program))) return undefined;
  const position = rest.findIndex((word) => !NPX_FLAGS.has(word));
  return RUNNER.test(rest[position]?.replace(/@.*/, '') ?? '') ? rest.slice(position + 1) : undefined;
}

/** The words that a runner would receive if `path` were executed. */
function scriptArguments(path: string, args: readonly string[]): readonly string[] | undefined {
  if (statSync(path, { throwIfNoEntry: false })?.isFile() !== true) return undefined;
  const shebang = interpreterOf(path);
  if (shebang === undefined) return SCRIPT_EXTENSION.test(path) ? [path, ...args] : undefined;
  const flags = runnerArguments(shebang);
  if (flags !== undefined) return [...flags, path, ...args];
  if (!SCRIPT_EXTENSION.test(path)) return undefined;
  throw new NotSimulatable(`it runs on ${basename(shebang[0] ?? '')}, and only Node.js is simulated`);
}

/** The interpreter and its flags, without `env`. */
function interpreterOf(path: string): readonly string[] | undefined {
  return readShebang(path)
    ?.trim()
    .replace(/^\S*\/env\s+(?:-S\s*)?/, '')
    .split(/\s+/);
}

/** Returns the words after the leading flags, and refuses a flag that would change the program's behavior. */
function skipFlags(words: readonly string[], origin: string): readonly string[] {
  const rest = [...words];
  while (rest[0]?.startsWith('-') === true) {
    const flag = rest.shift() ?? '';
    if (flag === '--') break;
    if (NEUTRAL_FLAG.test(flag)) continue;
    const [name = '', value] = flag.split('=');
    if (PRELOAD_FLAGS.has(name) && TYPESCRIPT_LOADER.test(value ?? rest.shift() ?? '')) continue;
    throw new NotSimulatable(`the flag ${name}${origin} is not simulated`);
  }
  return rest;
}
