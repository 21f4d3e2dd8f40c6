/**
 * Who led when: the reigns of each group, from what leaders said of themselves and others of them.
 */
import { namesLeader } from '../event.ts';
import type { Incident, IncidentEvent } from '../timeline/incident.ts';

export interface Reign {
  /** The Raft group, partition or master name; empty where a log speaks of one only. */
  readonly group: string;
  readonly leader: number;
  readonly term: number | undefined;
  /** When it was first heard of, and that event; the leader's own where there is one. */
  readonly fromMs: number;
  readonly event: IncidentEvent;
  /** When the next began, or the leader said that it leads no more. */
  readonly untilMs: number;
  readonly end: IncidentEvent | undefined;
}

/** In the order in which they began. */
export function findReigns({ events, untilMs = Number.POSITIVE_INFINITY }: Incident): readonly Reign[] {
  const open = new Map<string, Reign>();
  const reigns: Reign[] = [];
  const ended = new Set<string>();
  const close = (group: string, end: IncidentEvent): void => {
    const reign = open.get(group);
    if (reign === undefined) return;
    reigns.push({ ...reign, untilMs: end.timeMs, end });
    ended.add(nameOf(reign));
    open.delete(group);
  };
  const termOf = new TermsOfNodes();
  for (const told of events) {
    const event = termOf.complete(told);
    const group = `${event.system} ${event.details.group ?? ''}`;
    const now = open.get(group);
    if (namesLeader(event)) {
      if (isKnown(event, now, ended)) continue;
      close(group, event);
      const { details, about: leader, timeMs: fromMs } = event;
      open.set(group, {
        group: details.group ?? '',
        leader,
        term: details.term,
        fromMs,
        event,
        untilMs,
        end: undefined,
      });
    } else if (event.type === 'leader_stepped_down' && now?.leader === event.about) {
      close(group, event);
    }
  }
  return [...reigns, ...open.values()].sort((a, b) => a.fromMs - b.fromMs);
}

/** Some systems tell the term when a node stands for election, and not again when it wins. */
class TermsOfNodes {
  private readonly terms = new Map<string, number>();

  complete(event: IncidentEvent): IncidentEvent {
    const { node, system, type, about, details } = event;
    const name = `${node} ${system} ${details.group}`;
    if (details.term !== undefined) this.terms.set(name, details.term);
    const term = this.terms.get(name);
    const isWinner = type === 'leader_elected' && about === node && details.term === undefined;
    return isWinner && term !== undefined ? { ...event, details: { ...details, term } } : event;
  }
}

/** The same leader told again, also by another name of its own, or an old one of whom somebody learned late. */
function isKnown({ node, about, details }: IncidentEvent, now: Reign | undefined, ended: ReadonlySet<string>): boolean {
  if (details.term !== undefined && now?.term === details.term && now.leader === node) return true;
  if (now?.leader === about && (details.term === undefined || now.term === undefined || now.term === details.term))
    return true;
  if (details.term === undefined) return false;
  const { term } = details;
  if (now?.term !== undefined && term < now.term) return true;
  return ended.has(nameOf({ leader: about, term, group: details.group ?? '' }));
}

/** Who led which group in which term. */
function nameOf({ leader, term, group }: Pick<Reign, 'leader' | 'term' | 'group'>): string {
  return `${leader} ${term} ${group}`;
}
