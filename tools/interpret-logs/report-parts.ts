/** Words the parts of a report that follow its summary. The terminal and the page show them in this order. */

import type { Share } from '../../src/engines/logs/measure/compare.ts';
import { present } from '../../src/kernel/answer.ts';
import { plural } from '../../src/kernel/format.ts';
import { formatSeconds } from '../../src/kernel/outage.ts';
import type { IncidentPart, PartItem } from '../../src/render/diagrams/incident-page.ts';
import { formatShare } from './change-report.ts';
import { errorsIn } from './digest-report.ts';
import type { LogReport } from './schema.ts';

type Report = Pick<
  LogReport,
  'digest' | 'totals' | 'findings' | 'outages' | 'timeline' | 'timeline_omits' | 'episodes'
>;
type Row = NonNullable<LogReport['digest']>[number];
type Citation = LogReport['findings'][number]['evidence'][number];

/** Returns the parts that have content. The digest keeps its `rowsMax` most relevant rows. */
export function reportParts(report: Report, rowsMax = Number.POSITIVE_INFINITY): readonly IncidentPart[] {
  const { findings, outages = [], digest = [], timeline, episodes } = report;
  const [first, ...others] = findings;
  const rows = digest.filter(({ rank }) => rank <= rowsMax);
  const left = Math.max(0, (report.totals?.errors ?? 0) - errorsIn(rows));
  const about =
    rows.some(({ level, basis }) => level === 'error' && basis) || report.totals?.estimates?.includes('errors')
      ? 'about '
      : '';
  const evidence = first?.evidence ?? [];
  const parts: IncidentPart[] = [
    { heading: 'Do now', style: 'steps', items: itemsOf(first?.recovery), isEssential: true },
    {
      heading: 'Totals',
      style: 'quotations',
      items: [
        ...rows.map(digestItem),
        ...(left === 0 ? [] : [{ label: `not shown: ${about}${plural(left, 'error')}`, lines: [] }]),
      ],
      isEssential: true,
    },
    { heading: 'Evidence', style: 'evidence', items: evidence.map((line) => citationItem(line)) },
    {
      heading: 'Contradicting evidence',
      style: 'quotations',
      items: (first?.against ?? []).map((line) => citationItem(line)),
    },
    // The summary describes a single outage completely.
    {
      heading: 'Outages, worst first',
      style: 'list',
      items: outages.length < 2 ? [] : itemsOf(outages.map(outageText)),
    },
    { heading: 'Timeline', style: 'times', items: itemsOf([...timeline, ...omitted(report.timeline_omits)]) },
    { heading: 'Incidents', style: 'list', items: itemsOf(episodes?.map(episodeText)) },
    { heading: 'Consequences', style: 'list', items: itemsOf(first?.consequences) },
    {
      heading: episodes === undefined ? 'Other possible causes' : 'Other findings',
      style: 'list',
      items: others.map(({ root_cause: cause, evidence: [line] }) => ({
        lines: [cause, ...(line === undefined ? [] : [`${line.source}:${line.line} ${line.excerpt}`])],
      })),
    },
    { heading: 'Prevention', style: 'list', items: itemsOf(first?.resolution) },
  ];
  return parts.filter(({ items }) => items.length > 0);
}

function itemsOf(texts: readonly string[] = []): PartItem[] {
  return texts.map((text) => ({ lines: [text] }));
}

export function citationItem({ source, line, excerpt, continuation = '' }: Citation, count = 1): PartItem {
  return { label: `${source}:${line}`, lines: [`${countPrefix({ count })}${excerpt} ${continuation}`.trimEnd()] };
}

function digestItem(row: Row): PartItem {
  const { trend, first, last, ongoing, nodes, at, excerpt, continuation, dominant, also = [] } = row;
  const times = [first, ongoing ? 'the end' : last].filter(Boolean).join(' to ');
  const writers = nodes.length > NODES_MAX ? `${nodes.length} sources of ${row.service}` : nodes.join(' ');
  const place = row.log_time === undefined ? at : `${at} (${row.log_time} in the log)`;
  const facts = [trend.replace('_loop', ' loop'), describeCount(row), writers || row.service, place].filter(Boolean);
  const lines = [
    excerpt,
    continuation,
    row.variants && `${row.variants} variants`,
    row.course && `course ${row.course.join(' ')}`,
    row.changes?.join(', '),
    row.periods
      ?.map((each) => `${shareText({ basis: row.basis, ...each })} from ${each.first} to ${each.last ?? each.first}`)
      .join(', '),
    row.after && `after ${row.after}`,
    row.median_ms === undefined ? '' : `median ${row.median_ms} ms, usually ${row.usual_ms ?? '?'} ms`,
    row.value === undefined ? '' : `${row.value}, usually ${row.usual}`,
    present([row.first_in && `first in ${row.first_in}`, row.caller && `called by ${row.caller}`]).join(', '),
    row.trace && `trace ${row.trace}`,
    row.only && `separated by ${row.only}`,
    row.version && `version ${row.version}`,
    row.peer && `peer ${row.peer}`,
    row.also_in && also.length === 0 && `also in ${row.also_in.join(', ')}`,
    row.first_in_traces &&
      `the first error in ${row.first_in_traces.count} of ${plural(row.first_in_traces.of, 'trace')}`,
    dominant && `most often ${dominant}`,
    ...also.map(
      (each) =>
        `also ${each.basis ? 'about ' : ''}${plural(each.count, 'time')}${each.service ? ` in ${each.service}` : ''}${each.excerpt ? `: ${each.excerpt}` : ''}`,
    ),
  ];
  return { label: `${times} ${facts.join(', ')}`.trimStart(), lines: lines.flatMap((line) => line || []) };
}

const NODES_MAX = 5;
const UNITS: Readonly<Record<string, string>> = {
  failed: 'request',
  rejected: 'request',
  slow: 'request',
  missing: 'trace',
  slow_hop: 'hop',
  slow_self: 'span',
  slow_transit: 'call',
  slow_queue: 'message',
  rose: 'sample',
  fell: 'sample',
  started: 'source',
  ended: 'source',
  silent: 'source',
};

function describeCount({ trend, level, count, of, baseline, trace, changes, basis }: Row): string {
  const ofRecords = level === undefined ? 'record' : level === 'warn' ? 'warning' : 'error';
  const unit = trend === 'silent' && trace !== undefined ? 'span' : changes ? 'record' : (UNITS[trend] ?? ofRecords);
  if (of === undefined)
    return `${basis?.count === 'estimate' ? 'about ' : ''}${plural(count, basis?.count === 'sample' ? `sampled ${unit}` : unit)}`;
  return `${shareText({ count, of, basis })} ${unit}${of === 1 ? '' : 's'}${baseline === undefined ? '' : ` (otherwise ${baseline.count} of ${baseline.of})`}`;
}

/** The rows have no separators, so that a number can be searched for. */
function shareText(share: Share): string {
  return formatShare(share).replaceAll(',', '');
}

function countPrefix({ count }: { readonly count: number }): string {
  return count > 1 ? `${count} times: ` : '';
}

function outageText(outage: NonNullable<LogReport['outages']>[number]): string {
  const { started_at: start = '', length_s: length, min_length_s: min = 0, trigger, basis, node } = outage;
  const parts = [
    length === undefined ? `at least ${formatSeconds(min)}` : formatSeconds(length),
    `${trigger?.replaceAll('_', ' ') ?? (basis === 'failover' ? 'unknown trigger' : basis)}${node === undefined ? '' : ` (${node})`}`,
    ...(outage.leader_before === undefined
      ? []
      : [`leader ${outage.leader_before} → ${outage.leader_after ?? 'none'}`]),
    ...(outage.lost_writes === undefined ? [] : ['writes may be lost']),
  ];
  return `${start.replace('T', ' ').slice(0, -5)} ${parts.join(', ')}`;
}

function episodeText({ from, mode, root_cause: cause, certainty }: NonNullable<LogReport['episodes']>[number]): string {
  return `${from.replace('T', ' ').slice(0, -5)} ${cause} (${mode}, ${certainty})`;
}

function omitted(omits: LogReport['timeline_omits']): readonly string[] {
  if (omits === undefined) return [];
  const { elections, other_events: others } = omits;
  const counts = [elections > 0 ? plural(elections, 'election') : '', others > 0 ? plural(others, 'other event') : ''];
  return [`not shown: ${counts.filter((each) => each !== '').join(', ')}`];
}
