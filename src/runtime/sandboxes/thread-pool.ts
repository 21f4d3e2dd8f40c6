/**
 * Distributes jobs over simulator threads, and repeats a job whose thread was lost to a hung step. `workerpool` does not
 * fit here, because it cannot share memory with one particular thread or say which thread runs a job.
 */
import { performance } from 'node:perf_hooks';
import { FailureError } from '../../kernel/failure.ts';
import { NotSimulatable } from '../../kernel/sandbox.ts';
import type { SimulatorPool } from '../../kernel/simulator-pool.ts';
import { SimulatorWorker, type WorkerOptions } from './simulator-worker.ts';
import type { HungStep } from './thread-messages.ts';
import type { Stall } from './watchdog.ts';

/** Each hung step costs a job several seconds. */
const HUNG_STEPS_MAX = 2;

/** The right to run a job. Its thread starts on first use. */
interface Slot {
  worker?: SimulatorWorker | undefined;
}

export function createThreadPool(options: WorkerOptions): Pick<SimulatorPool, 'run' | 'close'> {
  const slots = Array.from({ length: options.threads }, (): Slot => ({}));
  // A stack, so that sequential jobs reuse one thread.
  const free = [...slots];
  const waiting: ((slot: Slot) => void)[] = [];
  let closing: Promise<unknown> | undefined;

  const runInSlot = async (slot: Slot, job: unknown): Promise<unknown> => {
    const hungSteps: HungStep[] = [];
    const startedMs = performance.now();
    let isConfirming = false;
    for (;;) {
      if (closing !== undefined) throw cancelled();
      if (slot.worker?.isUsable !== true) slot.worker = new SimulatorWorker(options);
      const attempt = await slot.worker.run({ job, hungSteps, startedMs });
      if ('result' in attempt) return attempt.result;
      if ('error' in attempt) throw attempt.error;
      const { stall } = attempt;
      // Earlier jobs or other threads may have used the memory, so a new thread must confirm the exhaustion.
      isConfirming = stall.cause === 'memory' && !isConfirming;
      if (isConfirming) continue;
      const [endlessStepClause] = options.setup.programs.flatMap(({ build }) => build.endlessStepClause ?? []);
      if (stall.place === 'step' && endlessStepClause !== undefined) throw new NotSimulatable(endlessStepClause);
      if (stall.place !== 'step' || hungSteps.length === HUNG_STEPS_MAX) throw stallError(stall);
      hungSteps.push(stall);
    }
  };

  return {
    run: async (job) => {
      const slot = free.pop() ?? (await new Promise<Slot>((resolve) => waiting.push(resolve)));
      try {
        return await runInSlot(slot, job);
      } finally {
        const next = waiting.shift();
        if (next === undefined) free.push(slot);
        else next(slot);
      }
    },
    close: async () => {
      closing ??= Promise.all(slots.map(async ({ worker }) => worker?.close(cancelled())));
      await closing;
    },
  };
}

function stallError({ place, reason }: Stall): Error {
  if (place === 'step') return new NotSimulatable(`its nodes hang repeatedly: the last one ${reason}`);
  if (place === 'elsewhere') return new NotSimulatable('its simulation runs out of memory');
  return new FailureError({
    code: 'input/invalid',
    message: `the invariant file ${reason}`,
    path: 'invariants',
    expected: 'top-level code and hooks that return promptly',
    nextStep: 'Look for an endless loop in the invariant file.',
  });
}

function cancelled(): Error {
  return new FailureError({
    code: 'call/cancelled',
    message: 'the simulation was canceled before it finished',
    nextStep: 'Retry the call.',
  });
}
