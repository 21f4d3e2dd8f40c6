/** Tests settings that acknowledge a write before enough replicas have it, such as acks=1. */

import type { Fault } from '../../src/engines/protocols/kit/fault.ts';
import { includesLeader } from '../../src/engines/simulator/faults/fault-traits.ts';
import type { PreparedSimulation } from '../../src/engines/simulator/prepare.ts';
import type { SimulationRequest } from '../../src/engines/simulator/request.ts';
import type { Findings } from './findings.ts';
import { findDeviation } from './outages.ts';
import { requestedFaults } from './verdict.ts';

/** Each client starts about this many operations while messages are lost. */
const OPERATIONS = 4;
const WINDOW_MS_MIN = 20;
/** Before an early crash, this share of the time is left for the first election. */
const STARTUP_SHARE = 0.1;

/**
 * The simulator delivers every message that a node sent before it crashed, whereas a real host loses its send buffers.
 * Returns the request with that loss before each crash of the leader, or undefined if it cannot matter.
 */
export function withUnsentMessages(
  prepared: PreparedSimulation,
): { readonly request: SimulationRequest; readonly note: string } | undefined {
  const { request, definition, config } = prepared;
  if (definition.acknowledgesEarly?.(config) !== true) return undefined;
  const { thinkMs, ratePerSecond, clients } = request.workload;
  const intervalMs = ratePerSecond === undefined ? thinkMs : (1000 * clients) / ratePerSecond;
  const windowMs = Math.max(WINDOW_MS_MIN, Math.ceil(OPERATIONS * intervalMs));
  const losses = requestedFaults(prepared)
    .filter((fault) => fault.kind === 'crash' && fault.atMs > 0 && fault.nodes.some(includesLeader))
    .map(
      ({ atMs }): Fault => ({
        kind: 'link',
        atMs: Math.max(atMs * STARTUP_SHARE, atMs - windowMs),
        untilMs: atMs,
        lossProbability: 1,
        duplicationProbability: 0,
        reorderingProbability: 0,
        delayMs: 0,
      }),
    );
  if (losses.length === 0) return undefined;
  return {
    request: { ...request, faults: [...request.faults, ...losses] },
    note: `The loss needs replication lag, so these runs drop messages for up to ${windowMs} ms before the crash.`,
  };
}

/** With such settings, clean runs only show that no write was unreplicated at a failover. */
export function missedLoss(findings: Findings, title: string): string[] {
  const { prepared, example, measurement } = findings;
  const { request, definition, config } = prepared;
  const probeLostWrites = measurement?.outages.some(({ gaps }) => gaps.some(({ lostWrites }) => lostWrites > 0));
  // Asynchronous replication is the default of these products, so it matters only to a question about a failover.
  const isIrrelevant =
    request.protocol === 'primary-backup' && (request.settings.failover === 'manual' || !hadFailover(findings));
  const isAtRisk =
    probeLostWrites ||
    findDeviation(findings)?.losesWrites ||
    (definition.acknowledgesEarly?.(config) === true && !isIrrelevant);
  if (example !== undefined || !isAtRisk) return [];
  return [
    `With these settings, a failover of ${title} can lose acknowledged writes: scenario=leader-lost shows the loss.`,
  ];
}

function hadFailover({ runs, measurement }: Findings): boolean {
  if (measurement === undefined) return runs.some(({ elections }) => elections > 1);
  return measurement.outages.some(({ gaps }) =>
    gaps.some(({ leaderAfter, injected }) => leaderAfter !== injected.leader),
  );
}
