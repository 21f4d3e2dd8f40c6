/** Everything that is needed to decode any one line of a file. It is plain data, so that a server can cache it. */

import type { FieldPlace } from './json-line.ts';
import type { DateOrder } from './local-date.ts';
import type { AssignedRoles } from './roles.ts';

export interface LineLayout {
  /** Set if the file is a table or a JSON document, whose entries are converted to JSON lines. */
  readonly container?: Container | undefined;
  /** The container runtime that splits long lines. */
  readonly splitLines?: SplitLines | undefined;
  /** The entries come from journalctl. */
  readonly isJournal?: boolean | undefined;
  /** Set if the lines have dates such as 1/4/2027, and the order of those is known. A table has its own. */
  readonly dateOrder?: DateOrder | undefined;
  /** Matches what a collector put before each line; see `readLineHead`. */
  readonly prefix?: RegExp | undefined;
  /** The number of lines with which a collector describes its export, before the first line with its prefix. */
  readonly headingLines?: number | undefined;
  /** The JSON lines come from a collector or a container, so each one is parsed for its source, time and line. */
  readonly hasEnvelopes?: boolean | undefined;
  /** A collector has labeled the entries with their pod, so they come from a store that keeps no order. */
  readonly isLabeled?: boolean | undefined;
  /** The field that holds the program's own line in most entries. */
  readonly lineField?: string | undefined;
  readonly sourceField?: string | undefined;
  /** The position of `sourceField` in a program's own JSON lines. */
  readonly sourcePlace?: FieldPlace | undefined;
  /** The collector's clock contradicts the programs' own timestamps, as after a replay, so it dates no line. */
  readonly ignoresCollector?: boolean | undefined;
  /** The zone of the times that have none, if other lines or files show it. */
  readonly zoneMs?: number | undefined;
  readonly roles?: AssignedRoles | undefined;
}

export type SplitLines = 'cri' | 'docker';

export type Container = Table | { readonly kind: 'document' };

export interface Table {
  readonly kind: 'table';
  readonly delimiter: string;
  /** Whether a space follows each delimiter. */
  readonly isSpaced: boolean;
  readonly columns: readonly string[];
  /** The header is a `#Fields` directive, as in W3C's extended format: `-` is an empty cell, and times are UTC. */
  readonly hasDirectives?: boolean;
  /** The lines up to the end of the header. */
  readonly headerLines: number;
  /** The columns that have a status or a duration, and the one that has the time, by their names. */
  readonly numberColumns: readonly string[];
  readonly timeColumn?: string | undefined;
  /** Undefined if the first rows do not show it. */
  readonly decimalMark?: '.' | ',' | undefined;
  /** Undefined if the table has no dates such as 1/4/2027, or does not show how to read them. */
  readonly dateOrder?: DateOrder | undefined;
}
