/** Reports a measured change as a row of the digest. */

import type { Change } from '../../src/engines/logs/measure/change.ts';
import { LIFETIME_TRENDS } from '../../src/engines/logs/measure/change.ts';
import type { Share } from '../../src/engines/logs/measure/compare.ts';
import type { CitedLine } from '../../src/engines/logs/model/event.ts';
import { defined } from '../../src/kernel/defined.ts';
import { formatThousands } from '../../src/kernel/format-time.ts';
import type { Quotes } from './excerpts.ts';
import { shorten } from './query/line-text.ts';
import type { LogReport } from './schema.ts';
import { separatorOf } from './separating-field.ts';

type Row = NonNullable<LogReport['digest']>[number];

const MESSAGE_LENGTH_MAX = 140;
const NAME_LENGTH_MAX = 80;
export const OTHER_SERVICES_MAX = 3;

export function linesOfChange({ line, after, firstError }: Change): readonly CitedLine[] {
  return [line, after, firstError?.line].filter((each) => each !== undefined);
}

export function changeFields(change: Change, quotes: Quotes): Omit<Row, 'rank' | 'nodes'> {
  const { trend, service, count, of, baseline, line, after, firstError, version } = change;
  const isLifetime = LIFETIME_TRENDS.has(trend);
  const only = separatorOf(change, quotes);
  const hasDurations =
    trend === 'slow' || trend === 'slow_hop' || (change.medianMs ?? 0) > 10 * (change.usualMs ?? Number.NaN);
  return {
    trend,
    service: nameIn(service),
    ...(isLifetime ? { count: change.nodes.length } : { count, of, ...basisField(change) }),
    ...defined({
      baseline: isLifetime || baseline.of === 0 ? undefined : { count: baseline.count, of: baseline.of },
      median_ms: hasDurations ? roundMs(change.medianMs) : undefined,
      usual_ms: hasDurations ? roundMs(change.usualMs) : undefined,
      only:
        only &&
        `${nameIn(only.field)} ${nameIn(only.value)}: ${formatShare(only.counted)}, and ${formatShare(only.others)} others${change.basis === undefined ? '' : ' in the sample'}`,
      version: version && nameIn(version),
    }),
    at: quotes.placeOf(line),
    excerpt: quotes.messageOf(line, MESSAGE_LENGTH_MAX),
    ...defined({
      continuation: trend === 'ended' ? quotes.cite(line).continuation : undefined,
      after: after && `${quotes.placeOf(after)} ${quotes.messageOf(after, MESSAGE_LENGTH_MAX)}`,
      first_error: firstError && { count: firstError.count, at: quotes.placeOf(firstError.line) },
    }),
  };
}

const QUALIFIERS = { total: '', estimate: 'about ', minimum: 'at least ', sample: '' } as const;

export function formatShare({ count, of, basis }: Share): string {
  const [ofCount, ofAll] = [basis?.count, basis?.of].map((each) => QUALIFIERS[each ?? 'total']);
  return `${count === 0 ? '' : ofCount}${formatThousands(count)} of ${ofAll}${formatThousands(of)}${basis?.of === 'sample' ? ' sampled' : ''}`;
}

/** The fields of a row that a sample has shaped. */
export function basisField({ basis }: Pick<Share, 'basis'>): Pick<Row, 'basis'> {
  return basis === undefined ? {} : { basis: { ...basis } };
}

/** The name of a service, a route or a version comes from the logs. */
export function nameIn(text: string): string {
  return shorten(text, NAME_LENGTH_MAX);
}

export function roundMs(ms: number | undefined): number | undefined {
  return ms === undefined ? undefined : Number(ms.toPrecision(3));
}
