/**
 * A naive breadth-first search that serves as the test oracle. It identifies a state by its JSON description and
 * ignores encodings, hashes and action codes, so an incomplete description shows up as a low state count.
 */
import { invariant } from '../../../../kernel/invariant.ts';
import { Successors } from '../../successors.ts';
import type { StateDescription, SystemProperty, TransitionSystem } from '../../transition-system.ts';

export interface ReferenceFindings {
  readonly unique: number;
  readonly generated: number;
  /** Number of states on the longest shortest path, including the initial state. */
  readonly depth: number;
  /** The shortest counterexample length, in steps, of each violated `always` property. */
  readonly violations: Readonly<Record<string, number>>;
  readonly reached: ReadonlySet<string>;
}

export interface ReferenceOptions {
  /** States with the same key are merged. Defaults to the full description. */
  readonly keyOf?: (state: StateDescription) => unknown;
  readonly stopsAtViolation?: boolean;
}

export function referenceSearch(system: TransitionSystem, options: ReferenceOptions = {}): ReferenceFindings {
  const { keyOf = (state) => state, stopsAtViolation = false } = options;
  const seen = new Set<string>();
  const violations: Record<string, number> = {};
  const reached = new Set<string>();
  let generated = 0;
  let depth = 0;
  let level = rowsOf(system, undefined);
  while (level.length > 0 && !(stopsAtViolation && Object.keys(violations).length > 0)) {
    generated += level.length;
    const newStates: Int32Array[] = [];
    for (const words of level) {
      if (system.isWithinBoundary?.(words, 0) === false) continue;
      system.canonicalize?.(words, 0);
      const key = JSON.stringify(keyOf(system.describeState(words, 0)));
      if (seen.has(key)) continue;
      seen.add(key);
      newStates.push(words);
      for (const property of system.properties) {
        if (property.kind === 'sometimes' && property.reached(words, 0)) reached.add(property.name);
        if (isViolated(property, words)) violations[property.name] ??= depth;
      }
    }
    if (newStates.length > 0) depth += 1;
    level = newStates.flatMap((words) => rowsOf(system, words));
  }
  return { unique: seen.size, generated, depth, violations, reached };
}

/**
 * The state after the steps with these descriptions, starting from the first initial state that satisfies `startsIn`.
 */
export function stateAfter(
  system: TransitionSystem,
  texts: readonly string[],
  startsIn: (state: StateDescription) => boolean = () => true,
): Int32Array {
  let words = rowsOf(system, undefined).find((row) => startsIn(system.describeState(row, 0)));
  for (const text of texts) {
    invariant(words !== undefined, 'an initial state must match');
    words = successorBy(system, words, text);
  }
  invariant(words !== undefined, 'an initial state must match');
  return words;
}

function successorBy(system: TransitionSystem, words: Int32Array, text: string): Int32Array {
  const into = new Successors(system.width);
  system.expand(words, 0, into);
  const actions = [...into.actions.subarray(0, into.count)];
  const enabled = actions.map((action) => system.describeAction(words, 0, action).text);
  const row = enabled.indexOf(text);
  invariant(row !== -1, `${text} must be one of: ${enabled.join('; ')}`);
  return into.words.slice(row * system.width, (row + 1) * system.width);
}

function isViolated(property: SystemProperty, words: Int32Array): boolean {
  return property.kind === 'always' && !property.holds(words, 0);
}

function rowsOf(system: TransitionSystem, words: Int32Array | undefined): Int32Array[] {
  const into = new Successors(system.width);
  if (words === undefined) system.initial(into);
  else system.expand(words, 0, into);
  return Array.from({ length: into.count }, (_, row) => into.words.slice(row * system.width, (row + 1) * system.width));
}
