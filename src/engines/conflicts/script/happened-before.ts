/**
 * Computes happened-before (Lamport 1978) for a script with messages: each event's vector clock (Mattern 1989) and
 * Lamport time, the number of concurrent pairs, and a longest causal chain.
 *
 * An event increments its process's entry; a receive first takes the pointwise maximum with the message's clock. The
 * entries of a clock therefore sum to the size of the event's causal past, including itself, which counts the ordered
 * pairs without enumerating them. Each process's events must be listed in order, but processes may be interleaved
 * arbitrarily. Linear in events times processes. Out-of-band causality is not captured.
 */
import { fail, renderReceived } from '../../../kernel/failure.ts';
import { invariant } from '../../../kernel/invariant.ts';
import { type Clock, joinClocks, NO_CLOCK, withEntry } from '../../protocols/vector-clock.ts';
import type { Step } from './steps.ts';

export interface CausalEvents {
  /** In the order of the clock entries. */
  readonly processes: readonly string[];
  /** In script order. */
  readonly events: readonly CausalEvent[];
  readonly orderedPairs: number;
  readonly concurrentPairs: number;
  /** Events of a longest chain, in causal order. */
  readonly longestChain: readonly string[];
}

export interface CausalEvent {
  readonly id: string;
  readonly process: number;
  readonly clock: Clock;
  /** Equals the length of the longest chain that ends at this event. */
  readonly lamport: number;
  /** The predecessor on that chain. */
  readonly previous?: CausalEvent;
}

export function happenedBefore(steps: readonly Step[]): CausalEvents {
  const processes = [...new Set(steps.map(({ node }) => node))].sort(compareNaturally);
  const causes = causesOf(steps);
  const events: CausalEvent[] = [];
  for (const index of inCausalOrder(steps, causes)) {
    const predecessors = (causes[index] ?? []).map((cause) => events[cause]).filter((event) => event !== undefined);
    const { id, node } = steps[index] as Step;
    events[index] = eventAfter(predecessors, id, processes.indexOf(node));
  }
  const orderedPairs = events.reduce((sum, { clock }) => sum + causalPastSize(clock) - 1, 0);
  const concurrentPairs = (steps.length * (steps.length - 1)) / 2 - orderedPairs;
  return { processes, events, orderedPairs, concurrentPairs, longestChain: longestChainOf(events) };
}

function eventAfter(predecessors: readonly CausalEvent[], id: string, process: number): CausalEvent {
  const joined = predecessors.reduce((clock, cause) => joinClocks(clock, cause.clock), NO_CLOCK);
  const clock = withEntry(joined, process, (joined[process] ?? 0) + 1);
  const previous = latestOf(predecessors);
  return previous === undefined
    ? { id, process, clock, lamport: 1 }
    : { id, process, clock, lamport: previous.lamport + 1, previous };
}

function latestOf([first, ...others]: readonly CausalEvent[]): CausalEvent | undefined {
  return others.reduce(
    (latest, each) => (latest !== undefined && latest.lamport >= each.lamport ? latest : each),
    first,
  );
}

function causalPastSize(clock: Clock): number {
  return clock.reduce((sum, entry) => sum + entry, 0);
}

function longestChainOf(events: readonly CausalEvent[]): string[] {
  const chain: string[] = [];
  for (let event = latestOf(events); event !== undefined; event = event.previous) chain.push(event.id);
  return chain.reverse();
}

/** The direct causes of each step: its predecessor in the process and, for a receive, the send. */
function causesOf(steps: readonly Step[]): readonly (readonly number[])[] {
  const sends = sendsByMessage(steps);
  const last = new Map<string, number>();
  return steps.map((step, index) => {
    const before = last.get(step.node);
    last.set(step.node, index);
    const causes = before === undefined ? [] : [before];
    return step.action === 'receive' ? [...causes, sendOf(step, index, sends, steps)] : causes;
  });
}

function sendsByMessage(steps: readonly Step[]): ReadonlyMap<string, number> {
  const sends = new Map<string, number>();
  for (const [index, { action, message = '' }] of steps.entries()) {
    if (action !== 'send') continue;
    if (sends.has(message)) {
      fail('input/conflict', {
        message: 'two sends have the same message',
        path: `operations[${index}]`,
        received: renderReceived(message),
        expected: 'a unique name for each message',
        nextStep: 'Number the messages: m1, m2 and so on. One message may be received by several processes.',
      });
    }
    sends.set(message, index);
  }
  return sends;
}

function sendOf(step: Step, index: number, sends: ReadonlyMap<string, number>, steps: readonly Step[]): number {
  const send = sends.get(step.message ?? '');
  const to = send === undefined ? undefined : steps[send]?.peer;
  if (send !== undefined && (to === undefined || to === step.node)) return send;
  return fail('input/conflict', {
    message:
      send === undefined
        ? 'a message is received that was never sent'
        : 'a message is received by a process other than its addressee',
    path: `operations[${index}]`,
    received: `${step.node} receives ${step.message}`,
    expected:
      send === undefined ? `one of ${[...sends.keys()].slice(0, 20).join(', ') || 'the messages sent'}` : `${to}`,
    nextStep: `Add the step that sends it, for example "P1 sends ${step.message} to ${step.node}".`,
  });
}

/** Topological sort by Kahn's algorithm, starting in script order. */
function inCausalOrder(steps: readonly Step[], causes: readonly (readonly number[])[]): readonly number[] {
  const effects: number[][] = steps.map(() => []);
  for (const [index, each] of causes.entries()) for (const cause of each) effects[cause]?.push(index);
  const waiting = causes.map((each) => each.length);
  const order = [...steps.keys()].filter((index) => waiting[index] === 0);
  for (const index of order) {
    for (const effect of effects[index] ?? []) {
      waiting[effect] = (waiting[effect] ?? 0) - 1;
      if (waiting[effect] === 0) order.push(effect);
    }
  }
  return order.length === steps.length ? order : failOnCycle(steps, causes, waiting);
}

/** Every unsorted event has an unsorted cause, so following causes must lead into a cycle. */
function failOnCycle(
  steps: readonly Step[],
  causes: readonly (readonly number[])[],
  waiting: readonly number[],
): never {
  const path = [waiting.findIndex((count) => count > 0)];
  for (;;) {
    const cause = (causes[path.at(-1) ?? 0] ?? []).find((each) => (waiting[each] ?? 0) > 0);
    invariant(cause !== undefined, 'an unsorted event has an unsorted cause');
    const start = path.indexOf(cause);
    path.push(cause);
    if (start === -1) continue;
    const cycle = path.slice(start).reverse();
    return fail('input/conflict', {
      message: 'the events cause each other in a cycle',
      path: `operations[${cycle[0]}]`,
      received: cycle.map((index) => steps[index]?.id).join(' → '),
      expected: 'every message sent before it is received',
      nextStep: 'List the steps of each process in the order in which they happened.',
    });
  }
}

/** Natural order: P2 before P10. */
export function compareNaturally(one: string, other: string): number {
  const [first, second] = [one, other].map((name) => name.replaceAll(/\d+/g, (digits) => digits.padStart(16, '0')));
  return (first ?? '') < (second ?? '') ? -1 : 1;
}
