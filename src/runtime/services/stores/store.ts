/** The interface of a private store, and the steps that all stores share at startup. */
import { setTimeout } from 'node:timers/promises';
import { attempt, fail } from '../../../kernel/failure.ts';
import type { Exit, Row, Testbed } from '../../../kernel/testbed.ts';
import { prepareLaunch } from '../../processes/servers/launch.ts';
import type { ProcessSpec } from '../../processes/start-process.ts';
import type { Activity } from '../host/activity.ts';
import type { VirtualClock } from '../host/clock/virtual-clock.ts';
import { failOnExit, type Launcher, type Variables } from '../host/launcher.ts';
import type { Protocol } from '../proxy/protocol.ts';

export interface Store {
  readonly name: string;
  readonly port: number;
  /** The environment of a client that connects to `port`. */
  variables(port: number): Variables;
  /** Called once, before the migration. Returns a factory of one codec per connection. */
  loadCodec(): Promise<() => Protocol>;
  /** The server's time of day, in seconds since 1970. */
  time(): Promise<number>;
  /** Saves the state after the migration, to which `recreate` returns. */
  seal(): Promise<void>;
  /** No actor is connected during this call. */
  recreate(): Promise<void>;
  snapshot(): Promise<void>;
  restore(): Promise<void>;
  evict?(): Promise<boolean>;
  /** Reads one of the views that the catalog declares. */
  readView?(name: string): Promise<Row[]>;
  /** Ends every blocking read as if it had timed out. */
  unblock?(): Promise<void>;
  /** Makes the server compare the timeouts of a blocked connection with the clock. Without it, they use real time. */
  checkTimeouts?(connection: Protocol): Promise<void>;
}

export interface Database extends Store, Pick<Testbed, 'tables' | 'query' | 'isLocked'> {
  loadSchema(path: string): Promise<void>;
  /** False if only `recreate` can undo the last schedule, for example because a transaction still holds locks. */
  canRestore(hasTransaction: boolean): Promise<boolean>;
}

export interface StoreContext {
  readonly launcher: Launcher;
  readonly activity: Activity;
  /** The environment that gives a server the virtual time of day. */
  readonly clockVariables: Variables;
}

interface Installation {
  readonly product: string;
  /** Folders besides PATH, in which `*` matches a version. */
  readonly folders: readonly string[];
  readonly install: string;
}

export const SCHEMA_REMEDY = 'Fix the statement, so that the file loads into an empty database.';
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

export function withArguments(spec: ProcessSpec, args: readonly string[], env: Variables = {}): ProcessSpec {
  return { ...spec, command: [...spec.command, ...args], env: { ...spec.env, ...env } };
}

/** Starts a server, and calls `connect` until it succeeds. */
export function startServer<Client>(
  { launcher, activity, clockVariables }: StoreContext,
  name: string,
  spec: ProcessSpec,
  connect: () => Promise<Client>,
): Promise<Client> {
  let exit: Exit | undefined;
  void launcher.start(name, withArguments(spec, [], clockVariables)).then((result) => {
    exit = result;
  });
  const poll = async (): Promise<Client> => {
    while (exit === undefined) {
      const client = await connect().catch(() => setTimeout(CONNECT_INTERVAL_MS, undefined));
      if (client !== undefined) return client;
    }
    return failOnExit(name, exit, `Check the installation of ${spec.command[0]}.`);
  };
  return activity.limit(`The start of ${name}`, poll());
}

/** The dynamic linker ignores a library that it cannot preload, and then no lease would ever expire. */
export async function requireVirtualTime(stores: readonly Store[], clock: VirtualClock): Promise<void> {
  clock.setWallToPresent();
  clock.advance(0, CLOCK_PROBE_MS);
  for (const store of stores) {
    if (1_000 * (await store.time()) > Date.now() + CLOCK_PROBE_MS / 2) continue;
    fail('program/not_started', {
      message: `${store.name} did not load the virtual clock`,
      received: clock.path,
      expected:
        'a dynamically linked server, and a temporary folder that allows executable files and that every user can enter',
      nextStep: 'Choose another folder, e.g. TMPDIR=/var/tmp quorate test',
    });
  }
}
