/**
 * The events that a question asks for, by what it names: nodes, terms, times and types of events. It knows names, not
 * language.
 */
import { EVENT_TYPES, type EventType } from '../../src/engines/logs/event.ts';
import { ASKED_NEAR_MS } from '../../src/engines/logs/thresholds.ts';
import type { Incident, IncidentEvent } from '../../src/engines/logs/timeline/incident.ts';
import { electionsOnce } from './event-rows.ts';
import { momentOf } from './period.ts';

export interface Asked {
  /** What was recognised in the question, as words; empty when nothing was. */
  readonly names: readonly string[];
  readonly events: readonly IncidentEvent[];
}

interface Window {
  readonly fromMs: number;
  readonly untilMs: number;
}

export function eventsAskedFor(question: string, incident: Incident): Asked {
  const text = question.toLowerCase();
  const { names } = incident.names;
  const nodes = nodesIn(text, names);
  const terms = [...text.matchAll(/\b(?:term|epoch|view)s? (\d{1,15})/g)].map(([, term]) => Number(term));
  const types = typesIn(text);
  const times = timesIn(text, incident);
  const events = incident.events.filter(
    ({ node, about, details, type, timeMs }) =>
      (nodes.length === 0 || nodes.includes(node) || nodes.includes(about)) &&
      (terms.length === 0 || (details.term !== undefined && terms.includes(details.term))) &&
      (types.size === 0 || types.has(type)) &&
      (times === undefined || (timeMs >= times.window.fromMs && timeMs <= times.window.untilMs)),
  );
  return {
    names: [
      ...nodes.map((node) => names[node] ?? ''),
      ...terms.map((term) => `term ${term}`),
      ...(types.size === 0 ? [] : [[...types].join(' or ')]),
      ...(times === undefined ? [] : [times.words]),
    ],
    events: electionsOnce(events),
  };
}

/** `node2`, also written `node 2`, `Node-2`; a longer name that contains a shorter one counts alone. */
function nodesIn(text: string, names: readonly string[]): readonly number[] {
  const words = ` ${plain(text)} `;
  const found = names.flatMap((name, node) => {
    const own = plain(name);
    const spaced = own.replace(/([a-z])(\d+)$/, '$1 $2');
    return own !== '' && (words.includes(` ${own} `) || words.includes(` ${spaced} `)) ? [{ node, own }] : [];
  });
  return found
    .filter(({ own }) => !found.some((other) => other.own !== own && ` ${other.own} `.includes(` ${own} `)))
    .map(({ node }) => node);
}

function plain(text: string): string {
  return text
    .toLowerCase()
    .replaceAll(/[^\p{L}\d]+/gu, ' ')
    .trim();
}

/** As answers write them, or with blanks. */
function typesIn(text: string): ReadonlySet<EventType> {
  const types = Object.keys(EVENT_TYPES) as EventType[];
  return new Set(types.filter((type) => text.includes(type) || text.includes(type.replaceAll('_', ' '))));
}

const TIME =
  /(?:\b(after|since|from|before|until|till) )?\b(\d{4}-\d\d-\d\d[t ])?(\d{1,2}:\d\d(?::\d\d(?:\.\d{1,6})?)?)\b/g;

/** Between two times; after or before one; or around it. */
function timesIn(text: string, incident: Incident): { readonly window: Window; readonly words: string } | undefined {
  const times = [...text.matchAll(TIME)].flatMap(([, side, date = '', time = '']) => {
    const atMs = momentOf(date.toUpperCase() + time, incident);
    return atMs === undefined || Number.isNaN(atMs) ? [] : [{ atMs, time, side: side ?? '' }];
  });
  const [first, second] = times;
  if (first === undefined) return undefined;
  const { atMs, time, side } = first;
  if (second !== undefined) {
    const fromMs = Math.min(atMs, second.atMs);
    const untilMs = Math.max(atMs, second.atMs);
    return { window: { fromMs, untilMs }, words: `${time} to ${second.time}` };
  }
  if (['after', 'since', 'from'].includes(side))
    return { window: { fromMs: atMs, untilMs: Number.POSITIVE_INFINITY }, words: `after ${time}` };
  if (side !== '') return { window: { fromMs: Number.NEGATIVE_INFINITY, untilMs: atMs }, words: `before ${time}` };
  return { window: { fromMs: atMs - ASKED_NEAR_MS, untilMs: atMs + ASKED_NEAR_MS }, words: `around ${time}` };
}
