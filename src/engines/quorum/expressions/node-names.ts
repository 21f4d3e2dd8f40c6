/** Maps node names to indices. The names are either fixed in advance or collected while parsing expressions. */
import { fail, renderReceived } from '../../../kernel/failure.ts';

const COLLECTED_NAMES_MAX = 1_000;

export interface NodeNames {
  /** The node's index, or undefined for an unknown name. */
  readonly indexOf: (name: string) => number | undefined;
  readonly names: readonly string[];
}

export function knownNames(ids: readonly string[]): NodeNames {
  const indices = new Map(ids.map((id, index) => [id, index]));
  return { indexOf: (name) => indices.get(name), names: ids };
}

/** Assigns the next index to each new name; used when the input has no node list. */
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
