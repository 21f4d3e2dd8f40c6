/** Helpers for listing the arguments that have no effect for a given input. */
import { describeIgnored, type IgnoredArgument } from './ignored-arguments.ts';
import { withNotes } from './verdict.ts';

export function ignoredWhen(isIgnored: boolean, paths: readonly string[], reason: string): IgnoredArgument[] {
  return isIgnored ? paths.map((path) => ({ path, reason })) : [];
}

/** Keeps the summary short, since a list can have thousands of items. */
const REPORTED_ITEMS_MAX = 3;

/** The paths of the first few matching items, e.g. `nodes[2].zone` for the list `nodes` and the suffix `.zone`. */
export function itemPaths<Item>(
  list: string,
  items: readonly Item[],
  isMatch: (item: Item, index: number) => boolean,
  suffix = '',
): string[] {
  const indices = [...items.keys()].filter((index) => isMatch(items[index] as Item, index));
  return indices.slice(0, REPORTED_ITEMS_MAX).map((index) => `${list}[${index}]${suffix}`);
}

/**
 * Appends notes on ignored arguments, for engines that determine them only at run time. `input` already has its
 * defaults applied, so the engine must not list an argument that has its default value.
 */
export function withIgnored<Report extends { readonly summary: string }>(
  report: Report,
  input: unknown,
  ignored: readonly IgnoredArgument[],
): Report {
  return withNotes(
    report,
    describeIgnored(input, () => ignored),
  );
}
