/** The state that the steps of a scenario in real time share. */

import type { ClientOperation } from '../../../operation-log.ts';
import type { Stall, StepOutcome } from '../../../step-outcome.ts';
import type { Request } from '../../../workloads/request.ts';
import type { LiveRun } from '../live-run.ts';
import type { Stage } from '../real-time-driver.ts';
import type { ScenarioClock } from './clock.ts';
import type { ScenarioFault, ScenarioFaults } from './faults.ts';
import type { ScenarioNames } from './names.ts';
import { isServed, type ScenarioRequests } from './requests.ts';

export interface LiveScenario {
  readonly run: LiveRun;
  readonly stage: Stage;
  readonly clock: ScenarioClock;
  readonly requests: ScenarioRequests;
  readonly faults: ScenarioFaults;
  readonly names: ScenarioNames;
  /** The default duration of `advance` and `delay`. */
  readonly electionMs: number;
  /** The nodes that served a probe before the first step. */
  readonly servingNodes: readonly number[];
  /** Each cancels a crash that waits for a send. */
  readonly armedCrashes: Set<() => void>;
  /** Each cancels a restart that a crash has scheduled. */
  readonly scheduledRestarts: Set<() => void>;
}

export interface LiveStepRecord extends StepOutcome {
  /** The partition or message rule that the step started. */
  fault?: ScenarioFault;
  /** The requests that the step generated, as opposed to those that it spelled out. */
  generated?: readonly ClientOperation[];
}

/** Repeats a request at the given nodes, and returns the stall if it is never served. */
export async function requireProgress(
  { run, requests }: LiveScenario,
  requestOf: (client: number) => Request,
  {
    nodes,
    limitMs,
    condition,
  }: { readonly nodes: readonly number[]; readonly limitMs: number; readonly condition: string },
  attempts: ClientOperation[] = [],
): Promise<Stall | undefined> {
  const atMs = run.nowMs();
  // Every node gets its turn, however slow the attempts are.
  const isOver = (): boolean => run.nowMs() >= atMs + limitMs && attempts.length >= 2 * nodes.length;
  await requests.retry(requestOf, nodes, isOver, attempts);
  const operation = attempts.at(-1);
  if (attempts.some(isServed) || operation === undefined) return undefined;
  const text =
    `the nodes stopped making progress: no ${operation.f} succeeded for ` +
    `${Math.round((run.nowMs() - atMs) / 1_000)} s ${condition} (${operation.error ?? 'no response'})`;
  return { atMs, text, operation, nodes };
}
