/** Lists the points at which the actors wait, releases them one at a time, and records what happens. */
import type { Fate, OnReply, ResponseRow, RoundTrip, Testbed } from '../../../../../kernel/testbed.ts';
import { maskValues } from '../masks.ts';
import {
  type Choice,
  type DeviationKind,
  type Exchange,
  isFault,
  labelOf,
  type ServiceEvent,
  type ServiceSchedule,
} from '../schedule.ts';
import { isHttpAction, type ServicePlan } from '../service-plan.ts';
import { Attribution } from './attribution.ts';
import type { Client, ClientContext, Point } from './client.ts';
import { Housekeeping } from './housekeeping.ts';
import { Progress } from './progress.ts';
import type { Supervisor } from './supervisor.ts';

/** An actor that polls without sleeping yields after this many repetitions. A request may well repeat a statement. */
const REPETITIONS_MAX = { background: 3, request: 25 };
const NO_CHOICE: Choice = { rivals: [], siblings: [], isFree: true };

export type Arrival = Point & Pick<Exchange, 'task' | 'connection'>;

export interface Release {
  readonly fate?: Fate;
  readonly fault?: DeviationKind | undefined;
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
  readonly clients = new Map<string, Client>();
  readonly lastExchanges = new Map<string, Exchange>();
  readonly hasFault: boolean;
  nowMs = 0;
  /** The number of released points that may have changed data. */
  writes = 0;
  /** The number of replies that may have changed data, without housekeeping. */
  effects = 0;
  /** The time of the last change by a statement that is not periodic. */
  lastEffectMs = 0;
  /** The actors by priority. The one that ran last is first. */
  order: readonly string[];
  private readonly supervisor: Supervisor;
  /** The actors that use the replica of the first of them. */
  private readonly sharing: readonly string[];
  private readonly attribution = new Attribution((actor) => this.processOf(actor));
  /** The held points in order of arrival. */
  private readonly arrivals = new Map<RoundTrip | Point, Arrival>();
  private readonly recordedErrors = new Set<string>();

  constructor(supervisor: Supervisor, schedule?: ServiceSchedule, housekeeping = new Housekeeping()) {
    const { plan, testbed } = supervisor;
    this.supervisor = supervisor;
    this.plan = plan;
    this.testbed = testbed;
    this.hasFault = schedule?.deviations.some(isFault) ?? false;
    // Earlier errors belong to the startup or to another schedule.
    testbed.takeUnheldErrors();
    this.progress = new Progress(housekeeping);
    this.order = [...new Set([...(schedule?.order ?? []), ...plan.testbed.actors])];
    const sharing = plan.actions.filter(
      (action, index) =>
        index === 0 ||
        (plan.hasOneReplica ? action.requests.some((request) => 'method' in request) : isHttpAction(action)),
    );
    this.sharing = schedule?.isShared || plan.hasOneReplica ? sharing.map(({ actor }) => actor) : [];
  }

  processOf(actor: string): string {
    return this.sharing.includes(actor) ? (this.sharing[0] ?? actor) : actor;
  }

  /** The points that can run, by the priority of their actor and then by age. */
  runnable(): Arrival[] {
    this.recordUnheldErrors();
    this.collectArrivals();
    const points = [...this.arrivals.values()];
    return this.order.flatMap((actor) => {
      const limit = REPETITIONS_MAX[this.clients.get(actor)?.state === 'waiting' ? 'request' : 'background'];
      const isEnabled = {
        request: !this.supervisor.starting.has(this.processOf(actor)),
        response: true,
        'round-trip': this.progress.repetitions(actor) < limit,
      };
      return points.filter((point) => point.actor === actor && isEnabled[point.role]);
    });
  }

  /** Whether a store has not answered a released request of the actor. */
  isBlocked(actor: string): boolean {
    const last = this.lastExchanges.get(actor);
    const mayBeOwn = !this.sharing.includes(actor) || (last?.wasBlocked === true && last.reply === undefined);
    return mayBeOwn && this.testbed.isBlocked(this.processOf(actor));
  }

  async release(point: Arrival, { fate = 'deliver', fault, choice = NO_CHOICE, onDone }: Release = {}): Promise<void> {
    const { release, ...message } = point;
    const { progress, attribution } = this;
    const exchange: Exchange = {
      kind: 'exchange',
      atMs: this.nowMs,
      position: progress.positionOf(point, point.task),
      isPoll: progress.isPoll(point, point.task),
      choice,
      fault,
      isSignificant: false,
      ...message,
    };
    this.events.push(exchange);
    this.lastExchanges.set(point.actor, exchange);
    progress.onRelease(exchange, onDone !== undefined);
    this.prefer([point.actor]);
    if (!point.isRead) this.writes += 1;
    const onReply: OnReply = ({ text: reply, ...flags }) => {
      Object.assign(exchange, flags, { reply });
      progress.onReply(exchange, reply);
      attribution.onDelivery(exchange);
      if (flags.hasEffect && (exchange.isSignificant || !exchange.isRoutine)) this.effects += 1;
      if (flags.hasEffect && !exchange.isPoll) this.lastEffectMs = this.nowMs;
      onDone?.(exchange);
    };
    release(fate, onReply, point.actor);
    const awaitsReply = point.role === 'round-trip' && fate !== 'lose-request';
    if (!awaitsReply) {
      attribution.onDelivery(exchange);
      onDone?.(exchange);
    }
    await this.testbed.settle();
    exchange.wasBlocked =
      awaitsReply && exchange.reply === undefined && this.testbed.isBlocked(this.processOf(point.actor));
  }

  /** By default, the timers of a process with a held round trip do not fire, because quorate causes that delay. */
  async advance(ms: number, suspended = this.heldProcesses()): Promise<void> {
    const last = this.events.at(-1);
    if (last?.kind === 'clock') this.events[this.events.length - 1] = { ...last, ms: last.ms + ms };
    else this.events.push({ kind: 'clock', atMs: this.nowMs, ms });
    this.nowMs += ms;
    this.progress.onJump(ms);
    await this.testbed.advance(ms, suspended);
  }

  heldProcesses(): string[] {
    return this.testbed.held().map(({ actor }) => actor);
  }

  prefer(actors: readonly string[]): void {
    this.order = [...new Set([...actors, ...this.order])];
  }

  defer(actor: string): void {
    this.order = [...this.order.filter((each) => each !== actor), actor];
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
      .map((trip) => [trip, { role: 'round-trip', name: maskValues(trip.template), ...trip }] as const)
      .sort(([, a], [, b]) => (keyOf(a) < keyOf(b) ? -1 : 1));
    for (const [trip, point] of added)
      arrivals.set(trip, Object.assign(point, attribution.assign(trip, this.stalledOn(trip.actor))));
    attribution.endStep();
  }

  private stalledOn(process: string): string[] {
    if (process !== this.sharing[0]) return [];
    const points = [...this.arrivals.values()];
    return this.order.filter(
      (actor) =>
        this.sharing.includes(actor) &&
        this.clients.get(actor)?.state === 'waiting' &&
        !this.isBlocked(actor) &&
        !points.some((point) => point.actor === actor),
    );
  }
}
