/** The interface of a private store, and the steps that all stores share at startup. */

import { statSync } from 'node:fs';
import type { Duplex } from 'node:stream';
import { setTimeout } from 'node:timers/promises';
import { attempt, fail } from '../../../kernel/failure.ts';
import type { Catalog, LockTrace } from '../../../kernel/services/migration.ts';
import type { BrokerMessage, Exit, Revert, Row, Testbed, Unsupported } from '../../../kernel/services/testbed.ts';
import { command, text } from '../../../kernel/text.ts';
import { prepareLaunch } from '../../processes/servers/launch.ts';
import type { ProcessSpec } from '../../processes/start-process.ts';
import type { Activity } from '../host/activity.ts';
import type { VirtualClock } from '../host/clock/virtual-clock.ts';
import { failOnExit, type Launcher, type Variables } from '../host/launcher.ts';
import { type ServerPort, startOnFreePorts } from '../host/server-port.ts';
import type { CreateProtocol, Protocol, StandbyFilter } from '../proxy/protocol.ts';
import type { Login } from './login.ts';
import type { Script } from './script.ts';

export interface Store {
  readonly name: string;
  readonly port: number;
  /** Identifies the installed server. */
  readonly version: string;
  /** The environment of a client that connects to `port`. */
  variables(port: number): Variables;
  /** Called once, while the server runs. Returns a factory of one codec per connection. */
  loadCodec(): Promise<CreateProtocol>;
  readonly replica?: ReadReplica | undefined;
  readonly locks?: LockObserver;
  /** Translates the handshake of a redirected client. */
  login?(): Login;
  /** Replaces `login` if the server must know the password: accepts the credentials of the URLs among `values`. */
  acceptCredentials?(values: readonly string[]): Promise<void>;
  /** The server's time of day, in seconds since 1970. Absent if no server has the virtual clock. */
  time?(): Promise<number>;
  /** Starts an empty server for the migration, unless one is already running. */
  initialize?(): Promise<void>;
  /** Writes all content to a text file, and returns its path. */
  dumpText(): Promise<string>;
  /** Saves the migrated state at the path `image`. */
  seal(image: string): Promise<void>;
  /** Loads an image, which another testbed may have sealed. It is always the same one, and no actor is connected. */
  recreate(image: string): Promise<void>;
  snapshot(): Promise<void>;
  /** See `Testbed`. Without it, a store has only its latest snapshot. */
  keepSnapshot?(): Promise<Revert | undefined>;
  /** Returns to the snapshot while the actors stay connected, or returns the reason why only `recreate` can. */
  restore(hasTransaction: boolean): Promise<string | undefined>;
  evict?(): Promise<boolean>;
  /** Reads one of the views that the catalog declares. */
  readView?(name: string): Promise<Row[]>;
  describeCollections?(): Promise<Catalog>;
  /** Ends every blocking read as if it had timed out. */
  unblock?(): Promise<void>;
  /** Makes the server compare the timeouts of a blocked connection with the clock. Without it, they use real time. */
  checkTimeouts?(connection: Protocol): Promise<void>;
  /** Publishes the message of an action, and returns the broker's error if there is one. */
  publish?(actor: string, message: BrokerMessage): Promise<string | undefined>;
  /** The deadlines that quorate enforces on the server's behalf. */
  timers?(): StoreTimer[];
  /** Lets the actor's sessions time out during a pause that begins now. */
  onPause?(actor: string, pauseMs: number): void;
  /** Called after each jump of the clock, before the actors' timers fire. */
  onAdvance?(ms: number, suspended: readonly string[]): Promise<void>;
  /** The actors whose clients have been silent since the time of day was set back, and must restart. */
  staleClients?(): string[];
  /** Returns the part of a jump that the store's clients tolerate. */
  limitJump?(ms: number): number;
  /** Whether clients are in a handshake with backoffs, which the next long jump would make them start again. */
  isRecovering?(suspended: readonly string[]): boolean;
}

/** See `TestbedTopology`. */
export interface ReadReplica {
  readonly limitation: string | undefined;
  /** The environment of a client whose replica is at `port`. */
  variables(port: number): Variables;
  createFilter(): StandbyFilter;
  beginLag(): Promise<void>;
  endLag(): Promise<void>;
}

export interface LockObserver {
  /** Returns the stream that replaces a new connection to the server. */
  readonly wrap: (server: Duplex) => Duplex;
  /** The result ends the observation. */
  begin(hasGeneratedRows: boolean): Promise<() => LockTrace>;
}

export type ScriptClient = Pick<ProcessSpec, 'command' | 'input'>;

export interface StoreTimer {
  /** A virtual time of day, or Infinity. */
  readonly atMs: number;
  readonly fire: () => Promise<void> | void;
}

export interface Database
  extends Store,
    Pick<Testbed, 'tables' | 'catalog' | 'write' | 'probeWrites' | 'changes' | 'query' | 'isLocked'> {
  /** Applies the files, in order, to the empty database. */
  loadSchema(scripts: readonly Script[]): Promise<void>;
  /** The program that applies the files to the database at the address in `variables`. The paths are absolute. */
  scriptClient(scripts: readonly Script[], variables: Variables): ScriptClient;
  /** Recognizes a limitation of the server in the output of a failed migration command. */
  readonly findUnsupported?: (output: string) => Unsupported | undefined;
  /** Describes the tables of a service's own database. */
  exportTables?(): Promise<ExportedTable[]>;
  /** Makes the tables of other databases readable in `query`, from the first snapshot on. */
  importTables?(tables: readonly ForeignTable[]): void;
}

export interface ExportedTable {
  readonly name: string;
  /** The columns, with PostgreSQL's types. */
  readonly columns: Readonly<Record<string, string>>;
  readonly read: () => Promise<readonly Row[]>;
}

export interface ForeignTable extends ExportedTable {
  readonly schema: string;
}

export interface StoreContext {
  readonly launcher: Launcher;
  readonly activity: Activity;
  /** The environment that gives a server the virtual time of day. */
  readonly clockVariables: Variables;
  readonly wallMs: () => number;
  readonly isGoClient: (actor: string) => boolean;
}

interface StartedServer<Client> {
  readonly client: Client;
  readonly exit: Promise<Exit>;
}

interface Installation {
  readonly product: string;
  /** Folders besides PATH, in which `*` matches a version. */
  readonly folders: readonly string[];
  readonly install: string;
}

export const SCHEMA_REMEDY = 'Fix the statement, so that the file loads into an empty database.';
export const OBSTACLES = {
  transaction: 'a transaction was still open between two schedules',
  settings: "a schedule changed the server's settings",
  mismatch: 'the data differed from the snapshot after a reset',
};
const CLOCK_PROBE_MS = 600_000;
const CONNECT_INTERVAL_MS = 5;

/** Finds the first installed program of `names`. It runs in `folder`, and never as root. */
export function installedProgram(
  { launcher }: StoreContext,
  { product, folders, install }: Installation,
  names: readonly string[],
  folder: string,
): ProcessSpec {
  const options = { directory: folder, path: folders, nonRootFolders: [folder] };
  for (const name of names) {
    const found = attempt(() => prepareLaunch([name], options, launcher.host.scope, true));
    if (found.ok) return found.value;
  }
  return fail('program/not_started', {
    message: `the test needs ${product}, which is not installed`,
    received: `no ${names.join(' or ')} in PATH`,
    nextStep: `Install it (${install}). It need not be running: quorate starts a private server.`,
  });
}

/** Keeps the testbed busy during a query of quorate's own, whose failure concerns only the caller. */
export function tracked<Result>({ activity }: StoreContext, query: Promise<Result>): Promise<Result> {
  activity.track(Promise.allSettled([query]).then(() => {}));
  return query;
}

export function programVersion({ command: [path = ''] }: ProcessSpec): string {
  const { size, mtimeMs } = statSync(path);
  return `${path} ${size} ${mtimeMs}`;
}

/** A comparison of all data costs as much as the seed, so it follows only the resets number 1, 16, 256 and so on. */
export function isVerificationDue(restores: number): boolean {
  return Number.isInteger(Math.log2(restores) / 4);
}

export function withArguments(spec: ProcessSpec, args: readonly string[], env: Variables = {}): ProcessSpec {
  return { ...spec, command: [...spec.command, ...args], env: { ...spec.env, ...env } };
}

/** Starts a server, and calls `connect` until it succeeds. `specOf` is called again if the server has lost one of its ports. */
export function startServer<Client>(
  context: StoreContext,
  name: string,
  ports: readonly ServerPort[],
  specOf: () => ProcessSpec,
  connect: () => Promise<Client>,
): Promise<StartedServer<Client>> {
  return startOnFreePorts(ports, async () => {
    const server = await startOnce(context, name, specOf(), connect);
    // The proxies keep the port.
    for (const port of ports) port.isFixed = true;
    return server;
  });
}

async function startOnce<Client>(
  { launcher, activity, clockVariables }: StoreContext,
  name: string,
  spec: ProcessSpec,
  connect: () => Promise<Client>,
): Promise<StartedServer<Client>> {
  let exit: Exit | undefined;
  const exited = launcher.start(name, withArguments(spec, [], clockVariables)).then((result) => {
    exit = result;
    return result;
  });
  const poll = async (): Promise<Client> => {
    while (exit === undefined) {
      // If another program has the port, it may never answer.
      const connected = connect().catch(() => setTimeout(CONNECT_INTERVAL_MS, undefined));
      const client = await Promise.race([connected, exited.then(() => undefined)]);
      if (client !== undefined) return client;
    }
    return failOnExit(name, exit, `Check the installation of ${spec.command[0]}.`);
  };
  return { client: await activity.limit(`The start of ${name}`, poll()), exit: exited };
}

/** The dynamic linker ignores a library that it cannot preload, and then no lease would ever expire. */
export async function requireVirtualTime(stores: readonly Store[], clock: VirtualClock): Promise<void> {
  clock.setWallToPresent();
  clock.advance(0, CLOCK_PROBE_MS);
  for (const store of stores) {
    if (store.time === undefined || 1_000 * (await store.time()) > Date.now() + CLOCK_PROBE_MS / 2) continue;
    fail('program/not_started', {
      message: `${store.name} did not load the virtual clock`,
      received: clock.path,
      expected:
        'a dynamically linked server, and a temporary folder that allows executable files and that every user can enter',
      nextStep: text`Choose another folder, e.g. ${command('TMPDIR=/var/tmp quorate test')}`,
    });
  }
}
