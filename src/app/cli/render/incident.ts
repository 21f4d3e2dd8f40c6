/**
 * The answer of `interpret_logs` for someone in the middle of an incident: the cause, what to do now, the lines that
 * show it, and the order of events. Everything else comes last.
 */

import type { LogReport } from '../../../../tools/interpret-logs/schema.ts';
import { plural } from '../../../kernel/format.ts';
import { measuredTime } from '../../../kernel/measured-time.ts';
import { bullets, hanging, indented, narrower } from './layout.ts';
import type { Page } from './page.ts';
import { withoutControls, wrapText } from './wrap.ts';

type Finding = LogReport['findings'][number];

export function renderIncident(report: LogReport, isDetailed: boolean, page: Page): string {
  const { summary, findings, timeline, events, clock_skew: clocks, coverage, unrecognized, assumptions } = report;
  const [first, ...others] = findings;
  const isOpen = first?.mode === 'insufficient_evidence';
  const shown = new Set(findings.flatMap(({ evidence }) => evidence.map(placeOf)));
  const unexplained = report.key_lines.filter((line) => line.unexplained === true && !shown.has(placeOf(line)));
  const inner = narrower(page);
  const section = (heading: string, lines: readonly string[]): readonly string[] =>
    lines.length === 0 ? [] : ['', page.paint('heading', heading), ...indented(lines)];
  const lines = [
    ...wrapText(withoutControls(summary), page.columns),
    ...section('Do now', numbered(first?.recovery ?? [], inner)),
    // Where nothing is explained, what came first may tell, also if it sounds harmless.
    ...(isOpen
      ? section(
          'Lines to look at',
          (first.evidence.length === 0 ? [] : mostTelling(report.key_lines)).flatMap((line) =>
            cited(line, inner, timesOf(line)),
          ),
        )
      : section(
          'Lines that show it',
          (first?.evidence ?? []).flatMap((line) => cited(line, inner)),
        )),
    ...section(
      'Lines that contradict it',
      (first?.against ?? []).flatMap((line) => cited(line, inner)),
    ),
    ...section(
      'What happened',
      [...timeline, ...omitted(report.timeline_omits)].flatMap((line) => stamped(line, inner)),
    ),
    ...section('Consequences', bullets(first?.consequences ?? [], inner)),
    ...section(
      'Also possible',
      others.flatMap((finding) => rival(finding, inner)),
    ),
    ...section('Prevention', bullets(first?.resolution ?? [], inner)),
    ...section('Events', isDetailed ? events.flatMap((event) => stamped(eventText(event), inner)) : []),
    ...section(
      'Not explained',
      (isOpen ? [] : mostTelling(unexplained)).flatMap((line) => cited(line, inner, timesOf(line))),
    ),
    ...section('Unknown lines', isDetailed ? unrecognized.flatMap((line) => cited(line, inner, timesOf(line))) : []),
    ...section('Notes', [
      ...bullets(clocks.map(clockText), inner),
      ...bullets(assumptions, inner),
      ...bullets(first?.would_decide === undefined ? [] : [`to be sure, check ${first.would_decide}`], inner),
      ...bullets([`${coverage.lines} lines read, ${coverage.recognized} of them recognized`], inner),
    ]),
  ];
  return `${lines.join('\n')}\n`;
}

function omitted(omits: LogReport['timeline_omits']): readonly string[] {
  if (omits === undefined) return [];
  const { elections, other_events: others } = omits;
  const counts = [elections > 0 ? plural(elections, 'election') : '', others > 0 ? plural(others, 'other event') : ''];
  return [`and besides: ${counts.filter((each) => each !== '').join(', ')}`];
}

const UNEXPLAINED_MAX = 5;

/** In the order that they had. */
function mostTelling(lines: LogReport['key_lines']): LogReport['key_lines'] {
  const chosen = new Set([...lines].sort((a, b) => b.weight - a.weight).slice(0, UNEXPLAINED_MAX));
  return lines.filter((line) => chosen.has(line));
}

function placeOf({ source, line }: { readonly source: string; readonly line: number }): string {
  return `${source}:${line}`;
}

function timesOf({ count }: { readonly count: number }): string {
  return count > 1 ? `${count} times: ` : '';
}

function numbered(items: readonly string[], page: Page): string[] {
  return items.flatMap((item, index) => hanging(`${index + 1}. `, 3, withoutControls(item), page));
}

function cited(
  { source, line, excerpt }: { readonly source: string; readonly line: number; readonly excerpt: string },
  page: Page,
  note = '',
): string[] {
  const text = wrapText(withoutControls(note + excerpt), page.columns - 2);
  return [page.paint('label', withoutControls(`${source}:${line}`)), ...indented(text)];
}

const TIME = /^((?:\d\d-\d\dT)?\d\d:\d\d:\d\d\.\d{3} )(.*)$/s;

/** Times stand out from the events. */
function stamped(text: string, page: Page): string[] {
  const [, time = '', rest = text] = TIME.exec(withoutControls(text)) ?? [];
  return hanging(page.paint('faint', time), time.length, rest, page);
}

function rival({ mode, confidence, root_cause: cause, evidence }: Finding, page: Page): string[] {
  const [line] = evidence;
  return [
    ...hanging('• ', 2, withoutControls(`${cause} (${mode}, ${confidence})`), page),
    ...(line === undefined ? [] : indented(cited(line, narrower(page)))),
  ];
}

function eventText({ time = '', node, type, about, term, detail, source, line, count }: LogReport['events'][number]) {
  const words = [about, term === undefined ? undefined : `term ${term}`, detail, count && `${count} times`];
  const said = words.filter(Boolean).join(', ');
  return `${time.slice(time.indexOf('T') + 1, -1)} ${node} ${type}${said === '' ? '' : `: ${said}`} (${source}:${line})`.trimStart();
}

function clockText({ node, offset_ms: offset, uncertainty_ms: doubt }: LogReport['clock_skew'][number]): string {
  return `the clock of ${node} was ${measuredTime(Math.abs(offset), doubt)} ${offset > 0 ? 'ahead' : 'behind'}`;
}
