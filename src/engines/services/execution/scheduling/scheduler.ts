/** Lists the points at which the actors wait, releases them one at a time, and records what happens. */

import { parseReplicaName } from '../../../../kernel/services/service-names.ts';
import type { Fate, OnReply, RoundTrip } from '../../../../kernel/services/statement.ts';
import type { ResponseRow, Testbed } from '../../../../kernel/services/testbed.ts';
import { statementName } from '../../model/masks.ts';
import {
  type Choice,
  type DeviationKind,
  type Exchange,
  isFault,
  labelOf,
  type Message,
  type ServiceEvent,
  type ServiceSchedule,
} from '../../model/schedule.ts';
import { actorsOf, type ServicePlan } from '../../model/service-plan.ts';
import type { ClientContext, Point, Sender } from '../clients/client.ts';
import { Routing } from '../clients/routing.ts';
import { Webhooks } from '../clients/webhooks.ts';
import type { Supervisor } from '../deployment/supervisor.ts';
import { Housekeeping } from '../time/housekeeping.ts';
import { MINUTE_MS, Progress, QUIET_MS_MAX } from '../time/progress.ts';
import { Attribution } from './attribution.ts';

/** An actor that polls without sleeping yields after this many repetitions. A request may well repeat a statement, and a startup more so. */
const REPETITIONS_MAX = { background: 3, request: 25, startup: 1_000 };
const NO_CHOICE: Choice = { rivals: [], siblings: [], isFree: true };

export type Arrival = Point & Pick<Exchange, 'task' | 'connection' | 'isJob'>;

export interface Release {
  readonly fate?: Fate;
  readonly fault?: DeviationKind | undefined;
  readonly outcome?: string | undefined;
  readonly choice?: Choice;
  /** Present for the point of a deviation. It is called when the point has had its effect. */
  readonly onDone?: (exchange: Exchange) => void;
}

export class Scheduler implements ClientContext {
  readonly plan: ServicePlan;
  readonly testbed: Testbed;
  readonly events: ServiceEvent[] = [];
  readonly responses: ResponseRow[] = [];
  readonly attempts: ClientContext['attempts'] = [];
  readonly progress: Progress;
  readonly routing: Routing;
  readonly clients = new Map<string, Sender>();
  readonly webhooks: Webhooks = new Webhooks(this);
  readonly lastExchanges = new Map<string, Exchange>();
  readonly hasFault: boolean;
  /** These processes get no reply and no timer. */
  suspended: readonly string[];
  nowMs = 0;
  steadyRetry: ClientContext['steadyRetry'];
  /** The number of released points that may have changed data. */
  writes = 0;
  /** The number of replies that may have changed data, without housekeeping. */
  effects = 0;
  /** The time of the last change by a statement that is not periodic. */
  lastEffectMs = 0;
  /** The actors by priority. The one that ran last is first. */
  order: readonly string[];
  private readonly supervisor: Supervisor;
  private readonly attribution = new Attribution();
  /** The held points in order of arrival. */
  private readonly arrivals = new Map<RoundTrip | Point, Arrival>();
  private overdue: ReadonlySet<Arrival> = new Set();
  /** The points that were held right after the last jump. */
  private woken: ReadonlySet<Arrival> = new Set();
  private readonly recordedErrors = new Set<string>();

  constructor(
    supervisor: Supervisor,
    schedule?: ServiceSchedule,
    housekeeping = new Housekeeping(),
    suspended: readonly string[] = [],
  ) {
    const { plan, testbed } = supervisor;
    this.supervisor = supervisor;
    this.plan = plan;
    this.testbed = testbed;
    this.hasFault = schedule?.deviations.some(isFault) ?? false;
    this.suspended = suspended;
    // Earlier errors belong to the startup or to another schedule.
    testbed.takeUnheldErrors();
    this.progress = new Progress(housekeeping);
    this.order = [...new Set([...(schedule?.order ?? []), ...actorsOf(plan)])].filter(
      (actor) => !this.suspended.includes(actor),
    );
    this.routing = new Routing(plan, schedule?.isShared === true);
  }

  processOf(actor: string, service?: string): string {
    return this.routing.processOf(actor, service);
  }

  processAt({ actor, service }: Message): string {
    return this.processOf(actor, service);
  }

  /** The process in which the actor's work continues. */
  currentProcess(actor: string): string {
    const client = this.clients.get(actor);
    const { service } = client?.state === 'waiting' ? client : ((client && this.lastExchanges.get(actor)) ?? {});
    return this.routing.calleesOf(actor).at(-1) ?? this.processOf(actor, service);
  }

  /** The points that can run, by the priority of their actor and then by age. */
  runnable(): Arrival[] {
    this.recordUnheldErrors();
    this.webhooks.collect();
    this.collectArrivals();
    const points = [...this.arrivals.values()];
    if (this.events.at(-1)?.kind === 'clock') this.woken = new Set(points);
    return this.order.flatMap((actor) => {
      const phase = this.clients.get(actor)?.state === 'waiting' ? 'request' : 'background';
      const limit = REPETITIONS_MAX[this.supervisor.starting.has(actor) ? 'startup' : phase];
      const isSpinning = this.progress.repetitions(actor) >= limit;
      // A point from before or during a jump is no part of the loop. Several pollers of one process thus all finish.
      const yields = (point: Arrival): boolean =>
        isSpinning && point.role === 'round-trip' && !this.overdue.has(point) && !this.woken.has(point);
      return points.filter((point) => point.actor === actor && !yields(point) && !this.awaitsListener(point));
    });
  }

  /** Whether a store has not answered a released request of the actor. */
  isBlocked(actor: string): boolean {
    const last = this.lastExchanges.get(actor);
    const process = this.currentProcess(actor);
    const isSoleUser = process === actor && !this.routing.sharing.includes(actor);
    const mayBeOwn = isSoleUser || (last?.wasBlocked === true && last.reply === undefined);
    return mayBeOwn && this.testbed.isBlocked(process);
  }

  async release(
    point: Arrival,
    { fate = 'deliver', fault, outcome, choice = NO_CHOICE, onDone }: Release = {},
  ): Promise<void> {
    const { release, ...message } = point;
    const { progress, attribution, routing } = this;
    const [process, callee] = [this.processAt(point), routing.calleeOf(point)];
    const exchange: Exchange = {
      kind: 'exchange',
      atMs: this.nowMs,
      process,
      isOverdue: this.overdue.has(point),
      position: progress.positionOf(point, point.task),
      isPoll: progress.isPoll(point, point.task),
      choice,
      fault,
      isSignificant: false,
      ...message,
    };
    this.events.push(exchange);
    this.supervisor.journal.exchanges.push(exchange);
    this.supervisor.onExchange?.(exchange);
    this.lastExchanges.set(point.actor, exchange);
    progress.onRelease(exchange, onDone !== undefined);
    this.prefer([point.actor]);
    if (!point.isRead) this.writes += 1;
    const onReply: OnReply = ({ text: reply, ...flags }) => {
      Object.assign(exchange, flags, { reply });
      progress.onReply(exchange, reply);
      routing.openCalls.delete(exchange);
      attribution.onDelivery(exchange, process);
      if (flags.hasEffect && (exchange.isSignificant || !exchange.isRoutine)) this.effects += 1;
      if (flags.hasEffect && !exchange.isPoll) this.lastEffectMs = this.nowMs;
      onDone?.(exchange);
    };
    if (point.role !== 'response') this.testbed.onStep?.(point.actor, callee ?? process);
    else this.admitReaders(point.actor);
    release(fate, onReply, point.actor, callee, outcome);
    const awaitsReply = point.role === 'round-trip' && fate !== 'lose-request';
    if (!awaitsReply) {
      attribution.onDelivery(exchange, process);
      onDone?.(exchange);
    } else if (callee !== undefined && exchange.reply === undefined) {
      routing.openCalls.add(exchange);
      attribution.onDelivery(exchange, callee);
    }
    await this.testbed.settle();
    if (point.role === 'response') this.webhooks.preferNext();
    exchange.wasBlocked =
      awaitsReply && exchange.reply === undefined && callee === undefined && this.testbed.isBlocked(process);
  }

  /** By default, the timers of a process with a held round trip do not fire, because quorate causes that delay. */
  async advance(ms: number, suspended = this.routing.withCallers(this.heldProcesses())): Promise<void> {
    const last = this.events.at(-1);
    if (last?.kind === 'clock') this.events[this.events.length - 1] = { ...last, ms: last.ms + ms };
    else this.events.push({ kind: 'clock', atMs: this.nowMs, ms });
    this.progress.onJump(ms);
    this.overdue = new Set(this.arrivals.values());
    if (ms >= this.waitMs) this.progress.onWaitEnd();
    this.nowMs += ms;
    await this.testbed.advance(ms, [...suspended, ...this.suspended]);
  }

  /** The time until the first date for which a client waits, or Infinity. */
  get waitMs(): number {
    const waits = [...this.clients.values()].map(({ redirect }) => (redirect?.atMs ?? 0) - this.nowMs);
    return Math.min(...waits.filter((ms) => ms > 0));
  }

  /** The length of the next jump. After a quiet day, one jump covers the rest of a client's wait. */
  jumpMs(state: 'working' | 'idle'): number {
    const { progress, waitMs } = this;
    if (waitMs < Infinity && progress.quietMs >= QUIET_MS_MAX) return waitMs;
    return Math.min(waitMs, progress.nextStepMs(state) - progress.quietMs);
  }

  heldProcesses(): string[] {
    return this.testbed.held().flatMap(({ actor }) => (this.suspended.includes(actor) ? [] : actor));
  }

  wakeSuspended(): void {
    this.order = [...this.order, ...this.suspended];
    this.suspended = [];
  }

  prefer(actors: readonly string[]): void {
    this.order = [...new Set([...actors, ...this.order])];
  }

  defer(actor: string): void {
    this.order = [...this.order.filter((each) => each !== actor), actor];
  }

  /** The response was sent before a held commit took its lock, so the client's next request can precede that lock too. */
  private admitReaders(actor: string): void {
    for (const point of this.arrivals.values())
      if (point.actor === actor && point.canAdmitReaders) point.release('admit-readers', () => {});
  }

  /** Services may call each other at startup, so a call waits for its callee only for a while. */
  private awaitsListener(point: Arrival): boolean {
    const { starting } = this.supervisor;
    if (point.role === 'request') return starting.has(this.processAt(point));
    return starting.has(this.routing.calleeOf(point) ?? '') && this.progress.quietMs < MINUTE_MS;
  }

  /** Records each error once, because a polling worker repeats it. */
  private recordUnheldErrors(): void {
    for (const error of this.testbed.takeUnheldErrors()) {
      const key = JSON.stringify(error);
      if (!this.recordedErrors.has(key)) this.events.push({ kind: 'unheld-error', atMs: this.nowMs, ...error });
      this.recordedErrors.add(key);
    }
  }

  /** Points that arrive in one step raced each other, so they are sorted. A response precedes the work that follows it. */
  private collectArrivals(): void {
    const { arrivals, attribution } = this;
    const ofClients = [...this.clients.values()].flatMap((client) => client.point() ?? []);
    const roundTrips = this.testbed.held();
    const held = new Set([...ofClients, ...roundTrips]);
    for (const known of arrivals.keys()) if (!held.has(known)) arrivals.delete(known);
    for (const point of ofClients)
      if (!arrivals.has(point)) arrivals.set(point, { task: attribution.newTask(), ...point });
    const keyOf = (point: Point): string => `${labelOf(point)} ${point.text}`;
    const added = roundTrips
      .filter((trip) => !arrivals.has(trip))
      .map((trip) => [trip, { role: 'round-trip', name: statementName(trip), ...trip }] as const)
      .sort(([, a], [, b]) => (keyOf(a) < keyOf(b) ? -1 : 1));
    for (const [trip, point] of added)
      arrivals.set(
        trip,
        Object.assign(point, parseReplicaName(trip.actor), attribution.assign(trip, this.stalledOn(trip.actor))),
      );
    attribution.endStep();
  }

  private stalledOn(process: string): string[] {
    const { routing } = this;
    if (
      ![routing.sharing[0], ...routing.hosts.values()].includes(process) &&
      parseReplicaName(process).service === undefined
    )
      return [];
    const points = [...this.arrivals.values()];
    return this.order.filter(
      (actor) =>
        this.currentProcess(actor) === process &&
        (this.clients.get(actor)?.state === 'waiting' || routing.calleesOf(actor).length > 0) &&
        !this.isBlocked(actor) &&
        !points.some((point) => point.actor === actor),
    );
  }
}
