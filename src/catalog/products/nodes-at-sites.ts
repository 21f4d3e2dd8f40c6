/** Reconciles an explicit node count with the node counts of the sites. */
import { fail, renderReceived } from '../../kernel/failure.ts';

/** `path` is the input path of the explicit count. */
export function nodesAtSites(
  sites: Readonly<Record<string, number>> | undefined,
  explicitCount: number | undefined,
  path: string,
): number | undefined {
  if (sites === undefined) return explicitCount;
  const count = Object.values(sites).reduce((sum, each) => sum + each, 0);
  if (explicitCount === undefined || explicitCount === count) return count;
  return fail('input/conflict', {
    message: `${path} is ${explicitCount}, but the sites have ${count} nodes`,
    path,
    received: renderReceived(explicitCount),
    expected: String(count),
    nextStep: `Omit ${path}.`,
  });
}
