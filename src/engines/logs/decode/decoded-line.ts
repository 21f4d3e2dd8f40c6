/** The result of decoding one line. */
import type { Entry } from '../syntax/envelope.ts';
import type { LevelName } from '../syntax/level.ts';
import type { LineHead } from '../syntax/line-head.ts';
import type { ShapeHash } from '../syntax/message-shape.ts';
import type { Timestamp } from '../syntax/timestamp.ts';
import type { LineKind } from './line-kinds.ts';

/** Valid until any decoder decodes another line. */
export interface DecodedLine {
  readonly head: LineHead;
  readonly kind: LineKind;
  readonly shapeHash: ShapeHash;
  readonly level: LevelName | undefined;
  /** The labels and envelopes around the line, outermost first. */
  readonly envelopes: readonly Entry[];
  /** The named groups of the caller's pattern. */
  readonly groups: Entry | undefined;
  /** The further lines of an entry that has several, or an empty string. */
  readonly rest: string;
  /** Whether a credential was masked. */
  readonly isMasked: boolean;
  /** Set if the line matched one. Its shape hash then has no words. */
  readonly pattern: LinePattern | undefined;
}

/** The parts of a `LogRecord` that the index has. */
export interface RequestFacts {
  readonly service?: string | undefined;
  readonly trace?: string | undefined;
  /** Stands for `trace`. */
  readonly traceHash?: number | undefined;
  readonly status?: number | undefined;
  readonly durationMs?: number | undefined;
  readonly bareDuration?: number | undefined;
  readonly route?: string | undefined;
}

/** All that the lines of a pattern share. */
export interface LinePattern {
  readonly kind: LineKind;
  readonly level: LevelName | undefined;
  readonly writer: string;
  readonly program: string;
  /** The example's times before they complete each other, with the offset of their zone as `ms`. */
  readonly time: Timestamp | undefined;
  readonly collectorTime: Timestamp | undefined;
  readonly timeIn: 'head' | 'field' | 'number' | undefined;
  /** The distances from the end of the time before them, or else from the start of the line. */
  readonly lineAt: number;
  readonly messageAt: number;
  /** False if `requestFactsOf` must read each line. Otherwise `facts` are those of the last match. */
  readonly knowsFacts: boolean;
  readonly facts: { -readonly [fact in keyof RequestFacts]: RequestFacts[fact] } | undefined;
  readonly unitMs: number;
  /** These belong to the reader, and are -1 until it knows them. */
  template: number;
  endpoint: number;
}
