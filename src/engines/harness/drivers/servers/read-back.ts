/** Reads all data from running servers: after a power loss, before a new write can hide a loss, and at the end of a run. */

import type { ClientOperation } from '../../operation-log.ts';
import { successes } from '../../operation-log.ts';
import { clientNodes } from '../../roles.ts';
import type { LiveRun } from '../real-time/live-run.ts';
import { type FinalStateOptions, missingEverywhere, readFinalState, readServer, serverStates } from './final-state.ts';

const POLL_MS = 200;

export function readOptions(run: LiveRun): FinalStateOptions {
  const { operations } = run.clients.log;
  return {
    workload: run.plan.workload,
    requests: run.source.readAll?.(operations) ?? [],
    operations,
    nodes: clientNodes(run.plan).filter((node) => run.cluster.isRunning(node)),
    send: (node, request) => run.sendFinal(node, request),
    nowMs: () => run.nowMs(),
    sleep: (forMs) => run.until(() => false, forMs, 'reading all data'),
    signal: run.services.signal,
  };
}

/** Repeats the reads until some server has returned its data. Undefined if none has when `isOver`. */
export async function readBack(run: LiveRun, isOver: () => boolean): Promise<ClientOperation[] | undefined> {
  const options = readOptions(run);
  while (options.requests.length > 0 && !isOver()) {
    const attempts = await Promise.all(options.nodes.map((node) => readServer(node, options)));
    if (attempts.some((reads) => successes(reads).length === reads.length)) return attempts.flat();
    await options.sleep(POLL_MS);
  }
  return undefined;
}

/** If the reads lack a write, gives the servers time to catch up, and returns the reads that prove the loss. */
export async function confirmLoss(
  run: LiveRun,
  reads: readonly ClientOperation[],
): Promise<ClientOperation[] | undefined> {
  const showsLoss = (each: readonly ClientOperation[]): boolean => {
    const states = serverStates(run.plan.workload, run.clients.log.operations, each);
    return missingEverywhere(states.filter(({ failure }) => failure === undefined)).length > 0;
  };
  if (!showsLoss(reads)) return undefined;
  // A new leader may apply its predecessor's entries only with the next write.
  run.clients.isPaused = false;
  const final = await readFinalState(readOptions(run));
  return final !== undefined && showsLoss(final) ? final : undefined;
}
