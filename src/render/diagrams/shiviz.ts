/**
 * Exports a run as a ShiViz log (I. Beschastnikh et al., "Debugging Distributed Systems", CACM 59(8), 2016). Each event
 * takes two lines: its text, then the host with its vector clock (C. Fidge 1988, F. Mattern 1989). ShiViz visualizes,
 * searches and compares runs by causality.
 *
 * Every event increments its node's clock component, and a receive first merges the sender's clock. A receive is logged
 * at its arrival time, before the state change that names it. Simultaneous arrivals that no state change names are
 * logged in send order. Network-wide faults and violations without a node have no host and are omitted.
 */

import { formatTime } from '../../kernel/format-time.ts';
import { describeEvent, describeFault, distinctNames, oneLine } from './describe-event.ts';
import type { DiagramEvent, DiagramMessage, DiagramTrace } from './trace-data.ts';

/** The regular expression that parses the log. It is also the ShiViz default. */
export const SHIVIZ_PARSER = String.raw`(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`;

const EVENTS_MAX = 20_000;

export interface ShivizLog {
  readonly log: string;
  readonly events: number;
  /** The number of events omitted from the log. */
  readonly omitted: number;
}

/** Exports at most `eventsMax` events. */
export function renderShiviz(trace: DiagramTrace, eventsMax = EVENTS_MAX): ShivizLog {
  const clocks = new Clocks(hostNames(trace.names));
  const lines: string[] = [];
  let count = 0;
  const record = (node: number, text: string, atUs: number, received?: Clock): Clock => {
    const clock = clocks.tick(node, received);
    count += 1;
    if (count <= eventsMax) lines.push(`${formatTime(atUs)} ${oneLine(text)}`, clocks.stamp(node, clock));
    return clock;
  };
  const network = new Network(({ message, clock }) => {
    const { to, deliveredUs } = message;
    record(to, `receives ${message.text} from ${trace.names[message.from] ?? message.from}`, deliveredUs, clock);
  });
  for (const event of trace.events) {
    network.deliverBefore(event);
    if (event.kind === 'message') {
      network.send(event, record(event.from, describeEvent(event, trace.names), event.atUs));
    } else {
      for (const node of hostsOf(event)) record(node, describeHostEvent(event, trace.names), event.atUs);
    }
  }
  network.deliverAll();
  const omitted = Math.max(0, count - eventsMax);
  return { log: lines.map((line) => `${line}\n`).join(''), events: count - omitted, omitted };
}

type Clock = readonly number[];

/** One vector clock per host. */
class Clocks {
  private readonly hosts: readonly string[];
  private readonly clocks: Clock[];

  constructor(hosts: readonly string[]) {
    this.hosts = hosts;
    this.clocks = hosts.map(() => hosts.map(() => 0));
  }

  tick(node: number, received?: Clock): Clock {
    const merged = (this.clocks[node] ?? []).map(
      (own, at) => Math.max(own, received?.[at] ?? 0) + (at === node ? 1 : 0),
    );
    this.clocks[node] = merged;
    return merged;
  }

  stamp(node: number, clock: Clock): string {
    const components = this.hosts.flatMap((host, at) =>
      (clock[at] ?? 0) > 0 ? [`${JSON.stringify(host)}:${clock[at]}`] : [],
    );
    return `${this.hosts[node]} {${components.join(',')}}`;
  }
}

interface Envelope {
  readonly message: DiagramMessage & { readonly deliveredUs: number };
  readonly clock: Clock;
}

/** In-flight messages, in arrival order. */
class Network {
  private inFlight: Envelope[] = [];
  private readonly onReceipt: (envelope: Envelope) => void;

  constructor(onReceipt: (envelope: Envelope) => void) {
    this.onReceipt = onReceipt;
  }

  send(message: DiagramMessage, clock: Clock): void {
    const { deliveredUs } = message;
    if (deliveredUs === undefined) return;
    const at = this.inFlight.findLastIndex((other) => other.message.deliveredUs <= deliveredUs);
    this.inFlight.splice(at + 1, 0, { message: { ...message, deliveredUs }, clock });
  }

  /**
   * Delivers the messages that arrive before the event. Of those that arrive at the same time, delivers only the
   * event's cause.
   */
  deliverBefore(event: DiagramEvent): void {
    this.deliver(({ message }) => message.deliveredUs < event.atUs);
    if (event.kind !== 'state') return;
    const cause = this.inFlight.find(
      ({ message }) =>
        message.deliveredUs === event.atUs && message.to === event.node && event.cause.includes(message.text),
    );
    if (cause !== undefined) this.deliver((envelope) => envelope === cause);
  }

  deliverAll(): void {
    this.deliver(() => true);
  }

  private deliver(isDue: (envelope: Envelope) => boolean): void {
    if (this.inFlight[0] === undefined) return;
    const due = this.inFlight.filter(isDue);
    if (due.length === 0) return;
    this.inFlight = this.inFlight.filter((envelope) => !due.includes(envelope));
    for (const envelope of due) this.onReceipt(envelope);
  }
}

function hostsOf(event: Exclude<DiagramEvent, DiagramMessage>): readonly number[] {
  if (event.kind === 'fault') return event.nodes;
  return event.node === undefined ? [] : [event.node];
}

function describeHostEvent(event: Exclude<DiagramEvent, DiagramMessage>, names: readonly string[]): string {
  return event.kind === 'fault' ? `fault: ${describeFault(event, names)}` : describeEvent(event, names);
}

/** Host names must not contain whitespace, and must stay unique after sanitizing. */
function hostNames(names: readonly string[]): string[] {
  const plain = names.map((name) => name.replaceAll(/[^\w.-]+/g, '_'));
  return distinctNames(plain).map((name) => name.replaceAll(/[^\w.-]+/g, '_'));
}
