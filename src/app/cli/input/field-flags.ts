/**
 * Flags that are fields of a tool's input. A command lists them once, as `{ maxTerm: 'bounds.max_term' }`: the flag as
 * commander names it, and the path of the field.
 */
export type FieldFlags<Paths> = { readonly [Flag in keyof Paths]?: string | true | undefined };

/** The given ones as `key=value`, for `applyAssignments`. */
export function fieldAssignments<Paths extends Readonly<Record<string, string>>>(
  paths: Paths,
  flags: FieldFlags<Paths>,
): string[] {
  return (Object.keys(paths) as (keyof Paths)[]).flatMap((flag) =>
    flags[flag] === undefined ? [] : [`${paths[flag]}=${flags[flag]}`],
  );
}
