/**
 * Does what `plan_recovery` says: asks it, runs each command where it belongs, and goes on only when the step's own
 * check shows what it should. What the first step prints about a machine is set there before each later command, as the
 * step says.
 */
import { setTimeout as sleep } from 'node:timers/promises';
import { renderFailure } from '../../src/kernel/failure.ts';
import { createInProcessExecutor } from '../../src/runtime/runs/in-process-executor.ts';
import { createMemoryRunStore } from '../../src/runtime/runs/memory-run-store.ts';
import { registry } from '../../tools/index.ts';
import type { RecoveryReport } from '../../tools/plan-recovery/schema.ts';
import { type Machine, runOn } from './machine.ts';

type Step = RecoveryReport['steps'][number];

const STEP_TIMEOUT_MS = 90_000;
/** The safest way out may not be open; then the next steps are for this outage. */
const SAFEST_WAY_TIMEOUT_MS = 60_000;
/** Replaces the minutes that a runbook allows for an attempt. */
const ATTEMPT_TIMEOUT_MS = 30_000;
const PAUSE_MS = 500;

/** Lines such as `SERVICE=etcd DATA_DIR=/var/lib/etcd`. */
const ASSIGNMENTS = /^(?:export )?([A-Z_]+=.*)$/gm;

/** By what happens: each lets it happen to machines in the folder, follows the plan, and tells what was seen. */
export type Outages = Readonly<Record<string, (scratch: string) => Promise<string>>>;

/** The decisions that a runbook leaves to the operator. */
export interface Operator {
  /** Steps on these machines are skipped. */
  readonly unreachable?: readonly Machine[];
  /** Shell assignments for the next step, chosen from the output of the earlier steps. */
  readonly assignments?: (output: string) => string;
}

interface Session extends Operator {
  readonly places: Map<Machine, string>;
  output: string;
}

/** Returns how many steps it took. */
export async function followPlan(
  request: object,
  machines: readonly Machine[],
  operator: Operator = {},
): Promise<number> {
  const executor = createInProcessExecutor({ registry, runs: createMemoryRunStore(), nowMs: () => performance.now() });
  const outcome = await executor.call('plan_recovery', request);
  if (!outcome.ok) throw new Error(renderFailure(outcome.failure));
  const { steps } = outcome.value as unknown as RecoveryReport;
  const session: Session = { ...operator, places: new Map(), output: '' };
  for (const [index, step] of steps.entries()) {
    const isOver = await takeStep(step, machines, session);
    if (isOver) return index + 1;
  }
  return steps.length;
}

/** Whether nothing else has to be done. */
async function takeStep(step: Step, machines: readonly Machine[], session: Session): Promise<boolean> {
  const { command, verify } = step;
  const { places, unreachable = [] } = session;
  const assignments = session.assignments?.(session.output) ?? '';
  const named = step.on.map((name) => {
    const machine = machines.find((each) => each.name === name);
    if (machine === undefined) throw new Error(`there is no machine ${name} for: ${step.action}`);
    return machine;
  });
  const where = named.filter((machine) => !unreachable.includes(machine));
  if (where.length === 0) return false;
  const run = async (machine: Machine, text: string): Promise<string> => {
    const { stdout, stderr } = await runOn(machine, `${places.get(machine) ?? ''}${assignments}${text}`);
    return `${stdout}${stderr}`;
  };
  const outputs = new Map<Machine, string>();
  for (const machine of where) {
    const { exitCode, stdout, stderr } = await runOn(machine, `${places.get(machine) ?? ''}${assignments}${command}`);
    // There is nothing left of it that could be started.
    if (step.stop_if_verified && verify.command !== undefined && exitCode !== 0) return false;
    const output = `${stdout}${stderr}`;
    outputs.set(machine, output);
    session.output += output;
    const found = [...output.matchAll(ASSIGNMENTS)].map(([, assignments]) => `export ${assignments}\n`);
    if (step.action.startsWith('Find the service')) places.set(machine, found.join(''));
  }
  const timeoutMs = timeoutOf(step);
  for (const machine of where) {
    const first = outputs.get(machine) ?? '';
    // What only looks may be repeated, as a person would; a command that changed something may not, but a write that is
    // to succeed may.
    const isRepeatable = step.danger.startsWith('none') || step.action === 'See that a write succeeds';
    const look = verify.command ?? (isRepeatable ? command : undefined);
    const seen = await untilShown(
      step,
      look === undefined ? undefined : () => run(machine, look),
      verify.command === undefined ? first : '',
      timeoutMs,
    );
    if (seen === undefined) continue;
    if (step.stop_if_verified || step.continue_if_unverified) return false;
    const expected = `expected ${JSON.stringify(verify.expect)}, got:\n${seen.slice(-1500)}`;
    throw new Error(
      `${machine.name}: ${step.action}\n$ ${command}\n${first.slice(-1500)}\n$ ${look ?? ''}\n${expected}`,
    );
  }
  return step.stop_if_verified ?? false;
}

function timeoutOf(step: Step): number {
  if (step.continue_if_unverified) return ATTEMPT_TIMEOUT_MS;
  return step.stop_if_verified ? SAFEST_WAY_TIMEOUT_MS : STEP_TIMEOUT_MS;
}

/** What was seen last, unless it was what is to be seen. */
async function untilShown(
  { verify }: Step,
  look: (() => Promise<string>) | undefined,
  first: string,
  timeoutMs: number,
): Promise<string | undefined> {
  const startedMs = performance.now();
  let seen = first;
  while (!seen.includes(verify.expect)) {
    if (look === undefined || performance.now() - startedMs > timeoutMs) return seen;
    if (seen !== '') await sleep(PAUSE_MS);
    seen = (await look()) || ' ';
  }
  return undefined;
}
