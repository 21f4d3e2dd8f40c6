/** Loads a test file or a recipe, and merges it with the arguments of the call. */

import type { Command, FaultStep, ServerPlan } from '../../../src/engines/harness/drivers/servers/server-plan.ts';
import { minimalPlan } from '../../../src/engines/harness/drivers/servers/server-plan.ts';
import { FAULTS, resolveFaultName } from '../../../src/engines/harness/faults/kinds.ts';
import { closestName } from '../../../src/kernel/closest-name.ts';
import { defined } from '../../../src/kernel/defined.ts';
import { fail, renderReceived } from '../../../src/kernel/failure.ts';
import type { Programs } from '../../../src/kernel/programs.ts';
import type { ServerServices, TestFile } from '../../../src/kernel/server-services.ts';
import { shellQuote } from '../../../src/kernel/shell-words.ts';
import { checkDocument } from '../../../src/runtime/registry/check-input.ts';
import { workloadBeside } from '../load-workload.ts';
import type { NodeRequest } from '../nodes/load-node-file.ts';
import type { TestRequest } from '../schema.ts';
import { checkPlaceholders } from './check-placeholders.ts';
import {
  FILE_ARGUMENTS,
  type FileCommand,
  type FileFault,
  type TestFileContent,
  testFileSchema,
} from './test-file-schema.ts';

/** A request whose test file has been loaded. */
export interface LoadedRequest extends NodeRequest {
  readonly servers?: ServerPlan;
}

const NODES_DEFAULT = 3;
/** The released name of a recipe with a setting. */
const STORE_ALIASES: Readonly<Record<string, { readonly store: string; readonly settings: TestRequest['settings'] }>> =
  {
    'etcd-serializable-reads': { store: 'etcd', settings: { reads: 'serializable' } },
  };
/** Settings end up in commands and configuration files, so a caller's value must not contain any syntax. */
const PLAIN_VALUE = /^\w[\w.+-]*(?: \w[\w.+-]*)*$/;

export async function loadTestFile(
  request: TestRequest,
  { programs, providedArguments = [] }: { readonly programs: Programs; readonly providedArguments?: readonly string[] },
): Promise<LoadedRequest> {
  const { file, store = '' } = request;
  // `planOf` reports missing and conflicting targets.
  const targets = [file, request.store, request.program, request.server, request.client];
  if ((file ?? request.store) === undefined || targets.filter((each) => each !== undefined).length > 1) return request;
  const alias = Object.hasOwn(STORE_ALIASES, store) ? STORE_ALIASES[store] : undefined;
  const services = programs.servers ?? failNotAllowed();
  const source = await services.readTestFile(file === undefined ? { store: alias?.store ?? store } : { file });
  const content = checkDocument(testFileSchema, source.document, {
    name: source.name,
    nextStep: 'Compare it with quorate example stores/etcd. Inside [ ] or { }, YAML needs quotes around placeholders.',
  });
  const settings = resolveSettings(content, { ...alias?.settings, ...request.settings });
  const plan = toPlan(content, settings, source, services);
  checkPlaceholders(plan, source.name);
  const inherited = FILE_ARGUMENTS.filter(
    (name) => !providedArguments.includes(name) && !Object.hasOwn(defined(request.scenario ?? {}), name),
  );
  const workload = content.workload && workloadBeside(source, content.workload);
  const withDefaults = { ...content, workload, nodes: content.nodes ?? NODES_DEFAULT };
  return {
    ...request,
    ...defined(Object.fromEntries(inherited.map((name) => [name, withDefaults[name]]))),
    timeouts: { ...content.timeouts, ...request.timeouts },
    servers: plan,
  };
}

function failNotAllowed(): never {
  return fail('program/not_allowed', {
    message: 'servers cannot be started here',
    expected: 'Linux or macOS, and permission to start programs',
    nextStep: 'The operator can allow it with quorate serve --run FOLDER. On Windows, run quorate inside WSL.',
  });
}

function resolveSettings(
  { settings }: TestFileContent,
  overrides: NonNullable<TestRequest['settings']>,
): ServerPlan['settings'] {
  const names = Object.keys(settings);
  const unknown = Object.keys(overrides).find((name) => !names.includes(name));
  if (unknown !== undefined) {
    const closest = closestName(unknown, names);
    fail('input/invalid', {
      message: `there is no such setting${closest === undefined ? '' : `; did you mean ${closest}?`}`,
      path: 'settings',
      received: renderReceived(unknown),
      expected: names.length === 0 ? 'no settings' : `one of ${names.join(', ')}`,
      nextStep: 'Remove the setting, or declare it under settings in the test file.',
    });
  }
  const values = Object.entries(settings).map(([name, setting]) => {
    const { default: defaultValue, choices } =
      typeof setting === 'object' ? setting : { default: setting, choices: undefined };
    const value = `${overrides[name] ?? defaultValue}`;
    const isValid = choices?.map(String).includes(value) ?? (value === `${defaultValue}` || PLAIN_VALUE.test(value));
    if (isValid) return [name, value] as const;
    return fail('input/invalid', {
      message: 'the setting cannot have this value',
      path: `settings.${name}`,
      received: renderReceived(value),
      expected: choices === undefined ? 'words of letters, digits and _.+-' : `one of ${choices.join(', ')}`,
      nextStep: `For example: --setting ${shellQuote(`${name}=${choices?.[0] ?? defaultValue}`)}`,
    });
  });
  return Object.fromEntries(values);
}

function toPlan(
  content: TestFileContent,
  settings: ServerPlan['settings'],
  { directory, name }: TestFile,
  services: ServerServices,
): ServerPlan {
  const { server, init, setup, ready, leader, ports, path } = content;
  const groups = content.faults?.map((entry) => [entry].flat());
  const processes = typeof server === 'string' || Array.isArray(server) ? { server } : server;
  return {
    ...minimalPlan([], toCommand(content.client)),
    ...mapValues(defined({ init, setup, ready, leader }), toCommand),
    server: mapValues(processes, toCommand),
    files: mapValues(content.files, (file) =>
      typeof file === 'string' ? file : services.readTemplate(directory, file.from),
    ),
    env: mapValues(content.env, String),
    settings,
    ports,
    path,
    directory,
    requires: content.requires.map((each) => ('check' in each ? { ...each, check: toCommand(each.check) } : each)),
    isNonRoot: content.non_root,
    schedule: groups?.map((group) => group.map((fault) => toStep(fault, name))),
    commandFaults: commandFaultsOf(groups?.flat() ?? [], name),
  };
}

function commandFaultsOf(faults: readonly FileFault[], fileName: string): ServerPlan['commandFaults'] {
  const entries = faults.flatMap((fault) =>
    typeof fault === 'object' && 'name' in fault
      ? [[fault.name, { start: toCommand(fault.start), end: fault.end && toCommand(fault.end) }] as const]
      : [],
  );
  const commands = Object.fromEntries(entries);
  const [clash] = entries.find(([name, each]) => JSON.stringify(each) !== JSON.stringify(commands[name])) ?? [];
  if (clash === undefined) return commands;
  return fail('input/conflict', {
    message: `${fileName} has two different faults with the same name`,
    path: 'field faults',
    received: renderReceived(clash),
    nextStep: 'Rename one of them.',
  });
}

function toStep(fault: FileFault, fileName: string): FaultStep {
  if (typeof fault === 'string') return { kind: resolveFaultName(fault) };
  const options = { target: fault.target, durationMinMs: fault.seconds && fault.seconds * 1_000 };
  if ('name' in fault) return { kind: 'command', command: fault.name, ...options };
  const kind = resolveFaultName(fault.kind);
  const { targets } = FAULTS[kind];
  if (fault.target === undefined || targets?.includes(fault.target) !== false) return { kind, ...options };
  return fail('input/conflict', {
    message: `${fileName} gives the fault ${fault.kind} a target that it cannot have`,
    path: 'field faults',
    received: fault.target,
    expected: `one of ${targets.join(', ')}`,
    nextStep: 'Remove the target.',
  });
}

function toCommand(command: FileCommand): Command {
  return typeof command === 'string' ? command : command.map(String);
}

function mapValues<From, To>(record: Readonly<Record<string, From>>, map: (value: From) => To): Record<string, To> {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, map(value)]));
}
