/** Builds the supervisor, checks that the system supports it, and prepares what the testbeds of one test share. */
import { lookup } from 'node:dns/promises';
import { chmodSync, copyFileSync, realpathSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fail, renderReceived } from '../../../../kernel/failure.ts';
import type { Redirect, TestbedSpec } from '../../../../kernel/services/testbed.ts';
import { type CommandError, compileC, describeCommandError, runCommand } from '../../../native/compile-c.ts';
import { programEnvironment } from '../../../processes/program-environment.ts';
import { type NodeCompileCache, openNodeCompileCache } from '../node-compile-cache.ts';
import { type Address, parseAddress } from './addresses.ts';
import type { StoreAddresses } from './advice.ts';
import { ISOLATION_SOURCES } from './sources.generated.ts';
import { envFilesIn } from './variables.ts';
import { VersionGuard } from './version-guard.ts';

const SUPERVISOR = { name: 'isolation', sources: ISOLATION_SOURCES, args: ['supervisor.c'] };

export interface IsolationSetup {
  readonly spec: TestbedSpec;
  readonly stores: StoreAddresses;
  /** A temporary folder that the stores' user can enter. */
  readonly folder: string;
  /** Absent if the operator has switched isolation off. */
  readonly supervisor: string | undefined;
  /** The listed hosts and sockets. Each name is resolved once, so the processes get exactly the allowed addresses. */
  readonly external: readonly (Address & { readonly ips: readonly string[] })[];
  /** The entries that the test has added to compiler caches. */
  readonly created: Set<string>;
  readonly nodeCache: NodeCompileCache | undefined;
  /** The digests of the shared files that an experiment has shown to be only a cache, by their name in reports. */
  readonly caches: Map<string, string>;
  /** The `.env` files beside the test file, and those that a process has opened. */
  readonly envFiles: Set<string>;
  readonly observed: Observed;
  readonly versions: VersionGuard | undefined;
}

/** The activity of the processes of all testbeds. */
export interface Observed {
  readonly redirects: Map<string, Redirect>;
  /** The stores to which an actor has connected. */
  readonly stores: Set<string>;
}

export async function setUpIsolation(
  spec: TestbedSpec,
  stores: StoreAddresses,
  temporaryFolder: string,
): Promise<IsolationSetup> {
  const folder = realpathSync(temporaryFolder);
  return {
    spec,
    stores,
    folder,
    supervisor: isSwitchedOff() ? undefined : await buildSupervisor(folder).catch(failWithoutIsolation),
    external: await resolveExternal(spec),
    created: new Set(),
    nodeCache: openNodeCompileCache(folder),
    caches: new Map(),
    observed: { redirects: new Map(), stores: new Set() },
    versions: spec.upgrade && new VersionGuard(spec.upgrade, spec.actors),
    envFiles: new Set([spec, ...Object.values(spec.services ?? {})].flatMap(({ directory }) => envFilesIn(directory))),
  };
}

/** The switch is a variable of quorate's own process, which neither a tool call nor a test file can set. */
function isSwitchedOff(): boolean {
  const value = process.env.QUORATE_ISOLATION || 'on';
  if (value === 'on' || value === 'off') return value === 'off';
  return fail('input/invalid', {
    message: 'the variable QUORATE_ISOLATION has an unknown value',
    received: renderReceived(value),
    expected: 'on or off',
    nextStep: 'Unset it, so that the test is isolated.',
  });
}

async function buildSupervisor(folder: string): Promise<string> {
  const path = join(folder, 'quorate-isolation');
  copyFileSync(await compileC(SUPERVISOR, programEnvironment(process.env), folder), path);
  chmodSync(path, 0o755);
  await runCommand(path, ['network', folder, path], folder, {});
  return path;
}

function failWithoutIsolation(error: CommandError): never {
  // seccomp(2) returns EBUSY if an inherited filter has a listener. The supervisor runs in the C locale.
  if (/seccomp user notification: .*busy/.test(error.stderr ?? ''))
    fail('program/not_started', {
      message: 'this system cannot isolate a service test, because another seccomp listener already supervises quorate',
      received: describeCommandError(error),
      expected: 'no other listener: Linux allows one per process',
      nextStep:
        'In WSL 2, mirrored networking installs one: set networkingMode=nat under [wsl2] in %UserProfile%\\.wslconfig, and run wsl --shutdown. Elsewhere, the operator can start quorate outside the sandbox that has the listener.',
    });
  return fail('program/not_started', {
    message: 'this system cannot isolate a service test, so nothing was started',
    received: describeCommandError(error),
    expected:
      'Linux 5.9 or newer with its headers, on x86-64 or arm64, with seccomp user notification and a temporary folder that allows executable files',
    nextStep:
      'Use such a system. In a disposable environment without real data or credentials, the operator can start quorate with QUORATE_ISOLATION=off.',
  });
}

async function resolveExternal({ isolation, directory }: TestbedSpec): Promise<IsolationSetup['external']> {
  const { hosts = [], sockets = [] } = isolation ?? {};
  const resolved = hosts.map(parseAddress).map(async (each) => {
    const found = await lookup(each.host, { all: true }).catch(() => []);
    return { ...each, ips: found.map(({ address }) => address) };
  });
  return [
    ...(await Promise.all(resolved)),
    ...sockets.map((path) => ({ host: path.startsWith('@') ? path : resolve(directory, path), ips: [] })),
  ];
}
