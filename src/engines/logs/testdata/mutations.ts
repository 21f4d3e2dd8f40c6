/**
 * Derives new test incidents from known ones by mutation: rewording a message, removing a format, taking excerpts,
 * hiding a node, shifting a clock, or wrapping the lines as log collectors do. Accuracy on the mutations is more
 * informative than accuracy on the incidents that the engine was tuned on.
 */
import { LOG_FORMATS } from '../../../catalog/products/log-formats.ts';
import { earliestOnset } from '../cluster/certainty.ts';
import { formatTimestamp } from '../../../kernel/calendar.ts';
import type { LogFormat } from '../model/log-format.ts';
import { diagnose, type Interpretation } from '../report/report.ts';
import { createShapeCache } from '../decode/shape-cache.ts';
import { LineDecoder } from '../decode/line-decoder.ts';
import { LineKinds } from '../decode/line-kinds.ts';
import { readLog } from '../table/read-log.ts';
import type { SourceLog } from '../table/source-log.ts';
import { assembleIncident } from '../table/timeline/incident.ts';
import { shiftClock } from '../table/timeline/node-clock.ts';

export interface LogText {
  readonly name: string;
  readonly text: string;
}

export interface KnownIncident {
  readonly name: string;
  /** Failure modes that count as correct. */
  readonly accept: readonly string[];
  readonly logs: readonly LogText[];
}

export interface Mutation {
  readonly name: string;
  readonly logs: readonly LogText[];
  readonly formats?: readonly LogFormat[];
  /** Clock offset of each log, by index. */
  readonly shifts?: readonly number[];
}

export type Verdict = 'right' | 'open' | 'wrong';

export function diagnoseMutation({ logs, formats = LOG_FORMATS, shifts = [] }: Mutation): Interpretation {
  const parsed = logs.map(({ name, text }, source) =>
    readLog({ name, text: [text] }, source, { formats }),
  );
  return diagnose(assembleIncident(parsed.map((log, source) => withShift(log, shifts[source] ?? 0)), LOG_FORMATS));
}

/** A mismatch is `open` rather than `wrong` if the diagnosis itself is marked as uncertain. */
export function gradeDiagnosis({ findings: [first] }: Interpretation, accept: readonly string[]): Verdict {
  if (accept.includes(first?.mode ?? 'none')) return 'right';
  return first !== undefined && first.certainty !== 'possible' ? 'wrong' : 'open';
}

/** Removes the format row that matches the first line of evidence. */
export function reworded({ logs }: KnownIncident, baseline: Interpretation): readonly Mutation[] {
  const [cited] = baseline.findings[0]?.evidence ?? [];
  const line = baseline.situation.events.find((event) => event.source === cited?.source && event.line === cited.line);
  if (line === undefined) return [];
  const formats = LOG_FORMATS.map((format) =>
    format.id === line.system
      ? { ...format, rows: format.rows.filter(([, pattern]) => pattern !== line.statement) }
      : format,
  );
  return [{ name: 'reworded', logs, formats }];
}

export function unknownSystem({ logs }: KnownIncident, { situation }: Interpretation): readonly Mutation[] {
  const systems = new Set(situation.writers.flatMap(({ writer }) => [...writer.systems.keys()]));
  return [{ name: 'unknown system', logs, formats: LOG_FORMATS.filter(({ id }) => !systems.has(id)) }];
}

/** Takes the first `length` lines of each log after the fault began, for all nodes together and for each node alone. */
export function windows({ logs }: KnownIncident, baseline: Interpretation, length: number): readonly Mutation[] {
  const [finding] = baseline.findings;
  const fromMs = finding === undefined ? 0 : earliestOnset(finding, baseline.situation);
  const excerpts = logs.flatMap(({ name, text }, source) => {
    const first = baseline.situation.events.find((event) => event.source === source && event.timeMs >= fromMs);
    if (first === undefined) return [];
    return [
      {
        name,
        text: text
          .split('\n')
          .slice(first.line - 1, first.line - 1 + length)
          .join('\n'),
      },
    ];
  });
  if (excerpts.length === 0) return [];
  return [
    { name: `${length} lines of each node`, logs: excerpts },
    ...excerpts.map((log) => ({ name: `${length} lines of one node`, logs: [log] })),
  ];
}

export function hiddenNodes({ logs }: KnownIncident): readonly Mutation[] {
  if (logs.length < 2) return [];
  return logs.map((_, hidden) => ({ name: 'a node hidden', logs: logs.filter((__, source) => source !== hidden) }));
}

const SHIFTS_MS = [42_000, -7_200_000, 19_123.456];

export function shiftedClocks({ logs }: KnownIncident): readonly Mutation[] {
  if (logs.length < 2) return [];
  return SHIFTS_MS.map((shiftMs, index) => {
    const shifted = index % logs.length;
    return { name: 'a clock shifted', logs, shifts: logs.map((_, source) => (source === shifted ? shiftMs : 0)) };
  });
}

function withShift(log: SourceLog, shiftMs: number): SourceLog {
  if (shiftMs === 0) return log;
  const move = (ms: number | undefined): number | undefined => (ms === undefined ? undefined : ms + shiftMs);
  const writers = log.writers.map((writer) => ({ ...writer, clock: shiftClock(writer.clock, shiftMs) }));
  return { ...log, writers, events: log.events.map((event) => ({ ...event, atMs: move(event.atMs) })) };
}

interface NodeLine {
  readonly node: string;
  readonly line: string;
  readonly atMs: number;
}

type Wrap = (line: NodeLine) => string;

/** Formats in which collectors interleave the lines of several nodes. */
const STREAMS: Readonly<Record<string, Wrap>> = {
  'docker compose': ({ node, line }) => `${node}  | ${line}`,
  'kubectl --prefix': ({ node, line }) => `[pod/${node}/srv] ${line}`,
  stern: ({ node, line }) => `${node} srv ${line}`,
  'dash prefix': ({ node, line }) => `${node.toUpperCase()} - ${line}`,
  'loki jsonl': ({ node, line, atMs }) =>
    JSON.stringify({ labels: { namespace: 'db', pod: node }, line, timestamp: formatTimestamp(atMs) }),
  'loki text': ({ node, line, atMs }) => `${formatTimestamp(atMs)} {namespace="db", pod="${node}"} ${line}`,
  'fluent bit': ({ node, line, atMs }) =>
    JSON.stringify({
      '@timestamp': formatTimestamp(atMs),
      log: line,
      stream: 'stderr',
      kubernetes: { pod_name: node, namespace_name: 'db' },
    }),
  cloudwatch: ({ node, line, atMs }) =>
    JSON.stringify({ timestamp: atMs, message: line, logStreamName: `db/srv/${node}`, ingestionTime: atMs + 900 }),
  'aws logs tail': ({ node, line, atMs }) => `${formatTimestamp(atMs)} db/srv/${node} ${line}`,
  'google cloud': ({ node, line, atMs }) =>
    JSON.stringify({
      textPayload: line,
      insertId: `${atMs}`,
      severity: 'ERROR',
      timestamp: formatTimestamp(atMs),
      resource: { type: 'k8s_container', labels: { pod_name: node, namespace_name: 'db', container_name: 'srv' } },
    }),
  syslog: ({ node, line, atMs }) => `<14>1 ${formatTimestamp(atMs)} ${node} srv 812 - - ${line}`,
  ansible: ({ node, line }) => `${node} => ${line}`,
  'journald json': ({ node, line, atMs }) =>
    JSON.stringify({
      __REALTIME_TIMESTAMP: `${Math.round(atMs * 1000)}`,
      _HOSTNAME: node,
      SYSLOG_IDENTIFIER: 'srv',
      MESSAGE: line,
    }),
};

/** Formats that concatenate whole logs. */
const SECTIONS: Readonly<Record<string, (log: LogText) => string>> = {
  'grep prefix': ({ name, text }) => text.replaceAll(/^/gm, `${name}.log:`),
  'tail headers': ({ name, text }) => `==> ${name}.log <==\n${text}\n`,
  'markdown fences': ({ name, text }) => `**${name}**\n\`\`\`\n${text}\n\`\`\`\n`,
};

const FILES: Readonly<Record<string, (text: string) => string>> = {
  crlf: (text) => text.replaceAll('\n', '\r\n'),
  'markdown quote': (text) => text.replaceAll(/^/gm, '> '),
};

export function wrapped({ logs }: KnownIncident): readonly Mutation[] {
  const plain = logs.map((log) => ({ ...log, name: log.name.replace(/\.log$/, '') }));
  const lines = plain.flatMap(linesOf).sort((a, b) => a.atMs - b.atMs);
  return [
    ...Object.entries(STREAMS).map(([name, wrap]) => ({
      name,
      logs: [{ name: 'all.log', text: lines.map(wrap).join('\n') }],
    })),
    ...Object.entries(SECTIONS).map(([name, wrap]) => ({
      name,
      logs: [{ name: 'all.txt', text: plain.map(wrap).join('\n') }],
    })),
    ...Object.entries(FILES).map(([name, wrap]) => ({
      name,
      logs: logs.map((log) => ({ name: `${log.name}.log`, text: wrap(log.text) })),
    })),
  ];
}

/** Returns each line with its timestamp, or with the previous line's if it has none. */
function linesOf({ name, text }: LogText): readonly NodeLine[] {
  const decoder = new LineDecoder(new LineKinds(createShapeCache([])));
  let atMs: number | undefined;
  const lines = text.split('\n').map((line) => {
    const { head } = decoder.decode(line, {});
    if (head.hasTimestamp || head.hasCollectorTime) atMs = (head.hasTimestamp ? head.timestamp : head.collectorTime).ms;
    return { node: name, line, atMs };
  });
  const first = lines.find((line) => line.atMs !== undefined)?.atMs ?? 0;
  return lines.map((line) => ({ ...line, atMs: line.atMs ?? first }));
}

export function allMutations(incident: KnownIncident, baseline: Interpretation): readonly Mutation[] {
  return [
    ...reworded(incident, baseline),
    ...unknownSystem(incident, baseline),
    ...windows(incident, baseline, 20),
    ...windows(incident, baseline, 40),
    ...hiddenNodes(incident),
    ...shiftedClocks(incident),
    ...wrapped(incident),
  ];
}
