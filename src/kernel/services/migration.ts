/** The catalog of the SQL databases, and the locks of each statement of a migration. */
import type { Dialect } from './sql/dialect.ts';

/** The command `[APPLY_FILES, tool, ...files]` applies SQL files with the store's own client, as that tool would. */
export const APPLY_FILES = 'apply-sql';

/** The tables and views, by the name that checks and reports use. Any other object is a view without columns. */
export type Catalog = ReadonlyMap<string, Relation>;

/** Every field named `sql`, and every expression, is in the dialect of the store. */
export interface Relation {
  readonly dialect: Dialect;
  readonly sql: string;
  readonly isView: boolean;
  readonly columns: readonly Column[];
  /** The names of the columns of the primary key. */
  readonly key: readonly string[];
  readonly constraints: readonly Constraint[];
  /** Everything that belongs to the object. Two deployments of one schema have equal lists. */
  readonly definitions: readonly Definition[];
  /** Survives a rename, and differs after a drop. Only PostgreSQL has one, the OID. */
  readonly id?: string | undefined;
  readonly service?: string | undefined;
  /** Present if one session cannot reach all databases of the store. */
  readonly database?: string;
  /** The `id` of the root of a partition. */
  readonly root?: string | null;
  /** The partition keys of a root, each followed by the bounds of its partitions. */
  readonly partitioning?: string | null;
  /** The source of a function or a procedure. */
  readonly body?: string;
  /** The `sql` of the shorter signatures that a function serves through its default arguments. */
  readonly aliases?: readonly string[];
}

/** A part of an object, as the server prints it. */
export interface Definition {
  /**
   * - `body`: the object itself, such as the query of a view, the source of a function or the storage of a table.
   * - `unique`: also a primary key and a unique index.
   * - `default`: also an identity and a generated value.
   * - `trigger`: also ON UPDATE of a column.
   * - `label`: a value of an enumerated type, or a field of a composite one.
   * - `option`: a setting that is absent by default, such as `security_invoker`.
   */
  readonly kind:
    | 'body'
    | 'column'
    | 'not null'
    | 'default'
    | 'sequence'
    | 'unique'
    | 'check'
    | 'foreign key'
    | 'exclusion'
    | 'index'
    | 'trigger'
    | 'rule'
    | 'policy'
    | 'row security'
    | 'grant'
    | 'label'
    | 'option'
    | 'comment';
  /** A part without a name gets one such as `default(price)`, which need not be unique. */
  readonly name: string;
  /** Omits the part's own name. A trigger includes the body of its function, and a disabled part says so. */
  readonly text: string;
  /** The columns without which the part cannot exist. An index has them in its order. */
  readonly columns?: readonly string[];
  readonly isDisabled?: boolean;
}

export interface Column {
  readonly name: string;
  readonly sql: string;
  readonly type: string;
  readonly isNullable: boolean;
  /** An identity and a generated value count too. */
  readonly hasDefault: boolean;
  /** The attribute number in PostgreSQL. */
  readonly id?: number;
  readonly isGenerated?: boolean;
  /** An insert needs OVERRIDING SYSTEM VALUE. */
  readonly isIdentity?: boolean;
  /** The `sql` of the ascending sequence that gives the column its values. */
  readonly sequence?: string | null;
  /** Present if an index refuses larger values. */
  readonly indexedBytesMax?: number | null;
  /** An insert needs ST_GeomFromText. */
  readonly isSpatial?: boolean;
  /** The SQL literals of an enumerated type, or of the elements of an array or a set. */
  readonly labels?: readonly string[] | null;
  /** Absent if the store does not enforce the type. */
  readonly domain?: Domain | undefined;
}

/** A type accepts every value of another one of its family that has no larger size or scale, and no further values. */
export interface Domain {
  /** `text`, `number`, `enum`, or the name of the type. */
  readonly family: string;
  /** The number of characters, or of digits before the decimal point. */
  readonly size: number;
  /** The number of digits after the decimal point. */
  readonly scale?: number;
  readonly values?: readonly string[];
  /** A condition for the values of any type that do not fit. Absent if only a cast can tell. */
  readonly misfit?: string;
}

export type Constraint = {
  readonly name?: string | undefined;
  /** Existing rows may violate a constraint that was added with NOT VALID. */
  readonly isUnvalidated?: boolean;
} & (
  | { readonly kind: 'unique'; readonly expressions: readonly string[]; readonly predicate?: string | null | undefined }
  | { readonly kind: 'check'; readonly expressions: readonly string[] }
  | {
      readonly kind: 'foreign key';
      readonly expressions: readonly string[];
      /** The `sql` of the referenced table, and of its columns. */
      readonly parent: string;
      readonly referenced: readonly string[];
    }
);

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

/** Concerns only the tables that existed before the migration, under their name at that time. A partition counts as its root. */
export interface ObservedStatement {
  readonly sql: string;
  readonly operations: readonly Operation[];
  readonly isQuery?: boolean;
  /** The words of a statement that may use rows, which include its tables. */
  readonly rowSources?: readonly string[];
  /** Equal for the statements of one transaction. */
  readonly transaction: string;
  readonly hasLockTimeout: boolean;
  /** The strongest lock of the session on each table, at the end of the statement. */
  readonly locks: ReadonlyMap<string, LockMode>;
  readonly work: ReadonlyMap<string, 'scan' | 'rewrite'>;
  /** The number of rows that it read from each table, also through an index. */
  readonly rowsRead?: ReadonlyMap<string, number>;
}

export interface LockTrace {
  readonly statements: readonly ObservedStatement[];
  /** The statements that may commit by themselves, or that could not be parsed. */
  readonly unobserved: readonly string[];
}

export type WriteOperation = 'insert' | 'update' | 'delete';

export interface WriteFailure {
  /** A constraint has refused this particular row, unless the cause is the `schema` or the write is `untested`. */
  readonly cause: 'duplicate' | 'check' | 'foreign key' | 'schema' | 'untested';
  readonly error: string;
}

export type WriteFailures = ReadonlyMap<WriteOperation, WriteFailure>;

/** The part of a testbed that observes a migration. */
export interface MigrationProbes {
  catalog(): Promise<Catalog>;
  /**
   * Observes the new connections of the actors until the result is called. That is undefined if no store can do so.
   * With `hasGeneratedRows`, the observer changes the database and its query plans, so no application may use it later.
   */
  observeLocks(hasGeneratedRows?: boolean): Promise<() => LockTrace | undefined>;
  /**
   * Runs a statement in the database of a table, without checking foreign keys. Only `recreate` undoes it. Returns the
   * number of rows in its result, or the error message.
   */
  write(table: Relation, sql: string): Promise<number | string>;
  /** Inserts, updates and deletes a row of the table with its triggers and foreign keys, and undoes each write. */
  probeWrites(table: Relation): Promise<WriteFailures>;
}
