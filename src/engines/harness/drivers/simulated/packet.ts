/** A message that a simulated node has sent, and the patterns by which scenario steps select messages. */
import type { CausalContext } from '../../causality.ts';
import type { Body } from '../../message.ts';
import type { Scalar } from '../../scenario.ts';
import type { TracedMessage } from './trace.ts';

/** Receivers that are not nodes. */
export const TO_CLIENT = -1;
export const TO_SERVICE = -2;

export interface Packet {
  readonly from: number;
  /** A node index, `TO_CLIENT` or `TO_SERVICE`. */
  readonly to: number;
  readonly dest: string;
  /** The body's type, or an empty string. */
  readonly type: string;
  readonly body: Body;
  readonly text: string;
  readonly context: CausalContext | undefined;
  /** Absent unless the run is traced. */
  readonly traced: TracedMessage | undefined;
}

/** Sees each message when it is sent. */
export type PacketObserver = (packet: Packet) => void;

export interface MessagePattern {
  /** One of these senders. */
  readonly from?: readonly number[] | undefined;
  readonly to?: readonly number[] | undefined;
  readonly type?: string | undefined;
  /** Required values in the body, by dotted path. */
  readonly where?: Readonly<Record<string, Scalar>> | undefined;
}

export function matches({ from, to, type, where }: MessagePattern, packet: Packet): boolean {
  return (
    (from === undefined || from.includes(packet.from)) &&
    (to === undefined || to.includes(packet.to)) &&
    (type === undefined || type === packet.type) &&
    (where === undefined || Object.entries(where).every(([path, value]) => valueAt(packet.body, path) === value))
  );
}

export function valueAt(body: Body, path: string): unknown {
  let value: unknown = body;
  for (const key of path.split('.')) {
    if (typeof value !== 'object' || value === null) return undefined;
    value = (value as Readonly<Record<string, unknown>>)[key];
  }
  return value;
}
