/** A SQL file, with the transactions in which a store must apply it. */

export interface Script {
  /** Absolute, or relative to the folder of the test. */
  readonly path: string;
  readonly sections: readonly Section[];
  /** Both versions of an upgrade load the script, so no client may open its path. */
  readonly isShared?: true;
  /** Concerns only SQLite. */
  readonly enforcesForeignKeys?: true | undefined;
}

export interface Section {
  /** In Latin-1, which preserves any bytes. */
  readonly sql: string;
  /**
   * - `statement`: autocommit.
   * - `query`: the section is one query, which only PostgreSQL runs in an implicit transaction.
   * - `pipeline`: the statements are sent together in PostgreSQL's extended protocol.
   * - `file`, `run`: an explicit transaction around the section, or around all pending files.
   */
  readonly scope: 'statement' | 'query' | 'pipeline' | 'file' | 'run';
}

export function sqlOf({ sections }: Pick<Script, 'sections'>, encoding: 'latin1' | 'utf8' = 'latin1'): string {
  const text = sections.map(({ sql }) => sql).join('\n;\n');
  return encoding === 'latin1' ? text : Buffer.from(text, 'latin1').toString();
}

/** Surrounds the parts of a client's input with `control('begin')` and `control('commit')`. */
export function withTransactions(
  sections: readonly { readonly scope: Section['scope']; readonly parts: readonly string[] }[],
  control: (sql: string) => readonly string[],
): string[] {
  const wrap = (parts: readonly string[]): string[] => [...control('begin'), ...parts, ...control('commit')];
  const all = sections.flatMap(({ scope, parts }) => (scope === 'file' ? wrap(parts) : parts));
  return sections[0]?.scope === 'run' ? wrap(all) : all;
}
