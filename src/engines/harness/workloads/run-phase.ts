/**
 * Runs the setup or the final script of a workload, for any driver. The driver performs the effects that the generator
 * yields, synchronously in simulation and asynchronously in real time.
 */

import { invariant, itemAt } from '../../../kernel/invariant.ts';
import type { Body } from '../message.ts';
import type { ClientOperation } from '../operation-log.ts';
import type { Phase, Request, RequestSource } from './request.ts';

/** The driver answers a request with its operation, once that has a response or has timed out. */
export type PhaseEffect = { readonly node: number; readonly request: Request } | { readonly sleepMs: number };

interface PhaseEnvironment {
  /** The nodes to try in turn. */
  readonly nodes: readonly number[];
  readonly names: readonly string[];
  readonly nowMs: () => number;
  /** The time for which one request is repeated. */
  readonly retryMs: number;
  /** Whether the run must end now. */
  readonly isOver: () => boolean;
}

export interface PhaseResult {
  /** The successful operations. */
  readonly operations: readonly ClientOperation[];
  /** The successful operations of the first attempt, if the script ended normally only in the second. */
  readonly abandoned?: readonly ClientOperation[];
  /** Present if the script did not end normally. `operation` is the last attempt of a request that never succeeded. */
  readonly failure?: { readonly phase: Phase; readonly text: string; readonly operation?: ClientOperation };
}

const REQUESTS_MAX = 20_000;
const RETRY_INTERVAL_MIN_MS = 10;
const RETRY_INTERVAL_MAX_MS = 1_000;

type PhaseRun = Generator<PhaseEffect, PhaseResult, ClientOperation | undefined>;

/** A module's final script gets a second attempt, because a leader, a handle or a version that it fetched may be stale. */
export function* runPhase(phase: Phase, source: RequestSource, environment: PhaseEnvironment): PhaseRun {
  const first = yield* runScript(phase, source, environment);
  const mayBeStale = first.failure?.operation !== undefined && first.operations.length > 0;
  if (phase !== 'final' || source.check === undefined || !mayBeStale) return first;
  const second = yield* runScript(phase, source, environment);
  if (second.failure === undefined) return { ...second, abandoned: first.operations };
  // An earlier failure may only show that the script cannot be repeated.
  const failedEarlier = second.failure.operation !== undefined && second.operations.length < first.operations.length;
  return failedEarlier ? first : second;
}

function* runScript(
  phase: Phase,
  source: RequestSource,
  { nodes, names, nowMs, retryMs, isOver }: PhaseEnvironment,
): PhaseRun {
  const script = source.script?.(phase);
  const operations: ClientOperation[] = [];
  const failed = (text: string): PhaseResult => ({ operations, failure: { phase, text } });
  // Polling skips the nodes that gave no definite response, because every indeterminate request weakens the check.
  const silent = new Set<number>();
  let turn = 0;
  let sent = 0;
  while (script?.next !== undefined) {
    const { request, delayMs } = script.next;
    if (delayMs > 0) {
      yield { sleepMs: delayMs };
      // A script that sleeps is polling, and another node may have what it waits for.
      do turn++;
      while (silent.size < nodes.length && silent.has(itemAt(nodes, turn % nodes.length)));
    }
    const untilMs = nowMs() + retryMs;
    for (let attempt = 0; ; attempt++, turn++) {
      if (isOver() || nodes.length === 0) return failed(`the run ended before the workload's ${phase} did`);
      if (++sent > REQUESTS_MAX) return failed(`the workload's ${phase} did not end within ${REQUESTS_MAX} requests`);
      let response: Body | undefined;
      const onResponse = (body: Body): void => {
        response = body;
      };
      const node = itemAt(nodes, turn % nodes.length);
      const operation = yield { node, request: { ...request, onResponse } };
      invariant(operation !== undefined, 'the driver answers a request with its operation');
      if (operation.outcome === 'open') silent.add(node);
      else silent.delete(node);
      if (operation.outcome !== 'ok' && nowMs() < untilMs) {
        yield {
          sleepMs: Math.min(RETRY_INTERVAL_MAX_MS, RETRY_INTERVAL_MIN_MS * 2 ** Math.floor(attempt / nodes.length)),
        };
        continue;
      }
      if (operation.outcome === 'ok') operations.push(operation);
      script.resume(operation, response);
      if (!script.isAborted) break;
      const text = `the ${operation.f} of the workload's ${phase} did not succeed for ${Math.round(retryMs / 1_000)} s (${names[operation.node]}: ${operation.error ?? 'no response'})`;
      return { operations, failure: { phase, text, operation } };
    }
  }
  return { operations };
}
