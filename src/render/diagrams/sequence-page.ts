/** Draws a sequence diagram as SVG, alone or on a page with the verdict and the steps. Time runs downward. */
import { escapeXml } from '../../kernel/escape-xml.ts';
import { plural } from '../../kernel/format.ts';
import { oneLine } from './describe-event.ts';
import { renderHtmlPage, section } from './page/html-page.ts';
import { VERDICT_STYLE, type VerdictBanner, verdictBanner } from './page/verdict-banner.ts';
import type { SequenceDiagram, SequenceStep } from './sequence-diagram.ts';
import { wrapText } from './wrap-text.ts';
import { element, hoverText, textElement, textWidthPx } from './xml.ts';

const FONT_PX = 12;
const LANE_PX = 320;
const ROW_PX = 28;
const MARGIN_PX = 70;
const STEPS_MAX = 400;
const LOG_LINES_MAX = 2_000;
const LABEL_INSET_PX = 22;
const STYLE = [
  'figure{max-height:none}',
  '.step{display:grid;grid-template-columns:3em 1fr;padding:3px 4px;border-top:1px solid var(--line)}',
  '.step pre+pre{color:var(--link)}',
  '.marked{background:var(--mark)}',
  'summary{cursor:pointer;opacity:.7;padding:2px 4px}',
].join('\n');
const COLORS = {
  mark: '#ffebe9',
  paper: '#fff',
  ink: '#1f2328',
  lifeline: '#d0d7de',
  alarm: '#a40e26',
  note: '#fff8c5',
};

interface SequencePage {
  readonly title: string;
  readonly verdict: VerdictBanner;
  readonly diagram: SequenceDiagram;
  /** Lines of text by heading. Empty listings are omitted. */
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
  return renderHtmlPage({
    title,
    style: `${VERDICT_STYLE}\n${STYLE}`,
    body: [
      `<h1>${escapeXml(title)}</h1>`,
      verdictBanner(verdict),
      ...Object.entries(listings).map(([heading, lines]) => (lines.length === 0 ? '' : section(heading, pre(lines)))),
      `<figure>${renderSequenceSvg(diagram)}</figure>`,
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

export function renderSequenceSvg({ participants, steps }: SequenceDiagram, verdict?: VerdictBanner): string {
  const xOf = (name: string): number => MARGIN_PX + LANE_PX * Math.max(0, participants.indexOf(name));
  const omitted: SequenceStep = {
    kind: 'note',
    over: [],
    text: `${steps.length - STEPS_MAX} earlier steps are not shown`,
  };
  const shown = steps.length > STEPS_MAX ? [omitted, ...steps.slice(-STEPS_MAX)] : steps;
  const rightEdges = shown.map((step) =>
    step.kind === 'note' ? xOf(step.over[0] ?? '') + textWidthPx(step.text, FONT_PX) : 0,
  );
  const width = MARGIN_PX + Math.max(3 * LANE_PX, ...participants.map(xOf), ...rightEdges);
  const heading =
    verdict === undefined ? [] : wrapText(`${verdict.verdict}: ${verdict.summary}`, Math.floor(width / 8), 4);
  const yOf = (row: number): number => ROW_PX * (heading.length + row + 1);
  const height = yOf(shown.length + 1);
  const parts = [
    hoverText('Sequence diagram'),
    element('rect', { width, height, fill: COLORS.paper }),
    ...heading.map((line, index) => textElement(line, { x: 16, y: 22 + 18 * index, 'font-weight': 600 })),
    ...shown.flatMap(({ number, isMarked }, index) => [
      ...(isMarked ? [element('rect', { y: yOf(index) + 6, width, height: ROW_PX, fill: COLORS.mark })] : []),
      ...(number === undefined || number === shown[index - 1]?.number
        ? []
        : [textElement(String(number), { x: 40, y: yOf(index + 1) - 3, 'text-anchor': 'end' })]),
    ]),
    ...participants.flatMap((name) => [
      textElement(name, { x: xOf(name), y: yOf(0) - 4, 'text-anchor': 'middle', 'font-weight': 600 }),
      element('path', { d: `M${xOf(name)} ${yOf(0) + 4}V${height - 8}`, stroke: COLORS.lifeline }),
    ]),
    ...shown.map((step, index) => drawStep(step, yOf(index + 1), xOf)),
  ];
  const font = { 'font-family': 'system-ui,sans-serif', 'font-size': FONT_PX, fill: COLORS.ink };
  return element('svg', { xmlns: 'http://www.w3.org/2000/svg', role: 'img', width, height, ...font }, parts.join('\n'));
}

function drawStep(step: SequenceStep, y: number, xOf: (name: string) => number): string {
  if (step.kind === 'note') {
    const x = xOf(step.over[0] ?? '') - 16;
    const box = { x, y: y - 18, width: textWidthPx(step.text, FONT_PX) + 16, height: 22, rx: 4, fill: COLORS.note };
    return element('rect', box) + textElement(step.text, { x: x + 8, y: y - 3 });
  }
  const [from, to] = [xOf(step.from), xOf(step.to)];
  const back = 7 * Math.sign(from - to);
  const color = step.lost ? COLORS.alarm : COLORS.ink;
  // A lost message ends in a cross, short of its receiver.
  const end = step.lost ? `H${to + 2 * back}m-4 -4l8 8m0 -8l-8 8` : `H${to}m${back} -4l${-back} 4l${back} 4`;
  const label = {
    x: Math.min(from, to) + LABEL_INSET_PX,
    y: y - 6,
    fill: color,
    stroke: step.isMarked ? COLORS.mark : COLORS.paper,
    'stroke-width': 3,
    'paint-order': 'stroke',
  };
  const text = step.lost ? `lost: ${step.label}` : step.label;
  const share = (Math.abs(from - to) - 2 * LABEL_INSET_PX) / Math.max(1, textWidthPx(text, FONT_PX));
  return (
    element('path', { d: `M${from} ${y}${end}`, stroke: color, fill: 'none' }) +
    textElement(oneLine(text, Math.floor(share * text.length)), label)
  );
}
