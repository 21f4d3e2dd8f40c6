/** Draws the rows of the cluster diagram. Each has a label, one mark per node, and the result for reads and writes. */
import type { DiagramClusterNode, LossRow, LossTable, Operation, QuorumPair } from '../cluster-data.ts';
import { renderLegend } from '../legend.ts';
import { element, px, textElement } from '../xml.ts';
import { CONTENT_PX, gap, MARGIN_PX, type Part, paragraph, stack, WIDTH_PX, widthOf } from './cluster-frame.ts';

const CELL_PX = 88;
const CELL_GAP_PX = 6;
const RIGHT_PX = WIDTH_PX - MARGIN_PX;
const READS_PX = RIGHT_PX - 2 * CELL_PX - CELL_GAP_PX;
const WRITES_PX = RIGHT_PX - CELL_PX;
const LABEL_PX = READS_PX - MARGIN_PX - CELL_GAP_PX;
const MARK_PX = 14;
const SITE_GAP_PX = 9;
const STRIP_HEIGHT_PX = 20;

type Nodes = readonly DiagramClusterNode[];
export type Mark = (x: number, y: number) => string;

export const DOT: Mark = (cx, cy) => element('circle', { cx, cy, r: 4.5, class: 'cl-dot' });
export const RING: Mark = (cx, cy) => element('circle', { cx, cy, r: 4, class: 'cl-ring' });
export const CROSS: Mark = (x, y) =>
  element('path', { d: `M${px(x - 3.5)} ${px(y - 3.5)}l7 7m0-7l-7 7`, class: 'cl-cross' });
const TICK: Mark = (x, y) => element('path', { d: `M${px(x - 4)} ${px(y)}l3 3.5l5.5-7.5`, class: 'cl-tick' });

export function lossTable({ heading, rows }: LossTable, nodes: Nodes): Part {
  const header: Part = (topPx) => {
    const { svg, bottomPx } = paragraph(heading, { className: 'cl-strong', widthPx: LABEL_PX })(topPx);
    const column = (name: string, x: number): string =>
      textElement(name, { x: x + CELL_PX / 2, y: bottomPx - 5, class: 'cl-strong cl-middle' });
    return { svg: svg + column('Reads', READS_PX) + column('Writes', WRITES_PX), bottomPx };
  };
  return stack([gap(16), header, gap(3), ...rows.flatMap((row) => [rule, lossRow(row, nodes)]), rule]);
}

export function quorumPair({ heading, quorums }: QuorumPair, nodes: Nodes): Part {
  const rows = quorums.flatMap(({ label, nodes: members }) => [
    rule,
    gap(5),
    paragraph(label, { linesMax: 2 }),
    strip(nodes, (node) => (members.includes(node) ? DOT : RING), `${members.length} of ${nodes.length} nodes`),
    gap(5),
  ]);
  return stack([gap(16), paragraph(heading, { className: 'cl-strong' }), gap(3), ...rows, rule]);
}

/** Empty if the cluster is too large for one mark per node. */
export function markLegend(tables: readonly LossTable[], nodes: Nodes): Part {
  const hasBehind = tables.some(({ rows }) => rows.some(({ behind }) => behind.length > 0));
  const marks = Object.entries({ 'node up': DOT, 'node down': CROSS, ...(hasBehind && { 'node behind': RING }) });
  const items = marks.map(([label, mark]) => ({ label, symbol: (x: number, y: number) => mark(x + 12, y) }));
  return (topPx) =>
    renderLegend(hasMarks(nodes) ? items : [], {
      leftPx: MARGIN_PX - 5,
      rightPx: RIGHT_PX,
      topPx,
      textClass: 'cl-muted',
    });
}

function rule(topPx: number): ReturnType<Part> {
  return { svg: element('path', { d: `M${MARGIN_PX} ${px(topPx)}h${CONTENT_PX}`, class: 'cl-rule' }), bottomPx: topPx };
}

function lossRow({ label, down, isExample, behind, reads, writes, notes }: LossRow, nodes: Nodes): Part {
  const markOf = (node: number): Mark => (down.includes(node) ? CROSS : behind.includes(node) ? RING : DOT);
  const lagging = behind.length === 0 ? '' : `, ${behind.length} of them behind`;
  const count = `${nodes.length - down.length} of ${nodes.length} up${lagging}`;
  const content = stack([
    gap(9),
    paragraph(label, { widthPx: LABEL_PX, linesMax: 3 }),
    gap(4),
    strip(nodes, markOf, isExample ? `example: ${count}` : count),
    ...notes.flatMap((note) => [gap(2), paragraph(note, { className: 'cl-note', linesMax: 3 })]),
    gap(5),
  ]);
  return (topPx) => {
    const { svg, bottomPx } = content(topPx);
    const cells = cell(reads, READS_PX, topPx + 6) + cell(writes, WRITES_PX, topPx + 6);
    return { svg: element('g', { class: 'cl-row' }, svg + cells), bottomPx };
  };
}

/** The symbol and the word both state the result, so that it does not depend on color. */
function cell(operation: Operation, x: number, y: number): string {
  const [tone, mark] = operation === 'continue' ? ['cl-good', TICK] : ['cl-bad', CROSS];
  return (
    element('rect', { x, y, width: CELL_PX, height: 23, rx: 5, class: `${tone}-cell` }) +
    mark(x + 12, y + 11.5) +
    textElement(operation, { x: x + 23, y: y + 16, class: tone })
  );
}

/** One mark per node, in the order of the site map, followed by the caption. */
function strip(nodes: Nodes, markOf: (node: number) => Mark, caption: string): Part {
  return (topPx) => {
    let x = MARGIN_PX;
    const sites = (hasMarks(nodes) ? nodesBySite(nodes) : []).map((members) => {
      const width = members.length * MARK_PX + 4;
      const box = element('rect', { x, y: topPx + 1, width, height: 18, rx: 9, class: 'cl-site' });
      const marks = members.map((node, at) => markOf(node)(x + 2 + (at + 0.5) * MARK_PX, topPx + 10));
      x += members.length * MARK_PX + SITE_GAP_PX;
      return box + marks.join('');
    });
    const fits = x + widthOf(caption) <= RIGHT_PX;
    const bottomPx = topPx + STRIP_HEIGHT_PX * (fits ? 1 : 2);
    const text = textElement(caption, { x: fits ? x : MARGIN_PX, y: bottomPx - 5, class: 'cl-muted' });
    return { svg: sites.join('') + text, bottomPx };
  };
}

function hasMarks(nodes: Nodes): boolean {
  return nodes.length * MARK_PX + nodesBySite(nodes).length * SITE_GAP_PX <= CONTENT_PX;
}

function nodesBySite(nodes: Nodes): number[][] {
  return [...Map.groupBy([...nodes.keys()], (node) => nodes[node]?.site).values()];
}
