/** Words the impact: the failed requests, a measured slowdown or missing step, and the number of further incidents. */

import { formatSpan } from '../../src/engines/logs/cluster/detectors/wording.ts';
import type { Change } from '../../src/engines/logs/measure/change.ts';
import { LIFETIME_TRENDS } from '../../src/engines/logs/measure/change.ts';
import type { Share } from '../../src/engines/logs/measure/compare.ts';
import type { Measurements } from '../../src/engines/logs/measure/measure.ts';
import { countInPeriod } from '../../src/engines/logs/measure/request-times.ts';
import { limitToPeriod } from '../../src/engines/logs/model/period.ts';
import type { Span } from '../../src/engines/logs/model/time-index.ts';
import { areNear } from '../../src/engines/logs/model/time-index.ts';
import type { Interpretation } from '../../src/engines/logs/report/report.ts';
import type { RequestTotal } from '../../src/engines/logs/report/request-totals.ts';
import { mergeOrigins } from '../../src/engines/logs/table/source-log.ts';
import type { Incident } from '../../src/engines/logs/table/timeline/incident.ts';
import { present } from '../../src/kernel/answer.ts';
import { formatList, plural } from '../../src/kernel/format.ts';
import { formatThousands } from '../../src/kernel/format-time.ts';
import type { Text } from '../../src/kernel/text.ts';
import { text } from '../../src/kernel/text.ts';
import type { Analysis } from './analyze-sources.ts';
import { formatShare, nameIn } from './change-report.ts';
import type { Quotes } from './excerpts.ts';
import { quoteLine } from './excerpts.ts';
import { separatorOf } from './separating-field.ts';
import { describePeriod, describeTimes, formatShortTime } from './times.ts';

const PERIODS_MAX = 3;
const OTHERS_MAX = 2;

/** Returns the sentences, and the period of the worst impact. */
export function describeImpact(
  { digest, measurements, incident }: Interpretation,
  quotes: Quotes,
): { readonly sentences: readonly Text[]; readonly worst: Span | undefined } {
  const [failures, ...otherFailures] = digest.requests.filter(({ trend }) => trend === 'failed');
  const stated = failures?.periods ?? [];
  const others = measurements.changes
    .filter(({ trend, isSignificant }) => isSignificant && trend !== 'failed' && !LIFETIME_TRENDS.has(trend))
    .sort((a, b) => Number(a.trend === 'rejected') - Number(b.trend === 'rejected') || b.score - a.score);
  const [change] = others;
  const further = furtherIncidents(
    [...stated, ...others.slice(0, 1)],
    [...otherFailures.flatMap(({ periods }) => periods), ...others],
  );
  const named = [
    ...(failures?.others ?? []),
    ...otherFailures.filter(({ service }) => !failures?.others.some((other) => other.service === service)),
  ];
  const shares = named.slice(0, OTHERS_MAX).map((other) => `${formatShare(other)} to ${nameIn(other.service)}`);
  const more = named.length > OTHERS_MAX ? [`some to ${plural(named.length - OTHERS_MAX, 'other service')}`] : [];
  const sentences = present([
    failures && describeFailures(failures, incident, quotes),
    shares.length === 0
      ? ''
      : `In the ${incident.period === undefined ? 'whole input' : 'period'}, so did ${formatList([...shares, ...more])}.`,
    change && text`${describePeriod(change, incident)}, ${describeChange(change, measurements, quotes)}.`,
    describeFurther(further, incident),
  ]);
  return { sentences, worst: stated.length > 0 ? failures?.worst : change };
}

function describeFailures(total: RequestTotal, incident: Incident, quotes: Quotes): string {
  const { count, service, periods, worst } = total;
  const where = describeSeparator(worst, quotes);
  const requests = `requests to ${nameIn(service)} failed`;
  if (count === total.of && count > 1 && total.basis === undefined)
    return `${formatThousands(count)} ${requests}, ${describeTimes({ ...total, isOngoing: false }, incident)}. It logged no other request.`;
  if (periods.length === 1 && worst.count === count)
    return `${describePeriod(worst, incident)}, ${formatShare(worst)} ${requests} (otherwise ${describeRest(total, worst)})${where}.`;
  if (periods.length === 0)
    return `${formatShare(total)} ${requests}, ${describeTimes({ ...total, isOngoing: false }, incident)}${where}.`;
  const largest = periods.toSorted((a, b) => b.count - a.count).slice(0, PERIODS_MAX);
  const listed = periods.filter((each) => largest.includes(each));
  const rest = listed.reduce((left, each) => left - each.count, count);
  const parts = [
    ...listed.map((each) => `${formatShare(each)} ${describeTimes(each, incident)}${each === worst ? where : ''}`),
    ...(rest > 0
      ? [`${total.basis?.count === 'estimate' ? 'about ' : ''}${formatThousands(rest)} at other times`]
      : []),
  ];
  return `${formatShare(total)} ${requests}: ${parts.join('; ')}.`;
}

/** The requests outside a period that has all failures. */
function describeRest(total: Share, period: Share): string {
  if (total.basis?.of === 'minimum' || period.basis?.of === 'minimum') return 'none';
  return formatShare({ count: 0, of: total.of - period.of, basis: total.basis });
}

const PREPOSITIONS: Readonly<Record<string, string>> = { route: 'on', source: 'on', version: 'with version' };

function describeSeparator(change: Change, quotes: Quotes): string {
  const only = separatorOf(change, quotes);
  if (only === undefined) return '';
  const value = only.field in PREPOSITIONS ? `${PREPOSITIONS[only.field]} ` : `with ${nameIn(only.field)}=`;
  const share =
    only.counted.count < only.counted.of ? 'mostly' : only.counted.of < change.count ? 'all of a sample' : 'all';
  return `, ${share} ${value}${nameIn(only.value)}`;
}

function describeChange(change: Change, { table, requests }: Measurements, quotes: Quotes): Text {
  const { trend, others = [], medianMs, usualMs, line, after = line } = change;
  const service = nameIn(change.service);
  // The baseline of the comparison leaves out the other periods, even those that are too weak for a row.
  const all = requests.services.find((each) => table.services[each.service] === change.service);
  const baseline =
    all !== undefined && all.estimate === undefined && (trend === 'slow' || trend === 'rejected')
      ? { count: all.hits[trend].length - change.count, of: all.times.length - change.of }
      : change.baseline;
  const otherwise = baseline.of === 0 ? '' : ` (otherwise ${formatShare(baseline)})`;
  const took =
    medianMs === undefined || usualMs === undefined
      ? change.slowdown === undefined
        ? ''
        : `, with a median of about ${Number(change.slowdown.toPrecision(1))} times the usual value`
      : `, with a median of ${formatSpan(medianMs)} instead of ${formatSpan(usualMs)}`;
  if (trend === 'missing')
    return text`${formatShare(change)} traces lacked a step of ${service}${otherwise}: ${quoteLine(line, quotes)}`;
  if (trend === 'slow_hop') {
    const from = nameIn(table.serviceNameOf(after.node));
    const hop = from === service ? `steps within ${service}` : `hops between ${from} and ${service}`;
    return text`${formatShare(change)} ${hop} were slow${otherwise}${took}. The delay ends at ${quoteLine(line, quotes)}`;
  }
  const callers = others.slice(0, OTHERS_MAX).map((other) => `${formatShare(other)} to ${nameIn(other.service)}`);
  const also = callers.length === 0 ? '' : `. So were ${formatList(callers)}`;
  const verb = trend === 'slow' ? 'were slow' : 'were rejected with a 4xx status';
  return `${formatShare(change)} requests to ${service} ${verb}${otherwise}${describeSeparator(change, quotes)}${trend === 'slow' ? took : ''}${also}`;
}

/** Returns the periods that are apart from the stated ones and from each other, oldest first. */
export function furtherIncidents(stated: readonly Span[], changes: readonly Span[]): readonly Span[] {
  const known = [...stated];
  for (const change of changes) if (!known.some((each) => areNear(each, change))) known.push(change);
  return known.slice(stated.length).sort((a, b) => a.fromMs - b.fromMs);
}

export function describeFurther(incidents: readonly Span[], incident: Pick<Incident, 'writers'>): string {
  if (incidents.length === 0) return '';
  const times = incidents.slice(0, PERIODS_MAX).map(({ fromMs }) => formatShortTime(fromMs, incident));
  const day = times[0]?.slice(0, -8) ?? '';
  const short = times.map((time, at) => (at > 0 && time.startsWith(day) ? time.slice(day.length) : time));
  return `${plural(incidents.length, 'further incident')} began${incidents.length > PERIODS_MAX ? ', the first' : ''} at ${formatList(short)} UTC.`;
}

/** Counts only what the lines have, so that it denies nothing that was not read. */
export function describeTotals({ measurements, incident, digest, partial }: Analysis): string {
  const { records, errors, warnings, services, requests, estimates, table } = measurements;
  if (records === 0) return 'No record was analyzed.';
  const count = (number: number, noun: string): string => {
    const isEstimate = estimates.some((name) => name === `${noun}s`);
    if (isEstimate && number === 0) return `no ${noun} in the sample`;
    return `${isEstimate ? 'about ' : ''}${formatThousands(number)} ${noun}${number === 1 ? '' : 's'}`;
  };
  const { fromMs = 0, untilMs = 0, period, logs, writers } = incident;
  const span = limitToPeriod(period, { fromMs, untilMs });
  // The logs of a partial result end at different times.
  const length =
    span.untilMs > span.fromMs && partial === undefined ? ` in ${formatSpan(span.untilMs - span.fromMs)}` : '';
  const read = `${count(records, 'record')}${writers.length > 1 || services > 1 ? ` from ${services > 1 ? plural(services, 'service') : plural(writers.length, 'source')}` : ''}${length}`;
  const served = requests.services.reduce((sum, { times }) => sum + countInPeriod(times, period), 0);
  const rejected = digest.requests.reduce((sum, { trend, count: own }) => sum + (trend === 'rejected' ? own : 0), 0);
  const parts = [
    ...(errors + warnings > 0 || mergeOrigins(logs).has('level')
      ? [count(errors, 'error'), count(warnings, 'warning')]
      : []),
    ...(served > 0
      ? [
          `${count(served, table.weightMax > 1 ? 'sampled request' : 'request')}, of which 0 failed${rejected === 0 || table.weightMax > 1 ? '' : ` and ${formatThousands(rejected)} were rejected with a 4xx status`}`,
        ]
      : []),
  ];
  return `${period === undefined ? 'The logs have' : 'The selected period has'} ${read}${parts.length === 0 ? '' : `, with ${formatList(parts)}`}.`;
}
