/** Helpers for listing the arguments that an input leaves without effect. */
import { describeIgnored, type IgnoredArgument } from './ignored-arguments.ts';
import { withNotes } from './verdict.ts';

export function ignoredWhen(isIgnored: boolean, paths: readonly string[], reason: string): IgnoredArgument[] {
  return isIgnored ? paths.map((path) => ({ path, reason })) : [];
}

/** A list can have thousands of items, and a summary only a few sentences. */
const ITEMS_NAMED_MAX = 3;

/** The paths of the first few matching items, e.g. `nodes[2].zone` for the list `nodes` and the suffix `.zone`. */
export function itemPaths<Item>(
  list: string,
  items: readonly Item[],
  isMatch: (item: Item, index: number) => boolean,
  suffix = '',
): string[] {
  const indices = [...items.keys()].filter((index) => isMatch(items[index] as Item, index));
  return indices.slice(0, ITEMS_NAMED_MAX).map((index) => `${list}[${index}]${suffix}`);
}

/**
 * For engines that learn only while running which arguments matter. `input` is parsed, so the engine must not list an
 * argument that has its default value.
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
