/**
 * Whether a service recovers by itself once an outage is over, or is kept down by the retries of its clients: a
 * metastable failure.
 *
 * N. Bronson et al., "Metastable Failures in Distributed Systems", HotOS 2021; L. Huang et al., "Metastable Failures in
 * the Wild", OSDI 2022. One server works off a queue in order, and does not notice that callers have given up; what
 * finds the queue full is turned away. Calls arrive at random with a constant rate (Poisson). Simulated in virtual
 * time, about a microsecond for each attempt. It says nothing of servers that shed load wisely.
 */
import { EventQueue } from '../../kernel/event-queue.ts';
import type { Prng } from '../../kernel/prng.ts';
import { WaitDraw } from './draw-wait.ts';
import type { RetryPolicy } from './policy.ts';
import { budgetRule, createTokenBucket } from './token-bucket.ts';

export interface Overload {
  readonly capacityPerSecond: number;
  readonly callsPerSecond: number;
  /** For so long the server does nothing; then it is as before. */
  readonly outageMs: number;
  /** How long clients wait for an answer to one attempt. */
  readonly attemptTimeoutMs: number;
}

export interface OverloadOutcome {
  readonly seconds: readonly OverloadSecond[];
  /** From the end of the outage until nearly all calls succeed for good; undefined: not within a minute. */
  readonly recoveredAfterMs: number | undefined;
  /** Over the last ten seconds. */
  readonly finally: OverloadSecond;
}

export interface OverloadSecond {
  /** Of the calls that began in this second. */
  readonly succeededPart: number;
  readonly attemptsPerSecond: number;
}

export const OUTAGE_FROM_MS = 5000;
const OBSERVED_MS = 60_000;
/** Calls go on for a while, so that the last that are judged meet the same load. */
const MARGIN_MS = 10_000;
/** The queue holds what takes the server so many timeouts: enough that answers may come too late. */
const QUEUE_TIMEOUTS = 2;
const RECOVERED_PART = 0.9;
const FINALLY_SECONDS = 10;

interface Call {
  readonly startedMs: number;
  attempts: number;
  waitMs: number;
}

type Event = 'arrival' | 'attempt' | 'success' | 'failure';
const EVENTS: readonly Event[] = ['arrival', 'attempt', 'success', 'failure'];

export function simulateOverload(policy: RetryPolicy, overload: Overload, prng: Prng): OverloadOutcome {
  const { callsPerSecond, outageMs, attemptTimeoutMs } = overload;
  const judgedMs = OUTAGE_FROM_MS + outageMs + OBSERVED_MS;
  const counts = createCounts(judgedMs + MARGIN_MS);
  const wait = new WaitDraw(policy);
  const queue = new EventQueue();
  const push = (atMs: number, event: Event, call?: Call): void => queue.push(atMs, EVENTS.indexOf(event), 0, 0, call);
  const serve = createServer(overload);
  const bucket = policy.retryBudget === undefined ? undefined : createTokenBucket(budgetRule(policy.retryBudget));

  const arrive = (nowMs: number): void => {
    count(counts.calls, nowMs);
    push(nowMs, 'attempt', { startedMs: nowMs, attempts: 0, waitMs: 0 });
    push(nowMs - (Math.log(1 - prng.nextFloat()) * 1000) / callsPerSecond, 'arrival');
  };
  const attempt = (nowMs: number, call: Call): void => {
    count(counts.attempts, nowMs);
    call.attempts += 1;
    const answeredMs = serve(nowMs);
    if (answeredMs === undefined) push(nowMs, 'failure', call);
    else if (answeredMs <= nowMs + attemptTimeoutMs) push(answeredMs, 'success', call);
    else push(nowMs + attemptTimeoutMs, 'failure', call);
  };
  const retry = (nowMs: number, call: Call): void => {
    if (call.attempts === policy.maxAttempts) return;
    call.waitMs = wait.nextMs(call.attempts, call.waitMs, prng);
    const isInTime = nowMs + call.waitMs < call.startedMs + (policy.deadlineMs ?? Infinity);
    if (isInTime && (bucket === undefined || bucket.takeRetry())) push(nowMs + call.waitMs, 'attempt', call);
  };

  arrive(0);
  while (queue.pop() && queue.timeUs < judgedMs + MARGIN_MS) {
    // The queue only compares times: here they are milliseconds.
    const { timeUs: nowMs, kind } = queue;
    const call = queue.payload as Call;
    if (EVENTS[kind] === 'arrival') arrive(nowMs);
    else if (EVENTS[kind] === 'attempt') attempt(nowMs, call);
    else if (EVENTS[kind] === 'failure') retry(nowMs, call);
    else {
      count(counts.successes, call.startedMs);
      bucket?.succeed(call.attempts > 1);
    }
  }
  return outcomeOf(counts, OUTAGE_FROM_MS + outageMs, judgedMs);
}

/**
 * When an attempt that arrives now is answered, unless it is turned away. During the outage the server's own time
 * stands still.
 */
function createServer({
  capacityPerSecond,
  outageMs,
  attemptTimeoutMs,
}: Overload): (nowMs: number) => number | undefined {
  let busyUntilMs = 0;
  return (nowMs) => {
    const workedMs = nowMs - Math.min(outageMs, Math.max(0, nowMs - OUTAGE_FROM_MS));
    const startMs = Math.max(busyUntilMs, workedMs);
    if (startMs - workedMs > QUEUE_TIMEOUTS * attemptTimeoutMs) return undefined;
    busyUntilMs = startMs + 1000 / capacityPerSecond;
    return busyUntilMs <= OUTAGE_FROM_MS ? busyUntilMs : busyUntilMs + outageMs;
  };
}

/** Events by the second in which they happened. */
type Counts = Readonly<Record<'calls' | 'attempts' | 'successes', Float64Array>>;

function createCounts(durationMs: number): Counts {
  const none = (): Float64Array => new Float64Array(Math.ceil(durationMs / 1000));
  return { calls: none(), attempts: none(), successes: none() };
}

function count(seconds: Float64Array, atMs: number): void {
  const second = Math.floor(atMs / 1000);
  seconds[second] = (seconds[second] ?? 0) + 1;
}

function outcomeOf(counts: Counts, outageEndMs: number, judgedMs: number): OverloadOutcome {
  const during = (from: number, until: number): OverloadSecond => {
    const sum = (seconds: Float64Array): number =>
      seconds.subarray(from, until).reduce((total, each) => total + each, 0);
    return {
      succeededPart: sum(counts.successes) / Math.max(1, sum(counts.calls)),
      attemptsPerSecond: sum(counts.attempts) / (until - from),
    };
  };
  const last = Math.floor(judgedMs / 1000);
  const seconds = Array.from({ length: last }, (_, second) => during(second, second + 1));
  const lastBad = seconds.findLastIndex(({ succeededPart }) => succeededPart < RECOVERED_PART);
  return {
    seconds,
    recoveredAfterMs: lastBad >= last - 1 ? undefined : Math.max(0, (lastBad + 1) * 1000 - outageEndMs),
    finally: during(last - FINALLY_SECONDS, last),
  };
}
