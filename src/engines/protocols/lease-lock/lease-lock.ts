/**
 * A lease-based lock, with and without fencing tokens (Gray and Cheriton, SOSP 1989; Sanfilippo, Redlock, 2014;
 * Kleppmann, How to do distributed locking, 2016).
 *
 * A worker acquires the lock for a TTL, on a single lock node or on a majority (Redlock), and writes to a resource
 * while holding it. As in Redis, a lock node expires the lock by its wall clock, so a clock jump can free it early. A
 * process pause, a delayed message or a clock jump can each leave two workers assuming that they hold the lock.
 * - Without fencing, the resource accepts every write, so safety depends on timing.
 * - With fencing, each lease has a larger token than its predecessors, and the resource rejects stale tokens. Safety
 * then needs no timing assumption, and the lock only avoids wasted work.
 *
 * An uncontended operation takes 3n messages to lock and release, 2n for the token and 2 for the write. Lock nodes
 * persist their state, and the full TTL starts over after a restart. There is one lock, one resource and no wait queue:
 * a worker that fails to acquire the lock retries after a random delay.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import { byKind } from '../kit/messages.ts';
import { rejectRequest } from '../kit/responses.ts';
import { cancelTimer, createStep, respond, send, setTimer, unchanged } from '../kit/steps.ts';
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
import { assumesLockHeld, describeLease, isSameLease, TIMERS, tokenOf, withDone } from './lease-lock-state.ts';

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
    role: (state) => (state.role === 'worker' && assumesLockHeld(state) ? 'holder' : state.role),
    leads: (state) => state.role === 'worker' && assumesLockHeld(state),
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

type LeaseMessage = Pick<LeaseLockMessage, 'lease'>;

const stepLockNode = createStep<LockNode, LeaseLockMessage, LeaseLockStep>({
  messages: { lock: onLock, unlock: onUnlock, fence: onFence },
  timers: (state) => (state.lease === null ? unchanged(state) : freeLock(state)),
});

/** The TTL starts at the first grant. A duplicate request does not extend it. */
function onLock(state: LockNode, from: NodeIndex, { lease }: LeaseMessage): LeaseLockStep {
  const { config, counter } = state;
  const granted: LeaseLockOutput = send(from, { kind: 'granted', lease, counter });
  if (isSameLease(state.lease, lease)) return { state, outputs: [granted] };
  if (state.lease !== null) return { state, outputs: [send(from, { kind: 'refused', lease })] };
  const next: LockNode = { ...state, lease };
  return { state: next, outputs: [expiryTimer(config), persist(next), granted] };
}

function onUnlock(state: LockNode, _from: NodeIndex, { lease }: LeaseMessage): LeaseLockStep {
  if (state.lease === null) return unchanged(state);
  return isSameLease(state.lease, lease) || !state.config.comparesOnRelease ? freeLock(state) : unchanged(state);
}

function freeLock(state: LockNode): LeaseLockStep {
  const next: LockNode = { ...state, lease: null };
  return { state: next, outputs: [cancelTimer(TIMERS.expiry), persist(next)] };
}

/** Any worker may raise the counter, whether or not it holds the lock. */
function onFence(
  state: LockNode,
  from: NodeIndex,
  { lease, counter }: LeaseMessage & { counter: number },
): LeaseLockStep {
  const fenced: LeaseLockOutput = send(from, { kind: 'fenced', lease, counter });
  if (state.counter >= counter) return { state, outputs: [fenced] };
  const next: LockNode = { ...state, counter };
  return { state: next, outputs: [persist(next), fenced] };
}

function persist({ role, lease, counter }: LockNode): LeaseLockOutput {
  return { kind: 'persist', durable: { role, lease, counter } };
}

function expiryTimer({ ttlMs }: LeaseLockConfig): LeaseLockOutput {
  return { kind: 'set_timer', timer: TIMERS.expiry, minMs: ttlMs, maxMs: ttlMs, wall: true };
}

// The resource

/** Ignores duplicate writes. With fencing, rejects a write whose token is smaller than the largest one accepted. */
function stepResource(state: Resource, input: Input<LeaseLockMessage>): LeaseLockStep {
  if (input.kind !== 'message' || input.message.kind !== 'write') return unchanged(state);
  const { lease, token, client, number, value } = input.message;
  const reply = (kind: 'written' | 'rejected'): LeaseLockOutput => send(input.from, { kind, lease });
  const isRepeated = state.done.some((each) => each.client === client && each.number >= number);
  if (isRepeated) return { state, outputs: [reply('written')] };
  if (state.config.isFenced && token < state.token) return { state, outputs: [reply('rejected')] };
  const next: Resource = {
    ...state,
    last: { lease, token, value },
    token: Math.max(state.token, token),
    done: withDone(state.done, client, number),
  };
  const { role, last, done } = next;
  return {
    state: next,
    outputs: [{ kind: 'persist', durable: { role, last, token: next.token, done } }, reply('written')],
  };
}

// A worker acquires the lock from a majority of the lock nodes, works for a while, writes to the resource and releases
// the lock.
//
// The worker relies on its lease for less than the TTL, measured from before its request, and then releases the lock
// and retries. A pause or a delay can still occur between the lease check and the arrival of the write. Only the
// resource can guard against that.
//
// With fencing, the worker reads the largest counter from a majority while acquiring the lock, and installs a larger
// one on a majority before using it. Any worker that acquires the lock after a token was used therefore gets a larger
// token.

const COMMAND = 'lock_and_write';

/** Queues the request. A retry of a completed request is acknowledged again. */
function onRequest(state: Worker, request: Request): LeaseLockStep {
  const { client, number, command } = request;
  if (command.kind !== COMMAND)
    return rejectRequest(state, request, `a worker supports ${COMMAND}, not ${command.kind}`);
  const last = state.done.find((each) => each.client === client)?.number ?? 0;
  if (last >= number)
    return { state, outputs: last === number ? [responseOf({ client, number, value: 0 })] : NO_OUTPUTS };
  if (state.jobs.some((job) => job.client === client && job.number >= number)) return unchanged(state);
  const jobs = [...state.jobs, { client, number, value: command.value ?? 0 }];
  return state.phase === 'idle' ? acquire({ ...state, jobs }, []) : unchanged({ ...state, jobs });
}

/** Ignores messages about any lease other than the current one. */
function stepWorker(state: Worker, input: Input<LeaseLockMessage>): LeaseLockStep {
  const isLate = input.kind === 'message' && !isSameLease(input.message.lease, state.lease);
  return isLate ? unchanged(state) : stepPhase(state, input);
}

const during =
  <Args extends readonly unknown[]>(phase: Worker['phase'], handle: (state: Worker, ...args: Args) => LeaseLockStep) =>
  (state: Worker, ...args: Args): LeaseLockStep =>
    state.phase === phase ? handle(state, ...args) : unchanged(state);

const stepPhase = createStep<Worker, LeaseLockMessage, LeaseLockStep>({
  messages: {
    granted: during('acquire', (state, from, { counter }) => onGranted(state, from, counter)),
    refused: during('acquire', onDenied),
    fenced: during('fence', (state, from, { counter }) =>
      counter === state.counter ? onFenced(state, from) : unchanged(state),
    ),
    written: during('write', onWritten),
    rejected: during('write', abortAttempt),
  },
  timers: {
    [TIMERS.acquire]: (state) =>
      state.phase === 'acquire' || state.phase === 'fence' ? abortAttempt(state) : unchanged(state),
    [TIMERS.validity]: (state) => (state.lease === null ? unchanged(state) : abortAttempt(state)),
    [TIMERS.backoff]: during('backoff', (state) => acquire(state, [])),
    [TIMERS.work]: during('hold', (state) => write({ ...state, phase: 'write' })),
    [TIMERS.retry]: during('write', write),
  },
  request: onRequest,
});

/** Starts the validity timer before sending any lock request. */
function acquire(state: Worker, priorOutputs: readonly LeaseLockOutput[]): LeaseLockStep {
  const { config, self, incarnation } = state;
  const attempts = state.attempts + 1;
  const lease: Lease = { worker: self, incarnation, attempt: attempts };
  const next: Worker = { ...state, attempts, phase: 'acquire', lease, agreed: [], refused: [], counter: 0 };
  const outputs = [
    ...priorOutputs,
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

/** Aborts the attempt once too many nodes have denied it for a majority to be possible. */
function onDenied(state: Worker, from: NodeIndex): LeaseLockStep {
  if (state.refused.includes(from)) return unchanged(state);
  const next: Worker = { ...state, refused: [...state.refused, from] };
  const isMajorityImpossible = next.refused.length > state.config.lockNodes - majorityOf(state.config);
  return isMajorityImpossible ? abortAttempt(next) : unchanged(next);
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

/** Starts the work under the acquired lock. */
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
  const outputs = [responseOf(job), ...release(state)];
  const next: Worker = { ...state, phase: 'idle', lease: null, counter: 0, jobs, done };
  return jobs.length === 0 ? { state: next, outputs } : backOff(next, outputs);
}

/** Releases a lost or unacquired lease and retries the job after a backoff. The resource deduplicates the write. */
function abortAttempt(state: Worker): LeaseLockStep {
  return backOff({ ...state, lease: null, agreed: [], refused: [], counter: 0 }, release(state));
}

function backOff(state: Worker, outputs: readonly LeaseLockOutput[]): LeaseLockStep {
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

function responseOf({ client, number }: Job): LeaseLockOutput {
  return respond({ client, number }, { status: 'ok' });
}

// Descriptions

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
      const token = assumesLockHeld(state) && config.isFenced ? `, token ${tokenOf(state)}` : '';
      return `${state.phase}${lease}${token}, ${state.jobs.length} pending`;
    }
  }
}
