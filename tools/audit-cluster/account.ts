/** Phrases for the account of the input: the lists that may be partial, and the unread text that is harmless. */

import { listNames } from '../../src/deployment/wording.ts';
import type { IgnoredInput } from '../../src/kernel/answer.ts';
import { formatList, plural } from '../../src/kernel/format.ts';
import type { Audit } from './audit.ts';

/** ` (for the 3 listed nodes and the 6 listed partitions)`, or nothing if every list is proven complete. */
export function scopeOf(audit: Audit): string {
  const lists = unprovenLists(audit);
  return lists && ` (for ${lists})`;
}

export function unprovenLists({ unproven, cluster }: Audit): string {
  const nodes = cluster.nodes.filter(({ isPlaceholder }) => isPlaceholder !== true).length;
  const lists = [
    ...(nodes > 0 && unproven.length > 0 ? [plural(nodes, 'listed node')] : []),
    ...unproven.flatMap(({ groups }) => groups ?? []),
  ];
  return formatList(lists.map((list) => `the ${list}`));
}

/** The answer quotes this many of the reasons for incomplete input. */
export const GAPS_QUOTED_MAX = 2;

/** The reasons why the input is incomplete or contradictory. */
export function gapsOf({ damage, gaps }: Audit): string[] {
  return [...damage.map(({ what, remedy }) => `${what}: ${remedy}.`), ...gaps];
}

export function confirmationSteps({ unproven, cluster }: Audit): string[] {
  const commands = [...new Set(unproven.flatMap(({ confirmWith }) => confirmWith ?? []))];
  return commands.length === 0 || cluster.isIncomplete
    ? []
    : [`To confirm that no row is missing, add the output of ${formatList(commands)}.`];
}

export function harmlessInput({ unread }: Audit): IgnoredInput[] {
  const locations = unread.filter(({ kind }) => kind === 'text').map(({ location }) => location);
  return locations.length === 0
    ? []
    : [{ what: `The text at ${listNames(locations)} was not read`, harmlessBecause: 'it is not status output' }];
}
