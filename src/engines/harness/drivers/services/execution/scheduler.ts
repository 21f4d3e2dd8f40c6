/** Lists the points at which the actors wait, releases them one at a time, and records what happens. */
import type { Fate, ResponseRow, RoundTrip, Testbed } from '../../../../../kernel/testbed.ts';
import { maskValues } from '../masks.ts';
import { type DeviationKind, type Exchange, labelOf, type ServiceEvent } from '../schedule.ts';
import type { ServicePlan } from '../service-plan.ts';
import type { Client, ClientContext, Point } from './client.ts';
import { Progress } from './progress.ts';
import type { Supervisor } from './supervisor.ts';

/** An actor that polls without sleeping yields after this many repetitions. A request may well repeat a statement. */
const REPETITIONS_MAX = { background: 3, request: 25 };

interface Release {
  readonly fate?: Fate;
  readonly fault?: DeviationKind | undefined;
  readonly rivals?: readonly string[];
  /** Called when the point has had its effect. */
  readonly onDone?: () => void;
}

export class Scheduler implements ClientContext {
  readonly plan: ServicePlan;
  readonly testbed: Testbed;
  readonly events: ServiceEvent[] = [];
  readonly responses: ResponseRow[] = [];
  readonly progress = new Progress();
  readonly clients = new Map<string, Client>();
  nowMs = 0;
  /** The number of released points that may have changed data. */
  writes = 0;
  /** The actors by priority. The one that ran last is first. */
  order: readonly string[];
  private readonly supervisor: Supervisor;
  /** The held points in order of arrival. */
  private readonly arrivals = new Map<RoundTrip | Point, Point>();

  constructor(supervisor: Supervisor, first: readonly string[] = []) {
    this.supervisor = supervisor;
    this.plan = supervisor.plan;
    this.testbed = supervisor.testbed;
    this.order = [...new Set([...first, ...this.plan.testbed.actors])];
  }

  /** The oldest point of each actor that can run, by priority. */
  runnable(): Point[] {
    this.collectArrivals();
    const points = [...this.arrivals.values()];
    return this.order.flatMap((actor) => {
      const limit = REPETITIONS_MAX[this.clients.get(actor)?.state === 'waiting' ? 'request' : 'background'];
      const isEnabled = {
        request: !this.supervisor.starting.has(actor),
        response: true,
        'round-trip': this.progress.repetitions(actor) < limit,
      };
      return points.find((point) => point.actor === actor && isEnabled[point.role]) ?? [];
    });
  }

  async release(point: Point, { fate = 'deliver', fault, rivals = [], onDone }: Release = {}): Promise<void> {
    const { release, ...message } = point;
    const exchange: Exchange = { ...message, kind: 'exchange', atMs: this.nowMs, rivals, fault, isSignificant: false };
    this.events.push(exchange);
    this.progress.onRelease(exchange);
    this.prefer([point.actor]);
    if (!point.isRead) this.writes += 1;
    release(fate, ({ text: reply, ...flags }) => {
      Object.assign(exchange, flags);
      exchange.reply = reply;
      this.progress.onReply(exchange, reply);
      onDone?.();
    });
    const awaitsReply = point.role === 'round-trip' && fate !== 'lose-request';
    if (!awaitsReply) onDone?.();
    await this.testbed.settle();
    exchange.wasBlocked = awaitsReply && exchange.reply === undefined && this.testbed.isBlocked(point.actor);
  }

  /** The timers of an actor with a held round trip do not fire, because quorate causes that delay. */
  async advance(ms: number, paused: readonly string[] = []): Promise<void> {
    this.events.push({ kind: 'clock', atMs: this.nowMs, ms });
    this.nowMs += ms;
    await this.testbed.advance(ms, [...paused, ...this.testbed.held().map(({ actor }) => actor)]);
  }

  prefer(actors: readonly string[]): void {
    this.order = [...new Set([...actors, ...this.order])];
  }

  defer(actor: string): void {
    this.order = [...this.order.filter((each) => each !== actor), actor];
  }

  /** Points that arrive in one step raced each other, so they are sorted. A response precedes the work that follows it. */
  private collectArrivals(): void {
    const ofClients = [...this.clients.values()].flatMap((client) => client.point() ?? []);
    const roundTrips = this.testbed.held();
    const held = new Set([...ofClients, ...roundTrips]);
    for (const known of this.arrivals.keys()) if (!held.has(known)) this.arrivals.delete(known);
    for (const point of ofClients) this.arrivals.set(point, point);
    const keyOf = (point: Point): string => `${labelOf(point)} ${point.text}`;
    const added = roundTrips
      .filter((trip) => !this.arrivals.has(trip))
      .map((trip) => [trip, { ...trip, role: 'round-trip', name: maskValues(trip.template) }] as const)
      .sort(([, a], [, b]) => (keyOf(a) < keyOf(b) ? -1 : 1));
    for (const [trip, point] of added) this.arrivals.set(trip, point);
  }
}
