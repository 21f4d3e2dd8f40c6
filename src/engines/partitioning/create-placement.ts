/** Resolves an algorithm name or alias and builds its placement. */
import { closestName } from '../../kernel/closest-name.ts';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { ALGORITHMS, ALIASES } from './algorithms/catalogue.ts';
import type { Placement, PlacementAlgorithm, PlacementNode, PlacementSettings } from './placement.ts';

export function createPlacement(
  algorithm: string,
  nodes: readonly PlacementNode[],
  settings: PlacementSettings = {},
): Placement {
  return (ALGORITHMS[algorithmName(algorithm)] as PlacementAlgorithm)(nodes, settings);
}

/**
 * The name under which an algorithm is listed, whatever its users call it; "Jump consistent hash" is
 * jump_consistent_hash.
 */
export function algorithmName(given: string): string {
  const name = given
    .trim()
    .toLowerCase()
    .replaceAll(/[\s-]+/g, '_');
  if (Object.hasOwn(ALGORITHMS, name)) return name;
  if (Object.hasOwn(ALIASES, name)) return ALIASES[name] as string;
  const known = Object.keys(ALGORITHMS);
  const closest = closestName(name, [...known, ...Object.keys(ALIASES)]) ?? 'consistent_hash';
  return fail('input/invalid', {
    message: 'unknown placement algorithm',
    path: 'algorithm',
    received: renderReceived(given),
    expected: `one of ${known.join(', ')}`,
    nextStep: `Call it again with algorithm="${ALIASES[closest] ?? closest}".`,
  });
}
