/** Something that differs in one period from the rest of a service's logs. */

import type { CitedLine } from '../model/event.ts';
import type { Span } from '../model/time-index.ts';
import type { Message } from '../table/message-groups.ts';
import type { Comparison, Share } from './compare.ts';

/**
 * - `failed`, `rejected`, `slow`: requests with a status from 500, with one from 400, or far above the
 *   usual duration of their route
 * - `missing`: traces that lack a step which follows `after` in the others
 * - `slow_hop`: traces in which far more time than usual passes between `after` and the next record
 * - `started`, `ended`: sources whose log begins late or ends early, or that run a new version
 * - `silent`: a busy source that logs nothing for a while
 */
export type ChangeTrend = 'failed' | 'rejected' | 'slow' | 'missing' | 'slow_hop' | 'started' | 'ended' | 'silent';

/** A log may end because its source is idle or was replaced, so these are no trouble by themselves. */
export const LIFETIME_TRENDS: ReadonlySet<ChangeTrend> = new Set(['started', 'ended', 'silent']);

export interface Change extends Span, Comparison {
  readonly trend: ChangeTrend;
  readonly service: string;
  /** The most affected first. */
  readonly nodes: readonly number[];
  /** A record that shows the change. */
  readonly line: CitedLine;
  readonly last: CitedLine;
  readonly isOngoing: boolean;
  readonly after?: CitedLine;
  /** The median durations of the counted and of the other requests or hops. */
  readonly medianMs?: number | undefined;
  readonly usualMs?: number | undefined;
  /** The median as a multiple of the usual duration, for durations without a unit. */
  readonly slowdown?: number | undefined;
  /** The field value that separates the counted requests from the others of the period. */
  readonly only?: Separator | undefined;
  /** Counted and other requests of the period, whose further fields may separate them too. */
  readonly samples?: readonly [counted: readonly CitedLine[], others: readonly CitedLine[]];
  /** The error that is most often the first in the traces of the counted requests. */
  readonly firstError?: FirstError | undefined;
  /** The same change in other services, at the same time. */
  readonly others?: readonly Change[];
  /** The version that a source started with, if the service ran another one before. */
  readonly version?: string | undefined;
  /** The service has other sources that continue, as in a deployment. */
  readonly isReplacement?: boolean;
}

export interface Separator {
  /** `route`, `source`, `version`, or the name of another field. */
  readonly field: string;
  readonly value: string;
  /** The requests with this value among the counted ones, and among the others. */
  readonly counted: Share;
  readonly others: Share;
}

export interface FirstError extends Share {
  readonly line: CitedLine;
  readonly message: Message;
}
