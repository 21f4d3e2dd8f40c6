/** Creates and removes the container of a project, and registers it as the project's Linux target. */

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, isAbsolute, join } from 'node:path';
import { fail } from '../../../kernel/failure.ts';
import { joinShellWords } from '../../../kernel/shell-words.ts';
import { findExecutable } from '../../../runtime/files/find-program.ts';
import { homeDirectory } from '../../../runtime/files/user-account.ts';
import { withWriteErrors } from '../../../runtime/files/write-failure.ts';
import { realPath } from '../../linux/paths.ts';
import { ancestorsOf, containerFile, containerName, containerRoot } from '../../linux/target.ts';
import type { CliContext } from '../context.ts';
import { type ContainerFlags, planContainer } from './plan.ts';

const ENGINE_TIMEOUT_MS = 30_000;
const RETRY = 'Correct the error above, and repeat the command.';

export function containerUp({ terminal, stateDirectory }: CliContext, flags: ContainerFlags): void {
  const folder = realPath(process.cwd());
  const root = repositoryOf(folder);
  const name = containerName(root);
  const plan = planContainer(root, folder, flags);
  const docker = findDocker(terminal.environment.PATH);
  run(docker, plan.build, `${RETRY} --base needs Debian 12, Ubuntu 22.04 or newer.`);
  removeAll(docker, 'container', `label=${name}`);
  const file = containerFile(root, stateDirectory);
  // Docker would create a missing mount point as root.
  for (const path of [...plan.volumeFolders, dirname(file)])
    withWriteErrors(path, () => mkdirSync(path, { recursive: true }));
  run(docker, plan.run);
  withWriteErrors(file, () => writeFileSync(file, docker));
  const exec = `docker exec ${name} COMMAND`;
  for (const args of plan.setup)
    run(
      docker,
      args,
      `The container is running. For another toolchain, pass --base IMAGE. Or install the dependencies with: ${exec}`,
    );
  if (terminal.environment.QUORATE_LINUX) terminal.err.write('Unset QUORATE_LINUX, which overrides the container.\n');
  terminal.out.write(
    `The tests of ${root} now run in the container ${name}.\n` +
      `If the service needs a build or more packages:\n  ${exec}\nThen check that it starts:\n  quorate init --try\n`,
  );
}

export function containerDown({ terminal, stateDirectory }: CliContext): void {
  const root = containerRoot(process.cwd(), stateDirectory) ?? repositoryOf(realPath(process.cwd()));
  const name = containerName(root);
  // Forwarding ends even if Docker has been uninstalled.
  rmSync(containerFile(root, stateDirectory), { force: true });
  const docker = findDocker(terminal.environment.PATH);
  const containers = removeAll(docker, 'container', `label=${name}`);
  removeAll(docker, 'volume', `label=${name}`);
  removeAll(docker, 'image', `reference=${name}`);
  terminal.out.write(containers === 0 ? `${root} has no container.\n` : `Removed the container of ${root}.\n`);
}

/** `--since` and upgrade tests need the whole repository. One of dotfiles must not put the home folder into the container. */
function repositoryOf(folder: string): string {
  return (
    ancestorsOf(folder).find((each) => each !== realPath(homeDirectory()) && existsSync(join(each, '.git'))) ?? folder
  );
}

/** Returns the path of a client whose engine responds. */
function findDocker(path = ''): string {
  const docker = findExecutable(path.split(delimiter).filter(isAbsolute), 'docker');
  if (docker === undefined)
    return fail('linux/unreachable', {
      message: 'the command docker is not installed',
      expected: 'docker in PATH',
      nextStep: 'Install Docker Desktop, or use another Linux as quorate container --help describes.',
    });
  run(docker, ['version'], 'Start Docker, and repeat the command.', true);
  return docker;
}

/** Lists names instead of ids, because two projects may share an image. Returns their number. */
function removeAll(docker: string, kind: 'container' | 'volume' | 'image', filter: string): number {
  const format = {
    container: ['--all', '--format={{.Names}}'],
    volume: ['--quiet'],
    image: ['--format={{.Repository}}'],
  };
  const names = run(docker, [kind, 'ls', ...format[kind], '--filter', filter], RETRY, true).match(/\S+/g) ?? [];
  if (names.length > 0) run(docker, [kind, 'rm', '--force', ...names]);
  return names.length;
}

/** A query returns its output. Any other command shows it on standard error, and may take minutes. */
function run(docker: string, args: readonly string[], nextStep = RETRY, isQuery = false): string {
  const { status, signal, error, stdout } = spawnSync(docker, args, {
    encoding: 'utf8',
    stdio: ['ignore', isQuery ? 'pipe' : 2, 2],
    timeout: isQuery ? ENGINE_TIMEOUT_MS : undefined,
  });
  if (status === 0) return stdout ?? '';
  return fail('linux/unreachable', {
    message: 'a Docker command failed',
    received: `${error?.message ?? signal ?? `exit code ${status}`} from docker ${joinShellWords(args)}`,
    nextStep,
  });
}
