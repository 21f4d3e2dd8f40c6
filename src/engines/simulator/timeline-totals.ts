/**
 * Aggregate timeline entries: the first and last successful request, the longest gaps without a success, failed
 * requests, and lost messages by cause.
 */
import { formatTime } from '../../kernel/format-time.ts';
import { formatCount, truncate } from './format-event.ts';
import type { TimelineEntry } from './timeline-entry.ts';
import type { Trace, TraceEvent } from './trace.ts';

type Completion = TraceEvent & { readonly kind: 'complete' };

/** A gap is reported when it is this many times the median gap, and at least this long. */
const GAP_FACTOR = 10;
const GAP_MIN_US = 50_000;
const GAPS_MAX = 3;
const REASONS_MAX = 3;

const LOSSES = {
  loss: 'on the network',
  partition: 'because of a partition',
  down: 'because the receiver is down',
} as const;

export function progressEntries(trace: Trace): TimelineEntry[] {
  const completions = trace.events.filter((event) => event.kind === 'complete');
  const successes = completions.filter(({ response }) => response.status === 'ok');
  const first = successes[0];
  const last = successes.at(-1);
  if (first === undefined || last === undefined) return failures(completions);
  const ends =
    first === last
      ? [{ atUs: first.atUs, kind: 'progress' as const, text: 'the only successful request' }]
      : [
          { atUs: first.atUs, kind: 'progress' as const, text: 'the first request succeeds' },
          {
            atUs: last.atUs,
            kind: 'progress' as const,
            text: `the last of ${formatCount(successes.length, 'successful request')}`,
          },
        ];
  return [...ends, ...gaps(successes, trace), ...failures(completions)];
}

/** Messages in flight when the run ended are not lost. */
export function lossEntries({ events }: Trace): TimelineEntry[] {
  return (Object.keys(LOSSES) as (keyof typeof LOSSES)[]).flatMap((cause) => {
    const lost = events.filter((event) => event.kind === 'message' && event.lostBecause === cause);
    const first = lost[0];
    const last = lost.at(-1);
    if (first === undefined || last === undefined) return [];
    const until = first === last ? '' : `, until ${formatTime(last.atUs)}`;
    const are = lost.length === 1 ? 'is' : 'are';
    const text = `${formatCount(lost.length, 'message')} ${are} lost ${LOSSES[cause]}${until}`;
    return [{ atUs: first.atUs, untilUs: last.atUs, kind: 'loss' as const, text }];
  });
}

/** The longest gaps between two successes, or between the last success and the end of the run. */
function gaps(successes: readonly Completion[], { endUs }: Trace): TimelineEntry[] {
  const times = [...successes.map(({ atUs }) => atUs), endUs];
  const all = times.slice(1).map((untilUs, index) => ({ atUs: times[index] ?? 0, untilUs }));
  const lengths = all.map(({ atUs, untilUs }) => untilUs - atUs).sort((a, b) => a - b);
  const thresholdUs = Math.max(GAP_MIN_US, (lengths[Math.floor(lengths.length / 2)] ?? 0) * GAP_FACTOR);
  return all
    .filter(({ atUs, untilUs }) => untilUs - atUs >= thresholdUs)
    .sort((a, b) => b.untilUs - b.atUs - (a.untilUs - a.atUs))
    .slice(0, GAPS_MAX)
    .map(({ atUs, untilUs }) => {
      const until = untilUs === endUs ? 'the end' : formatTime(untilUs);
      const text = `no request succeeds for ${formatTime(untilUs - atUs)}, until ${until}`;
      return { atUs, untilUs, kind: 'gap' as const, text };
    });
}

function failures(completions: readonly Completion[]): TimelineEntry[] {
  const byReason = new Map<string, Completion[]>();
  for (const each of completions) {
    if (each.response.status !== 'failed') continue;
    byReason.set(each.response.reason, [...(byReason.get(each.response.reason) ?? []), each]);
  }
  const mostFrequent = [...byReason].sort(([, a], [, b]) => b.length - a.length).slice(0, REASONS_MAX);
  return mostFrequent.map(([reason, failed]) => {
    const atUs = failed[0]?.atUs ?? 0;
    const untilUs = failed.at(-1)?.atUs ?? 0;
    const text = `${formatCount(failed.length, 'request')} fail: ${truncate(reason, 80)}`;
    return {
      atUs,
      untilUs,
      kind: 'progress' as const,
      text: failed.length === 1 ? text.replace(' fail:', ' fails:') : text,
    };
  });
}
