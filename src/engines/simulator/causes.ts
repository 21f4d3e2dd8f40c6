/**
 * The happened-before relation of a trace (L. Lamport, CACM 21(7), 1978). A state change depends on its node's previous
 * state and on the message that caused it, and through that message on the sender's state.
 */
import type { NodeIndex } from '../../kernel/units.ts';
import { type MessageEvent, nodeName, type StateEvent } from './format-event.ts';
import type { Trace } from './trace.ts';

/** A state change with its index in the trace. */
export interface IndexedState {
  readonly event: StateEvent;
  readonly index: number;
}

/** A causal ancestor of a state change, `depth` steps back. */
export interface CausalState extends IndexedState {
  readonly depth: number;
  /** The message that links this state to its descendant; absent if the descendant is on the same node. */
  readonly through?: MessageEvent;
}

const VISITED_MAX = 3000;

export class Causes {
  private readonly trace: Trace;
  private readonly states: readonly IndexedState[][];
  /** Delivered messages, keyed by receiver and by the `cause` text of the state change that they trigger. */
  private readonly messages = new Map<string, { readonly event: MessageEvent; readonly index: number }[]>();

  constructor(trace: Trace) {
    this.trace = trace;
    const states: IndexedState[][] = trace.names.map(() => []);
    for (const [index, event] of trace.events.entries()) {
      if (event.kind === 'state') states[event.node]?.push({ event, index });
      if (event.kind !== 'message' || event.deliveredUs === undefined) continue;
      const key = `${event.to}/receives ${event.text} from ${nodeName(event.from, trace.names)}`;
      const existing = this.messages.get(key);
      if (existing === undefined) this.messages.set(key, [{ event, index }]);
      else existing.push({ event, index });
    }
    this.states = states;
  }

  /** The last state change of a node before a trace index. */
  stateBefore(node: NodeIndex, index: number): IndexedState | undefined {
    const states = this.states[node] ?? [];
    let low = 0;
    let high = states.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((states[middle]?.index ?? 0) < index) low = middle + 1;
      else high = middle;
    }
    return states[low - 1];
  }

  /** The message that caused a state change. Among identical messages, picks the latest arrival. */
  messageOf({ event, index }: IndexedState): { readonly event: MessageEvent; readonly index: number } | undefined {
    const candidates = this.messages.get(`${event.node}/${event.cause}`) ?? [];
    const arrived = candidates.filter((each) => each.index < index && (each.event.deliveredUs ?? 0) <= event.atUs);
    return arrived.reduce<(typeof arrived)[number] | undefined>(
      (last, each) => ((last?.event.deliveredUs ?? -1) > (each.event.deliveredUs ?? 0) ? last : each),
      undefined,
    );
  }

  /** The causal past of the given states, nearest first, without duplicates. */
  causalPast(origins: readonly CausalState[]): CausalState[] {
    const visited = new Map<number, CausalState>();
    const queue = [...origins];
    for (let at = 0; at < queue.length && visited.size < VISITED_MAX; at++) {
      const state = queue[at];
      if (state === undefined || visited.has(state.index)) continue;
      visited.set(state.index, state);
      queue.push(...this.predecessors(state));
    }
    return [...visited.values()];
  }

  private predecessors(state: CausalState): CausalState[] {
    const depth = state.depth + 1;
    const message = this.messageOf(state);
    const sender = message === undefined ? undefined : this.stateBefore(message.event.from, message.index);
    const own = this.stateBefore(state.event.node, state.index);
    return [
      ...(message === undefined || sender === undefined ? [] : [{ ...sender, depth, through: message.event }]),
      ...(own === undefined ? [] : [{ ...own, depth }]),
    ];
  }

  get names(): readonly string[] {
    return this.trace.names;
  }
}
