/**
 * Selects the events that a question refers to, by matching node names, terms, times and event types. It does not
 * interpret natural language.
 */

import { EVENT_TYPES, type EventType } from '../../src/engines/logs/event.ts';
import { isInPeriod } from '../../src/engines/logs/period.ts';
import type { Incident, IncidentEvent } from '../../src/engines/logs/timeline/incident.ts';
import type { Additions } from '../../src/kernel/answer.ts';
import { plural } from '../../src/kernel/format.ts';
import { dedupeElections } from './event-rows.ts';
import { periodIn } from './question-period.ts';

export interface QuestionMatch {
  /** Descriptions of the filters recognized in the question; empty if there are none. */
  readonly filters: readonly string[];
  readonly events: readonly IncidentEvent[];
}

export function matchQuestion(question: string, incident: Incident): QuestionMatch {
  const text = question.toLowerCase();
  const { names } = incident.names;
  const nodes = nodesIn(text, names);
  const terms = [...text.matchAll(/\b(?:term|epoch|view)s? (\d{1,15})/g)].map(([, term]) => Number(term));
  const types = typesIn(text);
  const times = periodIn(text, incident);
  const events = incident.events.filter(
    ({ node, about, details, type, timeMs }) =>
      (nodes.length === 0 || nodes.includes(node) || nodes.includes(about)) &&
      (terms.length === 0 || (details.term !== undefined && terms.includes(details.term))) &&
      (types.size === 0 || types.has(type)) &&
      (times === undefined || isInPeriod(times.period, timeMs)),
  );
  return {
    filters: [
      ...nodes.map((node) => names[node] ?? ''),
      ...terms.map((term) => `term ${term}`),
      ...(types.size === 0 ? [] : [[...types].join(' or ')]),
      ...(times === undefined ? [] : [times.label]),
    ],
    events: dedupeElections(events),
  };
}

const NAMED_MAX = 10;

export function questionNotes({ filters, events }: QuestionMatch, { names, writers }: Incident): Additions {
  const known = names.names.slice(0, Math.min(writers.length, NAMED_MAX)).join(', ');
  if (filters.length === 0)
    return { conditions: [`The question names no node (${known}), term, time or kind of event, so it had no effect.`] };
  const count = events.length === 0 ? 'no event' : plural(events.length, 'event');
  return { conditions: [`The question (${filters.join(', ')}) selects ${count}.`] };
}

/** Matches `node2`, `node 2` and `Node-2`. If one matching name contains another, only the longer one counts. */
function nodesIn(text: string, names: readonly string[]): readonly number[] {
  const label = ` ${normalize(text)} `;
  const matches = names.flatMap((name, node) => {
    const normalized = normalize(name);
    const spaced = normalized.replace(/([a-z])(\d+)$/, '$1 $2');
    return normalized !== '' && (label.includes(` ${normalized} `) || label.includes(` ${spaced} `))
      ? [{ node, normalized }]
      : [];
  });
  return matches
    .filter(
      ({ normalized }) =>
        !matches.some(
          (other) => other.normalized !== normalized && ` ${other.normalized} `.includes(` ${normalized} `),
        ),
    )
    .map(({ node }) => node);
}

function normalize(text: string): string {
  return text
    .toLowerCase()
    .replaceAll(/[^\p{L}\d]+/gu, ' ')
    .trim();
}

/** Matches event type names with underscores or spaces. */
function typesIn(text: string): ReadonlySet<EventType> {
  const types = Object.keys(EVENT_TYPES) as EventType[];
  return new Set(types.filter((type) => text.includes(type) || text.includes(type.replaceAll('_', ' '))));
}
