/** Shortens a report to the brief format, which spends its tokens on the rows rather than on the timeline. */

import type { Situation } from '../../src/engines/logs/cluster/detectors/finding.ts';
import type { Diagnosis } from '../../src/engines/logs/cluster/rank-findings.ts';
import type { BriefResult } from '../../src/kernel/brief-result.ts';
import { defined } from '../../src/kernel/defined.ts';
import type { BriefFields, BriefSource } from '../../src/runtime/registry/define-tool.ts';
import { errorsIn } from './digest-report.ts';
import { lacksRole } from './roles-report.ts';
import type { LogReport, LogRequest } from './schema.ts';
import { around, type TimelineEntry, timelineFields } from './timeline.ts';

export function briefDiagnosis(
  { findings, timeline, leaders, events, coverage, ...result }: BriefSource<LogReport>,
  { include, logs }: LogRequest,
  textBytes: number,
): BriefFields<LogReport> {
  const isShort =
    logs !== undefined && coverage.lines < SHORT_LINES && (coverage.spans ?? coverage.series) === undefined;
  const limits = limitsOf(result);
  const { digest = [], totals, roles = {}, timeline_svg, page_html } = result;
  const [first] = findings;
  // Without a fault or an outage of a known cluster, the rows have everything, and get the room.
  const isDiagnosed =
    (first !== undefined && first.certainty !== 'possible') || result.outages?.[0]?.basis === 'failover';
  const hasTimeline = !isShort && (isDiagnosed || leadersOfChanges(leaders).length > 0);
  const listedLeaders = hasTimeline ? leadersToList(leaders, limits.leaders) : [];
  const shown = findings.slice(0, isShort ? 2 : isDiagnosed ? limits.findings : 1);
  const fields = {
    complete: result.complete,
    origin: result.origin,
    unresolved: result.unresolved,
    findings: shown.map((finding, index) =>
      isDiagnosed || isShort
        ? briefFinding(finding, index, isShort ? SHORT_EVIDENCE : limits.evidence)
        : openFinding(finding),
    ),
    outages: result.outages?.slice(0, isDiagnosed ? OUTAGES_MAX : 1).map(briefOutage),
    timeline: hasTimeline ? timeline : undefined,
    timeline_omits: hasTimeline ? result.timeline_omits : undefined,
    leaders: listedLeaders.length === 0 ? undefined : listedLeaders.map(briefLeader),
    events: include.includes('events') ? events : undefined,
    coverage: { lines: coverage.lines, spans: coverage.spans, series: coverage.series },
    roles: !isShort && lacksRole(roles) ? roles : undefined,
    unrecognized: include.includes('unrecognized') ? result.unrecognized : undefined,
    clock_skew: result.clock_skew.length > 0 && !isShort ? result.clock_skew : undefined,
  };
  const bytesMax = isShort ? BYTES_MAX.short : isDiagnosed ? BYTES_MAX.diagnosed : BYTES_MAX.measured;
  const rows = briefDigest(
    digest,
    bytesMax - textBytes - bytesOf({ ...fields, totals, events: undefined, unrecognized: undefined }),
    isShort,
  );
  const notShown = totals?.errors === undefined ? undefined : Math.max(0, totals.errors - errorsIn(rows));
  return {
    totals: totals && { ...totals, errors_not_shown: notShown },
    digest: rows,
    ...fields,
    timeline_svg,
    page_html,
  };
}

/** The size of a brief result, apart from the fields that the caller included and the run's id. */
const BYTES_MAX = { short: 2000, measured: 2700, diagnosed: 3900 };

function bytesOf(value: unknown): number {
  return Buffer.byteLength(JSON.stringify(value));
}

/** Keeps the most relevant rows that fit, and at least one. The remaining room goes to their other messages. */
function briefDigest(rows: readonly DigestRow[], room: number, isShort: boolean): BriefResult<DigestRow>[] {
  const kept = new Map<DigestRow, BriefResult<DigestRow>>();
  const ranked = rows.toSorted((a, b) => a.rank - b.rank).slice(0, isShort ? MEANINGS_MAX : ROWS_MAX);
  const add = (row: DigestRow, quoted: number): boolean => {
    const entry = briefRow(row, quoted, isShort);
    const fits = kept.size === 0 || bytesOf([...new Map(kept).set(row, entry).values()]) < room;
    if (fits) kept.set(row, entry);
    return fits;
  };
  for (const [at, row] of ranked.entries()) if (at >= ROWS_FIRST || !add(row, 1)) add(row, 0);
  for (const quoted of [1, 2]) for (const row of kept.keys()) add(row, quoted);
  return rows.flatMap((row) => kept.get(row) ?? []);
}

/** `quoted` is the number of other messages. The caller has the text of a short log, so a meaning replaces its line. */
function briefRow(row: DigestRow, quoted: number, isShort: boolean): BriefResult<DigestRow> {
  const { rank: _, some_nodes: isOnSome, nodes, means, also = [], also_in: services, ...fields } = row;
  // The service or the location may already name the source.
  const isNamed = nodes.every((node) => node === row.service || row.at.includes(node));
  const repeats = also.filter(({ excerpt }) => excerpt === undefined);
  const others = [...repeats, ...also.filter(({ excerpt }) => excerpt !== undefined).slice(0, quoted)];
  const isListed = services?.every((name) => others.some(({ service }) => service === name));
  return {
    ...fields,
    ...(isShort && means !== undefined && { means, excerpt: undefined, continuation: undefined }),
    nodes: isNamed || isOnSome === undefined ? undefined : nodes.slice(0, NODES_MAX),
    also_in: isListed ? undefined : services,
    also: others.length === 0 ? undefined : others.map((other) => ({ ...other, last: undefined })),
  };
}

const ROWS_FIRST = 2;
const ROWS_MAX = 8;
const NODES_MAX = 3;

/** A brief result has the line at this place only once. */
export function withoutQuotation(rows: LogReport['digest'] = [], place: string): DigestRow[] {
  return rows.map((row) => (row.at === place ? { ...row, excerpt: '(in the summary)', continuation: undefined } : row));
}

/** Keeps the entries around the first finding. A list of leaders replaces those about elections. */
export function briefTimeline(
  entries: readonly TimelineEntry[],
  first: Pick<Diagnosis, 'fromMs'>,
  situation: Situation,
  report: Pick<LogReport, 'leaders' | 'outages'>,
): Pick<LogReport, 'timeline' | 'timeline_omits'> {
  const { leaders, timeline, timelineWithLeaders } = limitsOf(report);
  const hasLeaders = leadersToList(report.leaders, leaders).length > 0;
  const candidates = entries.filter(({ leadership }) => !hasLeaders || leadership === undefined);
  const selected = around(candidates, first, hasLeaders ? timelineWithLeaders : timeline);
  return { timeline_omits: undefined, ...timelineFields(entries, selected, situation) };
}

/** The outages replace most of the timeline and the weaker findings. */
function limitsOf({ outages = [] }: Pick<LogReport, 'outages'>): (typeof LIMITS)[number] {
  return LIMITS[outages.length === 0 ? 0 : 1];
}

type Finding = LogReport['findings'][number];
type DigestRow = NonNullable<LogReport['digest']>[number];
type Outage = NonNullable<LogReport['outages']>[number];
type Leader = LogReport['leaders'][number];

/** The caller can read this much text in its own call, so the answer quotes only the proof and has no timeline. */
const SHORT_LINES = 100;
/** Without and with outages. */
const LIMITS = [
  { findings: 3, evidence: 2, leaders: 5, timeline: 4, timelineWithLeaders: 2 },
  { findings: 2, evidence: 1, leaders: 3, timeline: 3, timelineWithLeaders: 1 },
] as const;
/** The summary gives the number and total length of all outages. */
const OUTAGES_MAX = 3;
const MEANINGS_MAX = 3;
const SHORT_EVIDENCE = 3;
/** With fewer leaders, the summary is sufficient. */
const LEADERS_MIN = 3;

/** The top finding includes its decisive lines and recovery steps. Each other finding quotes one line. */
function briefFinding(finding: Finding, index: number, evidenceMax: number): BriefResult<Finding> {
  const { mode, confidence, certainty, root_cause: cause, nodes, setting, against, recovery } = finding;
  const evidence = finding.evidence.map(({ source, line, excerpt }) => ({ source, line, excerpt }));
  const decider = defined({ would_decide: certainty === 'possible' ? finding.would_decide : undefined });
  if (index > 0)
    return { mode, certainty, root_cause: cause, ...decider, ...defined({ setting }), evidence: evidence.slice(0, 1) };
  return {
    mode,
    confidence,
    certainty,
    root_cause: cause,
    ...decider,
    nodes: nodes.slice(0, 2 * NODES_MAX),
    evidence: withoutRepeats(evidence).slice(0, evidenceMax),
    ...defined({ setting, against, recovery: recovery.length > 0 ? recovery : undefined }),
  };
}

/** A possible finding leaves its room to the rows. */
function openFinding({ mode, certainty, root_cause, would_decide, evidence, against }: Finding): BriefResult<Finding> {
  return {
    mode,
    certainty,
    root_cause,
    would_decide,
    against,
    evidence: evidence.slice(0, 1).map(({ source, line }) => ({ source, line })),
  };
}

/** The summary quotes the decisive line of the worst outage. */
function briefOutage(outage: Outage, index: number): BriefResult<Outage> {
  const { started_at, length_s, min_length_s, trigger, node, lost_writes, requests } = outage;
  if (requests !== undefined)
    return defined({ started_at, ...(length_s === undefined ? { min_length_s } : { length_s }) });
  if (index > 0) return defined({ started_at, length_s, trigger, node, lost_writes });
  return { ...outage, start_s: undefined, basis: undefined, evidence: undefined };
}

/** Drops the lines that differ from an earlier one only in times, numbers and ids. */
function withoutRepeats<Line extends { readonly excerpt: string }>(lines: readonly Line[]): readonly Line[] {
  const templates = lines.map(({ excerpt }) => templateOf(excerpt));
  return lines.filter((_, index) => templates.indexOf(templates[index] as string) === index);
}

function templateOf(excerpt = ''): string {
  return excerpt.replaceAll(/\w+/g, (word) => (/\d/.test(word) ? '' : word));
}

/** Keeps the systems and groups whose leader changed. The summary covers the others. */
function leadersToList(leaders: readonly Leader[], limit: number): readonly Leader[] {
  const changes = leadersOfChanges(leaders);
  return changes.length < LEADERS_MIN ? [] : changes.slice(-limit);
}

function leadersOfChanges(leaders: readonly Leader[]): readonly Leader[] {
  return leaders.filter(({ of, leader }) => leaders.some((other) => other.of === of && other.leader !== leader));
}

/** Omits `until`, which is about the same as the next entry's `from`. */
function briefLeader(leader: Leader): BriefResult<Leader> {
  return { ...leader, until: undefined };
}
