/**
 * Renders a run as a Mermaid sequence diagram for pasting into issues: at most 60 messages around the first violation,
 * or around the first leader election if there is none, with notes for role changes, faults, responses and violations.
 *
 * Messages that changed their receiver's state have priority, then lost messages, then the nearest of the rest. Omitted
 * messages are counted in notes. Mermaid rejects sources above 50,000 characters, so the diagram shrinks until it fits.
 */

import { formatThousands, formatTime } from '../../kernel/format-time.ts';
import { describeEvent, distinctNames, LOSS_LABELS, messageKind, oneLine } from './describe-event.ts';
import { renderSequenceDiagram, type SequenceStep } from './sequence-diagram.ts';
import type { DiagramMessage, DiagramState, DiagramTrace } from './trace-data.ts';

const MESSAGES_MAX = 60;
const MERMAID_LENGTH_MAX = 49_000;
/** With more nodes than this, only the nodes that send or receive a shown message get a lane. */
const LANES_MAX = 9;
/** Gaps of fewer omitted messages than this get no note. */
const GAP_MIN = 4;
const LABEL_LENGTH_MAX = 80;
const NOTE_LENGTH_MAX = 120;
const KINDS_MAX = 4;

/** Returns Mermaid source. `messagesMax` is capped at 60. */
export function renderRunSequence(trace: DiagramTrace, messagesMax = MESSAGES_MAX): string {
  for (let limit = Math.min(messagesMax, MESSAGES_MAX); ; limit = Math.floor(limit / 2)) {
    const source = draw(trace, limit);
    if (source.length <= MERMAID_LENGTH_MAX || limit === 0) return source;
  }
}

/** A message positioned at its arrival time, or at its send time if it never arrived. */
interface PlacedMessage {
  readonly message: DiagramMessage;
  readonly atUs: number;
  readonly index: number;
  readonly hasEffect: boolean;
}

interface Note {
  readonly text: string;
  readonly atUs: number;
  readonly untilUs?: number | undefined;
  readonly index: number;
  readonly node: number | undefined;
  /** Lower is more important. */
  readonly rank: number;
}

function draw(trace: DiagramTrace, limit: number): string {
  const anchor = anchorOf(trace);
  const messages = placedMessages(trace);
  const visible = inOrder(choose(messages, anchor, limit));
  const span = spanOf(visible, messages, trace);
  const notes = chooseNotes(notesOf(trace), span, anchor, limit);
  const names = distinctNames(trace.names);
  const lanes = lanesOf(trace, visible);
  const over = (node: number | undefined): string[] => {
    const nodes = node === undefined || !lanes.includes(node) ? [lanes[0], lanes.at(-1)] : [node];
    return [...new Set(nodes)].flatMap((each) => (each === undefined ? [] : [names[each] ?? '']));
  };
  const note = (text: string, node?: number): SequenceStep => ({ kind: 'note', over: over(node), text });
  const nameOf = (node: number): string => names[node] ?? '';
  const steps = inOrder<PlacedMessage | Note>([...visible, ...notes]).flatMap((item): SequenceStep[] => {
    if ('text' in item) return [note(`${formatTime(item.atUs)}: ${oneLine(item.text, NOTE_LENGTH_MAX)}`, item.node)];
    const gap = gapBefore(item, visible, messages);
    const gapNotes =
      gap.length < GAP_MIN ? [] : [note(summaryOf(gap, visible[0] === item ? 'before this' : 'meanwhile'))];
    return [...gapNotes, messageStep(item.message, nameOf)];
  });
  const last = visible.at(-1);
  const after = last === undefined ? messages : messages.filter((each) => isAfter(each, last));
  const closing = after.length === 0 ? [] : [note(summaryOf(after, 'after this'))];
  return renderSequenceDiagram({ participants: lanes.map(nameOf), steps: [...steps, ...closing] });
}

/**
 * The time range from the first visible message to the last, extended to either end of the run if no message is omitted
 * there.
 */
function spanOf(visible: readonly PlacedMessage[], messages: readonly PlacedMessage[], { endUs }: DiagramTrace): Span {
  const first = visible[0];
  const last = visible.at(-1);
  return {
    fromUs: first === messages[0] ? 0 : (first?.atUs ?? 0),
    toUs: last === messages.at(-1) ? endUs : (last?.atUs ?? endUs),
  };
}

interface Span {
  readonly fromUs: number;
  readonly toUs: number;
}

/** The moment on which the diagram is centered. */
interface Anchor {
  readonly atUs: number;
  /** Multiplies the distance of messages after the anchor, to favor those before it. */
  readonly afterWeight: number;
}

function anchorOf({ events }: DiagramTrace): Anchor {
  const violation = events.find(({ kind }) => kind === 'violation');
  if (violation !== undefined) return { atUs: violation.atUs, afterWeight: 4 };
  const keyEvent =
    events.find((event) => event.kind === 'state' && event.leads && event.atUs > 0) ??
    events.find(({ kind }) => kind === 'fault') ??
    events[0];
  return { atUs: keyEvent?.atUs ?? 0, afterWeight: 1 };
}

function placedMessages({ events }: DiagramTrace): PlacedMessage[] {
  const causes = new Map<string, string[]>();
  for (const event of events) {
    if (event.kind !== 'state') continue;
    const key = `${event.node}/${event.atUs}`;
    causes.set(key, [...(causes.get(key) ?? []), event.cause]);
  }
  const placed = events.flatMap((message, index): PlacedMessage[] => {
    if (message.kind !== 'message') return [];
    const { deliveredUs, to, text } = message;
    const caused = deliveredUs === undefined ? [] : (causes.get(`${to}/${deliveredUs}`) ?? []);
    return [
      { message, index, atUs: deliveredUs ?? message.atUs, hasEffect: caused.some((each) => each.includes(text)) },
    ];
  });
  return inOrder(placed);
}

function choose(messages: readonly PlacedMessage[], anchor: Anchor, limit: number): PlacedMessage[] {
  const nearest = [...messages].sort((a, b) => distance(a, anchor) - distance(b, anchor) || a.index - b.index);
  const chosen = new Set<PlacedMessage>();
  const take = (isWanted: (each: PlacedMessage) => boolean, count: number): void => {
    for (const each of nearest) {
      if (chosen.size >= count) break;
      if (isWanted(each)) chosen.add(each);
    }
  };
  take(({ hasEffect }) => hasEffect, Math.ceil(limit * 0.7));
  take(({ message }) => message.deliveredUs === undefined, Math.ceil(limit * 0.9));
  take(() => true, limit);
  return [...chosen];
}

function distance({ atUs }: { readonly atUs: number }, anchor: Anchor): number {
  return atUs <= anchor.atUs ? anchor.atUs - atUs : (atUs - anchor.atUs) * anchor.afterWeight;
}

/** All candidate notes. */
function notesOf({ events, names }: DiagramTrace): Note[] {
  const last = new Map<number, DiagramState>();
  const crashes = events.flatMap((event) => (event.kind === 'fault' && event.fault === 'crash' ? [event] : []));
  return events.flatMap((event, index): Note[] => {
    const at = { atUs: event.atUs, index };
    switch (event.kind) {
      case 'violation':
        return [{ ...at, node: event.node, rank: 0, text: `VIOLATION: ${event.property}: ${event.text}` }];
      case 'fault': {
        const node = event.nodes.length === 1 ? event.nodes[0] : undefined;
        return [{ ...at, untilUs: event.untilUs, node, rank: 1, text: describeEvent(event, names) }];
      }
      case 'down': {
        const hasCrashNote = crashes.some(({ atUs, nodes }) => atUs === event.atUs && nodes.includes(event.node));
        return hasCrashNote ? [] : [{ ...at, node: event.node, rank: 1, text: `${names[event.node]} goes down` }];
      }
      case 'state': {
        const text = roleChange(event, last.get(event.node));
        last.set(event.node, event);
        return text === undefined ? [] : [{ ...at, node: event.node, rank: event.leads ? 1 : 2, text }];
      }
      case 'complete':
        return event.response.status === 'redirect'
          ? []
          : [{ ...at, node: event.node, rank: 3, text: describeEvent(event, names) }];
      default:
        return [];
    }
  });
}

function roleChange({ role, term, before, cause }: DiagramState, last: DiagramState | undefined): string | undefined {
  if (last !== undefined && last.role === role && before !== undefined) return undefined;
  if (last === undefined && before === undefined) return undefined;
  const now = `${role}${term === undefined ? '' : `, term ${term}`}`;
  return before === undefined ? `restarts as ${now}` : `${now} (${cause})`;
}

/** Picks up to `limit` notes by rank and distance. Violations always qualify; other notes must overlap the span. */
function chooseNotes(notes: readonly Note[], { fromUs, toUs }: Span, anchor: Anchor, limit: number): Note[] {
  const within = notes.filter(({ atUs, untilUs, rank }) => rank === 0 || ((untilUs ?? atUs) >= fromUs && atUs <= toUs));
  within.sort((a, b) => a.rank - b.rank || distance(a, anchor) - distance(b, anchor) || a.index - b.index);
  return within.slice(0, limit);
}

function lanesOf({ names }: DiagramTrace, visible: readonly PlacedMessage[]): number[] {
  const all = names.map((_, node) => node);
  if (names.length <= LANES_MAX) return all;
  const involved = new Set(visible.flatMap(({ message }) => [message.from, message.to]));
  return involved.size === 0 ? all.slice(0, LANES_MAX) : all.filter((node) => involved.has(node));
}

/** The omitted messages between the previous visible message and `item`. */
function gapBefore(
  item: PlacedMessage,
  visible: readonly PlacedMessage[],
  messages: readonly PlacedMessage[],
): PlacedMessage[] {
  const previous = visible[visible.indexOf(item) - 1];
  const from = previous === undefined ? 0 : messages.indexOf(previous) + 1;
  return messages.slice(from, messages.indexOf(item));
}

function messageStep(message: DiagramMessage, nameOf: (node: number) => string): SequenceStep {
  const { from, to, text, deliveredUs, lostBecause } = message;
  const label = oneLine(text, LABEL_LENGTH_MAX) || 'message';
  const why = deliveredUs === undefined ? ` (${LOSS_LABELS[lostBecause ?? 'loss']})` : '';
  const isLost = deliveredUs === undefined ? { lost: true } : {};
  return { kind: 'message', from: nameOf(from), to: nameOf(to), label: `${label}${why}`, ...isLost };
}

/** `meanwhile 12 messages: AppendEntries ×8, Appended ×4`. */
function summaryOf(messages: readonly PlacedMessage[], when: string): string {
  const counts = new Map<string, number>();
  for (const { message } of messages) {
    const kind = messageKind(message);
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
  }
  const kinds = [...counts].sort(([a, countA], [b, countB]) => countB - countA || (a < b ? -1 : 1));
  const kindCounts = kinds.slice(0, KINDS_MAX).map(([kind, count]) => `${kind} ×${formatThousands(count)}`);
  const others = kinds.length > KINDS_MAX ? [`${kinds.length - KINDS_MAX} other kinds`] : [];
  const unit = messages.length === 1 ? 'message' : 'messages';
  return `${when} ${formatThousands(messages.length)} ${unit}: ${[...kindCounts, ...others].join(', ')}`;
}

function isAfter(each: PlacedMessage, other: PlacedMessage): boolean {
  return each.atUs > other.atUs || (each.atUs === other.atUs && each.index > other.index);
}

/** Sorts by time, then by recorded order, which puts an arrival before its effects. */
function inOrder<Item extends { readonly atUs: number; readonly index: number }>(items: readonly Item[]): Item[] {
  return [...items].sort((a, b) => a.atUs - b.atUs || a.index - b.index);
}
