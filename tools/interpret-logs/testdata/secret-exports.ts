/** Writes the same attributes in each format that the tool reads. From the middle of an export, its one service fails. */
import { START_MS } from './signal-exports.ts';

export type Json = string | number | readonly Json[] | Attributes;
export interface Attributes {
  readonly [name: string]: Json;
}

export const ENTRIES = 40;
const json = JSON.stringify;
const isFailed = (at: number): boolean => at >= ENTRIES / 2;
const msAt = (at: number): number => START_MS + 15_000 * at;
const timeAt = (at: number): string => new Date(msAt(at)).toISOString();
const nanosAt = (at: number, plusMs = 0): string => `${msAt(at) + plusMs}000000`;
const idAt = (at: number): string => (at + 1).toString(16).padStart(16, '0');
const levelAt = (at: number): string => (isFailed(at) ? 'ERROR' : 'INFO');
const valueAt = (at: number): number => (isFailed(at) ? 900 : 10) + (at % 3);
const each = <Entry>(entryAt: (at: number) => Entry): Entry[] => Array.from({ length: ENTRIES }, (_, at) => entryAt(at));
const lines = (lineAt: (at: number) => string): string => `${each(lineAt).join('\n')}\n`;

/** A format without nested values has them as JSON in a string. */
function flat(attributes: Attributes): [string, string][] {
  return Object.entries(attributes).map(([name, value]) => [name, typeof value === 'string' ? value : json(value)]);
}

function quotedPairs(attributes: Attributes, separator: string): string {
  return flat(attributes).map(([name, value]) => `${name.replaceAll('-', '_')}=${json(value)}`).join(separator);
}

function table(columns: readonly string[], attributes: Attributes, cellsAt: (at: number) => readonly unknown[]): string {
  const row = (cells: readonly unknown[]): string => cells.map((cell) => `"${String(cell).replaceAll('"', '""')}"`).join(',');
  const extra = flat(attributes);
  return `${row([...columns, ...extra.map(([name]) => name)])}\n${lines((at) => row([...cellsAt(at), ...extra.map(([, value]) => value)]))}`;
}

function otlpValue(value: Json, hasBytes: boolean): object {
  if (typeof value === 'string') return hasBytes ? { bytesValue: Buffer.from(value).toString('base64') } : { stringValue: value };
  if (typeof value === 'number') return { intValue: `${value}` };
  return Array.isArray(value)
    ? { arrayValue: { values: value.map((item) => otlpValue(item, hasBytes)) } }
    : { kvlistValue: { values: otlp(value as Attributes, hasBytes) } };
}

function otlp(attributes: Attributes, hasBytes = false): object[] {
  return Object.entries(attributes).map(([key, value]) => ({ key, value: otlpValue(value, hasBytes) }));
}

function groupOf(own: Attributes) {
  return { resource: { attributes: otlp({ 'service.name': 'shop', ...own }) }, scope: { name: 'http', attributes: otlp(own) } };
}

function otlpSpans(own: Attributes, hasBytes: boolean): string {
  const { resource, scope } = groupOf(own);
  const attributes = otlp(own, hasBytes);
  const spans = each((at) => ({
    traceId: idAt(at).repeat(2),
    spanId: idAt(at),
    name: 'POST /order',
    kind: 2,
    startTimeUnixNano: nanosAt(at),
    endTimeUnixNano: nanosAt(at, 5),
    status: { code: isFailed(at) ? 2 : 0 },
    attributes,
    events: [{ name: 'exception', attributes: otlp({ 'exception.message': `rejected ${json(own)}`, ...own }) }],
    links: [{ traceId: idAt(0).repeat(2), spanId: idAt(0), attributes }],
  }));
  return json({ resourceSpans: [{ resource, scopeSpans: [{ scope, spans }] }] });
}

function otlpLogs(outer: Attributes, record: object): string {
  const { resource, scope } = groupOf(outer);
  return lines((at) => {
    const logRecords = [{ timeUnixNano: nanosAt(at), severityText: levelAt(at), body: { stringValue: 'order rejected' }, ...record }];
    return json({ resourceLogs: [{ resource, scopeLogs: [{ scope, logRecords }] }] });
  });
}

const recordAt = (at: number, own: Attributes): object => ({ time: timeAt(at), level: levelAt(at), msg: 'order rejected', ...own });
const textAt = (at: number, own: Attributes): string => `${timeAt(at)} ${levelAt(at)} order rejected: ${json(own)}`;

type Writers = Readonly<Record<string, (own: Attributes) => string>>;

/** By the SQL table that a format fills. */
export const EXPORTS: Readonly<Record<'logs' | 'spans' | 'metrics', Writers>> = {
  logs: {
    text: (own) => lines((at) => textAt(at, own)),
    JSON: (own) => lines((at) => json(recordAt(at, own))),
    'a JSON document': (own) => json({ events: each((at) => recordAt(at, own)) }, undefined, 2),
    logfmt: (own) => lines((at) => `time=${timeAt(at)} level=${levelAt(at)} msg="order rejected" ${quotedPairs(own, ' ')}`),
    CSV: (own) => table(['time', 'level', 'message'], own, (at) => [timeAt(at), levelAt(at), 'order rejected']),
    Docker: (own) => lines((at) => json({ log: `${json(recordAt(at, own))}\n`, stream: 'stderr', time: timeAt(at) })),
    CRI: (own) => lines((at) => `${timeAt(at)} stderr F ${json(recordAt(at, own))}`),
    journald: (own) => lines((at) => json({ __REALTIME_TIMESTAMP: `${msAt(at)}000`, MESSAGE: [...Buffer.from(textAt(at, own))] })),
    Loki: (own) => json({ data: { result: [{ stream: { app: 'shop', ...Object.fromEntries(flat(own)) }, values: each((at) => [nanosAt(at), textAt(at, own)]) }] } }),
    "OTLP's attributes": (own) => otlpLogs({}, { attributes: otlp(own) }),
    "OTLP's bytes": (own) => otlpLogs({}, { attributes: otlp(own, true) }),
    "OTLP's body": (own) => otlpLogs({}, { body: otlpValue({ msg: 'order rejected', ...own }, false) }),
    "OTLP's resource and scope": (own) => otlpLogs(own, {}),
    'OTLP quoted in a line': (own) => lines((at) => `${timeAt(at)} ${levelAt(at)} export rejected: ${json(otlp(own))}`),
  },
  spans: {
    OTLP: (own) => otlpSpans(own, false),
    "OTLP's bytes": (own) => otlpSpans(own, true),
    Jaeger: (own) => {
      const tags = flat(own).map(([key, value]) => ({ key, type: 'string', value }));
      const spanAt = (at: number): object => ({
        ...{ traceID: idAt(at), spanID: idAt(at), operationName: 'POST /order', startTime: 1000 * msAt(at), duration: 5000, processID: 'p1' },
        tags: [...tags, { key: 'error', type: 'bool', value: isFailed(at) }],
        logs: [{ timestamp: 1000 * msAt(at), fields: tags }],
      });
      return json({ data: each((at) => ({ traceID: idAt(at), spans: [spanAt(at)], processes: { p1: { serviceName: 'shop', tags } } })) });
    },
    Zipkin: (own) =>
      json(each((at) => ({
        ...{ traceId: idAt(at), id: idAt(at), name: 'POST /order', timestamp: 1000 * msAt(at), duration: 5000, localEndpoint: { serviceName: 'shop' } },
        tags: { ...Object.fromEntries(flat(own)), ...(isFailed(at) && { error: json(own) }) },
      }))),
    CSV: (own) =>
      table(['trace_id', 'span_id', 'parent_id', 'service', 'start', 'duration_ms', 'error'], own, (at) => [idAt(at), idAt(at), '', 'shop', timeAt(at), 5, isFailed(at)]),
  },
  metrics: {
    OTLP: (own) => {
      const { resource, scope } = groupOf(own);
      const dataPoints = each((at) => ({ timeUnixNano: nanosAt(at), asDouble: valueAt(at), attributes: otlp(own) }));
      return json({ resourceMetrics: [{ resource, scopeMetrics: [{ scope, metrics: [{ name: 'queue', gauge: { dataPoints } }] }] }] });
    },
    Prometheus: (own) => {
      const metric = { __name__: 'queue', job: 'shop', ...Object.fromEntries(flat(own)) };
      return json({ status: 'success', data: { resultType: 'matrix', result: [{ metric, values: each((at) => [msAt(at) / 1000, `${valueAt(at)}`]) }] } });
    },
    promtool: (own) => lines((at) => `{__name__="queue", job="shop", ${quotedPairs(own, ', ')}} ${valueAt(at)} ${msAt(at)}`),
    "Grafana's CSV": (own) => table(['Time', `queue{job="shop", ${quotedPairs(own, ', ')}}`], {}, (at) => [timeAt(at), valueAt(at)]),
  },
};
