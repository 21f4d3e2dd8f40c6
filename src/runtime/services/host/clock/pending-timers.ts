/** Lists the timers of the actors and the stores in one form, each with the way to fire it. */

import { parseStoreName } from '../../../../kernel/services/service-names.ts';
import type { Deadline } from '../../../../kernel/services/testbed.ts';
import type { Link } from '../../proxy/link.ts';
import type { Proxies } from '../../proxy/proxies.ts';
import type { Store } from '../../stores/store.ts';
import type { Activity } from '../activity.ts';
import { existsInProc } from '../proc-files.ts';
import { BRIEF_MS } from './page-layout.ts';
import type { ProcessClocks } from './process-clocks.ts';
import type { PublishedTimer, VirtualClock } from './virtual-clock.ts';

/** These threads of the JVM run no application code. The kernel truncates a name to 15 characters. */
const RUNTIME_THREAD =
  /^(?:VM Periodic Tas|VM Thread|G1 .*|C[12] CompilerThre|Monitor Deflati|Sweeper thread|ZDirector|ZStat)$/;
/** The ids of timers that belong to no thread are multiples of this apart, which exceeds every thread id. */
const ID_RANGE = 2 ** 22;

export interface TimeContext {
  readonly clock: VirtualClock;
  readonly activity: Activity;
  readonly proxies: Proxies;
  readonly actors: readonly string[];
  readonly stores: () => readonly Store[];
}

/** `remainingMs` is negative for an overdue timer. */
export interface Timer extends Deadline {
  readonly kind: 'application' | 'go' | 'runtime' | 'store';
  /** The wait belongs to the current step: a runtime yields, or the deadlock detector is about to run. */
  readonly isBrief: boolean;
  fire(): Promise<void> | void;
}

export class PendingTimers {
  private readonly context: TimeContext;
  private readonly processes: ProcessClocks;
  /** The times of day at which each blocking read should end, and at which the server checks that next. */
  private readonly blockingReads = new WeakMap<object, { readonly endMs: number; checkMs: number }>();

  constructor(context: TimeContext, processes: ProcessClocks) {
    this.context = context;
    this.processes = processes;
  }

  /** The processes must be idle. */
  list(): Timer[] {
    const { clock, activity, proxies } = this.context;
    const published = clock.timers((id) => activity.monitor.threads.has(id) || existsInProc(id));
    const links = [...proxies.links];
    return [
      ...published.map((timer) => this.actorTimer(timer) ?? this.backendTimer(timer, links)),
      ...links.map((link) => this.blockingRead(link)),
      ...this.goTimers(),
      ...this.brokerTimers(),
    ].filter((timer) => timer !== undefined);
  }

  private actorTimer(timer: PublishedTimer): Timer | undefined {
    const { activity, actors } = this.context;
    const thread = activity.monitor.threads.get(timer.thread);
    if (thread === undefined || !actors.includes(thread.owner)) return undefined;
    return {
      id: idOf(timer),
      owner: thread.owner,
      remainingMs: timer.remainingMs,
      kind: RUNTIME_THREAD.test(thread.name) ? 'runtime' : 'application',
      isBrief: timer.kind === 'BRIEF_WAIT',
      fire: () => this.signal(timer),
    };
  }

  /** Only the server processes of the actors' connections count. */
  private backendTimer(timer: PublishedTimer, links: readonly Link[]): Timer | undefined {
    const link = links.find(({ options }) => options.protocol.backend === timer.thread);
    if (link === undefined) return undefined;
    const timeout = storeTimer(idOf(timer), link, timer.remainingMs, () => {
      if (timer.kind === 'ALARM') return this.signal(timer);
      timer.disarm();
      return this.checkTimeouts(link);
    });
    // An idle session has a timer that flushes statistics. A stop for it would follow every stop for a poll.
    const isIdle = link.unanswered === undefined && !link.options.protocol.isInTransaction;
    return isIdle ? { ...timeout, kind: 'runtime', isBrief: false } : timeout;
  }

  private blockingRead(link: Link): Timer | undefined {
    const { clock } = this.context;
    const request = link.unanswered;
    if (!request?.timeoutMs) return undefined;
    // Redis ends the read once the time exceeds its deadline.
    const endMs = clock.wallMs + request.timeoutMs + 1;
    const read = this.blockingReads.get(request) ?? { endMs, checkMs: endMs };
    this.blockingReads.set(request, read);
    return storeTimer(2 * ID_RANGE + link.options.connection, link, read.checkMs - clock.wallMs, () => {
      // The server may be slightly ahead of the clock, so the checks continue with exponential backoff.
      read.checkMs = clock.wallMs + Math.max(1, clock.wallMs - read.endMs);
      return this.checkTimeouts(link);
    });
  }

  private brokerTimers(): Timer[] {
    const { clock, stores } = this.context;
    return stores().flatMap((store, index) =>
      (store.timers?.() ?? [])
        .filter(({ atMs }) => atMs < Infinity)
        .map(({ atMs, fire }) => ({
          id: 3 * ID_RANGE + index,
          owner: store.name,
          remainingMs: atMs - clock.wallMs,
          kind: 'store',
          isBrief: false,
          fire,
        })),
    );
  }

  /** SIGURG interrupts the wait, after which Go reads the clock again. */
  private goTimers(): Timer[] {
    return this.processes.goClocks().flatMap(({ pid, owner, go }) => {
      const timer = go.nextTimer();
      if (timer === undefined) return [];
      const fire = (): void => this.context.activity.signal(timer.thread, 'SIGURG');
      return { id: pid, owner, remainingMs: timer.remainingMs, kind: 'go', isBrief: false, fire };
    });
  }

  private signal(timer: PublishedTimer): void {
    timer.disarm();
    this.context.activity.signal(timer.thread, timer.kind === 'ALARM' ? 'SIGALRM' : 'SIGURG');
  }

  private async checkTimeouts({ options: { target, port, protocol } }: Link): Promise<void> {
    const store = this.context.stores().find((each) => each.port === port && each.name === parseStoreName(target).kind);
    await store?.checkTimeouts?.(protocol);
  }
}

function idOf({ thread, kind }: PublishedTimer): number {
  return kind === 'ALARM' ? ID_RANGE + thread : thread;
}

function storeTimer(id: number, { options }: Link, remainingMs: number, fire: Timer['fire']): Timer {
  return {
    id,
    owner: parseStoreName(options.target).kind,
    remainingMs,
    kind: 'store',
    isBrief: remainingMs <= BRIEF_MS,
    fire,
  };
}
