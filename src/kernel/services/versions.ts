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

/** In the order in which they may claim a file. The last two stand for any other tool. */
export const MIGRATION_TOOLS = [
  'drizzle',
  'prisma',
  'flyway',
  'goose',
  'dbmate',
  'supabase',
  'sqlx',
  'golang-migrate',
  'autocommit',
  'transaction',
] as const;
export type MigrationTool = (typeof MIGRATION_TOOLS)[number];

export interface SchemaFiles {
  /** The path of a folder ends with a slash. */
  readonly file: string;
  readonly tool?: MigrationTool | undefined;
}

/** The files of a schema that differ between the versions. */
export interface SchemaChange {
  readonly tool: MigrationTool;
  /** The name of the tool in a sentence. Absent if it was neither named nor recognized. */
  readonly title: string | undefined;
  /** Describes the files that the tool applies. */
  readonly naming: string;
  /** The tool is unknown, and a transaction around each file could change the result. */
  readonly isAmbiguous: boolean;
  /** The files that a deployment applies, in their order. `refusal` is the reason why the tool fails on one. */
  readonly pending: readonly { readonly path: string; readonly sql: string; readonly refusal: string | undefined }[];
  /** The applied migrations that the new version lacks. */
  readonly lacking: readonly string[];
  /** The files that the test does not apply. The tool applies only `code`, which is a migration in another language. */
  readonly skipped: readonly {
    readonly path: string;
    readonly kind: 'misnamed' | 'stray' | 'code';
    readonly isNew: boolean;
  }[];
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
