/**
 * The number of nodes, which a count and the sites may both state.
 */
import { fail, renderReceived } from '../../kernel/failure.ts';

/** `path` names the count in the input. */
export function nodesAtSites(
  sites: Readonly<Record<string, number>> | undefined,
  given: number | undefined,
  path: string,
): number | undefined {
  if (sites === undefined) return given;
  const count = Object.values(sites).reduce((sum, each) => sum + each, 0);
  if (given === undefined || given === count) return count;
  return fail('input/conflict', {
    message: `${path} is ${given}, but ${count} nodes are at the sites`,
    path,
    received: renderReceived(given),
    expected: String(count),
    nextStep: `Leave ${path} out.`,
  });
}
