/**
 * The commands that a service test may run within `--run`. An installed interpreter or package manager is allowed if it
 * runs code of that folder, which grants no more than a shebang line in the folder does.
 */
import { existsSync, readdirSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import type { ServiceCommand } from '../../../kernel/services/testbed.ts';
import { isAllowed, isDirectory, isFile, type ProgramScope } from '../../files/find-program.ts';
import { readText } from './isolation/paths.ts';

const INTERPRETER = /^(?:node|bun|python[\d.]*|ruby|php|perl|java|sh|bash)$/;
const PACKAGE_MANAGER = /^(?:npm|pnpm|yarn|bun)$/;
const VIRTUAL_ENV_PYTHON = /\/bin\/python[\d.]*$/;
const PYTHON = /(?:^|\/)python[\d.]*$/;
/** These flags take no value, and do not select the code that runs. */
const PYTHON_FLAGS = /^-[BOu]+$/;

export const COMMAND_PATH = 'a command of the test file';

export function isProjectCommand(
  [program = '', ...args]: readonly string[],
  directory: string,
  scope: ProgramScope,
): boolean {
  const has = (name: string, isPresent = isFile): boolean =>
    /^[\w./]/.test(name) && isPresent(resolve(directory, name)) && isAllowed(resolve(directory, name), scope);
  const [first = '', second = ''] = args;
  if (PYTHON.test(program) && PYTHON_FLAGS.test(first))
    return isProjectCommand([program, ...args.slice(1)], directory, scope);
  const hasModule = (folder: string): boolean =>
    first === '-m' &&
    /^\w+(?:\.\w+)*$/.test(second) &&
    ['.py', '/__main__.py'].some((suffix) => has(join(folder, second.replaceAll('.', '/') + suffix)));
  if (has(resolve(directory, program))) return true;
  if (VIRTUAL_ENV_PYTHON.test(program)) {
    // The interpreter of a virtual environment is a symbolic link that leaves the folder.
    const root = dirname(dirname(resolve(directory, program)));
    return has(join(root, 'pyvenv.cfg')) && (has(first) || ['.', ...sitePackages(root)].some(hasModule));
  }
  // A local link to an outside program would shadow the installed command.
  if (isFile(resolve(directory, program))) return false;
  if (program === 'npx') return /^\w[\w.-]*$/.test(first) && has(`node_modules/.bin/${first}`);
  if (program === 'go') return first === 'run' && /^\.|^[^@]+\.go$/.test(second) && has(second, existsSync);
  if (PACKAGE_MANAGER.test(program) && has('package.json') && runsScript(args, directory)) return true;
  if (program === 'php' && first === '-S') {
    const [, , option = '-t', root = '.', ...rest] = args;
    return second.startsWith('127.0.0.1:') && option === '-t' && rest.length === 0 && has(root, isDirectory);
  }
  if (!INTERPRETER.test(program)) return false;
  return (
    has(program === 'java' && first === '-jar' ? second : first) || (program.startsWith('python') && hasModule('.'))
  );
}

function sitePackages(root: string): string[] {
  const lib = join(root, 'lib');
  return isDirectory(lib) ? readdirSync(lib).map((version) => join(lib, version, 'site-packages')) : [];
}

/** Arguments must follow `--`, because an option such as `--prefix` selects another package. */
function runsScript(args: readonly string[], directory: string): boolean {
  const [verb = ''] = args;
  const [script = '', separator = '--'] = verb === 'run' ? args.slice(1) : args;
  if (!['run', 'start', 'test'].includes(verb) || separator !== '--') return false;
  try {
    return Object.hasOwn(JSON.parse(readText(join(directory, 'package.json'))).scripts, script);
  } catch {
    // The manifest is malformed, or has no scripts.
    return false;
  }
}

export function failOnForeignCommand(command: ServiceCommand): never {
  return fail('program/not_allowed', {
    message: 'the command does not start code in the directory that the operator allowed',
    path: COMMAND_PATH,
    received: renderReceived(command),
    expected:
      'an existing file, package script or installed package of that directory, without shell syntax, e.g. node server.js, npm run dev, npx prisma, .venv/bin/python -m uvicorn or go run .',
    nextStep: 'Put the command into a wrapper script in that directory, and run it as: sh start.sh',
  });
}
