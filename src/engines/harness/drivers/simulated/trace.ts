/** The events of one simulated run. The search records none; a reported run is repeated with tracing. */

interface TraceEventBase {
  readonly atUs: number;
  /** The step that was running, from 1; 0 during startup, and one past the last step during recovery. */
  readonly step: number;
}

export type MessageFate = 'in flight' | 'delivered' | 'held' | 'dropped' | 'partitioned' | 'receiver down';

export interface TracedMessage extends TraceEventBase {
  readonly kind: 'message';
  readonly src: string;
  readonly dest: string;
  readonly type: string;
  /** The whole line, as the sender printed it. */
  readonly text: string;
  fate: MessageFate;
  /** More than one time if the message was duplicated. */
  readonly deliveredUs: number[];
}

export interface TracedNodeEvent extends TraceEventBase {
  readonly kind: 'log' | 'crash' | 'start' | 'leader' | 'follower';
  readonly node: number;
  readonly text: string;
  /** A leader's term, if the messages have one. */
  readonly epoch?: number | undefined;
}

export type TraceEvent = TracedMessage | TracedNodeEvent;

const EVENTS_MAX = 200_000;

export class Trace {
  readonly events: TraceEvent[] = [];
  omitted = 0;
  step = 0;

  message(atUs: number, src: string, dest: string, type: string, text: string): TracedMessage {
    const { step } = this;
    const event: TracedMessage = {
      kind: 'message',
      atUs,
      step,
      src,
      dest,
      type,
      text,
      fate: 'in flight',
      deliveredUs: [],
    };
    this.add(event);
    return event;
  }

  nodeEvent(kind: TracedNodeEvent['kind'], atUs: number, node: number, text: string, epoch?: number): void {
    this.add({ kind, atUs, step: this.step, node, text, epoch });
  }

  private add(event: TraceEvent): void {
    if (this.events.length < EVENTS_MAX) this.events.push(event);
    else this.omitted += 1;
  }
}

export function setFate(traced: TracedMessage | undefined, fate: MessageFate, atUs: number): void {
  if (traced === undefined) return;
  if (fate === 'delivered') traced.deliveredUs.push(atUs);
  // A lost copy does not undo the delivery of the original.
  if (traced.fate !== 'delivered') traced.fate = fate;
}
