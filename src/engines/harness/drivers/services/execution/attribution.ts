/**
 * Assigns each new round trip to a task and an actor. Only one message is released at a time, so a round trip continues
 * the task of the message that woke its process. A timer or a second connection starts a new task. On a shared process,
 * a wrong guess changes only the name in the report and the count of preemptions.
 */
import type { RoundTrip } from '../../../../../kernel/testbed.ts';
import type { Exchange } from '../schedule.ts';

export class Attribution {
  private readonly processOf: (actor: string) => string;
  /** The messages that were delivered in the current step, and that no round trip has continued yet. */
  private causes: Exchange[] = [];
  private readonly latest = new Map<number | undefined, Exchange>();
  private readonly wokenActors = new Map<string, string>();
  private tasks = 0;

  constructor(processOf: (actor: string) => string) {
    this.processOf = processOf;
  }

  newTask(): number {
    return ++this.tasks;
  }

  onDelivery(exchange: Exchange): void {
    this.causes.push(exchange);
    this.latest.set(exchange.connection, exchange);
    this.wokenActors.set(this.processOf(exchange.actor), exchange.actor);
  }

  /** `stalled` lists the actors on the sender's process whose request is open, but has no round trip. */
  assign(trip: RoundTrip, stalled: readonly string[]): { readonly actor: string; readonly task: number } {
    const previous = this.latest.get(trip.connection);
    const own = this.causes.filter(({ actor }) => this.processOf(actor) === trip.actor);
    const cause = previous && (previous.isInTransaction || own.includes(previous)) ? previous : own.at(-1);
    this.causes = this.causes.filter((each) => each !== cause);
    // A request that ends may pass a mutex or a pooled connection to another.
    if (cause && (cause.isInTransaction || stalled.length === 0 || stalled.includes(cause.actor)))
      return { actor: cause.actor, task: cause.task };
    return { actor: stalled[0] ?? this.wokenActors.get(trip.actor) ?? trip.actor, task: this.newTask() };
  }

  endStep(): void {
    this.causes = [];
    this.wokenActors.clear();
  }
}
