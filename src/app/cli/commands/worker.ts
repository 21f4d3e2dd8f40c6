/** `quorate worker`: runs the jobs of queued sweeps. */

import type { Command } from 'commander';
import { fail } from '../../../kernel/failure.ts';
import { removeSecrets } from '../../../runtime/processes/program-environment.ts';
import { requireRecipe } from '../../../runtime/processes/servers/test-files.ts';
import { secretsOf, withoutPassword } from '../../../runtime/sweeps/queue-address.ts';
import { existingFolder } from '../../setup/existing-folder.ts';
import type { CliContext } from '../context.ts';
import { addCommand } from '../help.ts';
import { repeatable } from '../input/repeatable.ts';
import { createProgressBar, noticeWriter } from '../progress-bar.ts';
import { awaitThenClose } from '../sweep/await-then-close.ts';
import { QUEUE_OPTION, requireQueue, threadsOf } from '../sweep/options.ts';

interface WorkerFlags {
  readonly queue?: string;
  readonly threads?: string;
  readonly files: readonly string[];
  readonly run?: string;
  readonly stores?: string;
}

export function addWorkerCommand(program: Command, cli: CliContext): void {
  addCommand(program, 'worker', {
    summary: 'run sweep jobs from a queue',
    description:
      'Runs the jobs that `quorate sweep --queue` submits to a Redis or Valkey server. On Ctrl-C, running jobs are ' +
      'finished first; if a worker dies, its jobs are reassigned. A worker serves only sweeps from the same quorate version.\n\n' +
      'A worker reads no files without --files, and starts no programs without --run. Anyone who can write to the queue can ' +
      'read those files and run those programs, with any arguments.',
  })
    .option(...QUEUE_OPTION)
    .option('-t, --threads <count>', 'number of concurrent jobs; default: one per core')
    .option(
      '--files <folder>',
      'a folder that jobs may read; repeatable; relative paths are resolved against the first folder',
      repeatable,
      [],
    )
    .option('--run <folder>', 'a folder whose programs and services the jobs may run')
    .option('--stores <names>', 'with --run, also let them run these recipes, e.g. etcd,redis')
    .action((flags: WorkerFlags) => runWorker(cli, flags));
}

async function runWorker(cli: CliContext, { queue, threads, files, run, stores: recipes }: WorkerFlags): Promise<void> {
  const { terminal, version, createJobRunner, interruption } = cli;
  const url = requireQueue(queue, terminal);
  const stores = recipes?.split(',').map((name) => requireRecipe(name.trim(), '--stores'));
  if (stores !== undefined && run === undefined)
    fail('input/conflict', { message: '--stores needs --run', path: '--stores', nextStep: 'Add --run FOLDER.' });
  const fileRoots = files.map((folder) => existingFolder(folder));
  const directory = run === undefined ? undefined : existingFolder(run, '--run');
  const programScope = directory === undefined ? undefined : { directory, isConfined: true, path: '', stores };
  const { runQueueWorker } = await import('../../../runtime/sweeps/queue-worker.ts');
  removeSecrets(secretsOf(url));
  const runner = await createJobRunner(threadsOf(threads), { fileRoots, programScope });
  const bar = createProgressBar(terminal);
  const onNotice = noticeWriter(terminal, bar);
  const access =
    fileRoots.length === 0 ? 'no files; --files FOLDER allows a folder' : `files in ${fileRoots.join(', ')}`;
  const programs = directory === undefined ? '' : ` They may run the programs in ${directory}.`;
  const working = runQueueWorker(runner, {
    url,
    version,
    startsPrograms: directory !== undefined,
    signal: interruption(),
    onNotice,
    onConnected: (name) =>
      onNotice(
        `Processing jobs from ${withoutPassword(url)} as ${name}, with ${runner.threads} threads, until Ctrl-C. Jobs may read ${access}.${programs}`,
      ),
    onDone: (done) => bar.report?.(0, 1, `${done} jobs done`),
  });
  await awaitThenClose(working, bar, runner);
}
