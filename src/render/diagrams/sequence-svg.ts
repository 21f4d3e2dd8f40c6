/** Draws a sequence diagram as SVG. Time runs downward. */
import { type Conclusion, type HeadLine, headOf, layOutHead } from './conclusion.ts';
import { oneLine } from './describe-event.ts';
import type { SequenceDiagram, SequenceStep } from './sequence-diagram.ts';
import { SVG_WIDTH_MAX_PX, withinSizeLimit } from './svg-limits.ts';
import { wrapText } from './wrap-text.ts';
import { type Attributes, element, hoverText, textElement, textWidthPx } from './xml.ts';

const FONT_PX = 12;
const LINE_PX = 15;
const ROW_PX = 28;
/** A longer label is truncated. */
const LINES_MAX = 7;
const STEP_COUNTS = [400, 200, 100, 50, 10];
/** Room for a step number. */
const GUTTER_PX = 22;
/** Elements carry the light colors as attributes, which the dark theme overrides. */
const COLORS = {
  mark: '#ffebe9',
  paper: '#fff',
  ink: '#1f2328',
  lifeline: '#d0d7de',
  alarm: '#a40e26',
  note: '#fff8c5',
  source: '#0969da',
};
const DARK_COLORS: typeof COLORS = {
  mark: '#3c1618',
  paper: '#0d1117',
  ink: '#e6edf3',
  lifeline: '#30363d',
  alarm: '#ff7b72',
  note: '#3b2e07',
  source: '#58a6ff',
};
const DARK_RULES = (Object.keys(COLORS) as (keyof typeof COLORS)[]).flatMap((name) =>
  ['fill', 'stroke'].map((paint) => `.sq [${paint}="${COLORS[name]}"]{${paint}:${DARK_COLORS[name]}}`),
);
const STYLE = `@media (prefers-color-scheme:dark){.sq{fill:${DARK_COLORS.ink}}${DARK_RULES.join('')}}`;
const PARTICIPANTS_MAX = 12;

interface Layout {
  readonly width: number;
  readonly xOf: (name: string) => number;
  readonly lanePx: number;
  readonly insetPx: number;
}

interface Row {
  /** The height above the arrow, beyond one line. */
  readonly extraPx: number;
  readonly draw: (y: number) => string;
}

/** Exports the last steps that fit the size limit. Labels wrap if the lanes are narrow. */
export function renderSequenceSvg(diagram: SequenceDiagram, conclusion: Conclusion): string {
  const width = diagram.participants.length <= 3 ? 960 : SVG_WIDTH_MAX_PX;
  return fitLastSteps(diagram, width, headOf(conclusion));
}

/** A page shows one of two drawings, by its own width. */
export const SEQUENCE_STYLE = [
  'figure.sequence{max-height:none}',
  'figure.sequence>svg{display:block;max-width:100%;height:auto}',
  'figure.sequence>svg+svg{display:none;max-width:none}',
  '@media (max-width:600px){figure.sequence>svg{display:none}figure.sequence>svg+svg{display:block}}',
].join('\n');

/** The least width of each drawing, and its width per lane. The wide one also fits the frame of a conversation. */
const FIGURE_WIDTHS_PX = [
  { least: 720, lane: 240 },
  { least: 380, lane: 120 },
];

export function sequenceFigure(diagram: SequenceDiagram): string {
  const drawings = FIGURE_WIDTHS_PX.map(({ least, lane }) => {
    const width = Math.max(least, lane * (diagram.participants.length - 1));
    return fitLastSteps(diagram, Math.min(SVG_WIDTH_MAX_PX, width), []);
  });
  return `<figure class="sequence">${drawings.join('')}</figure>`;
}

function fitLastSteps(diagram: SequenceDiagram, width: number, head: readonly HeadLine[]): string {
  return withinSizeLimit(STEP_COUNTS, (count) => {
    const shown = lastSteps(diagram, count);
    return draw(shown, fittedLayout(shown, width), head);
  });
}

function lastSteps({ participants, steps }: SequenceDiagram, count: number): SequenceDiagram {
  const omitted: SequenceStep = { kind: 'note', over: [], text: `${steps.length - count} earlier steps are not shown` };
  const shown = steps.length > count ? [omitted, ...steps.slice(-count)] : steps;
  if (participants.length <= PARTICIPANTS_MAX) return { participants, steps: shown };
  const active = new Set(shown.flatMap((step) => (step.kind === 'note' ? step.over : [step.from, step.to])));
  return { participants: participants.filter((name) => active.has(name)), steps: shown };
}

/** Fits a few steps into `width` by wrapping their labels. */
export function renderFittedSequenceSvg(diagram: SequenceDiagram, width: number): string {
  return draw(diagram, fittedLayout(diagram, width), []);
}

function fittedLayout({ participants }: SequenceDiagram, width: number): Layout {
  const edgePx = Math.max(width / 24, Math.min(width / 6, textWidthPx(participants.at(-1) ?? '', FONT_PX) / 2));
  const lanePx = (width - GUTTER_PX - 2 * edgePx) / Math.max(1, participants.length - 1);
  const xOf = (name: string): number => GUTTER_PX + edgePx + lanePx * Math.max(0, participants.indexOf(name));
  return { width, xOf, lanePx, insetPx: lanePx / 32 };
}

function draw({ participants, steps }: SequenceDiagram, layout: Layout, head: readonly HeadLine[]): string {
  const { width, xOf, lanePx } = layout;
  const heading = layOutHead(head, width - 32);
  const nameLines = participants.map((name) => wrap(name, lanePx - 8, 2));
  const topPx = heading.bottomPx + ROW_PX + (nameLines.some(({ length }) => length > 1) ? LINE_PX : 0);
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
    hoverText(oneLine(head[0]?.text ?? 'Sequence diagram')),
    `<style>${STYLE}</style>`,
    element('rect', { width, height, fill: COLORS.paper }),
    ...heading.lines.map(({ text, tone, y }) =>
      textElement(text, {
        x: 16,
        y,
        ...(tone === 'title' ? { 'font-size': 16, 'font-weight': 600 } : { 'font-size': 13 }),
      }),
    ),
    ...bands,
    ...participants.flatMap((name, index) => [
      stack(
        (nameLines[index] ?? []).map((line) => [line, { x: xOf(name), 'text-anchor': 'middle', 'font-weight': 600 }]),
        topPx - 4,
      ),
      element('path', { d: `M${Math.round(xOf(name))} ${topPx + 4}V${height - 8}`, stroke: COLORS.lifeline }),
    ]),
    ...marks,
  ];
  const font = { 'font-family': 'system-ui,sans-serif', 'font-size': FONT_PX, fill: COLORS.ink };
  const size = { width, height, viewBox: `0 0 ${Math.ceil(width)} ${height}` };
  return element(
    'svg',
    { xmlns: 'http://www.w3.org/2000/svg', role: 'img', class: 'sq', ...size, ...font },
    parts.join('\n'),
  );
}

function noteRow(step: Extract<SequenceStep, { kind: 'note' }>, { width, xOf }: Layout): Row {
  // A note of one lane must not reach the opposite one.
  const roomPx = (width - GUTTER_PX - 24) * (step.over.length > 1 ? 1 : 0.6);
  const lines = wrap(step.text, roomPx);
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

function messageRow(step: Extract<SequenceStep, { kind: 'message' }>, { xOf, insetPx }: Layout): Row {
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
      : wrap(text, Math.abs(from - to) - 2 * insetPx).map((line) => [line, { ...label, ...style }]);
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

function wrap(text: string, widthPx: number, linesMax = LINES_MAX): readonly string[] {
  const length = Math.floor(widthPx / textWidthPx('x', FONT_PX));
  return wrapText(text, Math.max(8, length), linesMax);
}
