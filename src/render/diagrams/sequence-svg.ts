/** Draws a sequence diagram as SVG. Time runs downward. */
import { oneLine } from './describe-event.ts';
import type { VerdictBanner } from './page/verdict-banner.ts';
import type { SequenceDiagram, SequenceStep } from './sequence-diagram.ts';
import { wrapText } from './wrap-text.ts';
import { type Attributes, element, hoverText, textElement, textWidthPx } from './xml.ts';

const FONT_PX = 12;
const LINE_PX = 15;
const ROW_PX = 28;
const STEPS_MAX = 400;
/** Room for a step number. */
const GUTTER_PX = 22;
const COLORS = {
  mark: '#ffebe9',
  paper: '#fff',
  ink: '#1f2328',
  lifeline: '#d0d7de',
  alarm: '#a40e26',
  note: '#fff8c5',
  source: '#0969da',
};

interface Layout {
  readonly width: number;
  readonly xOf: (name: string) => number;
  readonly insetPx: number;
  /** A longer label is truncated. */
  readonly linesMax: number;
}

interface Row {
  /** The height above the arrow, beyond one line. */
  readonly extraPx: number;
  readonly draw: (y: number) => string;
}

/** The diagram is as wide as its lanes and notes need, and each step has one line. */
export function renderSequenceSvg({ participants, steps }: SequenceDiagram, verdict?: VerdictBanner): string {
  const [marginPx, lanePx] = [70, 320];
  const xOf = (name: string): number => marginPx + lanePx * Math.max(0, participants.indexOf(name));
  const omitted: SequenceStep = {
    kind: 'note',
    over: [],
    text: `${steps.length - STEPS_MAX} earlier steps are not shown`,
  };
  const shown = steps.length > STEPS_MAX ? [omitted, ...steps.slice(-STEPS_MAX)] : steps;
  const rightEdges = shown.map((step) =>
    step.kind === 'note' ? xOf(step.over[0] ?? '') + textWidthPx(step.text, FONT_PX) : 0,
  );
  const width = marginPx + Math.max(3 * lanePx, ...participants.map(xOf), ...rightEdges);
  const heading =
    verdict === undefined ? [] : wrapText(`${verdict.verdict}: ${verdict.summary}`, Math.floor(width / 8), 4);
  return draw({ participants, steps: shown }, { width, xOf, insetPx: 22, linesMax: 1 }, heading);
}

/** Fits a few steps into `width` by wrapping their labels. */
export function renderFittedSequenceSvg(diagram: SequenceDiagram, width: number): string {
  const { participants } = diagram;
  const edgePx = Math.max(width / 24, ...participants.map((name) => textWidthPx(name, FONT_PX) / 2).slice(-1));
  const lanePx = (width - GUTTER_PX - 2 * edgePx) / Math.max(1, participants.length - 1);
  const xOf = (name: string): number => GUTTER_PX + edgePx + lanePx * Math.max(0, participants.indexOf(name));
  return draw(diagram, { width, xOf, insetPx: lanePx / 32, linesMax: 7 }, []);
}

function draw({ participants, steps }: SequenceDiagram, layout: Layout, heading: readonly string[]): string {
  const { width, xOf } = layout;
  const topPx = ROW_PX * (heading.length + 1);
  const numberPx = Math.min(40, xOf(participants[0] ?? '') - GUTTER_PX + 4);
  const [bands, marks]: [string[], string[]] = [[], []];
  let y = topPx;
  for (const [index, step] of steps.entries()) {
    const { number, isMarked } = step;
    const row = step.kind === 'note' ? noteRow(step, layout) : messageRow(step, layout);
    if (isMarked) bands.push(element('rect', { y: y + 6, width, height: ROW_PX + row.extraPx, fill: COLORS.mark }));
    if (number !== undefined && number !== steps[index - 1]?.number)
      bands.push(textElement(String(number), { x: numberPx, y: y + ROW_PX - 3, 'text-anchor': 'end' }));
    y += ROW_PX + row.extraPx;
    marks.push(row.draw(y));
  }
  const height = y + ROW_PX;
  const parts = [
    hoverText('Sequence diagram'),
    element('rect', { width, height, fill: COLORS.paper }),
    ...heading.map((line, index) => textElement(line, { x: 16, y: 22 + 18 * index, 'font-weight': 600 })),
    ...bands,
    ...participants.flatMap((name) => [
      textElement(name, { x: xOf(name), y: topPx - 4, 'text-anchor': 'middle', 'font-weight': 600 }),
      element('path', { d: `M${Math.round(xOf(name))} ${topPx + 4}V${height - 8}`, stroke: COLORS.lifeline }),
    ]),
    ...marks,
  ];
  const font = { 'font-family': 'system-ui,sans-serif', 'font-size': FONT_PX, fill: COLORS.ink };
  const size = { width, height, viewBox: `0 0 ${Math.ceil(width)} ${height}` };
  return element('svg', { xmlns: 'http://www.w3.org/2000/svg', role: 'img', ...size, ...font }, parts.join('\n'));
}

function noteRow(step: Extract<SequenceStep, { kind: 'note' }>, { width, xOf, linesMax }: Layout): Row {
  // A note of one lane must not reach the opposite one.
  const roomPx = (width - GUTTER_PX - 24) * (step.over.length > 1 ? 1 : 0.6);
  const lines = linesMax === 1 ? [step.text] : wrap(step.text, roomPx, linesMax);
  const boxPx = Math.max(...lines.map((line) => textWidthPx(line, FONT_PX))) + 16;
  const [first = '', last = first] = step.over;
  const wanted = first === last ? xOf(first) - 16 : (xOf(first) + xOf(last) - boxPx) / 2;
  const x = Math.max(GUTTER_PX + 2, Math.min(wanted, width - boxPx - 4));
  const extraPx = LINE_PX * (lines.length - 1);
  const colors = step.isAlarm ? { box: COLORS.alarm, text: COLORS.paper } : { box: COLORS.note, text: undefined };
  return {
    extraPx,
    draw: (y) =>
      element('rect', { x, y: y - 18 - extraPx, width: boxPx, height: 22 + extraPx, rx: 4, fill: colors.box }) +
      stack(
        lines.map((text) => [text, { x: x + 8, fill: colors.text }]),
        y - 3,
      ),
  };
}

function messageRow(step: Extract<SequenceStep, { kind: 'message' }>, { xOf, insetPx, linesMax }: Layout): Row {
  const [from, to] = [Math.round(xOf(step.from)), Math.round(xOf(step.to))];
  const back = 7 * Math.sign(from - to);
  const color = step.lost ? COLORS.alarm : COLORS.ink;
  // A lost message ends in a cross, short of its receiver.
  const end = step.lost ? `H${to + 2 * back}m-4 -4l8 8m0 -8l-8 8` : `H${to}m${back} -4l${-back} 4l${back} 4`;
  const label = {
    x: Math.min(from, to) + insetPx,
    fill: color,
    stroke: step.isMarked ? COLORS.mark : COLORS.paper,
    'stroke-width': 3,
    'paint-order': 'stroke',
  };
  const linesOf = (text: string | undefined, style: Attributes): Line[] =>
    text === undefined
      ? []
      : wrap(text, Math.abs(from - to) - 2 * insetPx, linesMax).map((line) => [line, { ...label, ...style }]);
  const lines = [
    ...linesOf(step.title, { fill: COLORS.alarm, 'font-weight': 600 }),
    ...linesOf(step.lost ? `lost: ${step.label}` : step.label, {}),
    ...linesOf(step.source, { fill: COLORS.source }),
  ];
  return {
    extraPx: LINE_PX * (lines.length - 1),
    draw: (y) => element('path', { d: `M${from} ${y}${end}`, stroke: color, fill: 'none' }) + stack(lines, y - 6),
  };
}

type Line = readonly [text: string, attributes: Attributes];

function stack(lines: readonly Line[], lastY: number): string {
  return lines
    .map(([text, style], index) => textElement(text, { ...style, y: lastY - LINE_PX * (lines.length - 1 - index) }))
    .join('');
}

function wrap(text: string, widthPx: number, linesMax: number): readonly string[] {
  const length = Math.floor(widthPx / textWidthPx('x', FONT_PX));
  return linesMax === 1 ? [oneLine(text, length)] : wrapText(text, Math.max(8, length), linesMax);
}
