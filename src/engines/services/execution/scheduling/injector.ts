/** Applies the deviations of a schedule, and keeps the state of those that last: holds, pauses and outages. */

import type { Fate } from '../../../../kernel/services/statement.ts';
import { isWebhookRequest } from '../../model/deviations.ts';
import { type Choice, type Deviation, type Exchange, isFault, isTopologyFault } from '../../model/schedule.ts';
import type { Restarts } from '../deployment/restarts.ts';
import { MINUTE_MS } from '../time/progress.ts';
import type { Arrival, Scheduler } from './scheduler.ts';
import type { Offer } from './strategy.ts';
import { TopologyFaults } from './topology-faults.ts';

/** A sender that has timed out has moved on once it is quiet for this long. */
const MOVED_ON_MS = 2_000;

export class Injector {
  /** The deviations that have had their effect. */
  readonly done = new Set<Deviation>();
  readonly topology: TopologyFaults;
  /** The paused processes. */
  paused: readonly string[] = [];
  pauseEndMs = 0;
  /** The sleeping actor for whose next round trip a hold waits. */
  awaited: { readonly actor: string; readonly untilMs: number } | undefined;
  /** The request that stays in the network while its sender continues. */
  late: { readonly point: Arrival; readonly untilMs: number; hasMovedOn: boolean } | undefined;
  /** The reply to a blocking command can arrive after the end of its schedule. */
  isClosed = false;
  private outage: { readonly point: Arrival; readonly untilMs: number } | undefined;
  private readonly overtaken = new Set<Arrival>();
  private readonly scheduler: Scheduler;
  private readonly restarts: Restarts;

  constructor(scheduler: Scheduler, restarts: Restarts) {
    this.scheduler = scheduler;
    this.restarts = restarts;
    this.topology = new TopologyFaults(scheduler, restarts);
  }

  /** The time until the next lasting fault ends by itself. */
  get remainingMs(): number {
    return Math.min(this.outage?.untilMs ?? Infinity, this.late?.untilMs ?? Infinity) - this.scheduler.nowMs;
  }

  get isActive(): boolean {
    return this.paused.length > 0 || this.remainingMs < Infinity || this.topology.isActive;
  }

  /** Undefined if not even a switch can make the point run. */
  statusOf(point: Arrival): Offer<Arrival>['status'] | undefined {
    const isPaused = this.paused.includes(this.scheduler.processAt(point));
    if (point === this.late?.point || this.topology.isWithheld(point)) return undefined;
    if (this.scheduler.nowMs < this.pauseEndMs && (isPaused || point.role === 'request')) return undefined;
    if (isPaused) return 'waiting';
    return this.overtaken.has(point) ? 'overtaken' : 'ready';
  }

  /** Releases a point without a deviation of its own. */
  async deliver(point: Arrival, choice: Choice): Promise<void> {
    const { scheduler, late } = this;
    const isDown = point.verb === 'call' && point.target === this.outage?.point.target;
    await scheduler.release(point, { choice, ...(isDown && { fate: 'error', fault: 'outage' }) });
    if (late?.point.actor === point.actor && scheduler.lastExchanges.get(point.actor)?.isSignificant)
      late.hasMovedOn = true;
  }

  async apply(deviation: Deviation, point: Arrival, choice: Choice): Promise<void> {
    const { scheduler } = this;
    const { kind } = deviation;
    const release = (fate: Fate, onEffect?: () => void): Promise<void> =>
      scheduler.release(point, {
        fate,
        choice,
        outcome: deviation.outcome,
        fault: isFault(deviation) ? kind : undefined,
        onDone: (exchange) => {
          if (this.isClosed) return;
          if (hasTakenEffect(deviation, exchange)) this.done.add(deviation);
          onEffect?.();
        },
      });
    switch (kind) {
      case 'lose-request':
      case 'lose-response':
      case 'error':
      case 'error-after-effect':
      case 'saved-error':
        return release(kind);
      case 'kill':
        return release('deliver', () => this.restarts.kill(scheduler.processAt(point)));
      case 'outage':
        return release(point.verb === 'call' ? 'error' : 'lose-request', () => this.beginOutage(deviation, point));
      case 'outage-after-effect':
        return release('lose-response', () => this.beginOutage(deviation, point));
      case 'outcome':
        return release('deliver');
      case 'early-webhook':
        await release('hold-response');
        return scheduler.webhooks.preferNext();
      case 'split':
        await release('defer-commit');
        return this.switchAway(deviation, choice);
      case 'late-reply':
        await release('hold-response');
        return this.switchAway(deviation, choice);
      case 'split-batch': {
        const splitAfter = point.splitPoints?.find((count) => count === deviation.splitAfter);
        if (splitAfter === undefined) return this.deliver(point, choice);
        await release({ splitAfter });
        return this.switchAway(deviation, choice);
      }
      case 'switch':
        return this.switchAway(deviation, choice);
      default:
        if (await this.hold(deviation, point, choice)) this.done.add(deviation);
    }
  }

  /** Ends one lasting fault if it is over, and returns whether it did. No point can run during this call. */
  async endDue(isForced = false): Promise<boolean> {
    const { late, outage, scheduler } = this;
    const { nowMs, progress, testbed } = scheduler;
    if (outage && (isForced || nowMs >= outage.untilMs)) {
      this.outage = undefined;
      if (outage.point.verb !== 'call') testbed.setAvailable(outage.point.target, true);
      await testbed.settle();
    } else if (late && (isForced || nowMs >= late.untilMs || (late.hasMovedOn && progress.quietMs >= MOVED_ON_MS)))
      this.late = undefined;
    else if (this.paused.length > 0 && (isForced || progress.quietMs >= MINUTE_MS)) await this.resume(this.paused);
    else return false;
    progress.quietMs = 0;
    return true;
  }

  /** Applies a deviation that leaves its point held, and returns whether it had an effect. */
  private async hold({ kind, actor, pauseMs }: Deviation, point: Arrival, { siblings }: Choice): Promise<boolean> {
    const { scheduler } = this;
    const { nowMs, plan, testbed, clients } = scheduler;
    if (isTopologyFault(kind)) return this.topology.inject(kind, point);
    if (kind === 'evict') return testbed.evict(point.target);
    if (isWebhookRequest(point)) {
      // A timer may have sent the webhook after a quiet day, when each jump is longer than the delay.
      scheduler.progress.quietMs = 0;
      return scheduler.webhooks.delay(actor, pauseMs ?? plan.pauseMs);
    }
    if (kind === 'pause') {
      scheduler.defer(actor);
      this.paused = [...this.paused, scheduler.processAt(point)];
      this.pauseEndMs = nowMs + (pauseMs ?? plan.pauseMs);
      testbed.onPause(scheduler.processAt(point), this.pauseEndMs - nowMs);
      return true;
    }
    if (kind === 'client-timeout') {
      const client = clients.get(actor);
      if (!client?.canRetry) return false;
      client.timeOut();
    }
    this.overtaken.add(point);
    if (kind === 'late') this.late = { point, untilMs: nowMs + (pauseMs ?? plan.pauseMs), hasMovedOn: false };
    else if (pauseMs !== undefined) this.awaited = { actor, untilMs: nowMs + pauseMs };
    return kind !== 'overtake' || pauseMs !== undefined || siblings.length > 0;
  }

  private async switchAway(deviation: Deviation, { rivals }: Choice): Promise<void> {
    const { scheduler } = this;
    const { actor, first = rivals.slice(0, 1), pauseMs } = deviation;
    const [next] = first;
    if (pauseMs !== undefined && next !== undefined) this.awaited = { actor: next, untilMs: scheduler.nowMs + pauseMs };
    if (this.awaited !== undefined || first.some((each) => rivals.includes(each))) this.done.add(deviation);
    else this.done.delete(deviation);
    scheduler.defer(actor);
    scheduler.prefer(first);
    for (const point of this.overtaken) if (point.actor === next) this.overtaken.delete(point);
    const points = scheduler.runnable().filter((point) => first.includes(point.actor));
    await this.resume([
      ...first.map((each) => scheduler.processOf(each)),
      ...points.map((point) => scheduler.processAt(point)),
    ]);
  }

  private beginOutage({ pauseMs }: Deviation, point: Arrival): void {
    const { nowMs, plan, testbed } = this.scheduler;
    this.outage = { point, untilMs: nowMs + (pauseMs ?? plan.outageMs) };
    if (point.verb !== 'call') testbed.setAvailable(point.target, false);
  }

  private async resume(processes: readonly string[]): Promise<void> {
    if (!processes.some((process) => this.paused.includes(process))) return;
    this.paused = this.paused.filter((process) => !processes.includes(process));
    this.scheduler.progress.quietMs = 0;
    await this.scheduler.testbed.advance(0, this.paused);
  }
}

function hasTakenEffect({ kind, outcome, expectsWork }: Deviation, exchange: Exchange): boolean {
  if (outcome !== undefined) return exchange.outcomes?.includes(outcome) === true;
  return kind === 'early-webhook' ? exchange.sendsWebhook === true : !(expectsWork && exchange.isRoutine);
}
