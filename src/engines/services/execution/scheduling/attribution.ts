/**
 * Assigns each new round trip to a task and an actor. Only one message is released at a time, so a round trip continues
 * the task of the message that woke its process. A timer or a second connection starts a new task. On a shared process,
 * a wrong guess changes only the name in the report and the count of preemptions.
 */
import { parseReplicaName } from '../../../../kernel/services/service-names.ts';
import type { RoundTrip } from '../../../../kernel/services/statement.ts';
import type { Exchange } from '../../model/schedule.ts';

export class Attribution {
  /** The messages delivered in the current step that no round trip has continued yet, with their recipients. */
  private readonly causes = new Map<Exchange, string>();
  private readonly latest = new Map<number | undefined, Exchange>();
  /** The last message that each process got in the current step. */
  private readonly wakers = new Map<string, Exchange>();
  private tasks = 0;

  newTask(): number {
    return ++this.tasks;
  }

  onDelivery(exchange: Exchange, process: string): void {
    this.causes.delete(exchange);
    this.causes.set(exchange, process);
    this.latest.set(exchange.connection, exchange);
    this.wakers.set(process, exchange);
  }

  /** `stalled` lists the actors on the sender's process whose request is open, but has no round trip. */
  assign(trip: RoundTrip, stalled: readonly string[]): Pick<Exchange, 'actor' | 'task' | 'isJob'> {
    const previous = this.latest.get(trip.connection);
    const own = [...this.causes].flatMap(([exchange, process]) => (process === trip.actor ? exchange : []));
    const cause = previous && (previous.isInTransaction || own.includes(previous)) ? previous : own.at(-1);
    if (cause) this.causes.delete(cause);
    // A request that ends may pass a mutex or a pooled connection to another.
    if (cause && (cause.isInTransaction || stalled.length === 0 || stalled.includes(cause.actor)))
      return { actor: cause.actor, task: cause.task, isJob: leadsToJob(cause) };
    const waker = this.wakers.get(trip.actor);
    return {
      actor: stalled[0] ?? waker?.actor ?? parseReplicaName(trip.actor).actor,
      task: this.newTask(),
      isJob: stalled.length === 0 && waker !== undefined && leadsToJob(waker),
    };
  }

  endStep(): void {
    this.causes.clear();
    this.wakers.clear();
  }
}

function leadsToJob({ isJob, isPoll, isRoutine, hasEffect }: Exchange): boolean {
  return isRoutine !== true && (isJob === true || (isPoll && hasEffect === true));
}
