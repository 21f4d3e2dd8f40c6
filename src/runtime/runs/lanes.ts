/**
 * Decides which waiting call gets a thread next, so that quick calls never wait for long ones.
 *
 * There are two lanes. Calls that are expected to be quick may take any thread; long ones may take all but one. What is
 * expected of a client's next call of a tool is what its last one was, and of the first what the tool says. A call that proves long in the quick lane becomes a
 * long one where it runs, if the long lane has room; otherwise it has to stop and wait there (`provesLong`).
 *
 * Within a lane, the next call is one of the client that has the fewest running, and among those of the client that was
 * served longest ago: someone who sends thirty calls waits for their own.
 */

export interface LaneRules {
  readonly threads: number;
  /** Calls that wait, of everybody and of one client. */
  readonly waitingMax: number;
  readonly waitingPerClientMax: number;
  /** A call that computes longer is a long one. */
  readonly quickMs: number;
  readonly nowMs: () => number;
}

export interface LaneCall {
  /** Who asks; calls of the same client share what it gets. */
  readonly client: string;
  readonly toolName: string;
  /** How long the call may take once it runs. */
  readonly limitMs: number;
  /** What is expected of a client's first call. */
  readonly isUsuallyLong: boolean;
}

export interface Lanes {
  /** Joins the queue; undefined if it is full. */
  readonly enter: (call: LaneCall) => Place | undefined;
}

export interface Place {
  /** Resolves when a thread is free for this call. */
  readonly turn: () => Promise<void>;
  /** How long this call is likely to wait until then; 0 once it runs. */
  readonly expectedWaitMs: () => number;
  /** How long this call is likely to run. */
  readonly expectedRunMs: () => number;
  /** How long the lane has not moved: the wait of its next call. */
  readonly stalledMs: () => number;
  /** The running call is not quick. False if it has to stop: it waits for its turn again. */
  readonly provesLong: () => boolean;
  /** The call has ended, or will never start. */
  readonly leave: () => void;
}

/** The last call of one client to one tool. */
interface LastRun {
  readonly ranMs: number;
  readonly wasLong: boolean;
}

interface Call extends LaneCall {
  isLong: boolean;
  /** Not only expected to be long. */
  provedLong: boolean;
  enteredMs: number;
  startedMs: number | undefined;
  start: () => void;
  turn: Promise<void>;
}

/** Pairs of client and tool whose last call is remembered. */
const REMEMBERED_MAX = 10_000;

export function createLanes({ threads, waitingMax, waitingPerClientMax, quickMs, nowMs }: LaneRules): Lanes {
  const calls = new Set<Call>();
  const memory = createMemory(quickMs);
  /** With a single thread there is one lane, the long one. */
  const longMax = Math.max(1, threads - 1);
  const running = (): Call[] => [...calls].filter(({ startedMs }) => startedMs !== undefined);
  const waiting = (isLong: boolean): Call[] =>
    [...calls].filter((call) => call.startedMs === undefined && call.isLong === isLong);
  const turns = createTurns();
  function startNext(): void {
    for (;;) {
      const busy = running();
      if (busy.length >= threads) return;
      const long = busy.filter(({ isLong }) => isLong).length < longMax ? turns.next(waiting(true), busy) : undefined;
      const quick = turns.next(waiting(false), busy);
      // Among quick calls that never end, a long one still gets its threads; the last one is for quick calls.
      const isQuickServed = quick === undefined || busy.some(({ isLong }) => !isLong);
      const next = isQuickServed ? (long ?? quick) : quick;
      if (next === undefined) return;
      next.startedMs = nowMs();
      turns.took(next);
      next.start();
    }
  }

  const expectedWaitMs = (call: Call): number => {
    if (call.startedMs !== undefined) return 0;
    const rivals = running().filter(({ isLong }) => !call.isLong || isLong);
    const queue = waiting(call.isLong);
    const ahead = queue.slice(0, queue.indexOf(call));
    return firstFreeMs({ rivals, ahead, threads: call.isLong ? longMax : threads, now: nowMs(), runMs: memory.runMs });
  };

  function provesLong(call: Call): boolean {
    call.provedLong = true;
    if (call.isLong) return true;
    const isRoom = running().filter(({ isLong }) => isLong).length < longMax;
    memory.keep(call, call.limitMs);
    call.isLong = true;
    if (!isRoom) Object.assign(call, { startedMs: undefined, enteredMs: nowMs(), ...nextTurn() });
    startNext();
    return isRoom;
  }

  function leave(call: Call): void {
    if (!calls.delete(call)) return;
    if (call.startedMs !== undefined) memory.keep(call, nowMs() - call.startedMs);
    turns.left(call, calls);
    startNext();
  }

  const enter = (asked: LaneCall): Place | undefined => {
    const queue = [...calls].filter(({ startedMs }) => startedMs === undefined);
    const own = queue.filter(({ client }) => client === asked.client);
    if (queue.length >= waitingMax || own.length >= waitingPerClientMax) return undefined;
    const isLong = threads === 1 || memory.isLong(asked);
    const call: Call = { ...asked, isLong, provedLong: false, enteredMs: nowMs(), startedMs: undefined, ...nextTurn() };
    calls.add(call);
    startNext();
    return {
      turn: () => call.turn,
      expectedWaitMs: () => expectedWaitMs(call),
      expectedRunMs: () => memory.runMs(call),
      stalledMs: () => Math.max(0, ...waiting(call.isLong).map(({ enteredMs }) => nowMs() - enteredMs)),
      provesLong: () => provesLong(call),
      leave: () => leave(call),
    };
  };
  return { enter };
}

interface Traffic {
  readonly rivals: readonly Call[];
  readonly ahead: readonly Call[];
  readonly threads: number;
  readonly now: number;
  readonly runMs: Memory['runMs'];
}

/** The time until a thread is free if every call takes as long as expected, each on the first free thread. */
function firstFreeMs({ rivals, ahead, threads, now, runMs }: Traffic): number {
  const ends = rivals.map((rival) => Math.max(0, (rival.startedMs ?? now) + runMs(rival) - now));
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

interface Turns {
  readonly next: (waiting: readonly Call[], running: readonly Call[]) => Call | undefined;
  readonly took: (call: Call) => void;
  /** Forgets clients that have no calls any more. */
  readonly left: (call: Call, others: Iterable<Call>) => void;
}

/** Whose turn it is among clients. */
function createTurns(): Turns {
  const lastTurns = new Map<string, number>();
  let turn = 0;
  return {
    next: (waiting, running) => {
      const busyFor = (client: string): number => running.filter((each) => each.client === client).length;
      const rank = ({ client }: Call): readonly [number, number] => [busyFor(client), lastTurns.get(client) ?? 0];
      return waiting.reduce<Call | undefined>((best, call) => {
        if (best === undefined) return call;
        const [fewer, earlier] = rank(call);
        const [few, early] = rank(best);
        return fewer < few || (fewer === few && earlier < early) ? call : best;
      }, undefined);
    },
    took: ({ client }) => {
      turn += 1;
      lastTurns.set(client, turn);
    },
    left: ({ client }, others) => {
      for (const other of others) if (other.client === client) return;
      lastTurns.delete(client);
    },
  };
}

interface Memory {
  readonly isLong: (call: LaneCall) => boolean;
  readonly runMs: (call: Call) => number;
  readonly keep: (call: Call, ranMs: number) => void;
}

/** What is expected of a call, from the last one of the same client to the same tool. */
function createMemory(quickMs: number): Memory {
  const lastRuns = new Map<string, LastRun>();
  const keyOf = ({ client, toolName }: LaneCall): string => `${toolName} ${client}`;
  return {
    isLong: (call) => call.limitMs > quickMs && (lastRuns.get(keyOf(call))?.wasLong ?? call.isUsuallyLong),
    runMs: (call) => Math.min(call.limitMs, lastRuns.get(keyOf(call))?.ranMs ?? (call.isLong ? call.limitMs : quickMs)),
    keep: (call, ranMs) => {
      // Deleted first, so that the map stays in the order of last use.
      lastRuns.delete(keyOf(call));
      lastRuns.set(keyOf(call), { ranMs, wasLong: call.provedLong });
      const [oldest] = lastRuns.keys();
      if (lastRuns.size > REMEMBERED_MAX && oldest !== undefined) lastRuns.delete(oldest);
    },
  };
}
