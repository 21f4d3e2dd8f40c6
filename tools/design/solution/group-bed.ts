/**
 * The test bed of a replica group: the simulator's protocol for it, with the sizes and timeouts of the design.
 */
import { protocolOfCard } from '../../../src/engines/protocols/catalogue.ts';
import { settingTexts } from '../../../src/engines/protocols/settings.ts';
import type { ReplicaGroup } from './replica-group.ts';
import type { TestBed } from './test-bed.ts';
import { gossipMsOf } from './timeouts.ts';

/** Larger groups are not simulated, since an answer should take only seconds. */
const NODES_MAX = 10;

/** Undefined if the simulator has no such group, or none that small, or if it would take too long. */
export function groupBed(group: ReplicaGroup): TestBed | undefined {
  const { candidate, replicas, noticeMs, oneWayMs } = group;
  const protocol = protocolOfCard(candidate.id);
  if (protocol === undefined || replicas > NODES_MAX) return undefined;
  const nodes = Math.min(group.nodes, NODES_MAX);
  const bed = candidate.bed?.({ ...group, nodes, gossipMs: gossipMsOf(oneWayMs) });
  return bed && { ...bed, protocol: protocol.name, settings: settingTexts(bed.settings), noticeMs, oneWayMs };
}
