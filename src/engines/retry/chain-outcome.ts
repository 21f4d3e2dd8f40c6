/**
 * Computes the outcome of a retry chain during one outage. The shortest and the longest waits give the bounds. Timeouts
 * can make a wait between them the worst one, so calls with random waits are run too.
 */
import type { Prng } from '../../kernel/prng.ts';
import { type Abandonment, type ChainRun, type Layer, runChain, type ServerOutage } from './chain.ts';
import { layeredAttempts } from './load.ts';
import type { WaitRange } from './wait-range.ts';

/** The most attempts at the server that one call may cause. */
export const CHAIN_ATTEMPTS_MAX = 10_000;
const SAMPLES_MAX = 1000;
/** Limits the samples of a chain with many attempts. */
const SAMPLED_ATTEMPTS_MAX = 200_000;

export interface Bounds {
  readonly min: number;
  readonly max: number;
}

export interface ChainOutcome {
  readonly outage: ServerOutage;
  /** The calls with random waits; 0 if no wait is random, so that one call is exact. */
  readonly samples: number;
  /** The share of the sampled calls that succeed. A chain without jitter has one exact call. */
  readonly successRate: number;
  /** The earliest failure with the most frequent cause. The calls with the shortest and the longest waits count too. */
  readonly failed?: Pick<ChainRun, 'endMs' | 'failure'>;
  readonly durationMs: Bounds;
  readonly attempts: Bounds;
  /** The most requests of one call that the server receives. */
  readonly executions: number;
  readonly lastAttemptMs: number;
  /** The start of the last attempt for which the user waits. */
  readonly lastAwaitedMs: Bounds;
  /** The longest time from the end of this outage, or of a shorter one, until such an attempt. */
  readonly recoveryDelayMs: number;
  /** The layers that retry, from the call in which the most layers do. */
  readonly retryingLayers: readonly number[];
  /** The attempts that continue after their caller gave up, from the call that has the most. */
  readonly abandoned?: Abandonment & { readonly attempts: number };
}

export function chainOutcome(layers: readonly Layer[], outage: ServerOutage, rng: Prng): ChainOutcome {
  let isRandom = false;
  const run = (pickMs: (range: WaitRange) => number): Figures => figuresOf(runChain(layers, outage, pickMs));
  const shortest = run(({ minMs, maxMs }) => {
    isRandom ||= minMs < maxMs;
    return minMs;
  });
  const affordable = Math.floor(SAMPLED_ATTEMPTS_MAX / layeredAttempts(layers.map(({ attempts }) => attempts)));
  const samples = Array.from({ length: isRandom ? Math.min(SAMPLES_MAX, affordable) : 0 }, () =>
    run(({ minMs, maxMs }) => minMs + (maxMs - minMs) * rng.nextFloat()),
  );
  const runs = [shortest, run(({ maxMs }) => maxMs), ...samples];
  const counted = samples.length === 0 ? [shortest] : samples;
  const bounds = (figure: (each: Figures) => number): Bounds => ({
    min: Math.min(...runs.map(figure)),
    max: Math.max(...runs.map(figure)),
  });
  const most = (figure: (each: Figures) => number): Figures =>
    runs.reduce((best, each) => (figure(each) > figure(best) ? each : best));
  const byCause = Map.groupBy(
    runs.filter(({ failure }) => failure !== undefined),
    ({ failure }) => failure?.cause,
  );
  const [usual = []] = [...byCause.values()].sort((a, b) => b.length - a.length);
  const [failed] = usual.sort((a, b) => a.endMs - b.endMs);
  const { abandoned, unawaited } = most((each) => each.unawaited);
  // A call that waits for its connection makes no attempt during the outage, so only a wait of its callers delays it.
  const gapMs = outage.reconnection?.waitsForReady
    ? Math.max(0, ...layers.slice(0, -1).flatMap(longestWaitsMs))
    : bounds(({ longestGapMs }) => longestGapMs).max;
  return {
    outage,
    samples: samples.length,
    successRate: counted.filter(({ failure }) => failure === undefined).length / counted.length,
    ...(failed?.failure && { failed: { endMs: failed.endMs, failure: failed.failure } }),
    durationMs: bounds(({ endMs }) => endMs),
    attempts: bounds(({ attempts }) => attempts),
    executions: bounds(({ executions }) => executions).max,
    lastAttemptMs: bounds(({ lastAttemptMs }) => lastAttemptMs).max,
    lastAwaitedMs: bounds(({ lastAwaitedMs }) => lastAwaitedMs),
    recoveryDelayMs: Math.ceil((outage.reconnection?.delayMs ?? 0) + gapMs),
    retryingLayers: most(({ retryingLayers }) => retryingLayers.length).retryingLayers,
    ...(abandoned && { abandoned: { ...abandoned, attempts: unawaited } }),
  };
}

function longestWaitsMs({ attempts, wait }: Layer): number[] {
  return Array.from({ length: attempts - 1 }, (_, index) => wait(index + 1, Infinity).maxMs);
}

type Figures = Omit<ChainRun, 'attempts'> &
  Readonly<
    Record<'attempts' | 'unawaited' | 'executions' | 'lastAttemptMs' | 'lastAwaitedMs' | 'longestGapMs', number>
  >;

function figuresOf({ attempts, ...run }: ChainRun): Figures {
  const awaitedMs = attempts.filter(({ isAwaited }) => isAwaited).map(({ atMs }) => atMs);
  return {
    ...run,
    attempts: attempts.length,
    unawaited: attempts.length - awaitedMs.length,
    executions: attempts.filter(({ isReceived }) => isReceived).length,
    lastAttemptMs: attempts.at(-1)?.atMs ?? 0,
    lastAwaitedMs: awaitedMs.at(-1) ?? 0,
    longestGapMs: awaitedMs.reduce((longest, ms, index) => Math.max(longest, ms - (awaitedMs[index - 1] ?? 0)), 0),
  };
}
