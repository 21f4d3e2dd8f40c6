/** `quorate queue`: lists and cancels queued sweeps. */
import type { Command } from 'commander';
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { plural } from '../../../kernel/format.ts';
import type { QueueRegistry } from '../../../runtime/sweeps/queue-registry.ts';
import type { CliContext } from '../context.ts';
import { addCommand } from '../help.ts';
import { withoutControls } from '../render/wrap.ts';
import { QUEUE_OPTION, requireQueue } from '../sweep/options.ts';

interface QueueFlags {
  readonly queue?: string;
  readonly json?: true;
}

export function addQueueCommand(program: Command, { terminal }: CliContext): void {
  const print = async (flags: QueueFlags, textOf: (registry: QueueRegistry) => Promise<string>): Promise<void> => {
    const { connect, failOnServerError } = await import('../../../runtime/sweeps/queue-connection.ts');
    const { QueueRegistry: Registry } = await import('../../../runtime/sweeps/queue-registry.ts');
    const redis = await connect(requireQueue(flags.queue, terminal));
    try {
      terminal.out.write(`${await textOf(new Registry(redis)).catch(failOnServerError)}\n`);
    } finally {
      redis.disconnect();
    }
  };
  const queue = addCommand(program, 'queue', {
    summary: 'list or cancel the sweeps of a queue',
    description: 'Workers serve the oldest sweep first. A sweep expires a week after its submitter was last connected.',
  });
  addCommand(queue, 'list', {
    summary: 'list the sweeps and the workers',
    description: 'Lists the sweeps in the order in which they are served, and the connected workers.',
    isDefault: true,
  })
    .option(...QUEUE_OPTION)
    .option('--json', 'print the result as JSON')
    .action((flags: QueueFlags) => print(flags, (registry) => list(registry, flags)));
  addCommand(queue, 'cancel', {
    summary: 'stop a sweep, and remove its jobs',
    description: 'Stops the running jobs and the submitter of a sweep, and removes the sweep from the server.',
  })
    .argument('<name>', 'as in quorate queue list')
    .option(...QUEUE_OPTION)
    .action((name: string, flags: QueueFlags) => print(flags, (registry) => cancel(registry, name)));
}

async function list(registry: QueueRegistry, { json }: QueueFlags): Promise<string> {
  const sweeps = await Promise.all(
    (await registry.sweeps()).map(async ({ name, tool, version, jobs }) => ({
      name,
      tool,
      version,
      jobs,
      ...(await registry.countJobs(name)),
    })),
  );
  const workers = (await registry.workers()).map(({ name, version, startsPrograms }) => ({
    name,
    version,
    run: startsPrograms,
  }));
  if (json) return JSON.stringify({ sweeps, workers });
  const lines = [
    plural(sweeps.length, 'sweep'),
    ...sweeps.map(
      ({ name, tool, version, jobs, waiting, active }) =>
        `  ${name}: ${tool} of ${version}, ${plural(jobs, 'job')}, ${active} running, ${waiting} waiting`,
    ),
    plural(workers.length, 'worker'),
    ...workers.map(({ name, version, run }) => `  ${name}: version ${version}${run ? ', with --run' : ''}`),
  ];
  return lines.map(withoutControls).join('\n');
}

async function cancel(registry: QueueRegistry, name: string): Promise<string> {
  const names = (await registry.sweeps()).map((sweep) => sweep.name);
  if (!names.includes(name))
    fail('input/invalid', {
      message: 'the queue has no sweep with this name',
      received: renderReceived(name),
      expected: names.length === 0 ? 'a queue that has a sweep' : `one of ${renderReceived(names)}`,
      nextStep: 'For the names, run: quorate queue list',
    });
  const { waiting, active } = await registry.countJobs(name);
  await registry.cancel(name);
  return `Cancelled ${plural(waiting + active, 'job')}.`;
}
