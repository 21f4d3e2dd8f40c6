/** Loads the test file of a plain command, and merges it with the arguments of the call. */
import type { CommandPlan } from '../../../../src/engines/harness/drivers/commands/test-command.ts';
import { placeholdersIn } from '../../../../src/engines/harness/drivers/servers/placeholders.ts';
import { minimalPlan } from '../../../../src/engines/harness/drivers/servers/server-plan.ts';
import { allTemplates } from '../../../../src/engines/harness/drivers/servers/server-roles.ts';
import { fail } from '../../../../src/kernel/failure.ts';
import { formatList } from '../../../../src/kernel/format.ts';
import type { TestFile } from '../../../../src/kernel/server-services.ts';
import { checkDocument } from '../../../../src/runtime/registry/check-input.ts';
import type { TestRequest } from '../../schema.ts';
import { checkPlaceholders } from '../servers/check-placeholders.ts';
import { requiredPrograms, resolveSettings } from '../servers/load-test-file.ts';
import { toCommand, toCommands } from '../servers/server-spec.ts';
import { crashFileSchema } from './crash-file-schema.ts';

const EXAMPLE = 'For example: { command: "./save {folder}", recover: "./verify {folder}" }. See quorate example crash.';
const SECONDS_DEFAULT = { search: 30, ready: 60, recovery: 10 };
const ARGUMENTS = [
  'file',
  'mode',
  'settings',
  'seconds',
  'timeouts',
  'disk_model',
  'crash_states',
  'keep',
  'threads',
  'seed',
  'replay',
  'faults',
  'shrink',
  'include',
  'response_format',
];

export function loadCrashFile(source: TestFile, request: TestRequest, provided: readonly string[]): CommandPlan {
  const file = checkDocument(crashFileSchema, source.document, { name: source.name, nextStep: EXAMPLE });
  const timeouts = { ...file.timeouts, ...request.timeouts };
  rejectArguments({ ...request, timeouts }, provided);
  const { seconds = file.seconds, crash_states: statesMax = file.crash_states } = request;
  const [command, recover] = [toCommand(file.command), toCommand(file.recover)];
  const env = Object.fromEntries(Object.entries(file.env).map(([name, value]) => [name, String(value)]));
  const common = {
    ...toCommands({ init: file.init, version: file.version }),
    env,
    settings: resolveSettings(file, request.settings ?? {}),
    requires: requiredPrograms(file),
    directory: source.directory,
    path: file.path,
  };
  const asServer = { ...minimalPlan(command, recover), ...common };
  checkPlaceholders(asServer, source.name);
  const foreign = placeholdersIn(allTemplates(asServer)).find(
    ({ name, isKnown }) => isKnown && name !== 'folder' && name !== 'setting',
  );
  if (foreign !== undefined) failOnPlaceholder(`${source.name} has a placeholder that only servers have`, foreign.text);
  for (const [field, template] of Object.entries({ command, recover })) {
    if (placeholdersIn([template, Object.values(env)].flat()).some(({ name }) => name === 'folder')) continue;
    failOnPlaceholder(`${field} does not get {folder}, the only folder in which crashes are tested`, String(template));
  }
  return {
    ...common,
    command,
    recover,
    model: request.disk_model ?? file.disk_model ?? 'ext4',
    commandTimeoutMs: 1_000 * (timeouts.ready ?? SECONDS_DEFAULT.ready),
    recoveryTimeoutMs: 1_000 * (timeouts.recovery ?? SECONDS_DEFAULT.recovery),
    searchMs: 1_000 * (seconds ?? (statesMax === undefined ? SECONDS_DEFAULT.search : Infinity)),
    statesMax: statesMax ?? Infinity,
    threads: request.threads ?? Infinity,
    seed: request.replay?.seed ?? request.seed,
  };
}

function failOnPlaceholder(message: string, received: string): never {
  const expected = '{folder} in the command or in env, and optionally {setting:NAME}';
  return fail('input/invalid', { message, received: JSON.stringify(received), expected, nextStep: EXAMPLE });
}

function rejectArguments({ mode, include, faults, timeouts = {} }: TestRequest, provided: readonly string[]): void {
  const refused = [
    ...provided.filter((name) => !ARGUMENTS.includes(name)),
    ...(mode === 'simulated' ? ['mode simulated'] : []),
    ...(faults === undefined || faults.join() === 'power-loss' ? [] : ['faults other than power-loss']),
    ...include.filter((name) => name === 'history' || name === 'timeline_svg'),
    ...['failover', 'request'].filter((name) => name in timeouts).map((name) => `timeouts.${name}`),
  ];
  if (refused.length === 0) return;
  fail('input/conflict', {
    message: `the crash test of a command does not support ${formatList(refused, 'or')}`,
    received: refused.join(', '),
    expected: 'settings, seconds, crash_states, disk_model, keep, threads or seed',
    nextStep: 'Remove the argument.',
  });
}
