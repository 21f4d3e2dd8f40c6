/**
 * Builds the command with which a host starts this installation of quorate. It uses absolute paths, since hosts start
 * programs in arbitrary directories and with a minimal PATH.
 */

import { existsSync } from 'node:fs';
import { fail } from '../../kernel/failure.ts';
import { resolveUserPath } from '../../runtime/files/user-path.ts';
import { existingFolder } from './existing-folder.ts';
import type { Server } from './settings-format.ts';

/** The running program and its user. */
export interface Installation {
  /** Path of the Node executable. */
  readonly node: string;
  /** Path of the quorate program. */
  readonly program: string;
  readonly platform: NodeJS.Platform;
  readonly home: string;
}

/** Caches of `npx`, `pnpm dlx`, `yarn dlx` and `bunx`, which get emptied. */
const RUNNER_CACHE = /[\\/](?:_npx|dlx|dlx-\d+|bunx-[^\\/]+)[\\/]/;
/** Homebrew deletes a version's directory on upgrade, but keeps a stable symlink to the current version. */
const HOMEBREW_VERSION = /^(.*)\/Cellar\/([^/]+)\/[^/]+\//;

/** The server may read files in `folders`, start the programs in `programsFolder`, and fetch from the stores in `sourcesFile`. */
export function startCommand(
  { node, program }: Pick<Installation, 'node' | 'program'>,
  folders: readonly string[],
  programsFolder?: string,
  sourcesFile?: string,
): Server {
  if (program.endsWith('.ts')) {
    return failOnProgram(
      program,
      'a host can start only the built program, not its source',
      'Run `npm run build`, then `node dist/quorate.mjs setup`.',
    );
  }
  if (RUNNER_CACHE.test(program)) {
    return failOnProgram(
      program,
      'this copy of quorate is in the cache of a package runner, which may be emptied',
      'Install it permanently, with `npm install --global` or from a clone, and run `quorate setup` there.',
    );
  }
  const files = folders.flatMap((folder) => ['--files', existingFolder(folder)]);
  const run = programsFolder === undefined ? [] : ['--run', existingFolder(programsFolder, '--run')];
  const sources = sourcesFile === undefined ? [] : ['--sources', resolveUserPath('.', sourcesFile)];
  return { command: stablePath(node), args: [program, 'serve', '--answers', 'brief', ...files, ...run, ...sources] };
}

function stablePath(node: string): string {
  const link = node.replace(HOMEBREW_VERSION, '$1/opt/$2/');
  return existsSync(link) ? link : node;
}

function failOnProgram(program: string, message: string, nextStep: string): never {
  return fail('host/unfit_program', { message, path: program, nextStep });
}
