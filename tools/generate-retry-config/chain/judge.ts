/** Executes a chain for each error of the outage, and names its problems. */

import { type ChainOutcome, chainOutcome } from '../../../src/engines/retry/chain-outcome.ts';
import { OUTAGE_MISS_RATE } from '../../../src/engines/retry/outage.ts';
import { ALL_ERRORS, mayHaveTakenEffect, type RetryableError } from '../../../src/engines/retry/policy.ts';
import { createPrng } from '../../../src/kernel/prng.ts';
import { LATE_MS, needsKey } from '../key-window.ts';
import { defaultErrors, outageErrors, readRequest } from '../request.ts';
import type { RetryRequest } from '../schema.ts';
import type { ChainLayer } from './layers.ts';

/** By descending severity. */
const PROBLEMS = [
  'duplicates',
  'short_dedup_window',
  'slow_attempts',
  'missed_outage',
  'abandoned_retries',
  'multiplied_layers',
] as const;
export type ChainProblem = (typeof PROBLEMS)[number];

export interface Judgment {
  readonly request: RetryRequest;
  readonly layers: readonly ChainLayer[];
  /** One for each error of the outage. Without `outage_ms`, the outage never ends. */
  readonly outcomes: readonly ChainOutcome[];
  /** The same errors, in an outage that never ends. */
  readonly endless: readonly ChainOutcome[];
  /** The outcomes in which calls fail although the outage ends. */
  readonly missed: readonly ChainOutcome[];
  /** The failure after which the server receives the request most often, if it can receive it twice. */
  readonly repeated: ChainOutcome | undefined;
  /** The latest attempt that can repeat the operation. */
  readonly lastRepeatMs: number;
  readonly problems: readonly ChainProblem[];
}

/** A single policy retries the ambiguous errors under the same conditions. */
export function mayRepeat(request: RetryRequest): boolean {
  return defaultErrors(request).some(mayHaveTakenEffect);
}

export function outcomeOf(
  { latency_ms: latency, seed }: RetryRequest,
  layers: readonly ChainLayer[],
  error: RetryableError,
  lengthMs: number,
): ChainOutcome {
  const { reconnectMs, waitForReady } = layers.at(-1)?.analysis.behavior.target?.underlying ?? {};
  const reconnection =
    error === 'connect_failure' && reconnectMs !== undefined
      ? { reconnection: { delayMs: reconnectMs(lengthMs), waitsForReady: waitForReady !== undefined } }
      : {};
  const outage = { error, lengthMs, latencyMs: latency?.[1] ?? 0, ...reconnection };
  return chainOutcome(
    layers.map(({ model }) => model),
    outage,
    createPrng(seed).fork(error),
  );
}

export function judgeChain(request: RetryRequest, layers: readonly ChainLayer[]): Judgment {
  const { outage_ms: outageMs, dedup_window_seconds: windowS } = request;
  const errors = outageErrors(request);
  // A response can be lost at any time, so duplicates do not depend on the errors of the stated outage.
  const failures = ALL_ERRORS.filter(
    (error) => errors.includes(error) || mayHaveTakenEffect(error) || error === 'connect_failure',
  ).map((error) => outcomeOf(request, layers, error, Infinity));
  const endless = errors.flatMap((error) => failures.filter(({ outage }) => outage.error === error));
  const outcomes =
    outageMs === undefined ? endless : errors.map((error) => outcomeOf(request, layers, error, outageMs));
  // An abandoned attempt and its caller's retry both succeed if the server recovers between them.
  const races = failures.flatMap(({ outage, abandoned }) =>
    abandoned && outage.error === 'connect_failure' ? [outcomeOf(request, layers, outage.error, abandoned.atMs)] : [],
  );
  const slow = request.latency_ms === undefined ? [] : [outcomeOf(request, layers, 'timeout', 0)];
  const repeats = [...outcomes, ...races, ...slow, ...failures].filter(({ executions }) => executions > 1);
  const [repeated] = repeats.toSorted((a, b) => b.executions - a.executions);
  const lastRepeatMs = Math.max(0, ...repeats.map(({ lastAttemptMs }) => lastAttemptMs));
  const missed = outageMs === undefined ? [] : outcomes.filter(({ successRate }) => successRate < 1 - OUTAGE_MISS_RATE);
  const { operation } = readRequest(request);
  const isPresent: Readonly<Record<ChainProblem, boolean>> = {
    duplicates: repeated !== undefined && !mayRepeat(request) && !operation.isIdempotencyUnknown,
    short_dedup_window:
      repeated !== undefined && needsKey(request) && lastRepeatMs + LATE_MS > 1000 * (windowS ?? Infinity),
    slow_attempts: slow.some(({ successRate }) => successRate < 1),
    // As for a single policy, an error that the caller did not name only narrows the promise.
    missed_outage: missed.some(
      ({ outage }) =>
        request.outage_errors !== undefined ||
        outage.error === 'connect_failure' ||
        (!mayRepeat(request) && !operation.isIdempotencyUnknown),
    ),
    abandoned_retries: endless.some(({ abandoned }) => abandoned !== undefined),
    multiplied_layers: endless.some(({ retryingLayers }) => retryingLayers.length > 1),
  };
  const problems = PROBLEMS.filter((problem) => isPresent[problem]);
  return { request, layers, outcomes, endless, missed, repeated, lastRepeatMs, problems };
}
