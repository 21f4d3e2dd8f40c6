/** Implements the time operations of a testbed. */
import { setTimeout } from 'node:timers/promises';
import type { Deadline } from '../../../../kernel/testbed.ts';
import type { Link } from '../../proxy/link.ts';
import type { Proxies } from '../../proxy/proxies.ts';
import type { Store } from '../../stores/store.ts';
import type { Activity } from '../activity.ts';
import { ActorTimers, LEAD_MS } from './actor-timers.ts';
import type { VirtualClock } from './virtual-clock.ts';

/** Each step moves the time of day, so that timestamps order the steps. Timers become due only in a jump. */
const STEP_MS = 1;
const DEADLOCK_CHECK_MS = 2;
const BRIEF_WAITS_MAX = 4;
/** A schedule begins whole hours after the start of the processes, plus an offset at which no usual period ends. */
const ALIGNMENT = { periodMs: 3_600_000, offsetMs: 237 };
/** A program that does not follow the virtual clock gets this much real time per jump. */
const REAL_WAIT_MS_MAX = 200;

type Stores = () => readonly (Store & { unblock?(): Promise<void> })[];

export class TimeController {
  private readonly clock: VirtualClock;
  private readonly activity: Activity;
  private readonly proxies: Proxies;
  private readonly actors: readonly string[];
  private readonly stores: Stores;
  private readonly timers: ActorTimers;
  /** The blocked requests for which the deadlock detector has run. */
  private readonly checkedForDeadlock = new WeakSet<object>();
  private startedNs = 0n;
  private snapshotWallNs = 0n;

  constructor(clock: VirtualClock, activity: Activity, proxies: Proxies, actors: readonly string[], stores: Stores) {
    this.clock = clock;
    this.activity = activity;
    this.proxies = proxies;
    this.actors = actors;
    this.stores = stores;
    this.timers = new ActorTimers(clock, activity, actors);
  }

  reset(wallMs: number): void {
    this.clock.setWall(BigInt(Math.ceil(wallMs / 1_000)) * 1_000_000_000n);
    this.startedNs = this.clock.monotonicNs;
    this.timers.suspended = [];
  }

  snapshot(): void {
    this.snapshotWallNs = this.clock.wallNs;
  }

  restore(): Promise<void> {
    this.clock.setWall(this.snapshotWallNs);
    return this.align();
  }

  deadlines(): Deadline[] {
    const { threads } = this.activity.monitor;
    return this.clock
      .timers((id) => threads.has(id))
      .map(({ thread, remainingMs }) => ({
        id: thread,
        owner: threads.get(thread)?.owner ?? '',
        remainingMs: Math.max(0, remainingMs),
      }));
  }

  realTimePrograms(): string[] {
    return this.timers.realTimePrograms();
  }

  async align(): Promise<void> {
    this.activity.throwIfClosed();
    this.timers.suspended = this.proxies.held().map(({ actor }) => actor);
    const { periodMs, offsetMs } = ALIGNMENT;
    const phaseMs = Number((this.clock.monotonicNs - this.startedNs) / 1_000_000n) % periodMs;
    this.timers.advance(2 * periodMs - phaseMs + offsetMs, 0);
    if (this.blockedLinks().length > 0) {
      for (const store of this.stores()) await store.unblock?.();
      await this.activity.idle(this.stores().map(({ name }) => name));
    }
    await this.fireTimers(periodMs);
    this.timers.suspended = [];
  }

  async settle(): Promise<void> {
    await this.activity.idle();
    await this.finishStep();
    this.timers.advance(0, STEP_MS);
  }

  /** The stores go first: a blocking read must time out in the server before its client gives up on it. */
  async advance(ms: number, suspended: readonly string[]): Promise<void> {
    this.activity.throwIfClosed();
    this.timers.suspended = suspended;
    this.proxies.outages.onClockAdvance();
    this.timers.advance(ms === 0 ? 0 : ms + LEAD_MS);
    await this.checkTimeouts(this.blockedLinks());
    await this.fireTimers(ms);
  }

  private async fireTimers(jumpMs: number): Promise<void> {
    await this.timers.fireDue();
    if (this.timers.realTimePrograms().length > 0) {
      await setTimeout(Math.min(jumpMs, REAL_WAIT_MS_MAX));
      await this.activity.idle(this.actors);
    }
    await this.finishStep();
  }

  /** Ends the waits that belong to a step: a runtime's brief sleeps, and the delay of the deadlock detector. */
  private async finishStep(): Promise<void> {
    for (let waits = 0; waits < BRIEF_WAITS_MAX && (await this.timers.fireBrief()); waits++);
    const blocked = this.blockedLinks().filter(
      ({ unanswered }) => unanswered && !this.checkedForDeadlock.has(unanswered),
    );
    if (blocked.length === 0) return;
    for (const { unanswered } of blocked) if (unanswered) this.checkedForDeadlock.add(unanswered);
    this.timers.advance(0, DEADLOCK_CHECK_MS);
    await this.checkTimeouts(blocked);
  }

  private async checkTimeouts(links: readonly Link[]): Promise<void> {
    for (const { options } of links)
      await this.stores()
        .find(({ name }) => name === options.target)
        ?.checkTimeouts?.(options.protocol);
    if (links.length > 0) await this.activity.idle(links.map(({ options }) => options.target));
  }

  /** The stores are idle too, so a request without a reply is waiting for a lock, for data or for time. */
  private blockedLinks(): Link[] {
    return [...this.proxies.links].filter(({ unanswered }) => unanswered !== undefined);
  }
}
