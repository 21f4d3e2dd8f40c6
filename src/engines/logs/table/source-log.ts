/** The result of reading one log. */

import { stemOf } from '../input/log-origins.ts';
import type { StoredLog } from '../input/log-parts.ts';
import type { LogEvent } from '../model/event.ts';
import { nameOf, ROLES, type Role } from '../syntax/field-names.ts';
import type { LineTable } from './line-index.ts';
import { servicesOf } from './service.ts';
import type { NodeClock } from './timeline/node-clock.ts';

export interface SourceLog extends Segment {
  readonly name: string;
}

/** Depends only on the content of the log's files, and on the settings of the call. */
export interface Segment extends LogContent, StoredLog {
  /** Whether the lines were not in time order. */
  readonly isSorted: boolean;
  /** The lines that were dropped because another export has them too. */
  readonly duplicates: number;
  /** The length of all lines. */
  readonly characters: number;
}

export interface LogContent {
  readonly lines: number;
  /** The numbers of lines with a timestamp, of lines that a format recognizes, and of stack frames and blank lines. */
  readonly timestamped: number;
  readonly recognized: number;
  readonly stackLines: number;
  /** The numbers of records with a status, and with a trace. */
  readonly requests: number;
  readonly traced: number;
  /** `isTelling` says that a warning or an error is among the first lines, or is a known message. */
  readonly levels: { readonly warnings: number; readonly errors: number; readonly isTelling: boolean };
  /** The fields that gave each role; see `origins.ts`. */
  readonly origins: ReadonlyMap<Role, ReadonlySet<string>>;
  /** Whether a line has a credential. */
  readonly hasCredentials: boolean;
  /** The zone that times without one took from other lines. */
  readonly adoptedZoneMs: number | undefined;
  /** One writer, unless a collector identifies several. */
  readonly writers: readonly LogWriter[];
  readonly events: readonly LogEvent[];
  /** Groups of names that the log identifies as the same node. */
  readonly aliases: readonly (readonly string[])[];
  /** The log's range in the line index, and the first time of each writer as the index has it. */
  readonly rows: {
    readonly table: LineTable;
    readonly from: number;
    readonly until: number;
    readonly firstMs: readonly (number | undefined)[];
  };
}

export interface LogWriter {
  /** The name from the collector; empty for a plain log. */
  readonly name: string;
  /** The names, addresses and ids that the writer uses for itself. */
  readonly ownNames: ReadonlySet<string>;
  /** Number of recognized lines per system. */
  readonly systems: ReadonlyMap<string, number>;
  readonly clock: NodeClock;
  /** The service that its lines name, if they name exactly one; else an empty string. */
  readonly service: string;
  /** Each version that it logged, with the time since its first line. */
  readonly versions: readonly { readonly version: string; readonly afterMs: number; readonly line: number }[];
  /** The last line that is not blank; 0 if there is none. */
  readonly lastLine: number;
}

export function mergeOrigins(logs: readonly SourceLog[]): SourceLog['origins'] {
  return new Map(
    ROLES.map((role) => [role, new Set(logs.flatMap(({ origins }) => [...(origins.get(role) ?? [])]))] as const).filter(
      ([, fields]) => fields.size > 0,
    ),
  );
}

/** Gives a segment its name, and its number among the logs of a call. */
export function withPlace(segment: Segment, name: string, source: number): SourceLog {
  const { origins, writers, events } = segment;
  const isOneService = [...(origins.get('source') ?? [])].some((key) => nameOf(key, 'source')?.includes('instance'));
  for (const event of events) (event as { source: number }).source = source;
  return { ...segment, name, writers: isOneService ? asInstancesOf(stemOf(name), writers) : writers };
}

/** The ids of instances name no service, unless they have the form of a replica's name. */
function asInstancesOf(service: string, writers: readonly LogWriter[]): readonly LogWriter[] {
  const derived = servicesOf(writers.map(({ name }) => name));
  return writers.map((writer, at) =>
    writer.service === '' && derived[at] === writer.name && writers.length > 1 ? { ...writer, service } : writer,
  );
}
