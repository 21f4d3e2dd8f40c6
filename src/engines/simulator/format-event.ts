/** Formats the nodes, faults and state changes of a trace. */
import { formatList } from '../../kernel/format.ts';
import { formatThousands } from '../../kernel/format-time.ts';
import type { NodeIndex } from '../../kernel/units.ts';
import type { TraceEvent } from './trace.ts';

export type StateEvent = TraceEvent & { readonly kind: 'state' };
export type MessageEvent = TraceEvent & { readonly kind: 'message' };
export type FaultEvent = TraceEvent & { readonly kind: 'fault' };

const TEXT_LENGTH_MAX = 160;

export function nodeName(node: NodeIndex, names: readonly string[]): string {
  return names[node] ?? `node ${node + 1}`;
}

export function formatFaultEvent({ fault, nodes, text }: FaultEvent, names: readonly string[]): string {
  if (text !== '') return truncate(text);
  const affected = nodes.map((node) => nodeName(node, names));
  return truncate(affected.length === 0 ? `${fault} fault` : `${fault} fault at ${formatList(affected)}`);
}

/** `leader in term 3`, `prepared`. */
export function formatRole({ role, term }: StateEvent): string {
  return truncate(term === undefined ? role : `${role} in term ${term}`);
}

/**
 * Only the changed parts: `term 1, voted for n3 (was term 0, voted for nobody)`. Undefined if the description did not
 * change.
 */
export function formatStateChange({ before, state }: StateEvent): string | undefined {
  if (before === undefined) return truncate(state);
  const oldParts = before.split(', ');
  const newParts = state.split(', ');
  const removed = oldParts.filter((part) => !newParts.includes(part));
  const added = newParts.filter((part) => !oldParts.includes(part));
  if (removed.length === 0 && added.length === 0) return undefined;
  const was = removed.length === 0 ? '' : ` (was ${truncate(removed.join(', '), 80)})`;
  return `${truncate(added.length === 0 ? state : added.join(', '), 100)}${was}`;
}

/** Collapses whitespace and truncates, without splitting a surrogate pair. */
export function truncate(text: string, lengthMax = TEXT_LENGTH_MAX): string {
  const line = text.replaceAll(/\s+/g, ' ').trim();
  return line.length <= lengthMax ? line : `${line.slice(0, lengthMax - 1).replace(/[\ud800-\udbff]$/, '')}…`;
}

export function formatCount(count: number, noun: string): string {
  return `${formatThousands(count)} ${noun}${count === 1 ? '' : 's'}`;
}

/** `n1 becomes leader in term 3 (election timer)`, for a state change in which a node gains or loses leadership. */
export function describeLeadershipChange(name: string, event: StateEvent): string {
  return `${name} ${event.leads ? 'becomes' : 'steps down to'} ${formatRole(event)} (${truncate(event.cause, 80)})`;
}
