/** The common output of all format readers: process events, in order. */
import type { Remark, Value } from '../history.ts';
import type { SourceLocation } from './source-failure.ts';

export type EventType = 'invoke' | 'ok' | 'fail' | 'info';

export interface SourceEvent {
  readonly line: number;
  /** Undefined if the source names no process. */
  readonly process: string | undefined;
  readonly type: EventType;
  readonly f: string | undefined;
  readonly key?: Value | undefined;
  readonly value: Value;
  readonly timeNs?: number | undefined;
  /** The event's index as recorded in the source. */
  readonly index?: number | undefined;
}

/** Collects the remarks that a reader makes while parsing. */
export interface SourceNotes {
  readonly remark: (location: SourceLocation, kind: string, text: string) => void;
  readonly remarks: readonly Remark[];
}

/** Maximum remarks kept per kind. The last one records how many more were dropped. */
const REMARKS_PER_KIND_MAX = 20;

export function sourceNotes(): SourceNotes {
  const remarks: Remark[] = [];
  const counts = new Map<string, number>();
  const lastOf = new Map<string, number>();
  return {
    remarks,
    remark: ({ line }, kind, text) => {
      const count = (counts.get(kind) ?? 0) + 1;
      counts.set(kind, count);
      if (count <= REMARKS_PER_KIND_MAX) {
        lastOf.set(kind, remarks.push({ line, kind, text }) - 1);
        return;
      }
      const last = lastOf.get(kind) ?? 0;
      const previous = remarks[last];
      if (previous !== undefined) remarks[last] = { ...previous, more: count - REMARKS_PER_KIND_MAX };
    },
  };
}
