/** The catalog of the SQL databases, and the locks of each statement of a migration. */

/** The command `[APPLY_FILES, schema, ...files]` applies files of a schema with the store's own client, as their tool would. */
export const APPLY_FILES = 'apply-sql';

/** The tables and views, by the name that checks and reports use. A function or a sequence is a view without columns. */
export type Catalog = ReadonlyMap<string, Relation>;

/** Every field named `sql`, and every expression, is in the dialect of the store. */
export interface Relation {
  readonly sql: string;
  readonly isView: boolean;
  readonly columns: readonly Column[];
  /** The names of the columns of the primary key. */
  readonly key: readonly string[];
  readonly constraints: readonly Constraint[];
}

export interface Column {
  readonly name: string;
  readonly sql: string;
  readonly type: string;
  readonly isNullable: boolean;
  /** An identity and a generated value count too. */
  readonly hasDefault: boolean;
  /** Absent if the store does not enforce the type. */
  readonly domain?: Domain | undefined;
}

/** A type accepts every value of another one of its family that has no larger size and no further values. */
export interface Domain {
  /** `text`, `number`, `enum`, or the name of the type. */
  readonly family: string;
  /** The number of characters, or of digits before the decimal point. */
  readonly size: number;
  readonly values?: readonly string[];
  /** A condition for the values of any type that do not fit. Absent if only a cast can tell. */
  readonly misfit?: string;
}

export type Constraint =
  | { readonly kind: 'unique'; readonly expressions: readonly string[]; readonly predicate?: string | null | undefined }
  | { readonly kind: 'check'; readonly expressions: readonly string[] }
  | {
      readonly kind: 'foreign key';
      readonly expressions: readonly string[];
      /** The `sql` of the referenced table, and of its columns. */
      readonly parent: string;
      readonly referenced: readonly string[];
    };

/** The table locks of PostgreSQL that queries and row changes do not take, the weakest first. */
export const LOCK_MODES = [
  'SHARE UPDATE EXCLUSIVE',
  'SHARE',
  'SHARE ROW EXCLUSIVE',
  'EXCLUSIVE',
  'ACCESS EXCLUSIVE',
] as const;
export type LockMode = (typeof LOCK_MODES)[number];

/** A part of a statement that has a form with weaker locks. It selects the advice, and decides no verdict. */
export type Operation =
  | 'index'
  | 'reindex'
  | 'unique'
  | 'constraint'
  | 'validate'
  | 'not-null'
  | 'type'
  | 'default'
  | 'generated'
  | 'query'
  | 'vacuum'
  | 'refresh';

/** Concerns only the tables that existed before the migration, under their name at that time. */
export interface ObservedStatement {
  readonly sql: string;
  readonly operations: readonly Operation[];
  /** Equal for the statements of one transaction. */
  readonly transaction: string;
  readonly hasLockTimeout: boolean;
  /** The strongest lock of the session on each table, at the end of the statement. */
  readonly locks: ReadonlyMap<string, LockMode>;
  readonly work: ReadonlyMap<string, 'scan' | 'rewrite'>;
}

export interface LockTrace {
  readonly statements: readonly ObservedStatement[];
  /** The statements that may commit by themselves, or that could not be parsed. */
  readonly unobserved: readonly string[];
}
