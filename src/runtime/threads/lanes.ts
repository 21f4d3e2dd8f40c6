/**
 * Schedules queued calls onto threads so that quick calls never wait for long calls.
 *
 * There are two lanes: quick calls may use any thread, and long calls may use all but one. A call's lane is predicted
 * from the same client's previous call to that tool, or from the tool definition if there is none. A quick call that
 * turns out to be long keeps its thread if the long lane has room; otherwise it is preempted and requeued in the long
 * lane (`markLong`).
 *
 * Within a lane, the client with the fewest running calls goes first, and ties go to the least recently served client.
 * A client that sends 30 calls therefore delays only itself.
 */

export interface LaneOptions {
  readonly threads: number;
  /** Maximum number of queued calls, in total and per client. */
  readonly waitingMax: number;
  readonly waitingPerClientMax: number;
  /** Run time above which a call counts as long. */
  readonly quickMs: number;
  readonly nowMs: () => number;
}

export interface LaneCall {
  /** Client identity, for fair scheduling. */
  readonly client: string;
  readonly toolName: string;
  /** Time limit of the call once it runs. */
  readonly limitMs: number;
  /** The predicted lane for a client's first call to this tool. */
  readonly isLongByDefault: boolean;
}

export interface Lanes {
  /** Enqueues a call; returns undefined if the queue is full. */
  readonly enter: (call: LaneCall) => Ticket | undefined;
}

export interface Ticket {
  /** Resolves when a thread is free for this call. */
  readonly turn: () => Promise<void>;
  /** Estimated wait for a thread; 0 once the call is running. */
  readonly expectedWaitMs: () => number;
  /** Estimated run time. */
  readonly expectedRunMs: () => number;
  /** Time for which the oldest queued call in this lane has been waiting. */
  readonly stalledMs: () => number;
  /** Moves the running call to the long lane. Returns false if the call must stop and wait for `turn` again. */
  readonly markLong: () => boolean;
  /** Releases the ticket when the call has ended or will never start. */
  readonly leave: () => void;
}

/** The most recent call from one client to one tool. */
interface LastRun {
  readonly ranMs: number;
  readonly wasLong: boolean;
}

interface Call extends LaneCall {
  isLong: boolean;
  /** Whether the call was observed to be long, not just predicted. */
  observedLong: boolean;
  enteredMs: number;
  startedMs: number | undefined;
  start: () => void;
  turn: Promise<void>;
}

/** Maximum number of (client, tool) pairs in the run history. */
const HISTORY_ENTRIES_MAX = 10_000;

export function createLanes({ threads, waitingMax, waitingPerClientMax, quickMs, nowMs }: LaneOptions): Lanes {
  const calls = new Set<Call>();
  const history = createRunHistory(quickMs);
  /** With a single thread, only the long lane exists. */
  const longMax = Math.max(1, threads - 1);
  const running = (): Call[] => [...calls].filter(({ startedMs }) => startedMs !== undefined);
  const waiting = (isLong: boolean): Call[] =>
    [...calls].filter((call) => call.startedMs === undefined && call.isLong === isLong);
  const scheduler = createFairScheduler();
  function startNext(): void {
    for (;;) {
      const busy = running();
      if (busy.length >= threads) return;
      const long =
        busy.filter(({ isLong }) => isLong).length < longMax ? scheduler.next(waiting(true), busy) : undefined;
      const quick = scheduler.next(waiting(false), busy);
      // Long calls go first so that quick calls cannot starve them, unless a quick call is waiting and none is running.
      const isQuickServed = quick === undefined || busy.some(({ isLong }) => !isLong);
      const next = isQuickServed ? (long ?? quick) : quick;
      if (next === undefined) return;
      next.startedMs = nowMs();
      scheduler.recordStart(next);
      next.start();
    }
  }

  const expectedWaitMs = (call: Call): number => {
    if (call.startedMs !== undefined) return 0;
    const competing = running().filter(({ isLong }) => !call.isLong || isLong);
    const queue = waiting(call.isLong);
    const ahead = queue.slice(0, queue.indexOf(call));
    return firstFreeMs({
      competing,
      ahead,
      threads: call.isLong ? longMax : threads,
      now: nowMs(),
      runMs: history.runMs,
    });
  };

  function markLong(call: Call): boolean {
    call.observedLong = true;
    if (call.isLong) return true;
    const hasRoom = running().filter(({ isLong }) => isLong).length < longMax;
    history.record(call, call.limitMs);
    call.isLong = true;
    if (!hasRoom) Object.assign(call, { startedMs: undefined, enteredMs: nowMs(), ...nextTurn() });
    startNext();
    return hasRoom;
  }

  function leave(call: Call): void {
    if (!calls.delete(call)) return;
    if (call.startedMs !== undefined) history.record(call, nowMs() - call.startedMs);
    scheduler.recordEnd(call, calls);
    startNext();
  }

  const enter = (request: LaneCall): Ticket | undefined => {
    const queue = [...calls].filter(({ startedMs }) => startedMs === undefined);
    const fromClient = queue.filter(({ client }) => client === request.client);
    if (queue.length >= waitingMax || fromClient.length >= waitingPerClientMax) return undefined;
    const isLong = threads === 1 || history.isLong(request);
    const call: Call = {
      ...request,
      isLong,
      observedLong: false,
      enteredMs: nowMs(),
      startedMs: undefined,
      ...nextTurn(),
    };
    calls.add(call);
    startNext();
    return {
      turn: () => call.turn,
      expectedWaitMs: () => expectedWaitMs(call),
      expectedRunMs: () => history.runMs(call),
      stalledMs: () => Math.max(0, ...waiting(call.isLong).map(({ enteredMs }) => nowMs() - enteredMs)),
      markLong: () => markLong(call),
      leave: () => leave(call),
    };
  };
  return { enter };
}

interface LaneLoad {
  readonly competing: readonly Call[];
  readonly ahead: readonly Call[];
  readonly threads: number;
  readonly now: number;
  readonly runMs: RunHistory['runMs'];
}

/**
 * Estimates the time until a thread is free, assuming that each call takes its expected time on the first free thread.
 */
function firstFreeMs({ competing, ahead, threads, now, runMs }: LaneLoad): number {
  const ends = competing.map((call) => Math.max(0, (call.startedMs ?? now) + runMs(call) - now));
  const free = Array.from({ length: threads }, (_, thread) => ends[thread] ?? 0);
  for (const call of ahead) {
    const first = Math.min(...free);
    free[free.indexOf(first)] = first + runMs(call);
  }
  return Math.min(...free);
}

function nextTurn(): Pick<Call, 'start' | 'turn'> {
  let start = (): void => {};
  const turn = new Promise<void>((resolve) => {
    start = resolve;
  });
  return { start, turn };
}

interface FairScheduler {
  readonly next: (waiting: readonly Call[], running: readonly Call[]) => Call | undefined;
  readonly recordStart: (call: Call) => void;
  /** Removes the state of a client that has no calls left. */
  readonly recordEnd: (call: Call, others: Iterable<Call>) => void;
}

/** Selects the next client to serve. */
function createFairScheduler(): FairScheduler {
  const lastTurns = new Map<string, number>();
  let turn = 0;
  return {
    next: (waiting, running) => {
      const runningCount = (client: string): number => running.filter((each) => each.client === client).length;
      const rank = ({ client }: Call): readonly [number, number] => [runningCount(client), lastTurns.get(client) ?? 0];
      return waiting.reduce<Call | undefined>((best, call) => {
        if (best === undefined) return call;
        const [count, lastTurn] = rank(call);
        const [bestCount, bestLastTurn] = rank(best);
        return count < bestCount || (count === bestCount && lastTurn < bestLastTurn) ? call : best;
      }, undefined);
    },
    recordStart: ({ client }) => {
      turn += 1;
      lastTurns.set(client, turn);
    },
    recordEnd: ({ client }, others) => {
      for (const other of others) if (other.client === client) return;
      lastTurns.delete(client);
    },
  };
}

interface RunHistory {
  readonly isLong: (call: LaneCall) => boolean;
  readonly runMs: (call: Call) => number;
  readonly record: (call: Call, ranMs: number) => void;
}

/** Predicts a call's lane and run time from the same client's previous call to the same tool. */
function createRunHistory(quickMs: number): RunHistory {
  const lastRuns = new Map<string, LastRun>();
  const keyOf = ({ client, toolName }: LaneCall): string => `${toolName} ${client}`;
  return {
    isLong: (call) => call.limitMs > quickMs && (lastRuns.get(keyOf(call))?.wasLong ?? call.isLongByDefault),
    runMs: (call) => Math.min(call.limitMs, lastRuns.get(keyOf(call))?.ranMs ?? (call.isLong ? call.limitMs : quickMs)),
    record: (call, ranMs) => {
      // Delete first to keep the map in LRU order.
      lastRuns.delete(keyOf(call));
      lastRuns.set(keyOf(call), { ranMs, wasLong: call.observedLong });
      const [oldest] = lastRuns.keys();
      if (lastRuns.size > HISTORY_ENTRIES_MAX && oldest !== undefined) lastRuns.delete(oldest);
    },
  };
}
