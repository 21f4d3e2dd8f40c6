/** Simulates programs for Node.js, in JavaScript or TypeScript. */

import { realpathSync } from 'node:fs';
import { resolve } from 'node:path';
import { NotSimulatable } from '../../../kernel/sandbox.ts';
import { isInside } from '../../files/is-inside.ts';
import type { Build, Language, Launch } from '../language.ts';
import { parseCommand } from './command.ts';
import { isTypeScript, Resolver } from './loader/resolve.ts';
import { olderNode } from './newer-builtins.ts';

export interface JavaScriptBuild extends Build {
  /** The real path of the entry point. */
  readonly entry: string;
  readonly argv: readonly string[];
  readonly directory: string;
  readonly environment: Readonly<Record<string, string>>;
}

const ASSUMPTIONS = ['Each line of standard input arrives in its own turn of the event loop.'];

export const javascript: Language<JavaScriptBuild> = {
  prepare: async (launch) => prepare(launch),
  // The compiler is imported on demand, because only the simulator threads need it.
  load: async (build) => (await import('./sandbox.ts')).createSandbox(build),
};

function prepare(launch: Launch): JavaScriptBuild | undefined {
  const { command, directory, environment, isConfined, allowedDirectory = directory } = launch;
  const parsed = parseCommand(command, environment.NODE_OPTIONS);
  if (parsed === undefined) return undefined;
  const script = resolve(directory, parsed.script);
  const entry = new Resolver().resolvePath(script);
  if (entry === undefined) throw new NotSimulatable(`the script ${parsed.script} does not exist`);
  if (isConfined && !isInside(realpathSync(allowedDirectory), entry)) {
    throw new NotSimulatable(`the script ${parsed.script} is outside the allowed directory`);
  }
  const version = olderNode();
  return {
    language: isTypeScript(entry) ? 'TypeScript' : 'JavaScript',
    assumptions: version === undefined ? ASSUMPTIONS : [...ASSUMPTIONS, `The program ran on Node ${version}.`],
    entry,
    argv: [process.execPath, script, ...parsed.args],
    directory,
    environment,
  };
}
