/** Renders a scan as one HTML page: the verdict, a diagram of each finding, and the input that was not used. */

import { shorten } from '../../../../tools/test-service/report/describe-run.ts';
import { consequenceOf } from '../../../../tools/test-service/scan/consequence.ts';
import type { FindingStep } from '../../../../tools/testing/finding-schema.ts';
import { describeLock, migrationListings } from '../../../../tools/testing/migration-listings.ts';
import { UNSAFE_UPGRADE } from '../../../engines/services/findings/upgrade-symptom.ts';
import { escapeXml } from '../../../kernel/escape-xml.ts';
import { plural } from '../../../kernel/format.ts';
import { oneLine } from '../../../render/diagrams/describe-event.ts';
import { renderHtmlPage, section } from '../../../render/diagrams/page/html-page.ts';
import { VERDICT_STYLE, verdictBanner } from '../../../render/diagrams/page/verdict-banner.ts';
import { renderFittedSequenceSvg } from '../../../render/diagrams/sequence-svg.ts';
import { diagramOf } from './finding-diagram.ts';
import type { Locator } from './locator.ts';
import { footerOf, gapsOf, type ReportedFinding, type ScanOutcome, statementsOf, titleOf } from './problems.ts';

const WIDTH_PX = { wide: 960, narrow: 350 };
const LENGTH_MAX = { statement: 100, code: 160 };
const STYLE = [
  VERDICT_STYLE,
  'body{overflow-wrap:anywhere;max-width:1000px}',
  'p,ul{margin:8px 0}',
  'ul{padding-left:20px}',
  'figure{max-height:none}',
  'svg{display:block;max-width:100%;height:auto;border-radius:6px}',
  '.narrow{display:none}',
  '@media (max-width:760px){.large{display:none}.narrow{display:block}section{padding:12px 8px}}',
  'details{border-top:1px solid var(--line);padding:4px 0}',
  'summary{cursor:pointer}',
  'details pre{margin:6px 0 6px 16px}',
  'code,pre{font:.8rem/1.5 ui-monospace,monospace}',
  '.source{color:var(--link)}',
  'details+pre{border-top:1px solid var(--line);padding-top:8px}',
].join('\n');

export function renderScanPage({ verdict, summary, scan, upgrade }: ScanOutcome, locator: Locator): string {
  const details = scan ?? upgrade;
  const lists = {
    'Changed behavior': scan?.since?.differences?.map(({ text }) => text),
    'Lost guards': scan?.since?.lost_guards?.map(({ id, status, text }) => `${text} [${id}, ${status}]`),
    'Changed functions that no request ran': scan?.since?.not_run,
    'Changed files that no process loaded': scan?.since?.not_loaded,
    Extent: scan?.remarks,
    ...gapsOf(scan),
    ...migrationListings(upgrade?.migration),
    Locks: upgrade?.migration?.locks?.map(describeLock),
    Directions: upgrade?.directions.map(
      (each) => `${each.direction}: ${each.verdict} in ${plural(each.rollouts, 'rollout')}`,
    ),
    Notes: scan?.notes,
    'Accepted findings': details?.accepted,
    Ignored: scan?.ignored,
    'Not compared exactly': details?.not_compared,
  };
  return renderHtmlPage({
    title: `quorate scan: ${verdict}`,
    style: STYLE,
    scripts: [],
    body: [
      '<h1>quorate scan</h1>',
      verdictBanner({ verdict, summary }),
      ...(details?.findings ?? []).map((finding, index) => findingSection(finding, index, locator)),
      ...Object.entries(lists).map(([heading, items = []]) =>
        items.length === 0 ? '' : section(heading, list(items)),
      ),
    ],
  });
}

function findingSection(finding: ReportedFinding, index: number, locator: Locator): string {
  const { text, rows, exception, conflict, steps = [] } = finding;
  const isUpgrade = finding.kind === UNSAFE_UPGRADE;
  const diagram = steps.length > 0 && diagramOf(steps, (isUpgrade ? undefined : (finding.harm ?? rows[0])) ?? text);
  // The result of a sweep has only the abbreviated statements of the conflict.
  const statements = diagram ? steps.filter(({ target }) => target !== undefined) : statementsOf(finding);
  const parts = [
    conflict && `<p><b>${escapeXml(conflict.text)}</b></p>`,
    diagram && `<figure class="large">${renderFittedSequenceSvg(diagram, WIDTH_PX.wide)}</figure>`,
    diagram && `<figure class="narrow">${renderFittedSequenceSvg(diagram, WIDTH_PX.narrow)}</figure>`,
    `<p>${escapeXml(text)}</p>`,
    list(rows.concat(exception ?? [])),
    ...statements.map((statement) =>
      // The work tree does not have the lines of the old version.
      statementDetails(
        statement,
        isUpgrade && 'actor' in statement && /^old\b/.test(String(statement.actor)) ? () => '' : locator.codeAt,
      ),
    ),
    `<pre>${escapeXml(footerOf(finding).join('\n'))}</pre>`,
  ];
  const title = finding.kind === UNSAFE_UPGRADE ? titleOf(finding) : consequenceOf(finding);
  return section(`${index + 1}. ${title}`, parts.filter(Boolean).join('\n'));
}

function statementDetails(statement: Omit<FindingStep, 'actor'>, codeAt: Locator['codeAt']): string {
  const { step, part, text, reply, source, stack = source === undefined ? [] : [source] } = statement;
  const frame = (line: string): string =>
    `<span class="source">${escapeXml(line)}</span>  ${escapeXml(oneLine(codeAt(line), LENGTH_MAX.code))}`;
  return [
    `<details><summary><b>${step}. ${escapeXml(part ?? '')}</b> <code>${escapeXml(shorten(text, LENGTH_MAX.statement))}</code>`,
    source === undefined ? '' : `<pre>${frame(source)}</pre>`,
    `</summary><pre>${escapeXml(reply === undefined ? text : `${text}\n⇒ ${reply}`)}</pre>`,
    stack.length > 1 ? `<pre>${stack.map(frame).join('\n')}</pre>` : '',
    '</details>',
  ].join('');
}

function list(items: readonly string[]): string {
  return `<ul>${items.map((item) => `<li>${escapeXml(item)}</li>`).join('')}</ul>`;
}
