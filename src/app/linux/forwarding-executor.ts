/**
 * Forwards the tools that start programs to Linux. One connection per target keeps the deployments warm. Each call
 * looks the target up, so a new container needs no restart of the server.
 */

import { FailureError, type Result } from '../../kernel/failure.ts';
import { isInside } from '../../runtime/files/is-inside.ts';
import { expandUserPath, resolveUserPath } from '../../runtime/files/user-path.ts';
import type { RunDescription, ToolResult } from '../../runtime/registry/define-tool.ts';
import type { ToolListing } from '../../runtime/registry/tool-registry.ts';
import type { Environment } from '../../runtime/store/state-directory.ts';
import { cancelledCall, crashedCall } from '../../runtime/threads/call-failures.ts';
import type { CallOptions, ToolExecutor } from '../../runtime/threads/tool-executor.ts';
import { createPooledExecutor, type PooledExecutorOptions } from '../../runtime/threads/worker-pool.ts';
import { linuxArgument } from './paths.ts';
import type { RemoteServer } from './remote-server.ts';
import { findTarget, type Target } from './target.ts';

/** The arguments with paths that are relative to the folder of the programs. */
const PROGRAM_PATHS = [
  'file',
  'scan',
  'scenario',
  'upgrade_from',
  'program',
  'server',
  'client',
  'workload',
  'invariants',
];
/** These are relative to the first readable folder instead. */
const FILE_PATHS = ['spec', 'spec_config'];

export class ForwardingExecutor implements ToolExecutor {
  private readonly local: ToolExecutor;
  private readonly options: PooledExecutorOptions;
  private readonly registry: ToolListing;
  private readonly environment: Environment;
  private readonly closing = new AbortController();
  /** The connections, by the root of their container. */
  private readonly servers = new Map<string | undefined, Promise<RemoteServer>>();
  /** The arguments of the last forwarded test, whose target has the latest runs. */
  private lastTest: unknown;

  constructor(registry: ToolListing, environment: Environment, options: PooledExecutorOptions) {
    this.local = createPooledExecutor(options);
    this.options = options;
    this.registry = registry;
    this.environment = environment;
  }

  async call(name: string, args: unknown, options: CallOptions = {}): Promise<Result<ToolResult>> {
    if (this.registry.tools.some((tool) => tool.name === name && tool.startsPrograms))
      return (await this.forward(name, args, options)) ?? this.local.call(name, args, options);
    const outcome = await this.local.call(name, args, options);
    // A run is stored on the system that created it.
    const isRemoteRun = name === 'read_run' && !outcome.ok && outcome.failure.code === 'run/not_found';
    return isRemoteRun ? ((await this.forward(name, args, options)) ?? outcome) : outcome;
  }

  /** Rethrows `localError` unless Linux has the run. */
  async describeRemoteRun(id: string, localError: unknown): Promise<RunDescription> {
    const target = this.targetOf(this.lastTest);
    if (target === undefined) throw localError;
    return (await this.connect(target)).describeRun(id).catch(() => {
      throw localError;
    });
  }

  async close(): Promise<void> {
    this.closing.abort();
    await Promise.allSettled([...this.servers.values()].map(async (server) => (await server).close()));
    await this.local.close();
  }

  /** Returns undefined if the call stays on this machine. */
  private async forward(name: string, args: unknown, options: CallOptions): Promise<Result<ToolResult> | undefined> {
    try {
      const located = name === 'read_run' ? this.lastTest : args;
      const target = this.targetOf(located);
      if (target !== undefined) this.lastTest = located;
      return target && (await (await this.connect(target)).call(name, this.withLinuxPaths(args, target), options));
    } catch (error) {
      if (options.signal?.aborted || this.closing.signal.aborted) return cancelledCall(name);
      return error instanceof FailureError ? { ok: false, failure: error.failure } : crashedCall(name, String(error));
    }
  }

  /**
   * The folder may have several projects, each with its own container, so the paths of the call select one. A server that
   * may start no programs does not start the prefix either.
   */
  private targetOf(args?: unknown): Target | undefined {
    const { programsFolder: folder, stateDirectory } = this.options;
    if (folder === undefined) return undefined;
    const paths = PROGRAM_PATHS.flatMap((name): unknown => Object(args)[name])
      .flatMap((word) => (typeof word === 'string' ? resolveUserPath(folder, word) : []))
      .filter((path) => isInside(folder, path));
    return [...paths, folder].map((path) => findTarget(path, this.environment, stateDirectory)).find(Boolean);
  }

  private async connect(target: Target): Promise<RemoteServer> {
    const known = this.servers.get(target.root);
    const server = await known;
    if (server?.isConnected) return server;
    // A concurrent call has already reconnected.
    if (this.servers.get(target.root) !== known) return this.connect(target);
    const opening = this.open(target);
    this.servers.set(target.root, opening);
    opening.catch(() => this.servers.delete(target.root));
    return opening;
  }

  private async open(target: Target): Promise<RemoteServer> {
    const { RemoteServer } = await import('./remote-server.ts');
    return RemoteServer.open(target, this.options.programsFolder ?? '', this.options, this.closing.signal);
  }

  private withLinuxPaths(args: unknown, { mount }: Target): object {
    const { programsFolder = '', fileRoots = [] } = this.options;
    const translate = (name: string, value: unknown, index = 0): unknown => {
      if (Array.isArray(value)) return value.map((word, position) => translate(name, word, position));
      if (typeof value !== 'string' || ![...PROGRAM_PATHS, ...FILE_PATHS].includes(name)) return value;
      const base = (FILE_PATHS.includes(name) && fileRoots[0]) || programsFolder;
      // The arguments of a command keep their quotes.
      return linuxArgument(index === 0 ? expandUserPath(base, value) : value, base, mount);
    };
    return Object.fromEntries(Object.entries(args ?? {}).map(([name, value]) => [name, translate(name, value)]));
  }
}
