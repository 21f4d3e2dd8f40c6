/** Decides when a testbed is idle, from its threads and from the events on quorate's own sockets. */
import type { Socket } from 'node:net';
import { setImmediate } from 'node:timers/promises';
import type { Reason, ReasonCode } from '../../../kernel/services/reason-codes.ts';
import { Inconclusive } from '../../../kernel/services/testbed.ts';
import { sendSignal } from '../../processes/servers/process-tree.ts';
import { sleepSync } from './proc-files.ts';
import { type Owners, ThreadMonitor } from './thread-monitor.ts';

const POLL_MS_MAX = 10;
/** Most steps end sooner than a timer of the event loop can fire. These waits block it, so they are short and few. */
const FIRST_POLLS_MS = [0.02, 0.04, 0.08, 0.1, 0.15, 0.2];
const SCANS_PER_STALL = 20;
const QUOTE_LENGTH_MAX = 300;
/** Each consecutive write that got a reply extends the wait for the next reply by this much. */
const WAIT_MS_PER_REPLY = 0.25;

export class Activity {
  readonly monitor = new ThreadMonitor();
  /** Messages that have arrived in part. Nagle's algorithm can delay the rest while the sender sleeps. */
  readonly incomplete = new Set<object>();
  readonly timeoutMs: number;
  /** The last line of each owner's output, which a timeout quotes. */
  readonly lastLines = new Map<string, string>();
  /** `onStall` is called repeatedly while one of these owners stays busy. */
  stallHandler: { onStall(owners: Owners, count: number): void; onIdle(): void } | undefined;
  private readonly sockets = new Map<Socket, { readonly peer: string; bytesWritten: number }>();
  /** The owners that may have been woken, each with its socket if that was the only cause. */
  private readonly woken = new Map<string, Socket | undefined>();
  /** The writes since the last one that left its receiver idle and silent. */
  private answeredWrites = 0;
  private readonly deferred: (() => void)[] = [];
  private events = 0;
  private wake: (() => void) | undefined;
  private isClosed = false;
  private failure: Error | undefined;
  private abortReason: Reason | undefined;

  constructor(timeoutMs: number) {
    this.timeoutMs = timeoutMs;
  }

  /** Records that the processes of an actor or store may have been woken. */
  notify(owner: string, cause?: Socket): void {
    this.woken.set(owner, this.woken.has(owner) && this.woken.get(owner) !== cause ? undefined : cause);
    this.events += 1;
    this.wake?.();
  }

  /** Counts the socket's traffic as activity of its peer, and closes it with the testbed. */
  watch(socket: Socket, peer: string): Socket {
    this.sockets.set(socket, { peer, bytesWritten: 0 });
    for (const event of ['connect', 'drain', 'end', 'error', 'close']) socket.on(event, () => this.notify(peer));
    socket.on('data', () => this.notify(peer, socket));
    this.notify(peer);
    return socket.setNoDelay().on('close', () => this.sockets.delete(socket));
  }

  /** Records that the traffic on this socket has left its peer no work, so that `idle` need not scan the peer for it. */
  dismiss(socket: object): void {
    for (const [owner, cause] of this.woken) if (cause === socket) this.woken.delete(owner);
  }

  /** The testbed becomes idle only after this work of quorate itself, and `idle` throws its error. */
  track(work: Promise<void>): void {
    this.incomplete.add(work);
    // A scan may already have found the processes idle.
    this.events += 1;
    void work
      .catch((error: Error) => {
        this.failure ??= error;
      })
      .then(() => this.incomplete.delete(work));
  }

  /** Runs `action` once all processes wait. `idle` then also waits for the reaction of the owner. */
  whenIdle(owner: string, action: () => void): void {
    this.deferred.push(() => {
      action();
      this.notify(owner);
    });
  }

  /** A process or thread of the testbed must be signaled through this method, so that `idle` waits for it. */
  signal(id: number, name: NodeJS.Signals): void {
    const owner = this.monitor.threads.get(id)?.owner;
    if (owner === undefined) return;
    sendSignal(id, name);
    this.notify(owner);
  }

  /** Scans only the owners that got a message or a signal, since no timer can wake the others. `woken` adds owners. */
  async idle(woken: readonly string[] = []): Promise<void> {
    for (const owner of woken) this.notify(owner);
    const startMs = performance.now();
    let eventsAtWrite: number | undefined;
    for (let [scans, polls] = [1, 0]; ; scans++) {
      this.throwIfClosed();
      if (this.failure !== undefined) throw this.failure;
      if (scans % SCANS_PER_STALL === 0) this.stallHandler?.onStall(this.woken, scans / SCANS_PER_STALL);
      const waitedMs = performance.now() - startMs;
      let replyWaitMs = 0;
      if (this.noticeWrites()) {
        eventsAtWrite = this.events;
        // A scan would only take CPU time from a process that is about to reply.
        replyWaitMs = Math.floor(Math.min(POLL_MS_MAX, WAIT_MS_PER_REPLY * this.answeredWrites++));
      }
      const { events } = this;
      const isStillIdle = replyWaitMs === 0 && this.incomplete.size === 0 ? this.monitor.scan(this.woken) : undefined;
      if (isStillIdle === undefined) {
        const shortPollMs = replyWaitMs === 0 ? FIRST_POLLS_MS[polls++] : undefined;
        await this.nextEvent(shortPollMs ?? Math.max(replyWaitMs, Math.min(POLL_MS_MAX, 1 + waitedMs / 5)));
      } else {
        // Only the second callback is certain to follow a poll of the sockets.
        await setImmediate();
        await setImmediate();
        this.throwIfClosed();
        if (events === this.events && !this.noticeWrites() && isStillIdle()) {
          if (events === eventsAtWrite) this.answeredWrites = 0;
          this.stallHandler?.onIdle();
          if (this.deferred.length === 0) return this.woken.clear();
          for (const action of this.deferred.splice(0)) action();
        }
      }
      if (waitedMs > this.timeoutMs && this.failure === undefined) {
        const owner = this.monitor.busyOwner ?? [...this.woken.keys()][0] ?? 'A process';
        throw this.timeout(owner, 'was still busy after', 'end its busy loop, or raise');
      }
    }
  }

  /** Bounds an operation in real time. `what` is the subject of the message. */
  async limit<Result>(what: string, operation: Promise<Result>): Promise<Result> {
    let timer: NodeJS.Timeout | undefined;
    const timeout = new Promise<never>((_, reject) => {
      timer = setTimeout(() => reject(this.timeout(what, 'did not finish within', 'raise')), this.timeoutMs);
    });
    return Promise.race([operation, timeout]).finally(() => {
      clearTimeout(timer);
      this.throwIfClosed();
    });
  }

  /** Ends the test with the verdict `unknown`. `message` is a sentence with the remedy. */
  abort(code: ReasonCode, message: string): void {
    this.abortReason ??= { code, message };
  }

  throwIfClosed(): void {
    if (this.abortReason !== undefined) throw new Inconclusive(this.abortReason.code, this.abortReason.message);
    if (this.isClosed) throw new Inconclusive('search/stopped', 'The test was stopped.');
  }

  close(): void {
    this.isClosed = true;
    for (const socket of this.sockets.keys()) socket.destroy();
    this.monitor.close();
  }

  private timeout(owner: string, problem: string, remedy: string): Inconclusive {
    const line = this.lastLines.get(owner);
    const output = line === undefined ? '' : ` Its last output was ${JSON.stringify(line.slice(0, QUOTE_LENGTH_MAX))}.`;
    return new Inconclusive(
      'service/timeout',
      `${owner} ${problem} ${this.timeoutMs / 1_000} s: ${remedy} timeout_seconds in the test file.${output}`,
    );
  }

  /** Returns whether quorate has written to a socket since the last call. */
  private noticeWrites(): boolean {
    const { events } = this;
    this.sockets.forEach((seen, socket) => {
      const { bytesWritten } = socket;
      if (bytesWritten !== seen.bytesWritten) this.notify(seen.peer, socket);
      seen.bytesWritten = bytesWritten;
    });
    return this.events > events;
  }

  private nextEvent(timeoutMs: number): Promise<void> {
    if (timeoutMs < 1) {
      sleepSync(timeoutMs);
      return setImmediate();
    }
    return new Promise((resolve) => {
      const timer = setTimeout(resolve, timeoutMs);
      this.wake = () => {
        clearTimeout(timer);
        resolve();
      };
    });
  }
}
