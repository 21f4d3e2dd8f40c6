/**
 * Flags that map to a tool's input fields. A command declares them once, e.g. `{ maxTerm: 'bounds.max_term' }`: the key
 * is commander's name for the flag, and the value is the field path.
 */
export type FieldFlags<Paths> = { readonly [Flag in keyof Paths]?: string | true | undefined };

/** Converts the flags that are set to `key=value` strings for `applyAssignments`. */
export function fieldAssignments<Paths extends Readonly<Record<string, string>>>(
  paths: Paths,
  flags: FieldFlags<Paths>,
): string[] {
  return (Object.keys(paths) as (keyof Paths)[]).flatMap((flag) =>
    flags[flag] === undefined ? [] : [`${paths[flag]}=${flags[flag]}`],
  );
}
