/** Injects replica lag, SIGTERM and failovers, and ends them on time. */
import type { TestbedTopology } from '../../../../kernel/services/testbed.ts';
import { exchangesOf, type TopologyFault } from '../../model/schedule.ts';
import { TOPOLOGY_MS } from '../../model/service-plan.ts';
import type { Restarts } from '../deployment/restarts.ts';
import type { End } from '../time/completion.ts';
import type { Arrival, Scheduler } from './scheduler.ts';

/** Retries stand for steady traffic, under which the idle timeout of a pool never closes a read-only connection. */
const RETRY_INTERVAL_MS = 3_000;
const JUMP_MS_MAX = 1_000;
/** A shell or a JVM reports a fatal SIGTERM as 128 + 15. */
const FATAL_SIGTERM = 143;

export class TopologyFaults {
  private readonly scheduler: Scheduler;
  private readonly restarts: Restarts;
  /** `untilMs` is Infinity once the replica has caught up. */
  private lag: { readonly target: string; untilMs: number } | undefined;

  constructor(scheduler: Scheduler, restarts: Restarts) {
    this.scheduler = scheduler;
    this.restarts = restarts;
  }

  get isActive(): boolean {
    return (this.lag?.untilMs ?? Infinity) < Infinity || this.restarts.stopping.size > 0;
  }

  /** The longest jump of the clock. It stops just before the end of a lag, so that the timers within the lag fire in it. */
  get jumpLimitMs(): number {
    const { nowMs, clients, steadyRetry, progress } = this.scheduler;
    const isRetrying =
      steadyRetry &&
      progress.quietMs < RETRY_INTERVAL_MS &&
      [...clients.values()].some(({ state }) => state === 'sending');
    const limits = [...this.restarts.stopping.values()].map((untilMs) => Math.min(JUMP_MS_MAX, untilMs - nowMs));
    if (isRetrying) limits.push(JUMP_MS_MAX, RETRY_INTERVAL_MS - progress.quietMs);
    return Math.max(1, Math.min((this.lag?.untilMs ?? Infinity) - nowMs - 1, ...limits));
  }

  /** A load balancer sends no new request to a process that is shutting down. */
  isWithheld(point: Arrival): boolean {
    const { scheduler, restarts } = this;
    if (restarts.stopping.size === 0) return false;
    return restarts.stopping.has(
      point.role === 'request' ? scheduler.processAt(point) : (scheduler.routing.calleeOf(point) ?? ''),
    );
  }

  /** Leaves the point held, and returns whether the fault had an effect. */
  async inject(kind: TopologyFault, point: Arrival): Promise<boolean> {
    const { scheduler } = this;
    const { testbed, plan, nowMs } = scheduler;
    const { topology } = testbed;
    const { target } = point;
    const [store, ms] = [plan.testbed.stores[target], (plan.topologyMs ?? TOPOLOGY_MS)[kind]];
    if (topology === undefined) return false;
    scheduler.progress.quietMs = 0;
    if (kind === 'stop') return this.stop(topology, scheduler.processAt(point), ms);
    if (kind === 'lag') {
      if (!store?.canLag || this.lag !== undefined) return false;
      await topology.beginLag(target);
      this.lag = { target, untilMs: nowMs + ms };
      return true;
    }
    if (!store?.canFailOver) return false;
    // A correct pool may discard only one connection per failure.
    const attempts = Math.ceil(ms / RETRY_INTERVAL_MS) + topology.failOver(target) + 1;
    if (plan.retry.attempts > 1) scheduler.steadyRetry = { attempts, intervalMs: RETRY_INTERVAL_MS };
    await testbed.settle();
    return true;
  }

  /** Follows each step. Returns the end of a run whose result could differ on a real replica. */
  async afterStep(isLast: boolean): Promise<End | undefined> {
    const { lag } = this;
    const { testbed, nowMs, events } = this.scheduler;
    if (lag === undefined) return undefined;
    const readsStatus =
      (isLast || nowMs >= lag.untilMs) &&
      exchangesOf(events).some(({ reads }) => reads?.includes('pg_stat_replication'));
    const limitation = (): string | undefined =>
      readsStatus ? 'the service read pg_stat_replication' : testbed.topology?.replicaLimitation(lag.target);
    if (nowMs >= lag.untilMs) events.push({ kind: 'caught-up', atMs: nowMs, actor: lag.target });
    if (isLast || nowMs >= lag.untilMs || limitation() !== undefined) {
      lag.untilMs = Infinity;
      await testbed.topology?.endLag(lag.target);
    }
    const clause = limitation();
    return clause === undefined
      ? undefined
      : { pendingCode: 'replica/unsupported', pending: `${clause}, which quorate cannot emulate` };
  }

  /** Some runtimes catch the signal only to raise it again, so the exit shows whether the program handles it. */
  private async stop(topology: TestbedTopology, actor: string, graceMs: number): Promise<boolean> {
    const { testbed, plan, events, nowMs } = this.scheduler;
    const program = plan.processes.has(actor) ? topology.terminate(actor) : undefined;
    if (program === undefined) return false;
    await testbed.settle();
    const isHandled = this.restarts.exitOf(actor)?.code !== FATAL_SIGTERM;
    events.push({ kind: 'sigterm', atMs: nowMs, actor, program, isHandled });
    this.restarts.stopping.set(actor, nowMs + graceMs);
    return true;
  }
}
