/**
 * Flags that map to a tool's input fields. A command declares them once, e.g. `{ maxTerm: 'bounds.max_term' }`: the key
 * is commander's name for the flag, and the value is the field path.
 */
import { parseDurationMs } from '../../../kernel/parse-duration.ts';

type FlagValue = string | boolean | readonly string[];

export type FieldFlags<Paths> = { readonly [Flag in keyof Paths]?: FlagValue | undefined };

/** Converts the flags that are set to `key=value` strings for `applyAssignments`. A repeated flag gives one list. */
export function fieldAssignments<Paths extends Readonly<Record<string, string>>>(
  paths: Paths,
  flags: FieldFlags<Paths>,
): string[] {
  return (Object.entries(paths) as [keyof Paths, string][]).flatMap(([flag, path]) => {
    const value: FlagValue | undefined = flags[flag];
    if (value === undefined || (typeof value === 'object' && value.length === 0)) return [];
    const text = String(value);
    // A duration may have a unit: `--deadline-ms 10s`.
    return [`${path}=${path.endsWith('_ms') ? (parseDurationMs(text) ?? text) : text}`];
  });
}
