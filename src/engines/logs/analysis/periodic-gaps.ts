/** Selects the gaps in periodic messages that no shutdown, crash or restart explains. */

import type { EventType } from '../event.ts';
import { START_MS } from '../thresholds.ts';
import type { Incident } from '../timeline/incident.ts';
import type { PeriodicGap } from '../timeline/periodic-messages.ts';
import { indexByTimestamp, type Span } from './time-index.ts';

export interface NodeGap extends PeriodicGap, Span {
  readonly node: number;
}

const LIFECYCLE_EVENTS: ReadonlySet<EventType> = new Set(['process_started', 'shutdown_requested', 'process_crashed']);

export function findPeriodicGaps({ writers, events, meter }: Incident): readonly NodeGap[] {
  const gaps = writers.flatMap(({ writer, offset: { offsetMs } }, node) =>
    writer.clock.gaps.map((gap) => ({
      ...gap,
      node,
      fromMs: gap.untilMs - gap.maxMs - offsetMs,
      untilMs: gap.untilMs - offsetMs,
    })),
  );
  if (gaps.length === 0) return [];
  meter(gaps.length);
  const lifecycle = indexByTimestamp(
    events.filter(({ type }) => LIFECYCLE_EVENTS.has(type)),
    ({ about }) => about,
    meter,
  );
  return gaps.filter(
    ({ node, fromMs, untilMs }) => !lifecycle.has(node, { fromMs: fromMs - START_MS, untilMs: untilMs + START_MS }),
  );
}
