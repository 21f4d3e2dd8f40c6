/**
 * The environment of a service test: private stores, HTTP stubs, a proxy between them and each actor, and a virtual
 * clock. An actor is a replica of the service with its client, or a worker. Nothing moves until the caller releases a
 * round trip or advances the clock.
 */

import type { Json } from '../canonical-json.ts';
import type { UserModule } from '../user-module.ts';
import type { BaseRevision, ChangeTracer } from './code-change.ts';
import type { Catalog, MigrationProbes } from './migration.ts';
import type { Project } from './project.ts';
import type { ProjectState } from './project-state.ts';
import type { ReasonCode } from './reason-codes.ts';
import type { Dialect } from './sql/dialect.ts';
import type { RoundTrip } from './statement.ts';
import type { StubOptions, Webhook } from './stubs.ts';
import type { TestbedReuse } from './testbed-reuse.ts';
import type { LoadedFile, OldVersion, SchemaChange, SchemaFiles, VersionComparison } from './versions.ts';

/** A list of words, or a line that a shell runs if it has shell syntax. */
export type ServiceCommand = string | readonly string[];
export type Row = Readonly<Record<string, Json>>;

export interface TestbedSpec {
  readonly directory: string;
  /** Includes the replicas of `services`. */
  readonly actors: readonly string[];
  /** The actors that serve no requests. */
  readonly workers?: readonly string[];
  /** The ports that are fixed in the source of the only service. */
  readonly fixedPorts?: readonly number[];
  readonly services?: Readonly<Record<string, ServiceSpec>>;
  /** Every command of the test, so that a forbidden one is refused before anything starts. */
  readonly commands: readonly ServiceCommand[];
  /** Null removes a variable. */
  readonly env: Readonly<Record<string, string | null>>;
  readonly stores: Readonly<Record<string, StoreSpec>>;
  /** Each store that can have a read replica gets one. */
  readonly hasReadReplica?: boolean;
  readonly stubs: Readonly<Record<string, StubSpec>>;
  readonly stubOptions?: ReadonlyMap<string, StubOptions>;
  /** The limit in real time for a migration, a check, or a process that stays busy. */
  readonly timeoutMs: number;
  readonly isolation?: IsolationSpec;
  /** Extends the names that `SecretDetector` knows. */
  readonly secretNames?: readonly string[];
  /** Every host name resolves to loopback, so that a refusal shows its port. No migration is cached. */
  readonly isTrial?: true;
  /** A refusal or an unsupported call after the startup affects only the run that causes it, as in a scan. */
  readonly scopesObstacles?: boolean;
  /** The queries of the checks come from a caller that may not run commands, so they can only read the data. */
  readonly restrictsQueries?: boolean;
  /** The `oldActors` run in the folder of the old version. The stores begin with the `schema` of one version. */
  readonly upgrade?: {
    readonly old: OldVersion;
    readonly oldActors: readonly string[];
    readonly schema: 'old' | 'new';
  };
}

export interface OldVersionRequest {
  /** The folder of the test. */
  readonly directory: string;
  /** A folder or a git revision. */
  readonly from: string;
  readonly install: ServiceCommand | undefined;
}

/** One of several services. The `stores` of the testbed list its stores too, as `SERVICE.KIND` and without a schema. */
export interface ServiceSpec extends Pick<TestbedSpec, 'directory' | 'commands' | 'env' | 'stores'> {
  readonly replicas: readonly string[];
  readonly workers: readonly string[];
  /** The ports that are fixed in its source. The first serves HTTP. */
  readonly fixedPorts: readonly number[];
  /** The host names by which others may call it. */
  readonly hosts: readonly string[];
}

/** The exceptions to isolation that the test file lists. */
export interface IsolationSpec {
  readonly ports: readonly number[];
  readonly hosts: readonly string[];
  readonly sockets: readonly string[];
  readonly expectedRefusals: readonly string[];
  readonly writablePaths: readonly string[];
}

export interface StoreTraits {
  /** The variable that gives the service the store's address. */
  readonly urlVariable: string;
  /** A SQL store takes a schema, has tables, and runs the SQL checks. A test has at most one. */
  readonly isSql: boolean;
  /** That of a SQL store in its default mode. */
  readonly dialect?: Dialect;
  /** The store is a file that the service opens itself, and such a service usually has one process. */
  readonly isEmbedded?: true;
  readonly canEvict: boolean;
  readonly canLag?: true;
  readonly canFailOver?: true;
  /** The views that the store adds to the schema `quorate`. */
  readonly views: Readonly<Record<string, ViewSpec>>;
}

export interface ViewSpec {
  /** The columns, with PostgreSQL's types. */
  readonly columns: Readonly<Record<string, string>>;
  /** The columns that a report shows. */
  readonly shown: readonly string[];
  /** The columns by which two states are compared. The `ttl` of an entry that never expires is null. */
  readonly entry: { readonly key: string; readonly value: string; readonly ttl?: string; readonly isDocument?: true };
  /** For a broker, the columns with the destination of a message and the number of its deliveries. */
  readonly message?: { readonly destination: string; readonly deliveries: string };
  /** The values of the column `type` whose entries may be job queues. */
  readonly queueTypes?: readonly string[];
}

export interface StoreSpec extends StoreTraits {
  /** False if only the checks need the database. */
  readonly isExposed: boolean;
  /** The addresses, as `HOST:PORT` or the path of a socket, whose connections reach this store instead. */
  readonly addresses?: readonly string[] | undefined;
  /** The file of an embedded store. */
  readonly path?: string | undefined;
  /** `before` is the absolute path of a SQL file that runs first. */
  readonly schema?: ((SchemaFiles | { readonly command: ServiceCommand }) & { readonly before?: string }) | undefined;
}

/** Canned responses by `/path` or `METHOD /path`, in which `*` matches any text. */
export type StubSpec = Readonly<Record<string, CannedResponse>>;

export interface CannedResponse {
  readonly status?: number | undefined;
  readonly headers?: Readonly<Record<string, string>> | undefined;
  readonly json?: Json | undefined;
  readonly body?: string | undefined;
  readonly idempotent?: boolean | undefined;
}

export type Revert = () => void;

/** The end of a timed wait in an actor, or a timeout of a store. */
export interface Deadline {
  /** Stable per thread, or per connection to a store. */
  readonly id: number;
  /** The name of an actor or a store. */
  readonly owner: string;
  /** Zero if the timer is due, but its actor was suspended. */
  readonly remainingMs: number;
}

/** The error of a request that a proxy forwarded at once, such as the preparation of a statement. */
export interface UnheldError {
  readonly actor: string;
  readonly target: string;
  readonly text: string;
  readonly reply: string;
}

export interface HttpRequest {
  /** The stub that receives the request instead of the service. */
  readonly stub?: string | undefined;
  readonly method: string;
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | undefined;
  /** The bytes of a body that may not be text. They are sent instead of `body`. */
  readonly chunks?: readonly Uint8Array[] | undefined;
}

export interface HttpResponse {
  /** The origin that the request named, and the port on which the replica listens. */
  readonly origin?: string;
  readonly replicaPort?: number;
  readonly status: number;
  readonly body: string;
  /** Present if `body` lacks some of it, because the content is binary or long. */
  readonly bytes?: Uint8Array;
  readonly cookies: readonly string[];
  /** By lowercase name. */
  readonly headers?: Readonly<Record<string, string>>;
}

/** The message of an action that publishes. */
export interface BrokerMessage {
  readonly store: string;
  /** The routing key or topic. */
  readonly destination: string;
  readonly fields: Readonly<Record<string, string>>;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string;
  readonly isJson: boolean;
}

export interface Exit {
  /** For example `exit code 1`. */
  readonly reason: string;
  /** As in a shell, a signal gives 128 plus its number. Undefined if the program did not start. */
  readonly code: number | undefined;
  readonly isSuccess: boolean;
  readonly stdout: string;
  /** Standard output and standard error. */
  readonly output: string;
}

export interface Table {
  readonly rows: readonly Row[];
  /** For each serial column and each reference to one, that serial column as `table.column`. */
  readonly serials?: Readonly<Record<string, string>>;
}

/** `rows` has the added rows. An update removes one row and adds another. */
export interface TableChanges extends Table {
  readonly removed: readonly Row[];
  /** Its changes are listed under its partitions. */
  readonly isPartitioned?: true;
}

/** `route` is the pattern of the canned response, if one matched. */
export type CallRow = Row & Readonly<{ stub: string; method: string; path: string; route: string | null }>;
export type ResponseRow = Row & Readonly<{ actor: string; ok: boolean }>;

export type Views = Readonly<Record<string, readonly Row[]>>;
/** The views of the schema `quorate`. */
export type Observations = Views & Readonly<Record<'calls' | 'responses', readonly Row[]>>;

/** An attempt to reach outside the test, or an interaction that the test does not schedule. */
export interface Escape {
  readonly kind: 'connection' | 'protected-file' | 'shared-file' | 'actor-call' | 'uninspectable' | 'unsupported';
  /** For example `The migration (node)`. */
  readonly process: string;
  /** An address, a host name or a path. For `unsupported`, a clause. */
  readonly target: string;
  /** For `unsupported`, the reason code. */
  readonly code?: ReasonCode;
  /** The actor that was called, or that used the file too. */
  readonly peer?: string | undefined;
  /** The variable or `.env` line that holds the address. */
  readonly source?: string | undefined;
  /** The kind of store that the address seems to belong to. */
  readonly store?: string | undefined;
  /** The line of the test file that replaces the address by a private store or a stub. */
  readonly replacement?: string | undefined;
  /** The line of the test file that allows the target. */
  readonly allowance?: string | undefined;
  /** For `unsupported`, a clause. */
  readonly remedy?: string | undefined;
}

/** The test cannot continue, through no violation of a check. The message is a sentence with the remedy. */
export class Inconclusive extends Error {
  readonly code: ReasonCode;

  constructor(code: ReasonCode, message: string) {
    super(message);
    this.code = code;
  }
}

/** The service has used a feature that a stub or a store lacks. The testbed itself can continue. */
export class Unsupported extends Inconclusive {
  readonly missing: string;
  readonly remedy: string;

  constructor(missing: string, remedy: string, code: ReasonCode = 'service/unsupported') {
    super(code, `${missing}: ${remedy}.`);
    this.missing = missing;
    this.remedy = remedy;
  }
}

/** One run has no result, because of a refusal or an unsupported call. Other runs may have one. */
export class Obstructed extends Inconclusive {}

/** A reset concerns all four parts. */
export interface Testbed extends TestbedProcesses, TestbedTraffic, TestbedClock, TestbedData {
  readonly topology?: TestbedTopology;
  /**
   * Kills all actors, and returns the stores to their state after the migration. With `hasFixedPhase`, the clock starts up
   * to a minute later, always at the same second.
   */
  recreate(hasFixedPhase?: boolean): Promise<void>;
  /** Saves the data and the time of day. */
  snapshot(): Promise<void>;
  /**
   * Precedes a further `snapshot`. Returns a function that makes the current snapshot the target of `restore` again, or
   * undefined if the changes since then cannot be undone. The functions must be called in reverse order.
   */
  keepSnapshot(): Promise<Revert | undefined>;
  /**
   * Returns to the snapshot with the same processes. False if that is impossible. The timers of `mayBeStale` need not
   * follow. The actors in `ahead` keep the time of day that they last saw, and stay ahead of the others until they restart.
   */
  restore(mayBeStale?: readonly string[], ahead?: readonly string[]): Promise<boolean>;
  /** Why `restore` last returned false, as a clause such as `a schedule changed the schema`. */
  restoreObstacle(): string | undefined;
  /** The actors that failed the last `restore`, because they remember the time of their next job. */
  staleSchedulers(): readonly string[];
}

/** Replica lag, graceful shutdown and failover. */
export interface TestbedTopology {
  /** The read replica of the store keeps its current data until `endLag`. */
  beginLag(target: string): Promise<void>;
  endLag(target: string): Promise<void>;
  /** A clause, present if a real replica could have answered differently since `beginLag`. */
  replicaLimitation(target: string): string | undefined;
  /** Sends SIGTERM to the actor's main process, and returns the name of its program. */
  terminate(actor: string): string | undefined;
  /** Makes the open connections to the store read-only until the next reset, and returns their number. */
  failOver(target: string): number;
}

/** Starts, kills and observes the actors. */
export interface TestbedProcesses {
  /** Whether the round trips of processes that start from now on get a `source`. Off applies to running ones too. */
  traceSources(isOn: boolean): void;
  start(actor: string, command: ServiceCommand, onExit: (exit: Exit) => void, variables?: Row): void;
  kill(actor: string): void;
  isListening(actor: string): Promise<boolean>;
  /** The ports that the actor has tried to bind, unless its own is among them. */
  otherPorts?(actor: string): readonly number[];
  /** The process now works for this actor, to which its file accesses belong. */
  onStep?(actor: string, process: string): void;
  /** Waits until every process is idle. */
  settle(): Promise<void>;
  /** The output of the actors since the last `recreate` or `restore`. */
  log(): readonly { readonly actor: string; readonly text: string }[];
  /** The refused or uncontrolled accesses since the testbed opened. Call it after a schedule, before the files are reset. */
  escapes(): readonly Escape[];
  /**
   * With `scopesObstacles`, removes from `escapes` the refusals and unsupported calls since the first startup, and returns
   * whether there were any. The escapes of all testbeds still have them.
   */
  dismissObstacles?(): boolean;
  /** The processes have started. */
  onStarted?(): void;
  readonly fileCaches?: FileCaches;
  readonly changeTracer?: ChangeTracer | undefined;
  readonly reuse?: TestbedReuse;
}

/** A shared file may be a cache entry if a schedule creates it, and it always has the same content. */
export interface FileCaches {
  /** Whether files are shared, and all of them may be cache entries. */
  hasCandidates(): boolean;
  /**
   * Deletes the candidates before each actor's turn, while `isUnaffected` runs one schedule. If that returns true, the
   * files that were written again with the same content are no longer escapes.
   */
  verify(isUnaffected: () => Promise<boolean>): Promise<void>;
}

/** The requests of the clients, and the round trips that the proxies hold. */
export interface TestbedTraffic {
  /** The `NAME_URL` variables of the stubs and services, for requests that register a callback. */
  urls(): Readonly<Record<string, string>>;
  /** The response is undefined after a connection error. */
  send(actor: string, request: HttpRequest, onResponse: (response: HttpResponse | undefined) => void): void;
  publish(actor: string, message: BrokerMessage, onResult: (error: string | undefined) => void): void;
  /** The same object stands for a round trip until it is released. */
  held(): readonly RoundTrip[];
  /** Returns the webhooks that the stubs have emitted since the last call. */
  takeWebhooks(): readonly Webhook[];
  /** The wall time at which the last pending timer of the stubs is due, or -Infinity. */
  lastStubTimerMs(): number;
  /** Returns the errors since the last call. */
  takeUnheldErrors(): readonly UnheldError[];
  /** Whether a store has not answered a released request of the actor. */
  isBlocked(actor: string): boolean;
  /** An outage closes the store's connections, drops their held requests, and resets new connections. */
  setAvailable(target: string, isAvailable: boolean): void;
  /** Whether an actor asked for TLS and did not continue without it. */
  demandsTls(): boolean;
}

/** The virtual clock of all processes and stores. */
export interface TestbedClock {
  /** Moves the clock, fires the timers of all but the `suspended` actors, and settles. */
  advance(ms: number, suspended: readonly string[]): Promise<void>;
  /** Moves only the time of day, until the next `restore`. */
  shiftWallClock(ms: number): void;
  /** Returns the part of a jump that no client of a store takes for a failure. */
  limitJump(ms: number): number;
  /** Ends blocking reads and fires all periodic timers, so that their phase does not depend on earlier schedules. */
  alignTimers(): Promise<void>;
  /** Announces a pause, during which a broker may miss the actor's heartbeats. */
  onPause(actor: string, pauseMs: number): void;
  /** Advancing by the smallest `remainingMs` skips no timer. Includes the timers of suspended actors. */
  timers(): readonly Deadline[];
  /** The virtual time of day, in milliseconds since 1970. */
  wallMs(): number;
  /** The names of running programs that do not follow the virtual clock. */
  realTimePrograms(): readonly string[];
}

/** The content of the stores, and the calls to the stubs. */
export interface TestbedData extends MigrationProbes {
  readonly spec: TestbedSpec;
  /** The counterpart of `catalog` for the document stores. */
  collections(): Promise<Catalog>;
  calls(): readonly CallRow[];
  /** Reads the stores' views, by default all. The views of a store that the test lacks are empty. */
  views(names?: readonly string[]): Promise<Views>;
  /** Grows whenever an actor creates, replaces or deletes a file. */
  fileWrites(): number;
  /** Whether a table lock would block `tables` and `query`. */
  isLocked(): Promise<boolean>;
  /** Reads whole tables, by default all. Prefer `changes`, whose size does not depend on the seed. */
  tables(names?: readonly string[]): Promise<Readonly<Record<string, Table>>>;
  /** The difference of every table from its state after the migration. */
  changes(): Promise<Readonly<Record<string, TableChanges>>>;
  /** Returns the first rows of a read-only query, or the database's error message. */
  query(sql: string, observations: Observations): Promise<readonly Row[] | string>;
  /** Runs a command with the stores' own addresses, and the observations as JSON on its standard input. */
  runCheck(command: ServiceCommand, observations: Observations): Promise<Exit>;
  /** Drops the keys that a cache may evict, which are those with a time to live. False if there are none. */
  evict(target: string): Promise<boolean>;
}

export interface TestbedServices {
  /** Whether the operator has confined the call to one folder. */
  readonly isConfined: boolean;
  /** A variable that the tested processes inherit. */
  variable(name: string): string | undefined;
  /** Both arguments are absolute, or relative to the working directory. */
  relativePath(directory: string, path: string): string;
  /** The names of the saved tests in a folder of findings, without their suffix. */
  listFindings(folder: string): readonly string[];
  findBase(spec: TestbedSpec, revision: string): Promise<BaseRevision>;
  /** Parses a list of requests, or a HAR file. The entries of that go to `onEntry`, and are not in the result. */
  readRecording(directory: string, path: string, onEntry: (entry: unknown) => void): Promise<unknown>;
  /** Reads the file that `field` of the test file names. */
  readFile(directory: string, path: string, field: string): Promise<Uint8Array>;
  /** Reads the folder of a test file that need not exist. `name` is that of the file. */
  readProject(testFile: string): Promise<{ readonly project: Project; readonly name: string }>;
  prepareOldVersion(request: OldVersionRequest): Promise<OldVersion>;
  /** `schema` is a file or a folder, relative to `directory`. */
  compareSchema(
    old: OldVersion,
    owner: Pick<TestbedSpec, 'directory' | 'env' | 'stores'>,
    schema: SchemaFiles,
  ): Promise<SchemaChange>;
  compareVersions(
    old: OldVersion,
    loaded: readonly LoadedFile[],
    testFiles: readonly string[],
  ): Promise<VersionComparison>;
  /** Returns `FILE:LINE` of the first of the files, relative to `directory`, that has the text apart from white space. */
  findText(directory: string, files: readonly string[], text: string): Promise<string | undefined>;
  openTestbeds(spec: TestbedSpec): Promise<IsolatedTestbeds>;
  /** Loads the module of a check, which must be in a place from which programs may be started. */
  loadCheck(path: string): Promise<UserModule>;
  projectState(testFile: string, outputPaths: readonly string[], old?: OldVersion): ProjectState;
}

export interface Testbeds {
  readonly cores: number;
  /** Each testbed has its own stores. All of them close at the end of the call. */
  open(): Promise<Testbed>;
  /** Closes all testbeds. Their pending operations reject with `Inconclusive`. */
  close(): void;
}

/** The response is undefined after a connection error. */
export type RequestHandler = (request: HttpRequest, service: string | undefined) => Promise<HttpResponse | undefined>;

export interface CommandRecording {
  readonly exit: Exit;
  /** The addresses and paths that isolation kept from the command. */
  readonly refused: readonly string[];
}

/** A connection to `address` has reached a private store. */
export interface Redirect {
  readonly store: string;
  readonly address: string;
}

/** The resources that the processes of a trial have used. */
export interface Usage {
  /** The stores to which an actor has connected. */
  readonly stores: readonly string[];
  /** The ports that the first actor has bound instead of its own. */
  readonly ports: readonly number[];
  /** The SQLite files that belong to no store, the largest first. */
  readonly databaseFiles: readonly string[];
}

export interface IsolatedTestbeds extends Testbeds {
  /** Runs a command whose `SERVICE_URL` leads to `handle`. */
  record(command: ServiceCommand, handle: RequestHandler): Promise<CommandRecording>;
  /** False if the operator has switched isolation off. */
  readonly isIsolated: boolean;
  /** The escapes of all testbeds, including those that failed to open. */
  escapes(): readonly Escape[];
  /** The existing files whose private copies changed, and the shared files that are verified caches or sessions. */
  files(): { readonly preserved: string[]; readonly caches: string[]; readonly hasSessions: boolean };
  redirects(): readonly Redirect[];
  usage(): Usage;
  /** Whether new stores would get the same data and settings. */
  areCurrent(): boolean;
  /** The paths that the processes and the migration have read or looked for. Undefined without isolation. */
  usedFiles(): readonly string[] | undefined;
  /** The real files that the processes have changed, as `writable_paths` allows. */
  writtenFiles(): readonly string[];
  /** Whether the migration of a revision with the same packages would give the same data. */
  sharesMigrationWith(old: OldVersion): boolean;
  /** In an upgrade, the files of the processes and of the migration, even if that came from the cache. */
  loadedFiles(): readonly LoadedFile[];
  /** The secret values of the environment and of `.env` files. */
  secrets(): readonly string[];
}
