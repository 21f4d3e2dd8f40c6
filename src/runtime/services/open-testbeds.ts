/** Implements `TestbedServices.openTestbeds`: checks the system and the commands, and builds the clock library. */

import { chmodSync, copyFileSync, existsSync, realpathSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join, relative, resolve } from 'node:path';
import { fail, renderReceived } from '../../kernel/failure.ts';
import { Inconclusive, type IsolatedTestbeds, type TestbedSpec } from '../../kernel/services/testbed.ts';
import type { LoadedFile, SchemaFiles } from '../../kernel/services/versions.ts';
import { isAllowed, isDirectory, isFile } from '../files/find-program.ts';
import { ownInputs } from '../files/own-inputs.ts';
import { resolveUserPath } from '../files/user-path.ts';
import { COMPILER_PACKAGES, type CommandError, compileC, describeCommandError } from '../native/compile-c.ts';
import { failWithoutLinux } from '../needs-linux.ts';
import { programEnvironment } from '../processes/program-environment.ts';
import { PRELOAD } from './host/clock/page-layout.ts';
import { setUpIsolation } from './host/isolation/setup.ts';
import { envFilesIn, readSecrets } from './host/isolation/variables.ts';
import { type Host, resolveCommand, withFileVariables } from './host/launcher.ts';
import { readProc } from './host/proc-files.ts';
import { areSharedWith, signaturesOf } from './inputs/traced-files.ts';
import { schemaFiles } from './migration-tools/schema-folder.ts';
import { ProcessTestbed } from './process-testbed.ts';
import { Recorder } from './recorder.ts';
import { STORES } from './stores/catalog.ts';
import { explainFullDisk, requireFreeSpace } from './stores/disk-space.ts';
import type { SharedMigrations } from './stores/store-sets.ts';

export async function openTestbeds(spec: TestbedSpec, host: Host): Promise<IsolatedTestbeds> {
  if (process.platform !== 'linux') failWithoutLinux('a service test');
  const env = programEnvironment(process.env);
  requireFiles(spec, host, env);
  for (const [name, service] of Object.entries(spec.services ?? {})) {
    requireFolder(name, service.directory, host);
    requireFiles({ ...spec, ...service }, host, env);
  }
  if (readProc(`${process.pid}/stat`) === '') failWithoutProc();
  const readableFolder = (): string => {
    const folder = host.folder('clock');
    for (const each of [dirname(folder), folder]) chmodSync(each, 0o711);
    return folder;
  };
  const folder = readableFolder();
  requireFreeSpace(dirname(dirname(folder)));
  const preload = join(folder, 'preload.so');
  copyFileSync(await compileC(PRELOAD, env, folder).catch(failWithoutCompiler), preload);
  chmodSync(preload, 0o755);
  const isolation = await setUpIsolation(spec, STORES, folder);
  if (isolation.supervisor === undefined) rejectRedirects(spec);
  const testbeds: ProcessTestbed[] = [];
  let recorder: Recorder | undefined;
  const migrations: SharedMigrations = new Map();
  const settings = signaturesOf(settingFiles(spec));
  const ownFiles = [...settingFiles(spec), ...schemaPaths(spec)];
  let isClosed = false;
  return {
    cores: Math.min(availableParallelism(), host.scope.simulator?.threadsMax ?? Infinity),
    open: async () => {
      if (isClosed) throw new Inconclusive('search/stopped', 'The test was stopped.');
      const testbed = new ProcessTestbed(host, spec, preload, readableFolder(), isolation);
      testbeds.push(testbed);
      await testbed.open(migrations).catch(explainFullDisk);
      return testbed;
    },
    record: (command, handle) => {
      recorder = new Recorder(host, spec, isolation);
      return recorder.record(command, handle);
    },
    isIsolated: isolation.supervisor !== undefined,
    escapes: () =>
      testbeds.flatMap(({ isolation: each }) => [...each.recorded(), ...each.obstacles.dismissed.values()]),
    files: () => ({
      preserved: [...new Set(testbeds.flatMap((testbed) => [...testbed.isolation.files.preserved]))].sort(),
      caches: [...isolation.caches.keys()].sort(),
      hasSessions: testbeds.some((testbed) => testbed.isolation.files.hasSharedSession),
    }),
    redirects: () => [...isolation.observed.redirects.values()],
    usage: () => ({
      stores: [...isolation.observed.stores].sort(),
      ports: testbeds.flatMap((testbed) => testbed.otherPorts(spec.actors[0] ?? '')),
      databaseFiles: testbeds.flatMap((testbed) => testbed.isolation.files.databaseFiles()),
    }),
    areCurrent: () =>
      testbeds[0]?.areStoresCurrent === true &&
      JSON.stringify(signaturesOf(settingFiles(spec))) === JSON.stringify(settings),
    sharesMigrationWith: (old) => {
      const inputs = testbeds[0]?.migrationInputs;
      return (
        inputs !== undefined &&
        !testbeds[0]?.hasMigratedFiles &&
        areSharedWith([...inputs, ...signaturesOf(ownFiles)], old)
      );
    },
    usedFiles: () =>
      isolation.supervisor === undefined ? undefined : [...testbeds.flatMap(usedFilesOf), ...ownFiles, ...ownInputs],
    writtenFiles: () => testbeds.flatMap((testbed) => [...testbed.isolation.files.written]),
    loadedFiles: () => [...(isolation.versions?.loaded ?? []), ...migrationFiles(spec, testbeds[0])],
    secrets: () => readSecrets(spec, isolation.envFiles),
    close: () => {
      if (!isClosed) for (const testbed of testbeds) testbed.close();
      recorder?.close();
      isClosed = true;
    },
  };
}

/** A migration from the cache has started no process. */
function usedFilesOf({ isolation, migrationInputs = [] }: ProcessTestbed): string[] {
  return [...isolation.used.list(), ...migrationInputs.map(([path]) => path)];
}

function migrationFiles({ upgrade }: TestbedSpec, testbed: ProcessTestbed | undefined): LoadedFile[] {
  return (testbed?.migrationInputs ?? []).flatMap(([path]) =>
    isFile(path) ? { path: realpathSync.native(path), isOld: upgrade?.schema === 'old', isMigration: true } : [],
  );
}

/** The files that quorate itself reads when it opens the stores. */
function settingFiles(spec: TestbedSpec): string[] {
  return [spec, ...Object.values(spec.services ?? {})].flatMap(({ directory, stores }) => [
    ...envFilesIn(directory),
    ...Object.values(stores).flatMap(({ path }) => (path === undefined ? [] : resolveUserPath(directory, path))),
    ...Object.values(stores).flatMap(({ schema }) => schema?.before ?? []),
  ]);
}

/** The schema files of each version, and the lists of their folders. */
function schemaPaths(spec: TestbedSpec): string[] {
  const pathsOf = (directory: string, schema: SchemaFiles): string[] => {
    const path = resolve(directory, schema.file);
    const files = existsSync(path) ? schemaFiles(directory, schema).map((file) => resolve(directory, file)) : [];
    return isDirectory(path) ? [`${path}/`, ...files.flatMap((file) => [file, `${dirname(file)}/`])] : files;
  };
  return [spec, spec.upgrade?.old ?? []].flat().flatMap((version) =>
    [spec, ...Object.values(spec.services ?? {})].flatMap(({ directory, stores }) => {
      const folder = resolve(version.directory, relative(spec.directory, directory));
      return Object.values(stores).flatMap(({ schema }) => (schema && 'file' in schema ? pathsOf(folder, schema) : []));
    }),
  );
}

function requireFiles(spec: TestbedSpec, host: Host, env: NodeJS.ProcessEnv): void {
  const mapped = withFileVariables(env, spec, () => '');
  for (const command of spec.commands) resolveCommand(command, spec.directory, host.scope, mapped);
  for (const [name, { schema }] of Object.entries(spec.stores)) {
    if (schema?.before) requireSchemaFile(`${name}.before`, { file: schema.before }, spec, host);
    if (schema && 'file' in schema) requireSchemaFile(name, schema, spec, host);
  }
}

function requireFolder(service: string, directory: string, { scope }: Host): void {
  if (isDirectory(directory) && isAllowed(directory, scope)) return;
  fail(scope.isConfined ? 'program/not_allowed' : 'file/unreadable', {
    message: `there is no such folder${scope.isConfined ? ' in the directory that the operator allowed' : ''}`,
    path: `field services.${service}.folder`,
    received: renderReceived(directory),
    expected: 'a path relative to the test file',
    nextStep: `For example: folder: services/${service}`,
  });
}

function requireSchemaFile(name: string, schema: SchemaFiles, { directory }: TestbedSpec, { scope }: Host): void {
  const paths = schemaFiles(directory, schema).map((file) => resolve(directory, file));
  if (paths.length > 0 && paths.every((path) => isFile(path) && isAllowed(path, scope))) return;
  fail(scope.isConfined ? 'program/not_allowed' : 'file/unreadable', {
    message: `there is no such schema file${schema.tool && paths.length === 0 ? ` for the tool ${schema.tool}` : ''}${scope.isConfined ? ' in the directory that the operator allowed' : ''}`,
    path: `field ${name}`,
    received: renderReceived(schema.file),
    expected:
      'a path relative to the test file or to the folder of its service, a migration command, or true for an empty database',
    nextStep: `For example: ${name}: schema.sql`,
  });
}

function rejectRedirects({ stores }: TestbedSpec): void {
  const [address] = Object.values(stores).flatMap(({ addresses = [] }) => addresses);
  if (address === undefined) return;
  fail('input/conflict', {
    message: 'without isolation, a connection to this address would reach the real server',
    path: 'field redirect',
    received: `${address} with QUORATE_ISOLATION=off`,
    nextStep: "Unset QUORATE_ISOLATION. Or remove redirect, and give the service the store's address with env.",
  });
}

function failWithoutProc(): never {
  return fail('program/not_started', {
    message: 'a service test needs /proc, to see when the processes are idle',
    received: 'Linux without /proc',
    nextStep: 'Mount it: mount -t proc proc /proc',
  });
}

function failWithoutCompiler(error: CommandError): never {
  return fail('program/not_started', {
    message: 'a service test needs a C compiler once, to build its virtual clock',
    received: describeCommandError(error),
    expected: 'cc, with the headers of the C library and of Linux',
    nextStep: `Install them (${COMPILER_PACKAGES}).`,
  });
}
