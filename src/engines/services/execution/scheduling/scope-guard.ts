/** Checks that a run needs none of the background work that its scope omits. */

import type { RoundTrip } from '../../../../kernel/services/statement.ts';
import { exchangesOf, omitsFuture, type Scope } from '../../model/schedule.ts';
import type { End } from '../time/completion.ts';
import { deferredWorkOf } from '../time/deferred-work.ts';
import type { Scheduler } from './scheduler.ts';

export class ScopeGuard {
  private readonly scheduler: Scheduler;
  /** The polls at which the workers were suspended. */
  private readonly polls: readonly RoundTrip[];
  private readonly fileWrites: number;
  private scope: Scope | undefined;
  /** The number of events up to the rest. */
  private restedAt: number | undefined;

  constructor(scheduler: Scheduler, scope: Scope | undefined) {
    this.scheduler = scheduler;
    this.scope = scope;
    this.polls = scope ? scheduler.testbed.held() : [];
    this.fileWrites = scheduler.testbed.fileWrites();
  }

  /** A request that sleeps may be waiting for a job. A worker with a notification must handle it before the next run. */
  afterStep(sleptMs: number): void {
    const { testbed, suspended } = this.scheduler;
    const isMessage = (trip: RoundTrip): boolean => suspended.includes(trip.actor) && !this.polls.includes(trip);
    if (suspended.length === 0 || (sleptMs === 0 && !testbed.held().some(isMessage))) return;
    this.scope = undefined;
    this.scheduler.wakeSuspended();
  }

  isAtRest(): boolean {
    const hasResponses = [...this.scheduler.clients.values()].every(({ state }) => state === 'done');
    return (
      this.scheduler.progress.quietMs >= (this.scope?.restMs ?? Infinity) && this.restedAt === undefined && hasResponses
    );
  }

  onRest(): void {
    this.restedAt = this.scheduler.events.length;
  }

  /** Returns undefined if the run has exceeded its scope. */
  scopeAtEnd({ pending }: End): Scope | undefined {
    const { scope, restedAt } = this;
    const { events, testbed, plan } = this.scheduler;
    // A worker may read a file, which no outcome shows.
    if (pending !== undefined || (scope?.suspended.length && testbed.fileWrites() > this.fileWrites)) return undefined;
    if (!omitsFuture(scope)) return scope;
    const later = exchangesOf(events.slice(restedAt));
    const hasWebhook = later.some(({ role }) => role === 'request');
    return restedAt === undefined || hasWebhook || deferredWorkOf(later, plan.workers).length > 0 ? undefined : scope;
  }
}
