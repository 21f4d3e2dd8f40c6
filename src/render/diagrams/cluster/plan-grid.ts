/** Draws a plan as a grid: a row for each step, and a column for each member. */
import type { MemberMark, PlanDiagram, PlanRow } from '../cluster-data.ts';
import { renderLegend } from '../legend.ts';
import { element, hoverText, px, textElement } from '../xml.ts';
import {
  CONTENT_PX,
  fitLines,
  gap,
  MARGIN_PX,
  type Part,
  paragraph,
  stack,
  WIDTH_PX,
  widthOf,
} from './cluster-frame.ts';
import { CROSS, DOT, type Mark, RING } from './loss-table.ts';

const PITCH_MAX_PX = 26;
const GRID_MAX_PX = 300;
const NAME = { fontPx: 11, lengthMaxPx: 170 };

const MARKS: Readonly<Record<MemberMark, Mark>> = {
  up: DOT,
  leader: (x, y) => element('path', { d: `M${px(x)} ${px(y - 6.5)}l6 6.5l-6 6.5l-6-6.5z`, class: 'cl-dot' }),
  learner: (x, y) => element('rect', { x: x - 4, y: y - 4, width: 8, height: 8, class: 'cl-node' }),
  'catching up': RING,
  down: CROSS,
  unknown: (x, y) => textElement('?', { x, y: y + 4, class: 'cl-muted cl-middle' }),
  'no member': (x, y) => element('path', { d: `M${px(x - 2)} ${px(y)}h4`, class: 'cl-ring' }),
};

type Columns = PlanDiagram['columns'];

export function planGrid({ columns, plans }: PlanDiagram): Part[] {
  const pitchPx = Math.min(PITCH_MAX_PX, GRID_MAX_PX / columns.length);
  const xOf = (column: number): number => WIDTH_PX - MARGIN_PX - (columns.length - column - 0.5) * pitchPx;
  const labelPx = CONTENT_PX - columns.length * pitchPx - 8;
  const used = new Set(plans.flatMap(({ rows }) => rows.flatMap(({ marks }) => marks)));
  const items = Object.entries(MARKS)
    .filter(([label]) => used.has(label as MemberMark))
    .map(([label, mark]) => ({ label, symbol: (x: number, y: number) => mark(x + 12, y) }));
  return [
    ...plans.flatMap(({ heading, rows }) => [
      paragraph(heading, { className: 'cl-strong' }),
      header(columns, xOf, pitchPx),
      ...rows.map((row) => stepRow(row, columns, xOf, labelPx)),
      gap(14),
    ]),
    (topPx) =>
      renderLegend(items, { leftPx: MARGIN_PX - 5, rightPx: WIDTH_PX - MARGIN_PX, topPx, textClass: 'cl-muted' }),
  ];
}

/** The names run upward, and the members of a zone share a box. */
function header(columns: Columns, xOf: (column: number) => number, pitchPx: number): Part {
  const names = columns.map(({ name }) => fitLines(name, NAME.lengthMaxPx, NAME.fontPx, 1)[0] ?? '');
  const height = 10 + Math.max(...names.map((name) => widthOf(name, NAME.fontPx)));
  const sites = [...Map.groupBy(columns.keys(), (column) => columns[column]?.site)];
  return (topPx) => {
    const y = topPx + (sites.some(([site]) => site !== undefined) ? 18 : 2);
    const boxes = sites.map(([site, { 0: first = 0, length }]) => {
      if (site === undefined) return '';
      const [x, width] = [xOf(first) - pitchPx / 2 + 1, length * pitchPx - 2];
      // The zones of a region differ at their ends.
      const label = [site, `…${site.slice(-2)}`].find((each) => widthOf(each, NAME.fontPx) <= width + 2) ?? '';
      const caption = textElement(label, { x: x + width / 2, y: y - 4, class: 'cl-muted cl-middle cl-small' });
      return element('rect', { x, y, width, height, rx: 4, class: 'cl-site' }, hoverText(`Zone ${site}`)) + caption;
    });
    const labels = names.map((name, column) =>
      textElement(name, {
        transform: `translate(${px(xOf(column) + 4)} ${px(y + height - 5)}) rotate(-90)`,
        class: 'cl-small',
      }),
    );
    return { svg: [...boxes, ...labels].join(''), bottomPx: y + height + 4 };
  };
}

/** The note states the risk in words, so that it does not depend on color. */
function stepRow(
  { label, marks, risk, note }: PlanRow,
  columns: Columns,
  xOf: (column: number) => number,
  labelPx: number,
): Part {
  const content = stack([
    gap(4),
    paragraph(label, { widthPx: labelPx, linesMax: 3 }),
    ...(note === undefined
      ? []
      : [paragraph(note, { className: risk === 'fails' ? 'cl-bad' : 'cl-warn', linesMax: 2 })]),
    gap(4),
  ]);
  return (topPx) => {
    const { svg, bottomPx } = content(topPx);
    const band = { x: MARGIN_PX - 5, y: topPx, width: CONTENT_PX + 10, height: bottomPx - topPx };
    const cells = marks.map((mark, column) =>
      element('g', {}, hoverText(`${columns[column]?.name}: ${mark}`) + MARKS[mark](xOf(column), topPx + 13)),
    );
    const parts = [
      risk === undefined ? '' : element('rect', { ...band, class: risk === 'fails' ? 'cl-bad-cell' : 'cl-warn-cell' }),
      element('path', { d: `M${band.x} ${px(topPx)}h${band.width}`, class: 'cl-rule' }),
    ];
    return { svg: element('g', { class: 'cl-row' }, [...parts, svg, ...cells].join('')), bottomPx };
  };
}
