/**
 * Names of nodes, and their numbers in a system: known beforehand, or collected from expressions as they are read.
 */
import { fail, renderReceived } from '../../../kernel/failure.ts';

const COLLECTED_NAMES_MAX = 1_000;

export interface NodeNames {
  /** The node's index; undefined when there is none of that name. */
  readonly indexOf: (name: string) => number | undefined;
  readonly names: readonly string[];
}

export function knownNames(ids: readonly string[]): NodeNames {
  const indices = new Map(ids.map((id, index) => [id, index]));
  return { indexOf: (name) => indices.get(name), names: ids };
}

/** Gives every new name the next number: for input that lists no nodes. */
export function collectedNames(): NodeNames {
  const indices = new Map<string, number>();
  const names: string[] = [];
  const add = (name: string): number => {
    if (names.length === COLLECTED_NAMES_MAX) failOnTooManyNames(name);
    indices.set(name, names.length);
    return names.push(name) - 1;
  };
  return { indexOf: (name) => indices.get(name) ?? add(name), names };
}

function failOnTooManyNames(name: string): never {
  return fail('input/too_large', {
    message: `the expressions name more than ${COLLECTED_NAMES_MAX} nodes`,
    received: renderReceived(name),
    expected: `at most ${COLLECTED_NAMES_MAX} nodes`,
    nextStep: 'Use fewer nodes.',
  });
}
