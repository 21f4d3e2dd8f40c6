/**
 * Records the trace of a run. Only displayed runs pay this cost. Over the limit, it keeps the first or the last events,
 * plus all violations.
 */
import type { NodeIndex } from '../../../kernel/units.ts';
import type { AnyProtocol, Input, NodeState, Request, Response } from '../../protocols/protocol.ts';
import type { Trace, TraceEvent } from '../trace.ts';
import type { Schedule } from './schedule.ts';

type State = NodeState<unknown>;
type Message = TraceEvent & { readonly kind: 'message' };

interface IndexedMessage {
  readonly index: number;
  readonly event: Message;
}

export interface TraceLimit {
  /** Maximum number of events kept, excluding violations. */
  readonly events: number;
  readonly keeps: 'first' | 'last';
  /**
   * With `first`: the kept events begin at this time. Key events are then kept throughout: changes of role, faults,
   * crashes, starts and successful requests.
   */
  readonly detailFromUs?: number | undefined;
}

export class Recorder {
  /** Events by their index in the run. Those that do not count toward the limit are stored separately. */
  private readonly kept = new Map<number, TraceEvent>();
  private readonly exempt = new Map<number, TraceEvent>();
  /** The role and the term of each node, if key events are exempt. */
  private readonly roles = new Map<NodeIndex, string>();
  private added = 0;
  private oldest = 0;
  private lastMessage = 0;
  /** In-flight messages, by link and arrival time. */
  private readonly inFlight = new Map<string, IndexedMessage[]>();
  private readonly schedule: Schedule;
  private readonly protocol: AnyProtocol;
  private readonly names: readonly string[];
  private readonly limit: TraceLimit;

  constructor(schedule: Schedule, protocol: AnyProtocol, names: readonly string[], limit: TraceLimit) {
    this.schedule = schedule;
    this.protocol = protocol;
    this.names = names;
    this.limit = limit;
  }

  changed(node: NodeIndex, before: State | undefined, after: State, input: Input<unknown> | undefined): void {
    const isKey = this.limit.detailFromUs !== undefined && (this.changesRole(node, after) || before === undefined);
    if (!isKey && this.skipIfFull()) return;
    const { describe } = this.protocol;
    const state = describe.state(after);
    const term = describe.term?.(after);
    const event: TraceEvent = {
      kind: 'state',
      atUs: this.schedule.nowUs,
      node,
      role: describe.role(after),
      ...(term === undefined ? {} : { term }),
      leads: describe.leads?.(after) ?? false,
      state,
      ...(before === undefined ? {} : { before: describe.state(before) }),
      cause: this.causeOf(node, input),
      ...(describe.log === undefined ? {} : { log: describe.log(after) }),
    };
    this.add(event, isKey);
  }

  sent(
    from: NodeIndex,
    to: NodeIndex,
    message: unknown,
    deliveredUs: number | undefined,
    lostBecause: 'loss' | 'partition' | undefined,
    isDuplicate: boolean,
  ): void {
    if (!isDuplicate) this.lastMessage += 1;
    if (this.skipIfFull()) return;
    const event: Message = {
      kind: 'message',
      atUs: this.schedule.nowUs,
      id: this.lastMessage,
      from,
      to,
      text: this.protocol.describe.message(message),
      ...(deliveredUs === undefined ? {} : { deliveredUs }),
      ...(lostBecause === undefined ? {} : { lostBecause }),
    };
    const index = this.add(event);
    if (deliveredUs === undefined) return;
    const key = `${from}/${to}/${deliveredUs}`;
    this.inFlight.set(key, [...(this.inFlight.get(key) ?? []), { index, event }]);
  }

  /** Records the arrival of a message. `isReceived` is false if the receiver was down. */
  arrived(from: NodeIndex, to: NodeIndex, isReceived: boolean): void {
    const key = `${from}/${to}/${this.schedule.nowUs}`;
    const waiting = this.inFlight.get(key);
    const first = waiting?.shift();
    if (waiting?.length === 0) this.inFlight.delete(key);
    if (first !== undefined && !isReceived) this.lose(first, 'down');
  }

  invoked(node: NodeIndex, request: Request): void {
    this.add({ kind: 'invoke', atUs: this.schedule.nowUs, node, request });
  }

  completed(node: NodeIndex, client: number, number: number, response: Response): void {
    this.add({ kind: 'complete', atUs: this.schedule.nowUs, client, number, node, response }, response.status === 'ok');
  }

  record(event: TraceEvent): void {
    this.add(event, event.kind !== 'timer');
  }

  trace(): Trace {
    for (const waiting of this.inFlight.values()) for (const each of waiting) this.lose(each, 'unfinished');
    const indexed = [...this.exempt, ...this.kept].sort(([a], [b]) => a - b);
    const events = indexed.map(([, event]) => event);
    return { names: this.names, events, endUs: this.schedule.nowUs, omitted: this.added - events.length };
  }

  private lose({ index, event }: IndexedMessage, reason: 'down' | 'unfinished'): void {
    if (!this.kept.has(index)) return;
    const { deliveredUs: _, ...rest } = event;
    this.kept.set(index, { ...rest, lostBecause: reason });
  }

  private causeOf(node: NodeIndex, input: Input<unknown> | undefined): string {
    if (input === undefined) return 'starts';
    switch (input.kind) {
      case 'message':
        return input.from === node
          ? 'its own write is durable'
          : `receives ${this.protocol.describe.message(input.message)} from ${this.names[input.from]}`;
      case 'timer':
        return `${input.timer.replaceAll('_', ' ')} timer`;
      case 'request':
        return `client ${input.request.client} requests ${input.request.command.kind}`;
      case 'choice':
        return `chooses ${input.name}`;
    }
  }

  private changesRole(node: NodeIndex, state: State): boolean {
    const { describe } = this.protocol;
    const role = `${describe.role(state)} ${describe.term?.(state)} ${describe.leads?.(state)}`;
    const isNew = role !== this.roles.get(node);
    this.roles.set(node, role);
    return isNew;
  }

  /** Counts the event as omitted and returns true if the trace has no room, so that the caller can skip formatting it. */
  private skipIfFull(): boolean {
    const isFull = !this.hasRoom();
    if (isFull) this.added += 1;
    return isFull;
  }

  private hasRoom(): boolean {
    const { events, keeps, detailFromUs = 0 } = this.limit;
    return keeps === 'last' || (this.kept.size < events && this.schedule.nowUs >= detailFromUs);
  }

  private add(event: TraceEvent, isKey = false): number {
    const index = this.added++;
    const { events, detailFromUs } = this.limit;
    if (event.kind === 'violation' || (isKey && detailFromUs !== undefined)) this.exempt.set(index, event);
    else if (this.hasRoom()) this.kept.set(index, event);
    while (this.kept.size > events) this.kept.delete(this.oldest++);
    return index;
  }
}
