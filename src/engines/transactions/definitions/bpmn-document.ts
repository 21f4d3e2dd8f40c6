/**
 * A process as a BPMN 2.0 file, with the diagram that modelers need to display it. Each activity has a column; the rows
 * are, from the top, the path back, the steps, and their compensations.
 */

export interface Node {
  readonly id: string;
  readonly tag:
    | 'startEvent'
    | 'endEvent'
    | 'intermediateThrowEvent'
    | 'boundaryEvent'
    | 'serviceTask'
    | 'exclusiveGateway';
  readonly attributes: Attributes;
  /** Elements for the engine. */
  readonly extension?: readonly string[];
  /** Of an event. */
  readonly definition?: string;
  readonly column: number;
  readonly row: keyof typeof ROWS;
  /** Offset to the right from the middle of the column. */
  readonly isBeside?: boolean;
}

export interface Flow {
  readonly id: string;
  readonly source: string;
  readonly target: string;
  readonly name?: string;
  readonly condition?: string;
  /** Connects a compensation to its task, without a flow. */
  readonly isAssociation?: boolean;
}

type Attributes = Readonly<Record<string, string | number | boolean>>;

interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

const COLUMN_WIDTH = 240;
const BESIDE = 110;
const TASK = { width: 100, height: 80 };
const GATEWAY = { width: 50, height: 50 };
const EVENT = { width: 36, height: 36 };
/** Middles. */
const ROWS = { 'way back': 80, steps: 220, boundaries: 220 + TASK.height / 2, compensations: 380 };

const NAMESPACES = {
  'xmlns:bpmn': 'http://www.omg.org/spec/BPMN/20100524/MODEL',
  'xmlns:bpmndi': 'http://www.omg.org/spec/BPMN/20100524/DI',
  'xmlns:dc': 'http://www.omg.org/spec/DD/20100524/DC',
  'xmlns:di': 'http://www.omg.org/spec/DD/20100524/DI',
  'xmlns:xsi': 'http://www.w3.org/2001/XMLSchema-instance',
  'xmlns:zeebe': 'http://camunda.org/schema/zeebe/1.0',
};

export function writeBpmn(id: string, documentation: string, nodes: readonly Node[], flows: readonly Flow[]): string {
  const boxes = new Map(nodes.map((node) => [node.id, boxOf(node)]));
  const process = xml(
    'bpmn:process',
    { id, name: id, isExecutable: true },
    textual('bpmn:documentation', {}, documentation),
    ...nodes.map((node) => nodeElement(node, flows)),
    ...flows.filter(({ isAssociation }) => !isAssociation).map(sequenceFlow),
    ...flows.filter(({ isAssociation }) => isAssociation).map(association),
  );
  const plane = xml(
    'bpmndi:BPMNPlane',
    { id: 'plane', bpmnElement: id },
    ...[...boxes].map(([node, box]) =>
      xml('bpmndi:BPMNShape', { id: `${node}_shape`, bpmnElement: node }, xml('dc:Bounds', { ...box })),
    ),
    ...flows.map((flow) => edge(flow, boxes)),
  );
  const diagram = xml('bpmndi:BPMNDiagram', { id: 'diagram' }, plane);
  const attributes = { id: 'definitions', targetNamespace: 'http://bpmn.io/schema/bpmn', ...NAMESPACES };
  return `<?xml version="1.0" encoding="UTF-8"?>\n${xml('bpmn:definitions', attributes, process, diagram)}\n`;
}

function nodeElement({ id, tag, attributes, extension, definition }: Node, flows: readonly Flow[]): string {
  const sequence = flows.filter(({ isAssociation }) => !isAssociation);
  return xml(
    `bpmn:${tag}`,
    { id, ...attributes },
    ...(extension === undefined ? [] : [xml('bpmn:extensionElements', {}, ...extension)]),
    ...sequence.filter(({ target }) => target === id).map((flow) => textual('bpmn:incoming', {}, flow.id)),
    ...sequence.filter(({ source }) => source === id).map((flow) => textual('bpmn:outgoing', {}, flow.id)),
    ...(definition === undefined ? [] : [definition]),
  );
}

function association({ id, source, target }: Flow): string {
  return xml('bpmn:association', { id, sourceRef: source, targetRef: target, associationDirection: 'One' });
}

function sequenceFlow({ id, source, target, name, condition }: Flow): string {
  return xml(
    'bpmn:sequenceFlow',
    { id, sourceRef: source, targetRef: target, ...(name && { name }) },
    ...(condition ? [textual('bpmn:conditionExpression', { 'xsi:type': 'bpmn:tFormalExpression' }, condition)] : []),
  );
}

function boxOf({ tag, column, row, isBeside }: Node): Box {
  const size = tag === 'serviceTask' ? TASK : tag === 'exclusiveGateway' ? GATEWAY : EVENT;
  const middle = COLUMN_WIDTH * (column + 0.5) + (isBeside ? BESIDE : 0);
  return { x: middle - size.width / 2, y: ROWS[row] - size.height / 2, ...size };
}

function edge({ id, source, target }: Flow, boxes: ReadonlyMap<string, Box>): string {
  const way = route(boxes.get(source) as Box, boxes.get(target) as Box);
  const attributes = { id: `${id}_edge`, bpmnElement: id };
  return xml('bpmndi:BPMNEdge', attributes, ...way.map(([x, y]) => xml('di:waypoint', { x, y })));
}

/** Up or down first, then to the side. */
function route(from: Box, to: Box): [number, number][] {
  const fromX = from.x + from.width / 2;
  const fromY = from.y + from.height / 2;
  const toX = to.x + to.width / 2;
  const toY = to.y + to.height / 2;
  const start: [number, number] =
    fromY === toY
      ? [toX > fromX ? from.x + from.width : from.x, fromY]
      : [fromX, toY > fromY ? from.y + from.height : from.y];
  if (fromX === toX) return [start, [toX, toY > fromY ? to.y : to.y + to.height]];
  const end: [number, number] = [toX > fromX ? to.x : to.x + to.width, toY];
  return fromY === toY ? [start, end] : [start, [fromX, toY], end];
}

export function xml(tag: string, attributes: Attributes, ...children: readonly string[]): string {
  const opening = [tag, ...Object.entries(attributes).map(([name, value]) => `${name}="${escaped(`${value}`)}"`)];
  if (children.length === 0) return `<${opening.join(' ')} />`;
  return `<${opening.join(' ')}>\n${children.join('\n').replaceAll(/^/gm, '  ')}\n</${tag}>`;
}

function textual(tag: string, attributes: Attributes, text: string): string {
  return xml(tag, attributes, escaped(text)).replaceAll(/>\n {2}|\n(?=<)/g, (found) => found.trim());
}

/** Characters that XML 1.0 does not allow are left out. */
function escaped(text: string): string {
  return text
    .replaceAll(/[^\t\n\r\u{20}-\u{d7ff}\u{e000}-\u{fffd}\u{10000}-\u{10ffff}]/gu, '')
    .replaceAll(/[&<>"\t\n\r]/g, (character) => `&#${character.charCodeAt(0)};`);
}
