/**
 * How the messages of one system translate into events: a table, a row for each message.
 *
 * A row is a type of event, the message as a pattern (`patterns/pattern.ts`), and what the message does not say
 * itself. Rows of type `identity` say who is who: `{self}` is a name of the node that wrote the log, and all `{same}`
 * of a message are names of one node (its id, its address, its host name). Rows stand in the order in which they are
 * tried; the first that matches counts.
 */
import { EVENT_TYPES, type EventDetails, type EventType } from './event.ts';

export interface LogLines {
  readonly rows: readonly FormatRow[];
  /** Whether each type of event is also told by its name: `] leader_lost: by whatever reason`. */
  readonly namesTypes?: true;
}

export interface LogFormat extends LogLines {
  /** Name of the system as events carry it: `etcd`, `redis-sentinel`. */
  readonly id: string;
}

export type FormatRow = readonly [type: EventType | 'identity', match: string, known?: RowConstants];

export interface RowConstants extends EventDetails {
  /** The row does not count for messages that hold this text. */
  readonly unless?: string;
  /** The operating system says why; so it counts before rows that say what came of it. */
  readonly isReason?: true;
}

/** Adds a row for each event type if the format sets `namesTypes`. */
export function withEventTypeRows(format: LogFormat): LogFormat {
  if (!format.namesTypes) return format;
  const typeRows = Object.keys(EVENT_TYPES).map((type): FormatRow => [type as EventType, `] ${type}: {reason}`]);
  return { ...format, rows: [...format.rows, ...typeRows] };
}
