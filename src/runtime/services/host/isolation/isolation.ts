/** Runs each process of a testbed under the supervisor, and routes its system calls to the policies. */

import { constants } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { expandVariables } from '../../../../kernel/services/expand-variables.ts';
import type { Escape, TestbedSpec } from '../../../../kernel/services/testbed.ts';
import type { ProcessSpec } from '../../../processes/start-process.ts';
import type { Activity } from '../activity.ts';
import { isWithin } from '../files/entries.ts';
import { FilePolicy } from '../files/file-policy.ts';
import { ToolchainFiles } from '../files/toolchain-files.ts';
import { readProcLink } from '../proc-files.ts';
import { decodeAddress, parseAddress } from './addresses.ts';
import { NetworkPolicy } from './network-policy.ts';
import { Obstacles } from './obstacles.ts';
import { Redirects } from './redirects.ts';
import type { IsolationSetup } from './setup.ts';
import { type Decision, type Launch, type SystemCall, serveSupervisor } from './supervisor-channel.ts';
import { UnsharedFiles } from './unshared-files.ts';
import { UsedFiles } from './used-files.ts';
import { ENV_FILE, envFilesIn, readSecrets, readVariables } from './variables.ts';
import type { VersionGuard } from './version-guard.ts';

/** Without these, common tools would cause a refusal in every test. */
const NO_TELEMETRY = {
  DO_NOT_TRACK: '1',
  CHECKPOINT_DISABLE: '1',
  NEXT_TELEMETRY_DISABLED: '1',
  npm_config_update_notifier: 'false',
};
const NETWORK_CALLS = ['connect', 'send', 'bind'];
const READ_CALLS = ['trace', 'examine', 'list', 'execute', 'watch'];
const WRITE_FLAGS = constants.O_WRONLY | constants.O_RDWR | constants.O_CREAT;

export interface IsolatedSpec extends ProcessSpec {
  /** Receives each path that the processes open, examine or execute, whether or not it exists. It slows them down. */
  readonly onFile?: (path: string, isWrite: boolean, isOpen: boolean) => void;
}

export class Isolation {
  readonly isOn: boolean;
  readonly files: FilePolicy;
  readonly redirects = new Redirects();
  readonly reserved: NetworkPolicy['reserved'];
  readonly observed: IsolationSetup['observed'];
  readonly nodeCache: IsolationSetup['nodeCache'];
  readonly obstacles: Obstacles;
  readonly versions: VersionGuard | undefined;
  /** The TCP ports that each owner has tried to bind, after any move. */
  readonly boundPorts = new Map<string, Set<number>>();
  readonly unshared: UnsharedFiles | undefined;
  readonly used: UsedFiles;
  private readonly network: NetworkPolicy;
  private readonly setup: IsolationSetup;
  private readonly spec: TestbedSpec;
  private readonly activity: Activity;
  private uninspectable: Escape[] = [];

  constructor(setup: IsolationSetup, activity: Activity, isTestbedPort: (port: number) => boolean) {
    this.isOn = setup.supervisor !== undefined;
    this.files = new FilePolicy(setup, activity.monitor);
    this.network = new NetworkPolicy(setup, activity, isTestbedPort, this.redirects);
    this.reserved = this.network.reserved;
    this.obstacles = new Obstacles(setup.spec.scopesObstacles === true, activity, this.network.escapes);
    this.versions = setup.versions;
    this.unshared = setup.spec.upgrade && new UnsharedFiles(setup.spec.upgrade.old, this.files.view);
    this.observed = setup.observed;
    this.nodeCache = setup.nodeCache;
    if (setup.nodeCache) this.files.addStoreFolder(setup.nodeCache.folder);
    const toolchain = new ToolchainFiles(process.env, setup.spec.directory);
    this.used = new UsedFiles(
      this.files.view.folder,
      (path) =>
        isWithin(dirname(setup.folder), path) || this.files.isStoreFile(path) || toolchain.isCompilerCache(path),
    );
    this.setup = setup;
    this.spec = setup.spec;
    this.activity = activity;
  }

  secrets(): string[] {
    return readSecrets(this.spec, this.setup.envFiles);
  }

  /** An HTTP proxy that is not listed would be refused, and would hide the host that the process wanted. */
  environment(inherited: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
    const isUnlistedProxy = ([name, value = '']: [string, string | undefined]): boolean =>
      this.isOn &&
      /^(?:https?|all)_proxy$/i.test(name) &&
      !this.network.isExternal(parseAddress(value.replace(/^.*(?:\/\/|@)|\/$/g, '')));
    return {
      ...NO_TELEMETRY,
      ...Object.fromEntries(Object.entries(inherited).filter((entry) => !isUnlistedProxy(entry))),
    };
  }

  /** A store runs in a private folder, so only its network is guarded. */
  confine(owner: string, spec: IsolatedSpec): ProcessSpec {
    const { supervisor } = this.setup;
    if (supervisor === undefined) return spec;
    const launch = { owner, isActor: this.spec.actors.includes(owner), env: spec.env };
    const projects = [this.spec, this.spec.upgrade?.old, ...Object.values(this.spec.services ?? {})];
    const isProject = projects.some((project) => project?.directory === spec.directory);
    const observers = [spec.onFile, isProject && this.versions?.observerOf(owner, spec)].flatMap((each) => each || []);
    const scope = observers.length > 0 ? 'trace' : isProject ? 'files' : 'network';
    return {
      ...spec,
      command: [supervisor, scope, this.files.view.folder, ...spec.command],
      wrappers: 1,
      onChannel: (channel) =>
        serveSupervisor(this.activity.watch(channel, owner), async (call) => {
          for (const onFile of observers) reportFiles(call, onFile);
          if (this.unshared) reportFiles(call, this.unshared.onFile);
          return this.decide(call, launch);
        }),
    };
  }

  /** Kills the processes of an actor or store. A supervisor reaps its program first, and then exits. */
  kill(owner: string): void {
    for (const pid of this.activity.monitor.processesOf(owner))
      this.activity.signal(pid, readProcLink(`${pid}/exe`) === this.setup.supervisor ? 'SIGPWR' : 'SIGKILL');
  }

  /** The values of the variables in the test file, the environment and the `.env` files, in that order. */
  configuredValues(): string[] {
    return [this.spec, ...Object.values(this.spec.services ?? {})].flatMap(({ env, directory }) => [
      ...Object.values(env).map((value) => expandVariables(value ?? '', (name) => process.env[name] ?? '')),
      ...readVariables(process.env, envFilesIn(directory), directory).map(({ value }) => value),
    ]);
  }

  recorded(): Escape[] {
    return [
      ...this.uninspectable,
      ...(this.versions?.escapes ?? []),
      ...(this.unshared?.escapes() ?? []),
      ...this.network.escapes.values(),
      ...this.obstacles.unsupported.values(),
      ...this.files.escapes(),
    ];
  }

  close(): void {
    // A checkpoint may need the list after the log is gone.
    this.used.list();
    this.network.close();
    this.files.close();
  }

  private decide(call: SystemCall, launch: Launch): Decision | Promise<Decision> {
    const { operation, thread, first } = call;
    if (operation === 'trace') return 'proceed';
    if (NETWORK_CALLS.includes(operation) && decodeAddress(first, thread).port !== undefined)
      this.files.store.onNetwork(launch);
    if (operation === 'bind') {
      const address = decodeAddress(first, thread);
      const sinkPort = this.redirects.listenerPortFor(launch.owner, address);
      const port = sinkPort ?? address.port;
      if (port) this.boundPorts.set(launch.owner, (this.boundPorts.get(launch.owner) ?? new Set<number>()).add(port));
      return sinkPort === undefined ? 'proceed' : { sinkPort };
    }
    const caller = {
      launch,
      process: `${launch.owner} (${basename(readProcLink(`${thread}/exe`)) || 'unknown program'})`,
    };
    if (operation === 'connect' || operation === 'send') return this.network.decide(call, caller);
    if (operation === 'uninspectable') {
      this.uninspectable = [{ kind: operation, process: caller.process, target: launch.owner }];
      return { error: 'EPERM' };
    }
    if (operation === 'open' && ENV_FILE.test(first.toString())) this.setup.envFiles.add(resolve(first.toString()));
    return this.files.decide(call, caller);
  }
}

function reportFiles(
  { operation, thread, number, first, second }: SystemCall,
  onFile: NonNullable<IsolatedSpec['onFile']>,
): void {
  const program = readProcLink(`${thread}/exe`);
  if (program !== '') onFile(program, false, false);
  if (NETWORK_CALLS.includes(operation)) return;
  const isWrite = operation === 'open' ? (number & WRITE_FLAGS) !== 0 : !READ_CALLS.includes(operation);
  const isOpen = operation === 'open' || (operation === 'trace' && number === 1);
  for (const path of operation === 'rename' || operation === 'link' ? [first, second] : [first])
    if (path.length > 0) onFile(resolve(path.toString()), isWrite, isOpen);
}
