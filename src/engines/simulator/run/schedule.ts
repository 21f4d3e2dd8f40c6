/** The virtual clock and the event queue, shared by all parts of a run. */
import { EventQueue } from '../../../kernel/event-queue.ts';

/** Kinds of events, with the meaning of `a`, `b` and the payload. */
export const EVENT = {
  /** a: to, b: from, payload: message. */
  deliver: 0,
  /** a: node, b: timer. */
  timer: 1,
  /** a: node, b: incarnation. */
  disk: 2,
  /** a: node, b: client, payload: request. */
  request: 3,
  /** a: client, b: node, payload: response. */
  response: 4,
  /** a: client, b: token of the client's wait. */
  client: 5,
  /** a: index of the fault. */
  faultBegin: 6,
  faultEnd: 7,
  faultFlap: 8,
  /** The fault phase ends. */
  heal: 9,
  /** Clients stop. */
  quiet: 10,
  /** Open loop: an operation arrives. */
  arrival: 11,
} as const;

export class Schedule {
  nowUs = 0;
  readonly queue = new EventQueue();

  /** Schedules an event `delayUs` from now. The delay must be an integer. */
  after(delayUs: number, kind: number, a: number, b: number, payload: unknown): void {
    this.queue.push(this.nowUs + delayUs, kind, a, b, payload);
  }
}

export const US_PER_MS = 1000;
