/** The two versions of an upgrade, and the files by which they differ. */

export interface OldVersion {
  /** The counterpart of the test's folder. */
  readonly directory: string;
  /** The counterpart of `newRoot`, which is the repository or the test's folder. */
  readonly root: string;
  readonly newRoot: string;
  /** For a revision, the source files that differ, relative to the roots. */
  readonly changedFiles: readonly string[];
  /** The files that the revision has added since the branch left it, and that the work tree lacks. */
  readonly unmergedFiles?: readonly string[];
}

/** The tools whose folders of SQL files have a recognizable layout. */
export type MigrationTool = 'Prisma' | 'Flyway' | 'Drizzle' | 'golang-migrate';

/** The files of a schema that differ between the versions. */
export interface SchemaChange {
  readonly tool: MigrationTool | undefined;
  /** The files that a deployment applies, in their order. */
  readonly pending: readonly { readonly path: string; readonly sql: string }[];
  /** The applied migrations that the new version lacks. */
  readonly lacking: readonly string[];
  /** The first new file that the tool does not list as a migration. */
  readonly ignored: string | undefined;
  /** The first new file whose version is taken, and the first whose version is not above all applied ones. */
  readonly duplicate: string | undefined;
  readonly outOfOrder: string | undefined;
  /** The first applied file that differs, unless it is repeatable. */
  readonly edited: string | undefined;
}

/** A file that a process has opened, examined or executed. */
export interface LoadedFile {
  /** Absolute, without symbolic links. */
  readonly path: string;
  readonly isOld: boolean;
  readonly isMigration: boolean;
}

/** The paths are relative to the folder of the test. */
export interface VersionComparison {
  /** Whether a process or the migration has loaded a file that differs between the versions. */
  readonly hasChange: boolean;
  /** Whether a change may concern a file that only the old version loads. */
  readonly hasRemoval: boolean;
  /** Such a file is no source file, so a build may have read any of the `unread`. */
  readonly runsBuild: boolean;
  /** The changed source files that nothing has loaded. */
  readonly unread: readonly string[];
  /** The changed files that only the migration has loaded, the added ones first. */
  readonly migrationFiles: readonly string[];
  /** The text of the added SQL files among them. */
  readonly migrationScripts?: readonly string[];
  /** Present if the code that ran may not have been built from the `source` of its version. */
  readonly unbuilt?:
    | { readonly reason: 'shared' | 'stale'; readonly output: string; readonly source: string }
    | { readonly reason: 'outside'; readonly source: string }
    | undefined;
}
