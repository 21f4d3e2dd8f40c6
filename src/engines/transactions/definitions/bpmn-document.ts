/**
 * Serializes a process as BPMN 2.0, including the diagram that modeling tools need to display it. Each activity gets a
 * column. From the top, the rows are the rollback path, the steps and their compensations.
 */
import { escapeXml } from '../../../kernel/escape-xml.ts';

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
  /** Engine-specific extension elements. */
  readonly extension?: readonly string[];
  /** The event definition, for event nodes. */
  readonly definition?: string;
  readonly column: number;
  readonly row: keyof typeof ROWS;
  /** Whether the node is offset to the right of the column's center. */
  readonly isOffset?: boolean;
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
const OFFSET_X = 110;
const TASK = { width: 100, height: 80 };
const GATEWAY = { width: 50, height: 50 };
const EVENT = { width: 36, height: 36 };
/** The y coordinate of each row's center. */
const ROWS = { rollback: 80, steps: 220, boundaries: 220 + TASK.height / 2, compensations: 380 };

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
    textElement('bpmn:documentation', {}, documentation),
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
    ...sequence.filter(({ target }) => target === id).map((flow) => textElement('bpmn:incoming', {}, flow.id)),
    ...sequence.filter(({ source }) => source === id).map((flow) => textElement('bpmn:outgoing', {}, flow.id)),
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
    ...(condition
      ? [textElement('bpmn:conditionExpression', { 'xsi:type': 'bpmn:tFormalExpression' }, condition)]
      : []),
  );
}

function boxOf({ tag, column, row, isOffset }: Node): Box {
  const size = tag === 'serviceTask' ? TASK : tag === 'exclusiveGateway' ? GATEWAY : EVENT;
  const centerX = COLUMN_WIDTH * (column + 0.5) + (isOffset ? OFFSET_X : 0);
  return { x: centerX - size.width / 2, y: ROWS[row] - size.height / 2, ...size };
}

function edge({ id, source, target }: Flow, boxes: ReadonlyMap<string, Box>): string {
  const waypoints = route(boxes.get(source) as Box, boxes.get(target) as Box);
  const attributes = { id: `${id}_edge`, bpmnElement: id };
  return xml('bpmndi:BPMNEdge', attributes, ...waypoints.map(([x, y]) => xml('di:waypoint', { x, y })));
}

/** Routes vertically first, then horizontally. */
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

function textElement(tag: string, attributes: Attributes, text: string): string {
  return xml(tag, attributes, escaped(text)).replaceAll(/>\n {2}|\n(?=<)/g, (match) => match.trim());
}

/** A parser would turn literal tabs and line breaks in an attribute into spaces. */
function escaped(text: string): string {
  return escapeXml(text).replaceAll(/[\t\n\r]/g, (character) => `&#${character.charCodeAt(0)};`);
}
