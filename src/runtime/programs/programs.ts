/**
 * Implements `Programs`, starting each program in its own process group.
 *
 * No group outlives this process. A watchdog shell reads from a pipe; when the pipe closes, even after SIGKILL, the
 * watchdog kills the groups and removes their files.
 */

import { type ChildProcess, spawn } from 'node:child_process';
import { accessSync, constants, mkdtempSync, rm, rmSync, statfsSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative, resolve } from 'node:path';
import { performance } from 'node:perf_hooks';
import { attempt } from '../../kernel/failure.ts';
import type { ProgramListener, Programs, RunningProgram } from '../../kernel/programs.ts';
import type { Relay } from '../../kernel/relay.ts';
import type { ServerServices } from '../../kernel/server-services.ts';
import type { TestbedServices } from '../../kernel/services/testbed.ts';
import type { SimulatorPool } from '../../kernel/simulator-pool.ts';
import { findModule, findProgram, type ProgramScope } from '../files/find-program.ts';
import { saveInFolder } from '../files/save-file.ts';
import { resolveUserPath } from '../files/user-path.ts';
import { failWithoutLinux } from '../needs-linux.ts';
import { createConnectionOwners } from '../processes/connection-owners.ts';
import { createDisks } from '../processes/disks/disks.ts';
import { programEnvironment } from '../processes/program-environment.ts';
import { freePort, isPortFree, openRelay } from '../processes/relay.ts';
import { prepareLaunch } from '../processes/servers/launch.ts';
import { openLogFolder } from '../processes/servers/log-folder.ts';
import { openNamespaces } from '../processes/servers/namespaces.ts';
import { createTestFiles, type TestFiles } from '../processes/servers/test-files.ts';
import { type ProcessSpec, startProcess } from '../processes/start-process.ts';
import { isStoreClient, startStoreClient } from '../processes/store-clients.ts';
import type { BuiltinGuard } from '../sandboxes/javascript/user-module.ts';
import { listFindings } from '../services/findings-folder.ts';
import type { Host } from '../services/host/launcher.ts';
import { openDebugLog } from './debug-log.ts';
import { NO_PROGRAMS } from './no-programs.ts';
import { projectState } from './project-state.ts';

/**
 * The watchdog script. It is notified when a group starts or ends, and finally kills the remaining groups one by one,
 * since some shells accept only one group per `kill`.
 *
 * A program that daemonizes leaves its group, but on Linux it can still be found: its working directory or TMPDIR is
 * inside our temporary directory.
 */
const WATCHDOG_SCRIPT = `
groups=
folder=
while read -r what value; do
  [ "$what" = folder ] && folder=$value && continue
  others=
  for each in $groups; do [ "$each" = "$value" ] || others="$others $each"; done
  groups=$others
  [ "$what" = ended ] || groups="$groups $value"
done
for group in $groups; do kill -9 "-$group"; done
[ -z "$folder" ] && exit
for process in $(
  ls -l /proc/[0-9]*/cwd 2>/dev/null | sed -n "s|.* /proc/\\([0-9]*\\)/cwd -> $folder/.*|\\1|p"
  grep -lsF "TMPDIR=$folder/" /proc/[0-9]*/environ | sed 's|[^0-9]||g'
); do kill -9 "$process"; done
rm -rf "$folder"`;

const MEMORY_FOLDER = '/dev/shm';
const MEMORY_FREE_BYTES_MIN = 2 * 1024 ** 3;

export interface StartedPrograms extends Programs {
  /** Kills all running programs and simulators. */
  close(): void;
}

/** A simulation of JavaScript runs in threads. Real processes need `sh`, process groups and signals. */
function createWindowsPrograms(scope: ProgramScope, calledMs: number): StartedPrograms {
  const timers = createTimers();
  const folders = createFolders(undefined, tmpdir);
  const simulators = createSimulators(scope, () => folders.create('build'));
  return {
    ...NO_PROGRAMS,
    calledMs,
    after: timers.after,
    start: failOnWindows,
    failOnPlatform: failOnWindows,
    openSimulator: simulators.open,
    simulationOnly: createTestFiles(scope),
    loadWorkload: async (path) => loadModule(findModule('workload', path, scope)),
    close: () => {
      timers.cancelAll();
      simulators.closeAll();
      folders.close();
    },
  };
}

function failOnWindows(): never {
  return failWithoutLinux('any test but a simulation of JavaScript or TypeScript', 'win32');
}

export function createPrograms(
  scope: ProgramScope,
  calledMs = performance.now(),
  platform: NodeJS.Platform = process.platform,
): StartedPrograms {
  if (platform === 'win32') return createWindowsPrograms(scope, calledMs);
  const watchdog = createWatchdog();
  const running = new Set<RunningProgram>();
  const timers = createTimers();
  /** The ports of this call's servers and relays. Built-in clients may connect only to these ports. */
  const ports = new Set<number>();
  const relays = new Set<Relay>();
  /** Programs by process group id. */
  const groups = new Map<number, RunningProgram>();
  const ownerOf = createConnectionOwners(() => new Set(groups.keys()));
  const folders = createFolders(watchdog);
  const dataFolders = createFolders(createWatchdog(), memoryOrTemporaryFolder);
  const simulators = createSimulators(scope, () => folders.create('build'));
  const testFiles = createTestFiles(scope);
  const start = (spec: ProcessSpec, listener: ProgramListener): RunningProgram => {
    const program = startProcess(spec, listener, watchdog.notify, () => {
      running.delete(program);
      if (program.pid !== undefined) groups.delete(program.pid);
    });
    running.add(program);
    if (program.pid !== undefined) groups.set(program.pid, program);
    return program;
  };
  return {
    nowMs: () => performance.now(),
    debug: openDebugLog(),
    calledMs,
    clockSpeed: 1,
    after: timers.after,
    freePort: async () => {
      const port = await freePort();
      ports.add(port);
      return port;
    },
    isPortFree,
    folder: folders.create,
    openSimulator: simulators.open,
    loadWorkload: async (path) => loadModule(findModule('workload', path, scope)),
    testbeds: createTestbedServices({ scope, folder: folders.create, dataFolder: dataFolders.create, start }),
    relay: async (toPort, isOpen, latencyMs) => {
      const relay = await openRelay(toPort, (port) => isOpen(() => groups.get(ownerOf(port) ?? 0)), latencyMs);
      relays.add(relay);
      ports.add(relay.port);
      return relay;
    },
    servers: createServerServices(scope, testFiles, folders.create, start),
    start: (command, listener, temporaryFolder, clockSpeed = 1, options) => {
      if (isStoreClient(command)) return startStoreClient(command, options?.enter ? undefined : ports, listener);
      const env = programEnvironment(process.env, { temporaryFolder, clockSpeed, path: scope.path });
      if (options === undefined)
        return start({ command: findProgram(command, scope), directory: scope.directory, env }, listener);
      const launch = prepareLaunch(command, options, scope, testFiles.isRecipe(options.directory ?? ''));
      return start({ ...launch, env: { ...env, ...launch.env } }, listener);
    },
    close: () => {
      timers.cancelAll();
      for (const program of running) program.kill();
      for (const relay of relays) relay.close();
      simulators.closeAll();
      for (const each of [folders, dataFolders]) each.close();
    },
  };
}

function createServerServices(
  scope: ProgramScope,
  { readTestFile, readTemplate, isRecipe }: TestFiles,
  createFolder: Programs['folder'],
  start: (spec: ProcessSpec, listener: ProgramListener) => RunningProgram,
): ServerServices {
  return {
    disks: createDisks(programEnvironment(process.env), () => createFolder('supervisor'), scope.directory),
    wallTime: (atMs) => new Date(performance.timeOrigin + atMs).toISOString(),
    openLogFolder: () => openLogFolder(scope.directory),
    readTestFile,
    readTemplate,
    // Looking a program up starts nothing, so a confined call may learn that a system command exists.
    isInstalled: (program, options) => {
      const mayLookUp = !program.includes('/') || isRecipe(options.directory ?? '');
      return attempt(() => prepareLaunch([program], options, scope, mayLookUp)).ok;
    },
    writeFile: saveInFolder,
    removeFile: (folder, name) => rmSync(join(folder, name), { force: true }),
    removeFolder: (folder) => {
      // A server that is still dying may add a file. The end of the call removes the rest.
      rm(folder, { recursive: true, force: true, maxRetries: 3 }, () => {});
    },
    openWallClock: async (folder) =>
      (await import('../processes/servers/wall-clock.ts')).openWallClock(folder, programEnvironment(process.env)),
    openNamespaces: (request) => openNamespaces(request, { folder: createFolder('network'), start }),
  };
}

function memoryOrTemporaryFolder(): string {
  try {
    accessSync(MEMORY_FOLDER, constants.W_OK);
    const { bavail, bsize } = statfsSync(MEMORY_FOLDER);
    return bavail * bsize >= MEMORY_FREE_BYTES_MIN ? MEMORY_FOLDER : temporaryFolder();
  } catch {
    return temporaryFolder();
  }
}

/** The loader splits LD_PRELOAD at spaces and colons, and has no way to escape them. */
function temporaryFolder(): string {
  return /[\s:]/.test(tmpdir()) ? '/tmp' : tmpdir();
}

/** Closing the folders closes their watchdog too. */
function createFolders(
  watchdog: Watchdog | undefined,
  parent = temporaryFolder,
): { readonly create: Programs['folder']; readonly close: () => void } {
  let root: string | undefined;
  return {
    create: (name) => {
      if (root === undefined) {
        root = mkdtempSync(join(parent(), 'quorate-test-'));
        watchdog?.notify('folder', root);
      }
      return mkdtempSync(join(root, `${name}-`));
    },
    close: () => {
      watchdog?.close();
      if (root !== undefined) rmSync(root, { recursive: true, force: true, maxRetries: 5 });
    },
  };
}

function createTestbedServices(host: Host): TestbedServices {
  return {
    isConfined: host.scope.isConfined,
    variable: (name) => programEnvironment(process.env)[name],
    relativePath: (directory, path) =>
      relative(resolve(host.scope.directory, directory), resolveUserPath(host.scope.directory, path)),
    listFindings: (folder) => listFindings(folder, host.scope),
    findBase: async (...input) => (await import('../services/changes/base-revision.ts')).findBase(...input),
    readRecording: async (directory, path, onEntry) =>
      (await import('../services/recording-file.ts')).readRecordingFile(
        resolveUserPath(resolve(host.scope.directory, directory), path),
        host.scope,
        onEntry,
      ),
    readFile: async (directory, path, field) =>
      (await import('../services/input-file.ts')).readInputFile(directory, path, field, host.scope),
    readProject: async (testFile) => (await import('../services/project-folder.ts')).readProject(testFile, host.scope),
    prepareOldVersion: async (request) =>
      (await import('../services/upgrade/old-version.ts')).prepareOldVersion(request, host),
    compareSchema: async (...input) =>
      (await import('../services/migration-tools/compare-schema.ts')).compareSchema(...input),
    compareVersions: async (...input) =>
      (await import('../services/upgrade/compare-versions.ts')).compareVersions(...input),
    findText: async (...input) => (await import('../files/find-text.ts')).findText(...input),
    openTestbeds: async (spec) => (await import('../services/open-testbeds.ts')).openTestbeds(spec, host),
    projectState: (testFile, outputs, old) => projectState(resolve(host.scope.directory, testFile), outputs, old?.root),
    loadCheck: async (path) => {
      const { guardCheckBuiltin } = await import('../services/host/isolation/module-guard.ts');
      return loadModule(findModule('check', path, host.scope), guardCheckBuiltin);
    },
  };
}

async function loadModule(path: string, guard?: BuiltinGuard): ReturnType<Programs['loadWorkload']> {
  const { loadUserModule } = await import('../sandboxes/javascript/user-module.ts');
  return loadUserModule(path, guard);
}

function createSimulators(
  scope: ProgramScope,
  createScratchDirectory: () => string,
): { readonly open: Programs['openSimulator']; readonly closeAll: () => void } {
  const pools: SimulatorPool[] = [];
  let isClosed = false;
  return {
    open: async (request) => {
      const { openSimulator } = await import('../processes/open-simulator.ts');
      const pool = await openSimulator(request, scope, createScratchDirectory);
      pools.push(pool);
      const onAbort = (): void => void pool.close();
      if (isClosed || request.signal?.aborted === true) await pool.close();
      else request.signal?.addEventListener('abort', onAbort, { once: true });
      // Many calls may share one signal.
      return {
        ...pool,
        close: () => pool.close().finally(() => request.signal?.removeEventListener('abort', onAbort)),
      };
    },
    closeAll: () => {
      isClosed = true;
      for (const pool of pools) void pool.close();
    },
  };
}

interface Watchdog {
  readonly notify: (event: 'began' | 'ended' | 'folder', value: number | string) => void;
  readonly close: () => void;
}

/** The shell is started lazily, on the first notification. */
function createWatchdog(): Watchdog {
  let shell: ChildProcess | undefined;
  return {
    notify: (event, value) => {
      const env = programEnvironment(process.env);
      shell ??= spawn('/bin/sh', ['-c', WATCHDOG_SCRIPT], { detached: true, stdio: ['pipe', 'ignore', 'ignore'], env });
      // Once closed, the shell has killed all remaining programs.
      if (shell.stdin?.writable === true) shell.stdin.write(`${event} ${value}\n`);
    },
    close: () => shell?.stdin?.end(),
  };
}

function createTimers(): Pick<Programs, 'after'> & { readonly cancelAll: () => void } {
  const timers = new Set<NodeJS.Timeout>();
  return {
    after: (delayMs, callback) => {
      const timer = setTimeout(() => {
        timers.delete(timer);
        callback();
      }, delayMs);
      timers.add(timer);
      return () => {
        clearTimeout(timer);
        timers.delete(timer);
      };
    },
    cancelAll: () => {
      for (const timer of timers) clearTimeout(timer);
    },
  };
}
