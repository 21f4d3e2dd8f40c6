/** The default output of a scan: each finding with its conflict, and then the input that was not used. */
import { harmOf } from '../../../../tools/test-service/scan/consequence.ts';
import type { ScanDetails, ScanFinding } from '../../../../tools/test-service/scan/schema.ts';
import { shellQuote } from '../../../kernel/shell-words.ts';
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';
import { bullets, indented, narrower } from '../render/layout.ts';
import type { Page } from '../render/page.ts';
import { resultSections } from '../render/result.ts';
import { joinSections, type Section } from '../render/screen.ts';
import { withoutControls, wrapText } from '../render/wrap.ts';
import { conflictLines } from './service-violation.ts';

const ITEMS_MAX = { finding: 3, list: 10 };

export function renderScan({ summary, verdict, scan, next_steps }: ToolResult, page: Page): string {
  const {
    findings,
    not_replayed: notReplayed,
    undecided,
    ignored,
    notes,
    broad_ids: broad,
    not_reached: notReached,
    not_compared: notCompared,
    coverage,
    since,
    remarks = [],
  } = scan as ScanDetails;
  const inner = narrower(page);
  const section = (heading: string, lines: readonly string[]): Section[] =>
    lines.length === 0 ? [] : [{ lines: [page.paint('heading', heading), ...indented(lines)] }];
  const list = (items: readonly string[]): string[] => bullets(shorten(items, ITEMS_MAX.list), inner);
  const names = (items: readonly string[]): string[] =>
    items.length === 0 ? [] : wrapText(shorten(items, ITEMS_MAX.list).join(', '), inner.columns);
  return joinSections([
    ...resultSections({ summary, verdict }, page),
    ...section(`Changed since ${since?.revision}`, list(since?.differences?.map(({ text }) => text) ?? [])),
    ...section(
      'Lost guards',
      list(since?.lost_guards?.map(({ id, status, text }) => `${text} [${id}, ${status}]`) ?? []),
    ),
    ...findings.flatMap((finding, index) =>
      section(`${index + 1}. ${finding.id}`, findingLines(finding, index === 0, inner)),
    ),
    ...section('Extent', bullets(remarks.map(withoutControls), inner)),
    ...section(`Also in ${since?.revision}`, list(since?.existing.map(({ id }) => id) ?? [])),
    ...section(
      `Not tried on ${since?.revision}`,
      list(since?.not_compared.map(({ id, text }) => `${text} [${id}]`) ?? []),
    ),
    ...section('Changed functions that no request ran', list(since?.not_run ?? [])),
    ...section('Changed files that no process loaded', list(since?.not_loaded ?? [])),
    ...section('Notes', list(notes)),
    ...broad.flatMap(({ id, covers, narrower: ids }) =>
      section(`The accepted id ${id} covers`, list(covers.map((text, index) => `${text} [${ids[index]}]`))),
    ),
    ...section('Unfinished', list(notReached)),
    ...section('Not replayed', list(notReplayed)),
    ...section('Tables that no request wrote', names(coverage?.unwritten_tables ?? [])),
    ...section('Operations that the recording lacks', list(coverage?.missing_operations ?? [])),
    ...section('Undecided', list(undecided)),
    ...section('Ignored', list(ignored)),
    ...section('Not compared exactly', names(notCompared)),
    ...resultSections({ next_steps }, page),
  ]);
}

/** The summary has the harm of the first finding. */
function findingLines(finding: ScanFinding, isFirst: boolean, page: Page): string[] {
  const { requests, text, conflict, rows, exception, secrets, kept, reduced, scenario_file: scenario } = finding;
  const wrap = (line: string): string[] => wrapText(withoutControls(line), page.columns);
  return [
    ...wrap(shorten(requests, ITEMS_MAX.finding).join('; ') + (isFirst ? '' : `: ${harmOf(finding)}.`)),
    ...wrap(text),
    ...bullets([...shorten(rows, ITEMS_MAX.finding), ...(exception ? [withoutControls(exception)] : [])], page),
    ...(conflict === undefined ? [] : conflictLines(conflict, page)),
    ...(secrets.length === 0
      ? []
      : wrap(`The saved test reads ${secrets.join(', ')} from the environment, or else from the recording.`)),
    ...(kept.length === 0 ? [] : wrap(`The saved test keeps the recorded ${kept.join(', ')}.`)),
    ...(reduced ? [] : wrap('The saved test is not reduced: scan its route again with --only.')),
    ...(scenario === undefined
      ? wrap(`The test could not be written: ${finding.write_error ?? 'its folder is not writable'}.`)
      : [`quorate test --scenario ${shellQuote(scenario)}`]),
  ];
}

function shorten(items: readonly string[], max: number): string[] {
  return [
    ...items.slice(0, max).map(withoutControls),
    ...(items.length > max ? [`${items.length - max} more (--detailed)`] : []),
  ];
}
