/** Draws a sequence diagram as SVG, alone or on a page with the verdict and the steps. Time runs downward. */
import { escapeXml } from '../../kernel/escape-xml.ts';
import { renderHtmlPage, section } from './page/html-page.ts';
import { VERDICT_STYLE, type VerdictBanner, verdictBanner } from './page/verdict-banner.ts';
import type { SequenceDiagram, SequenceStep } from './sequence-diagram.ts';
import { wrapText } from './wrap-text.ts';
import { element, hoverText, textElement, textWidthPx } from './xml.ts';

const FONT_PX = 12;
const LANE_PX = 220;
const ROW_PX = 28;
const MARGIN_PX = 60;
const STEPS_MAX = 400;
const COLORS = { paper: '#fff', ink: '#1f2328', lifeline: '#d0d7de', alarm: '#a40e26', note: '#fff8c5' };

interface SequencePage {
  readonly title: string;
  readonly verdict: VerdictBanner;
  readonly diagram: SequenceDiagram;
  readonly rows: readonly string[];
  readonly steps: readonly string[];
}

export function renderSequencePage({ title, verdict, diagram, rows, steps }: SequencePage): string {
  const listing = (heading: string, lines: readonly string[]): string =>
    lines.length === 0 ? '' : section(heading, `<pre>${lines.map(escapeXml).join('\n')}</pre>`);
  return renderHtmlPage({
    title,
    style: VERDICT_STYLE,
    body: [
      `<h1>${escapeXml(title)}</h1>`,
      verdictBanner(verdict),
      listing('Offending rows', rows),
      `<figure>${renderSequenceSvg(diagram)}</figure>`,
      listing('Steps', steps),
    ],
    scripts: [],
  });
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
    step.kind === 'note'
      ? xOf(step.over[0] ?? '') + textWidthPx(step.text, FONT_PX)
      : Math.min(xOf(step.from), xOf(step.to)) + textWidthPx(step.label, FONT_PX),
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
    x: Math.min(from, to) + 22,
    y: y - 6,
    fill: color,
    stroke: COLORS.paper,
    'stroke-width': 3,
    'paint-order': 'stroke',
  };
  return (
    element('path', { d: `M${from} ${y}${end}`, stroke: color, fill: 'none' }) +
    textElement(step.lost ? `lost: ${step.label}` : step.label, label)
  );
}
