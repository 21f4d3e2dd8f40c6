/** The entry of a simulator thread whose tool runs a `TestJob`. */
import { fail } from '../../../kernel/failure.ts';
import type { SimulatorContext } from '../../../kernel/simulator-pool.ts';
import { startSimulatorThread } from '../simulator-thread.ts';

export interface TestJob {
  /** Each line is sent to a new process, and each line of its output to the `onMessage` hook. */
  readonly lines: readonly string[];
  readonly fails?: boolean;
}

/** Returns the output of the processes, and their other events. */
function simulate(job: unknown, { sandbox, createDisk, loadInvariants }: SimulatorContext): string[] {
  const { lines, fails = false } = job as TestJob;
  if (fails) fail('input/conflict', { message: 'the job fails', path: 'job', nextStep: 'Send another job.' });
  const hooks = loadInvariants?.();
  const events: string[] = [];
  for (const line of lines) {
    const node = sandbox.start({
      index: 0,
      seed: 1,
      files: createDisk([]).mount(),
      send: (text) => void events.push((hooks?.onMessage?.(text, {}) as string | undefined) ?? text),
      log: () => {},
      exited: (reason) => void events.push(`exited: ${reason}`),
      hung: (reason) => void events.push(`hung: ${reason}`),
    });
    node.step(0);
    node.step(1_000, line);
    node.stop();
  }
  return events;
}

startSimulatorThread(() => ({ simulate }));
