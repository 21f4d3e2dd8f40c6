/** `quorate container`: manages the Linux container of a project. */
import type { Command } from 'commander';
import type { ContainerFlags } from '../container/plan.ts';
import type { CliContext } from '../context.ts';
import { addCommand } from '../help.ts';

export function addContainerCommand(program: Command, cli: CliContext): void {
  const container = addCommand(program, 'container', {
    summary: 'run the tests in Docker (experimental)',
    description:
      'Service tests need Linux. While a project has a container, the test commands and tools run in it; sweeps and the library do not.\n\n' +
      'To use another Linux, install this version of quorate there, and set QUORATE_LINUX to the command that reaches it: ' +
      'wsl, limactl shell default, ssh HOST or docker exec -i NAME. That system must mount the project. ' +
      'If the path differs, set QUORATE_LINUX_MOUNT=HOST_FOLDER=LINUX_FOLDER. QUORATE_LINUX=off runs a command locally.',
  });
  addCommand(container, 'up', {
    summary: 'build and start the container, and install the dependencies',
    description:
      'Run it in the folder of the service, and again after a change of its dependencies, its stores or the version of quorate. ' +
      'The container mounts the repository, and has its own node_modules and .venv.',
  })
    .option(
      '--base <image>',
      'a Debian-based image with your toolchain, e.g. python:3.13; default Debian with the Node and Python that the project names',
    )
    .option('--stores <names>', 'the stores to install; default those of quorate.yaml, or postgres,mysql,redis')
    .action(async (flags: ContainerFlags) => (await import('../container/lifecycle.ts')).containerUp(cli, flags));
  addCommand(container, 'down', {
    summary: 'remove the container, its volumes and its image',
    description: 'Removes the container of this project, with its dependencies and stored runs. The findings stay.',
  }).action(async () => (await import('../container/lifecycle.ts')).containerDown(cli));
}
