/**
 * Where the copies of a key go, and what is lost with a zone.
 */

import { madeUpKeys } from '../../src/engines/partitioning/key-space.ts';
import type { Placement, PlacementNode } from '../../src/engines/partitioning/placement.ts';
import { spreadCopies } from '../../src/engines/partitioning/zone-replicas.ts';
import { fail, renderReceived } from '../../src/kernel/failure.ts';
import { rounded } from './figures.ts';
import type { PartitionReport } from './schema.ts';

export interface FoundCopies {
  readonly report: NonNullable<NonNullable<PartitionReport['placement']>['copies']>;
  readonly advice: readonly string[];
}

/** Enough to see every combination of zones, and each node's part within a few percent. */
const KEYS = 10_000;

export function findCopies(placement: Placement, copies: number): FoundCopies {
  const { nodes } = placement;
  if (copies > nodes.length) {
    return fail('input/conflict', {
      message: 'there are more copies than nodes',
      path: 'replicas',
      received: `${copies} copies on ${nodes.length} nodes`,
      expected: `at most ${nodes.length}: two copies on one node are lost together`,
      nextStep: `Call it again with replicas=${nodes.length}, or add nodes.`,
    });
  }
  const named = zonesOf(nodes);
  const { balance, inOneZone } = spreadCopies(
    placement,
    named ?? nodes.map(({ id }) => id),
    copies,
    madeUpKeys(nodes.length, KEYS),
  );
  const zoneCount = named === undefined ? 0 : new Set(named).size;
  const report = { zones: zoneCount, in_one_zone: inOneZone, peak_to_mean: rounded(balance.peakToMean) };
  return { report, advice: named === undefined ? [] : adviceOn(report, copies, nodes[balance.fullest]?.id ?? '') };
}

/** A zone for every node, or undefined if none has one. */
function zonesOf(nodes: readonly PlacementNode[]): string[] | undefined {
  const zones = nodes.flatMap(({ zone }) => zone ?? []);
  if (zones.length === 0) return undefined;
  if (zones.length === nodes.length) return zones;
  const index = nodes.findIndex(({ zone }) => zone === undefined);
  return fail('input/missing', {
    message: 'some nodes have a zone and this one has none',
    path: `nodes[${index}].zone`,
    received: renderReceived(nodes[index]?.id),
    expected: 'a zone for every node, or for none',
    nextStep: `For example nodes=[{"id":${renderReceived(nodes[index]?.id)},"zone":"a"},…].`,
  });
}

/** From so much above the mean on, zones of unequal size are worth a word. */
const PEAK_MAX = 1.3;

function adviceOn(
  { zones, in_one_zone: lost, peak_to_mean: peak }: FoundCopies['report'],
  copies: number,
  fullest: string,
): string[] {
  const kept = copies - lost;
  const isMajority = 2 * kept > copies;
  return [
    zones < copies &&
      `One zone holds ${lost} of ${copies} copies of some keys; what remains is ${kept}, ${isMajority ? 'still' : 'not'} a majority. ${copies} zones would hold one each.`,
    peak > PEAK_MAX &&
      `${fullest} has ${peak} times its fair number of copies, because its zone has few nodes: make the zones equally large.`,
  ].filter((sentence) => sentence !== false);
}
