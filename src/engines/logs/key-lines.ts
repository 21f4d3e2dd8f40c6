/**
 * Which lines somebody must see, whatever system wrote them: one of each kind, judged by how bad the line says that
 * it is, how rare its kind is, and how many words of roles and trouble it has. What servers say while they start is
 * seldom the cause.
 */
import type { EventType } from './event.ts';
import type { Level } from './lines/level.ts';
import { type Reading, readLine } from './reading/read-line.ts';
import { troubleIn } from './reading/words.ts';
import type { Incident, IncidentEvent } from './timeline/incident.ts';

/** A line that shows something, whether a format knows it or not. */
export type CitedLine = Pick<IncidentEvent, 'source' | 'line' | 'node' | 'timeMs'>;

export interface KindOfLine {
  /** The first of its kind. */
  readonly source: number;
  readonly line: number;
  readonly count: number;
  /** Who wrote such lines. */
  readonly nodes: readonly number[];
  /** By the corrected clock; undefined without time stamps. */
  readonly timeMs: number | undefined;
  readonly level: Level;
  /** The constant words of the line. */
  readonly text: string;
  /** What a format knows it to tell. */
  readonly types: ReadonlySet<EventType | 'identity'>;
  /** What general words make of it, where no format knows it. */
  readonly reading: Reading | undefined;
  readonly weight: number;
  /** While its process started. */
  readonly isOfStart: boolean;
}

export const KEY_LINES_MAX = 40;

type Kind = Omit<KindOfLine, 'weight' | 'reading'>;

/** All kinds, the most telling first. */
export function judgeLines({ logs, writers, period }: Incident): readonly KindOfLine[] {
  const lines = logs.reduce((sum, log) => sum + log.lines, 0);
  // A node may have written several logs, and a log may be of several nodes.
  const nodesOf = logs.map((_, source) =>
    [...writers.keys()].filter((node) => writers[node]?.sources.includes(source)),
  );
  const kinds = new Map<string, Kind>();
  for (const [source, { shapes }] of logs.entries()) {
    for (const { shape, count, level, writers: numbers, place, isSettled, types } of shapes) {
      const nodeOf = (writer: number): number => nodesOf[source]?.[writer] ?? nodesOf[source]?.[0] ?? 0;
      const node = writers[nodeOf(place.writer)];
      const timeMs = place.atMs === undefined ? undefined : place.atMs - (node?.offset.offsetMs ?? 0);
      const isAsked =
        period === undefined || timeMs === undefined || (timeMs >= period.fromMs && timeMs <= period.untilMs);
      if (!isAsked) continue;
      const isOfStart = !isSettled && node?.hasStart === true;
      const nodes = [...new Set([place.writer, ...numbers].map(nodeOf))];
      const kind = { source, line: place.line, count, nodes, timeMs, level, text: shape.text, types, isOfStart };
      const known = kinds.get(shape.text);
      kinds.set(shape.text, known === undefined ? kind : joined(known, kind));
    }
  }
  return [...kinds.values()]
    .filter(isTelling)
    .map((kind) => ({ ...kind, weight: weightOf(kind, lines) }))
    .sort((a, b) => b.weight - a.weight || a.source - b.source || a.line - b.line)
    .map((kind, place) => ({
      ...kind,
      reading: kind.types.size === 0 && place < READ_MAX ? readLine(kind.text) : undefined,
    }));
}

/** Beyond these nothing is likely to tell a cause. */
const READ_MAX = 1000;

function joined(one: Kind, other: Kind): Kind {
  // Outside of a start a line means more.
  const [first, second] = (one.isOfStart && !other.isOfStart) || isEarlier(other, one) ? [other, one] : [one, other];
  return {
    ...first,
    count: one.count + other.count,
    nodes: [...new Set([...first.nodes, ...second.nodes])],
    level: Math.max(one.level, other.level) as Level,
    types: new Set([...one.types, ...other.types]),
  };
}

function isEarlier({ timeMs, isOfStart }: Kind, other: Kind): boolean {
  return isOfStart === other.isOfStart && timeMs !== undefined && timeMs < (other.timeMs ?? Number.POSITIVE_INFINITY);
}

/** Lines without any sign of trouble, role or level say nothing of an incident. */
function isTelling({ level, text, types }: Kind): boolean {
  return level > 0 || types.size > 0 || troubleIn(text) > 0;
}

export function citedLine({ source, line, nodes, timeMs = 0 }: KindOfLine): CitedLine {
  return { source, line, node: nodes[0] ?? 0, timeMs };
}

const WORDS_MAX = 4;

function weightOf({ count, level, text, isOfStart, types }: Kind, lines: number): number {
  const rarity = 0.5 * Math.log(lines / count);
  const known = types.size > 0 && !types.has('identity') ? 1 : 0;
  return rarity + 1.5 * level + Math.min(troubleIn(text), WORDS_MAX) + known - (isOfStart ? 3 : 0);
}
