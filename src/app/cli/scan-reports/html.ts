/** Renders a scan as one HTML page: the verdict, each finding with its conflict, and the input that was not used. */

import { describeLock, migrationListings } from '../../../../tools/testing/migration-listings.ts';
import { escapeXml } from '../../../kernel/escape-xml.ts';
import { plural } from '../../../kernel/format.ts';
import { renderHtmlPage, section, table } from '../../../render/diagrams/page/html-page.ts';
import { VERDICT_STYLE, verdictBanner } from '../../../render/diagrams/page/verdict-banner.ts';
import { footerOf, gapsOf, type ReportedFinding, type ScanOutcome, statementsOf, titleOf } from './problems.ts';

const STYLE = [
  VERDICT_STYLE,
  'body{overflow-wrap:anywhere}',
  'p,ul,table{margin:8px 0}',
  'table{width:100%;table-layout:fixed}',
  'th:first-child{width:3em}',
  'th:last-child{width:22%}',
  'td,pre{font:.8rem/1.5 ui-monospace,monospace}',
].join('\n');

export function renderScanPage({ verdict, summary, scan, upgrade }: ScanOutcome): string {
  const details = scan ?? upgrade;
  const lists = {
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
      ...(details?.findings ?? []).map(findingSection),
      ...Object.entries(lists).map(([heading, items = []]) =>
        items.length === 0 ? '' : section(heading, list(items)),
      ),
    ],
  });
}

function findingSection(finding: ReportedFinding, index: number): string {
  const { text, rows, exception, conflict } = finding;
  const cells = statementsOf(finding).map((each) => [`${each.step}`, each.text, each.source ?? 'unknown']);
  const parts = [
    `<p>${escapeXml(text)}</p>`,
    list(rows.concat(exception ?? [])),
    conflict ? `<p><b>${escapeXml(conflict.text)}</b></p>${table(['Step', 'Statement', 'Source'], cells)}` : '',
    `<pre>${escapeXml(footerOf(finding).join('\n'))}</pre>`,
  ];
  return section(`${index + 1}. ${titleOf(finding)}`, parts.join('\n'));
}

function list(items: readonly string[]): string {
  return `<ul>${items.map((item) => `<li>${escapeXml(item)}</li>`).join('')}</ul>`;
}
