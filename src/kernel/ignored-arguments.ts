/**
 * Arguments that a caller sent but that cannot affect the result, e.g. `walks` without a random walk. The summary names
 * each of them, so that nothing is ignored silently.
 */
import { formatList } from './format.ts';
import { groupBy } from './group-by.ts';
import { describeUnused, type UnusedInput } from './verdict.ts';

export interface IgnoredArgument {
  /** The dotted path in the input, e.g. `bounds.max_term`. */
  readonly path: string;
  /** A clause without a trailing period, e.g. "a reference model has no terms". */
  readonly reason: string;
}

/** Whether the caller sent the argument at a dotted path, as opposed to the schema supplying its default. */
export type IsProvided = (path: string) => boolean;

export function ignoredIf(isIgnored: boolean, paths: readonly string[], reason: string): IgnoredArgument[] {
  return isIgnored ? paths.map((path) => ({ path, reason })) : [];
}

/**
 * Returns one sentence per reason. A tool may list every argument that its mode ignores: arguments that the caller did
 * not send are dropped here, and the first entry for a path wins.
 */
export function describeIgnored(
  args: unknown,
  listIgnored: (isProvided: IsProvided) => readonly IgnoredArgument[],
): string[] {
  return unusedArguments(args, listIgnored).map(describeUnused);
}

/** The same arguments as unused input of a verdict. */
export function unusedArguments(
  args: unknown,
  listIgnored: (isProvided: IsProvided) => readonly IgnoredArgument[],
): UnusedInput[] {
  const isProvided: IsProvided = (path) => valueAt(args, path) !== undefined;
  const ignored = listIgnored(isProvided).filter(
    ({ path }, index, all) => isProvided(path) && all.findIndex((other) => other.path === path) === index,
  );
  return [...groupBy(ignored, ({ reason }) => reason)].map(([reason, group]) => ({
    what: `${formatList(group.map(({ path }) => path))} had no effect`,
    harmlessBecause: reason,
  }));
}

/** `nodes[0].id` and `nodes.0.id` are the same path. */
function valueAt(root: unknown, path: string): unknown {
  let value = root;
  for (const key of path.match(/[^.[\]]+/g) ?? []) {
    if (typeof value !== 'object' || value === null) return undefined;
    value = (value as Readonly<Record<string, unknown>>)[key];
  }
  return value;
}
