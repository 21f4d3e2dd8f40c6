/** Answers a follow-up query with lines or message templates, and with nothing of the diagnosis. */

import type { LogContext } from '../../../src/engines/logs/input/log-call.ts';
import { DAY_MS, type Period } from '../../../src/engines/logs/model/period.ts';
import { type IndexedLogs, loadIndexedLogs } from '../../../src/engines/logs/table/indexed-logs.ts';
import { UNDATED } from '../../../src/engines/logs/table/scan-rows.ts';
import { countTemplates, shapesIn } from '../../../src/engines/logs/table/search/count-templates.ts';
import { createLineMatcher } from '../../../src/engines/logs/table/search/line-matcher.ts';
import { createLocator, readRows } from '../../../src/engines/logs/table/search/row-locations.ts';
import { Search } from '../../../src/engines/logs/table/search/search.ts';
import { defined } from '../../../src/kernel/defined.ts';
import { fail } from '../../../src/kernel/failure.ts';
import { plural } from '../../../src/kernel/format.ts';
import { arg, args, type Text, text } from '../../../src/kernel/text.ts';
import type { AnsweredLogReport, LogQuery, LogReport, LogRequest } from '../schema.ts';
import { findFirstLines, findLinesAround } from './find-lines.ts';
import { formatMoment, messageIn, shorten } from './line-text.ts';
import { asksForTemplates, filterOf, patternOf } from './query-arguments.ts';
import { describeClocks, describeSpan, queryReport } from './query-report.ts';

const LIMIT_DEFAULT = 20;
const EXCERPT_LENGTHS = { brief: 300, concise: 300, detailed: 1900 } as const;
const NODES_MAX = 8;
const OVERFLOW = '(other lines, beyond the limit on templates)';

interface Selection {
  readonly fields: Pick<LogReport, 'lines' | 'templates'>;
  /** The opening of the summary. */
  readonly description: string;
  readonly nextStep?: Text | undefined;
  /** The nodes whose times the answer shows. */
  readonly nodes: readonly number[];
  readonly gaps?: readonly string[];
}

interface OpenQuery {
  readonly input: LogRequest;
  readonly query: LogQuery;
  readonly logs: IndexedLogs;
  readonly search: Search;
  readonly context: LogContext;
}

export async function answerQuery(input: LogRequest, query: LogQuery, context: LogContext): Promise<AnsweredLogReport> {
  const [match, exclude] = [patternOf(query, 'match'), patternOf(query, 'exclude')];
  if (query.templates === 'new' && query.baseline === undefined && input.since === undefined) failWithoutBaseline();
  const logs = await loadIndexedLogs(input, context);
  const filter = filterOf(input, query, logs);
  const matcher = match === undefined && exclude === undefined ? undefined : createLineMatcher(match, exclude);
  const search = new Search(logs, filter, matcher, context);
  const open = { input, query, logs, search, context };
  const selection = asksForTemplates(query)
    ? await answerWithTemplates(open, filter.period)
    : answerWithLines(open, match);
  const gaps = [...(search.stoppedBy === undefined ? [] : [STOPPED_BY[search.stoppedBy]]), ...(selection.gaps ?? [])];
  const answer = {
    outcome: `${selection.description}.`,
    conditions: [
      search.candidates === 0 && filter.period !== undefined ? describeSpan(logs) : '',
      ...describeClocks(logs, selection.nodes),
    ],
    nextSteps: [selection.nextStep],
  };
  return queryReport(input, logs, answer, selection.fields, gaps);
}

const STOPPED_BY = {
  'time limit': text`the time limit ended the search, so narrow the period or raise ${arg('time_limit_ms')}`,
  'slow pattern': text`the pattern was too slow, so avoid nested repetition such as (a+)+ or raise ${arg('time_limit_ms')}`,
} as const;

function failWithoutBaseline(): never {
  return fail('input/missing', {
    message: 'new templates need a baseline',
    path: 'query.templates',
    expected: 'since, to compare with the earlier lines, or query.baseline, the logs of a healthy run',
    nextStep: text`For example: ${args({ since: '10:20', query: { templates: 'new' } })}`,
  });
}

function answerWithLines({ input, query, logs, search, context }: OpenQuery, match: RegExp | undefined): Selection {
  const { around, offset = 0, limit = LIMIT_DEFAULT } = query;
  const hasPatterns = match !== undefined || query.exclude !== undefined;
  const { rows, anchorRow, ...found } =
    around === undefined
      ? findFirstLines(search, hasPatterns, offset, limit)
      : findLinesAround(logs, search, around, limit);
  if (rows.length === 0 && offset === 0)
    return { fields: { lines: [] }, description: `No match ${scopeOf(search)}`, nodes: [] };
  const texts = readRows(
    logs,
    rows.map(({ row }) => row),
  );
  const messages = rows.map(({ row }) => messageIn(texts.get(row) ?? ''));
  const focuses = match === undefined ? [] : matchOffsets(messages, match, context);
  const locate = createLocator(logs);
  const { day, format } = timeFormatOf(
    rows.map(({ timeMs }) => timeMs),
    logs,
  );
  const lines = rows.map(({ row, timeMs, node }, index) => {
    const at = locate(row);
    const name = logs.nodes[node]?.name ?? '';
    const length = EXCERPT_LENGTHS[row === anchorRow ? 'detailed' : input.response_format];
    const isNamed = logs.nodes.length === 1 || ['.', '/', ':'].some((separator) => at.startsWith(name + separator));
    return {
      at,
      ...defined({ time: format(timeMs), node: isNamed ? undefined : name }),
      excerpt: shorten(messages[index] ?? '', length, focuses[index]),
    };
  });
  return { ...found, fields: { lines }, description: found.description + day, nodes: rows.map(({ node }) => node) };
}

function scopeOf({ stoppedBy, candidates }: Search): string {
  if (candidates === 0) return 'for this period, node or level';
  return stoppedBy === undefined ? `among ${plural(candidates, 'line')}` : 'so far';
}

const FOCUS_TIMEOUT_MS = 1000;

/** The pattern matched the raw lines, but may still backtrack on their messages. */
function matchOffsets(
  messages: readonly string[],
  match: RegExp,
  { runWithTimeout, budget }: LogContext,
): readonly number[] {
  const offsets: number[] = [];
  const search = (): void => {
    for (const message of messages) offsets.push(message.search(match));
  };
  runWithTimeout?.(search, Math.min(FOCUS_TIMEOUT_MS, (budget.time?.limitMs ?? Number.POSITIVE_INFINITY) / 20));
  return offsets;
}

async function answerWithTemplates(
  { input, query, logs, search, context }: OpenQuery,
  period: Period | undefined,
): Promise<Selection> {
  const { offset = 0, limit = LIMIT_DEFAULT } = query;
  const isNew = query.templates !== 'all';
  const healthy =
    isNew && query.baseline !== undefined
      ? await loadIndexedLogs({ paths: query.baseline, roles: input.roles }, context)
      : undefined;
  const baseline = isNew
    ? shapesIn(healthy ?? logs, healthy === undefined ? periodBefore(period, search) : undefined)
    : undefined;
  const counts = countTemplates(logs, search, baseline);
  const shown = counts.slice(offset, offset + limit);
  const locate = createLocator(logs);
  const { day, format } = timeFormatOf(
    shown.flatMap(({ firstMs, lastMs }) => [firstMs, lastMs]),
    logs,
  );
  const templates = shown.map((template) => {
    const { count, firstMs, lastMs, firstRow } = template;
    const nodes = [...template.nodes].sort((a, b) => a - b).map((node) => logs.nodes[node]?.name ?? '');
    return {
      template: shorten(template.isOverflow ? OVERFLOW : template.text, EXCERPT_LENGTHS[input.response_format]),
      count,
      ...defined({ first: format(firstMs), last: lastMs > firstMs ? format(lastMs) : undefined }),
      nodes: nodes.length > NODES_MAX ? [...nodes.slice(0, NODES_MAX), `${nodes.length - NODES_MAX} more`] : nodes,
      at: locate(firstRow),
    };
  });
  const total = plural(counts.length, isNew ? 'new template' : 'template');
  const lines = plural(
    counts.reduce((sum, { count }) => sum + count, 0),
    'line',
  );
  const range =
    shown.length === counts.length
      ? ''
      : shown.length === 0
        ? 'The offset is beyond the '
        : `${offset === 0 ? 'The first' : 'The next'} ${shown.length} of `;
  const emptyBaseline = baseline?.length === 0 ? ', because the baseline has no lines' : '';
  return {
    fields: { templates },
    description:
      counts.length === 0
        ? `No ${isNew ? 'new template' : 'match'} ${scopeOf(search)}`
        : `${range}${total} in ${lines}${emptyBaseline}, most severe first${day}`,
    nextStep:
      offset + limit < counts.length
        ? text`For the next templates, add ${arg('query.offset', offset + limit)}.`
        : undefined,
    nodes: shown.flatMap(({ nodes }) => [...nodes]),
    gaps: healthy?.gaps ?? [],
  };
}

/** The baseline of a daily period is everything before its first line. */
function periodBefore(period: Period | undefined, search: Search): Period {
  const endMs = period?.isDaily === true ? search.firstMs : (period?.fromMs ?? 0);
  return { fromMs: Number.NEGATIVE_INFINITY, untilMs: endMs - MICROSECOND_MS };
}

const MICROSECOND_MS = 0.001;

/** If all times are on one day, the summary names the day and the rows omit it. */
function timeFormatOf(times: readonly number[], { hasYear }: IndexedLogs) {
  const dated = times.filter((ms) => ms !== UNDATED);
  const isOneDay = new Set(dated.map((ms) => Math.floor(ms / DAY_MS))).size === 1;
  const partsOf = (ms: number): readonly string[] => formatMoment(ms, hasYear).split(' ');
  return {
    day: isOneDay ? `, on ${partsOf(dated[0] as number)[0]} UTC` : '',
    format: (ms: number): string | undefined =>
      ms === UNDATED ? undefined : partsOf(ms).slice(Number(isOneDay)).join(' '),
  };
}
