/** A page with a verdict, a sequence diagram and the steps. */
import { escapeXml } from '../../kernel/escape-xml.ts';
import { plural } from '../../kernel/format.ts';
import { renderHtmlPage, section } from './page/html-page.ts';
import { VERDICT_STYLE, type VerdictBanner, verdictBanner } from './page/verdict-banner.ts';
import type { SequenceDiagram } from './sequence-diagram.ts';
import { SEQUENCE_STYLE, sequenceFigure } from './sequence-svg.ts';

const LOG_LINES_MAX = 2_000;
const STYLE = [
  SEQUENCE_STYLE,
  '.step{display:grid;grid-template-columns:3em 1fr;padding:3px 4px;border-top:1px solid var(--line)}',
  '.step pre+pre{color:var(--link)}',
  '.marked{background:var(--mark)}',
  'summary{cursor:pointer;opacity:.7;padding:2px 4px}',
].join('\n');

interface SequencePage {
  readonly title: string;
  readonly verdict: VerdictBanner;
  readonly diagram: SequenceDiagram;
  /** Lines of text by heading. Empty listings are omitted. The first precedes the diagram. */
  readonly listings: Readonly<Record<string, readonly string[]>>;
  readonly steps: readonly PageStep[];
  readonly log: readonly string[];
}

export interface PageStep {
  readonly number: number;
  readonly text: string;
  /** The other steps are folded. */
  readonly isKey: boolean;
  readonly isMarked: boolean;
  readonly source: string;
  readonly changes: readonly string[];
}

export function renderSequencePage({ title, verdict, diagram, listings, steps, log }: SequencePage): string {
  const lastLines = log.slice(-LOG_LINES_MAX);
  const logTitle = `${lastLines.length < log.length ? 'The last ' : ''}${plural(lastLines.length, 'line')}`;
  const [firstListing = '', ...otherListings] = Object.entries(listings)
    .filter(([, lines]) => lines.length > 0)
    .map(([heading, lines]) => section(heading, pre(lines)));
  return renderHtmlPage({
    title,
    style: `${VERDICT_STYLE}\n${STYLE}`,
    body: [
      `<h1>${escapeXml(title)}</h1>`,
      verdictBanner(verdict),
      firstListing,
      sequenceFigure(diagram),
      ...otherListings,
      steps.length === 0 ? '' : section('Steps', renderSteps(steps)),
      log.length === 0 ? '' : section('Log', folded(logTitle, pre(lastLines))),
    ],
    scripts: [],
  });
}

function renderSteps(steps: readonly PageStep[]): string {
  const groups: PageStep[][] = [];
  for (const step of steps) {
    const group = groups.at(-1);
    if (group?.[0]?.isKey === step.isKey) group.push(step);
    else groups.push([step]);
  }
  const parts = groups.map((group) => {
    const markup = group.map(renderStep).join('\n');
    const writes = group.filter(({ changes }) => changes.length > 0).length;
    return group[0]?.isKey
      ? markup
      : folded(`${plural(group.length, 'step')}${writes > 0 ? `, of which ${writes} changed rows` : ''}`, markup);
  });
  return parts.join('\n');
}

function renderStep({ number, text, isMarked, source, changes }: PageStep): string {
  const details = [...(source === '' ? [] : [`at ${source}`]), ...changes];
  return `<div class="step${isMarked ? ' marked' : ''}" id="step-${number}"><b>${number}</b><div>${pre([text])}${details.length === 0 ? '' : pre(details)}</div></div>`;
}

function folded(summary: string, markup: string): string {
  return `<details><summary>${summary}</summary>${markup}</details>`;
}

function pre(lines: readonly string[]): string {
  return `<pre>${lines.map(escapeXml).join('\n')}</pre>`;
}
