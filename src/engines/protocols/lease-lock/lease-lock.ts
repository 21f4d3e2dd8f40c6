/**
 * A lock as a lease, with and without fencing tokens (Gray and Cheriton, SOSP 1989; Sanfilippo, Redlock, 2014;
 * Kleppmann, How to do distributed locking, 2016).
 *
 * Workers hold the lock for a time to live at one lock node or at a majority of several (Redlock), and meanwhile write
 * to a resource. A lock node frees the lock by its own wall clock, as Redis does, so that a jump of the clock frees it
 * early. A worker that is paused beyond its lease, a message that takes too long, a clock that jumps: each leaves two
 * workers that believe to hold the lock.
 * - Without fencing the resource takes all writes, and the lock is only as good as the clocks.
 * - With fencing every lease has a token, larger than those before, and the resource refuses what is smaller than it
 *   has seen. Then no assumption about time is left in the safety of the resource; the lock saves work.
 *
 * An operation without contention takes 3n messages for lock and release, 2n for the token, and 2 for the write. Lock
 * nodes have their state on disk, and after a restart the full time to live runs again. One lock, one resource; no
 * queue: who does not get the lock tries again after a random time.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { refuse } from '../kit/answers.ts';
import { byKind } from '../kit/messages.ts';
import { cancelTimer, respond, send, setTimer, stepBy, unchanged } from '../kit/steps.ts';
import { type Input, NO_OUTPUTS, type Protocol, type Request } from '../protocol.ts';
import { leaseLockProperties } from './lease-lock-properties.ts';
import type {
  Job,
  Lease,
  LeaseLockConfig,
  LeaseLockDurable,
  LeaseLockMessage,
  LeaseLockOutput,
  LeaseLockState,
  LeaseLockStep,
  LockNode,
  Resource,
  Worker,
} from './lease-lock-state.ts';
import { believes, describeLease, isSameLease, TIMERS, tokenOf, withDone } from './lease-lock-state.ts';

export const leaseLock: Protocol<LeaseLockConfig, LeaseLockState, LeaseLockMessage, LeaseLockDurable> = {
  timers: Object.values(TIMERS),
  initial,
  step: (state, input) => {
    switch (state.role) {
      case 'lock':
        return stepLockNode(state, input);
      case 'resource':
        return stepResource(state, input);
      case 'worker':
        return stepWorker(state, input);
    }
  },
  properties: leaseLockProperties,
  describe: {
    role: (state) => (state.role === 'worker' && believes(state) ? 'holder' : state.role),
    leads: (state) => state.role === 'worker' && believes(state),
    state: describeState,
    message: byKind({
      lock: ({ lease }) => `Lock #${lease.attempt}`,
      unlock: ({ lease }) => `Unlock #${lease.attempt}`,
      granted: ({ lease }) => `Granted #${lease.attempt}`,
      refused: ({ lease }) => `Refused #${lease.attempt}`,
      fence: ({ lease, counter }) => `Fence #${lease.attempt} counter ${counter}`,
      fenced: ({ lease, counter }) => `Fenced #${lease.attempt} counter ${counter}`,
      write: ({ lease, token, value }) => `Write ${value} under #${lease.attempt}, token ${token}`,
      written: ({ lease }) => `Written #${lease.attempt}`,
      rejected: ({ lease }) => `Rejected #${lease.attempt}`,
    }),
    messageBytes: (message, payloadBytes) => (message.kind === 'write' ? 48 + payloadBytes : 32),
  },
};

function initial(
  config: LeaseLockConfig,
  self: NodeIndex,
  durable: LeaseLockDurable | undefined,
  incarnation: number,
): LeaseLockStep {
  if (self < config.lockNodes) {
    const { lease, counter } = durable?.role === 'lock' ? durable : { lease: null, counter: 0 };
    return {
      state: { config, self, role: 'lock', lease, counter },
      outputs: lease === null ? NO_OUTPUTS : [expiryTimer(config)],
    };
  }
  if (self === config.lockNodes) {
    const { last, token, done } = durable?.role === 'resource' ? durable : { last: null, token: 0, done: [] };
    return unchanged({ config, self, role: 'resource', last, token, done });
  }
  return unchanged({
    config,
    self,
    role: 'worker',
    incarnation,
    attempts: 0,
    phase: 'idle',
    lease: null,
    agreed: [],
    refused: [],
    counter: 0,
    jobs: [],
    done: [],
  });
}

// Lock nodes

type Leased = Pick<LeaseLockMessage, 'lease'>;

const stepLockNode = stepBy<LockNode, LeaseLockMessage, LeaseLockStep>({
  messages: { lock: onLock, unlock: onUnlock, fence: onFence },
  timers: (state) => (state.lease === null ? unchanged(state) : freed(state)),
});

/** The time to live runs from the first grant: a repeated request does not prolong it. */
function onLock(state: LockNode, from: NodeIndex, { lease }: Leased): LeaseLockStep {
  const { config, counter } = state;
  const granted: LeaseLockOutput = send(from, { kind: 'granted', lease, counter });
  if (isSameLease(state.lease, lease)) return { state, outputs: [granted] };
  if (state.lease !== null) return { state, outputs: [send(from, { kind: 'refused', lease })] };
  const next: LockNode = { ...state, lease };
  return { state: next, outputs: [expiryTimer(config), persisted(next), granted] };
}

function onUnlock(state: LockNode, _from: NodeIndex, { lease }: Leased): LeaseLockStep {
  if (state.lease === null) return unchanged(state);
  return isSameLease(state.lease, lease) || !state.config.comparesOnRelease ? freed(state) : unchanged(state);
}

function freed(state: LockNode): LeaseLockStep {
  const next: LockNode = { ...state, lease: null };
  return { state: next, outputs: [cancelTimer(TIMERS.expiry), persisted(next)] };
}

/** Counters are installed for whoever asks: they say nothing of who holds the lock. */
function onFence(state: LockNode, from: NodeIndex, { lease, counter }: Leased & { counter: number }): LeaseLockStep {
  const fenced: LeaseLockOutput = send(from, { kind: 'fenced', lease, counter });
  if (state.counter >= counter) return { state, outputs: [fenced] };
  const next: LockNode = { ...state, counter };
  return { state: next, outputs: [persisted(next), fenced] };
}

function persisted({ role, lease, counter }: LockNode): LeaseLockOutput {
  return { kind: 'persist', durable: { role, lease, counter } };
}

function expiryTimer({ ttlMs }: LeaseLockConfig): LeaseLockOutput {
  return { kind: 'set_timer', timer: TIMERS.expiry, minMs: ttlMs, maxMs: ttlMs, wall: true };
}

// The resource

/** A repeated write has no second effect. With fencing, a write with a smaller token than one before it is refused. */
function stepResource(state: Resource, input: Input<LeaseLockMessage>): LeaseLockStep {
  if (input.kind !== 'message' || input.message.kind !== 'write') return unchanged(state);
  const { lease, token, client, number, value } = input.message;
  const tell = (kind: 'written' | 'rejected'): LeaseLockOutput => send(input.from, { kind, lease });
  const isRepeated = state.done.some((each) => each.client === client && each.number >= number);
  if (isRepeated) return { state, outputs: [tell('written')] };
  if (state.config.isFenced && token < state.token) return { state, outputs: [tell('rejected')] };
  const next: Resource = {
    ...state,
    last: { lease, token, value },
    token: Math.max(state.token, token),
    done: withDone(state.done, client, number),
  };
  const { role, last, done } = next;
  return {
    state: next,
    outputs: [{ kind: 'persist', durable: { role, last, token: next.token, done } }, tell('written')],
  };
}

// A worker: gets the lock from a majority of the lock nodes, works for a while, writes to the resource, and gives the
// lock back.
//
// It relies on its lease for less than the time to live, counted from before it asked; when that ends it lets go and
// tries again. But between looking at its clock and the arrival of what it sends anything may happen: a pause, a delay.
// Nothing that the worker does can prevent that; only the resource can.
//
// With fencing it learns, once it has the lock, the largest counter of a majority, and installs a larger one at a
// majority before it uses it. So whoever gets the lock after a token was used gets a larger one.

const COMMAND = 'lock_and_write';

/** Requests wait for one another; a repeated one is answered again when it is done. */
function onRequest(state: Worker, request: Request): LeaseLockStep {
  const { client, number, command } = request;
  if (command.kind !== COMMAND) return refuse(state, request, `a worker takes ${COMMAND}, not ${command.kind}`);
  const last = state.done.find((each) => each.client === client)?.number ?? 0;
  if (last >= number) return { state, outputs: last === number ? [answer({ client, number, value: 0 })] : NO_OUTPUTS };
  if (state.jobs.some((job) => job.client === client && job.number >= number)) return unchanged(state);
  const jobs = [...state.jobs, { client, number, value: command.value ?? 0 }];
  return state.phase === 'idle' ? acquire({ ...state, jobs }, []) : unchanged({ ...state, jobs });
}

/** What is about another lease than its own comes too late. */
function stepWorker(state: Worker, input: Input<LeaseLockMessage>): LeaseLockStep {
  const isLate = input.kind === 'message' && !isSameLease(input.message.lease, state.lease);
  return isLate ? unchanged(state) : stepPhase(state, input);
}

const during =
  <More extends readonly unknown[]>(phase: Worker['phase'], handle: (state: Worker, ...more: More) => LeaseLockStep) =>
  (state: Worker, ...more: More): LeaseLockStep =>
    state.phase === phase ? handle(state, ...more) : unchanged(state);

const stepPhase = stepBy<Worker, LeaseLockMessage, LeaseLockStep>({
  messages: {
    granted: during('acquire', (state, from, { counter }) => onGranted(state, from, counter)),
    refused: during('acquire', onRefused),
    fenced: during('fence', (state, from, { counter }) =>
      counter === state.counter ? onFenced(state, from) : unchanged(state),
    ),
    written: during('write', onWritten),
    rejected: during('write', letGo),
  },
  timers: {
    [TIMERS.acquire]: (state) =>
      state.phase === 'acquire' || state.phase === 'fence' ? letGo(state) : unchanged(state),
    [TIMERS.validity]: (state) => (state.lease === null ? unchanged(state) : letGo(state)),
    [TIMERS.backoff]: during('backoff', (state) => acquire(state, [])),
    [TIMERS.work]: during('hold', (state) => write({ ...state, phase: 'write' })),
    [TIMERS.retry]: during('write', write),
  },
  request: onRequest,
});

/** The lease begins, for the worker, before anybody is asked for it. */
function acquire(state: Worker, before: readonly LeaseLockOutput[]): LeaseLockStep {
  const { config, self, incarnation } = state;
  const attempts = state.attempts + 1;
  const lease: Lease = { worker: self, incarnation, attempt: attempts };
  const next: Worker = { ...state, attempts, phase: 'acquire', lease, agreed: [], refused: [], counter: 0 };
  const outputs = [
    ...before,
    setTimer(TIMERS.validity, config.validityMs),
    setTimer(TIMERS.acquire, config.acquireTimeoutMs),
    ...toLockNodes(config, { kind: 'lock', lease }),
  ];
  return { state: next, outputs };
}

function onGranted(state: Worker, from: NodeIndex, counter: number): LeaseLockStep {
  if (state.agreed.includes(from)) return unchanged(state);
  const agreed = [...state.agreed, from];
  const next: Worker = { ...state, agreed, counter: Math.max(state.counter, counter) };
  if (agreed.length < majorityOf(state.config)) return unchanged(next);
  return state.config.isFenced ? fence(next) : hold(next);
}

/** When too many refuse for a majority, waiting is of no use. */
function onRefused(state: Worker, from: NodeIndex): LeaseLockStep {
  if (state.refused.includes(from)) return unchanged(state);
  const next: Worker = { ...state, refused: [...state.refused, from] };
  const isHopeless = next.refused.length > state.config.lockNodes - majorityOf(state.config);
  return isHopeless ? letGo(next) : unchanged(next);
}

function fence(state: Worker): LeaseLockStep {
  const { config, lease } = state;
  const counter = state.counter + 1;
  const next: Worker = { ...state, phase: 'fence', agreed: [], counter };
  return { state: next, outputs: lease === null ? NO_OUTPUTS : toLockNodes(config, { kind: 'fence', lease, counter }) };
}

function onFenced(state: Worker, from: NodeIndex): LeaseLockStep {
  if (state.agreed.includes(from)) return unchanged(state);
  const next: Worker = { ...state, agreed: [...state.agreed, from] };
  return next.agreed.length < majorityOf(state.config) ? unchanged(next) : hold(next);
}

/** The lock is there: the work begins. */
function hold(state: Worker): LeaseLockStep {
  const { workMs } = state.config;
  const next: Worker = { ...state, phase: 'hold', agreed: [], refused: [] };
  return { state: next, outputs: [cancelTimer(TIMERS.acquire), setTimer(TIMERS.work, workMs / 2, workMs * 1.5)] };
}

function write(state: Worker): LeaseLockStep {
  const { config, lease } = state;
  const job = state.jobs[0];
  if (lease === null || job === undefined) return unchanged(state);
  const { client, number, value } = job;
  const message: LeaseLockMessage = { kind: 'write', lease, token: tokenOf(state), client, number, value };
  return { state, outputs: [send(config.lockNodes, message), setTimer(TIMERS.retry, config.retryMs)] };
}

function onWritten(state: Worker): LeaseLockStep {
  const [job, ...jobs] = state.jobs;
  if (job === undefined) return unchanged(state);
  const done = withDone(state.done, job.client, job.number);
  const outputs = [answer(job), ...release(state)];
  const next: Worker = { ...state, phase: 'idle', lease: null, counter: 0, jobs, done };
  return jobs.length === 0 ? { state: next, outputs } : rest(next, outputs);
}

/** The lease is lost, or could not be had: the same once more, later. What was written already, the resource knows. */
function letGo(state: Worker): LeaseLockStep {
  return rest({ ...state, lease: null, agreed: [], refused: [], counter: 0 }, release(state));
}

function rest(state: Worker, outputs: readonly LeaseLockOutput[]): LeaseLockStep {
  const { backoffMs } = state.config;
  return {
    state: { ...state, phase: 'backoff' },
    outputs: [...outputs, setTimer(TIMERS.backoff, backoffMs / 2, backoffMs * 1.5)],
  };
}

function release({ config, lease }: Worker): LeaseLockOutput[] {
  if (lease === null) return [];
  const timers = [TIMERS.acquire, TIMERS.validity, TIMERS.work, TIMERS.retry].map(cancelTimer);
  return [...timers, ...toLockNodes(config, { kind: 'unlock', lease })];
}

function majorityOf({ lockNodes }: LeaseLockConfig): number {
  return Math.floor(lockNodes / 2) + 1;
}

function toLockNodes({ lockNodes }: LeaseLockConfig, message: LeaseLockMessage): LeaseLockOutput[] {
  return Array.from({ length: lockNodes }, (_, to) => send(to, message));
}

function answer({ client, number }: Job): LeaseLockOutput {
  return respond({ client, number }, { status: 'ok' });
}

// In words

function describeState(state: LeaseLockState): string {
  const { config } = state;
  switch (state.role) {
    case 'lock': {
      const holder = state.lease === null ? 'free' : `locked by ${describeLease(state.lease, config)}`;
      return config.isFenced ? `${holder}, counter ${state.counter}` : holder;
    }
    case 'resource': {
      if (state.last === null) return 'nothing written';
      const written = `${state.last.value} by ${describeLease(state.last.lease, config)}`;
      return config.isFenced ? `${written}, token ${state.token}` : written;
    }
    case 'worker': {
      const lease = state.lease === null ? '' : ` ${describeLease(state.lease, config)}`;
      const token = believes(state) && config.isFenced ? `, token ${tokenOf(state)}` : '';
      return `${state.phase}${lease}${token}, ${state.jobs.length} to do`;
    }
  }
}
