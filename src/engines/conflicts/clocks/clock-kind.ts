/**
 * The interface of all logical clocks: each says of two versions which one knew the other, as far as it can
 * tell.
 */
import type { Json } from '../../../kernel/canonical-json.ts';

export interface Version {
  readonly id: string;
  readonly value: Json;
  readonly clock?: Json;
  readonly timestampMs?: number;
  /** Where it was written. */
  readonly node?: string;
}

/** How the first version stands to the second. The last three are for clocks that cannot tell more. */
export type Relation =
  | 'before'
  | 'after'
  | 'concurrent'
  | 'equal'
  | 'before_or_concurrent'
  | 'after_or_concurrent'
  | 'unknown';

/** Relates versions by their positions in the list. */
export type Relate = (one: number, other: number) => Relation;

/** A version that has a clock. */
export type ClockedVersion = Version & { readonly clock: Json };

export interface ClockKind {
  /** In the plural, as it stands in sentences. */
  readonly title: string;
  /** Where it was published, as a key of the bibliography. */
  readonly paper: 'lamport1978' | 'mattern1989' | 'almeida2008' | 'preguica2010' | 'kulkarni2014';
  /** An example of such a clock, for callers who sent another kind. */
  readonly example: string;
  /** What it cannot tell, if there is anything. */
  readonly blindSpot?: string;
  readonly fits: (clock: Json) => boolean;
  /** Fails where the clocks contradict each other. */
  readonly order: (versions: readonly ClockedVersion[]) => Relate;
}

/** The relation from two answers to "does it know the other one?". */
export function relationOf(firstIsKnown: boolean, secondIsKnown: boolean): Relation {
  if (firstIsKnown && secondIsKnown) return 'equal';
  if (firstIsKnown) return 'before';
  return secondIsKnown ? 'after' : 'concurrent';
}

export function isCount(value: unknown): value is number {
  return Number.isSafeInteger(value) && (value as number) >= 0;
}

export function isRecord(value: Json | undefined): value is { readonly [key: string]: Json } {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}
