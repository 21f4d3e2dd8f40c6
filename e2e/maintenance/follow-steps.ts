/** Runs the steps of a plan under a write load, and compares the outcome with the answer. */
import { setTimeout as sleep } from 'node:timers/promises';
import type { PlanReport } from '../../src/runtime/schemas/plan.ts';
import { expectThat } from '../check.ts';
import { countLoss, judge, type Load } from '../switchover/load.ts';

export interface Operator extends Load {
  /** Rejects if the product refuses the step. */
  readonly run: (verb: string, names: readonly string[], command: string | undefined) => Promise<unknown>;
  /** Undoes a plan that has failed. */
  readonly restore: () => Promise<unknown>;
}

function runStep({ run }: Operator, { step, command }: PlanReport['steps'][number]): Promise<unknown> {
  const [verb = '', ...names] = step.split(/,? /);
  return run(verb, names, command);
}

export async function followPlan(operator: Operator, name: string, steps: PlanReport['steps']): Promise<string> {
  const count = await countLoss(operator, async () => {
    for (const step of steps) await runStep(operator, step);
  });
  const statedMs = Math.max(...steps.map(({ pause_ms: ms = 0 }) => ms));
  const line = `${judge(`${name} (${steps.length} steps)`, count)}, stated ${(statedMs / 1000).toFixed(1)} s`;
  expectThat(Math.max(...count.pausesMs) <= statedMs, line);
  return line;
}

/** A step fails if the product refuses it, or if a writer gets no acknowledgment within `patienceMs` after it. */
export async function expectFailure(
  operator: Operator,
  plan: PlanReport | undefined,
  patienceMs: number,
): Promise<string> {
  const { steps = [], failed_step: named } = plan ?? {};
  let failure: { readonly number: number; readonly how: string } | undefined;
  for (const [at, step] of steps.entries()) {
    const refusal = await runStep(operator, step).then(
      () => undefined,
      (error: Error) => `is refused (${/etcdserver: [^"\n\\]+/.exec(error.message)?.[0] ?? error.message})`,
    );
    const how = refusal ?? ((await allWrite(operator, patienceMs)) ? undefined : 'stops writes');
    if (how !== undefined) failure ??= { number: at + 1, how };
  }
  await operator.restore();
  const line = `${steps.map(({ step }) => step).join('; ')}: step ${failure?.number} ${failure?.how}, and quorate names step ${named}`;
  const isRejected = steps.at(-1)?.outcome === 'rejected';
  expectThat(named !== undefined && failure?.number === named && isRejected === (failure.how !== 'stops writes'), line);
  return line;
}

async function allWrite({ writers }: Operator, patienceMs: number): Promise<boolean> {
  const untilMs = performance.now() + patienceMs;
  const attempts = writers.map(async (write) => {
    for (let record = 0; performance.now() < untilMs; record++) {
      const late = sleep(untilMs - performance.now(), false, { ref: false });
      if (
        await Promise.race([
          write(1e9 + record).then(
            () => true,
            () => false,
          ),
          late,
        ])
      )
        return true;
      await sleep(100);
    }
    return false;
  });
  return !(await Promise.all(attempts)).includes(false);
}
