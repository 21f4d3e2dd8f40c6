/**
 * Extracts the current public surface from the code: everything that programs, scripts and hosts refer to by name. Each
 * section maps names to shapes (see `shape.ts`).
 */
import { readdirSync, readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { Argument, Command, Option } from 'commander';
import * as z from 'zod';
import { SERVER_LIMITS } from '../../src/app/bin/server-limits.ts';
import { createProgram, runCommandLine } from '../../src/app/cli/command-line.ts';
import type { CliContext } from '../../src/app/cli/context.ts';
import { exitCodeOf, exitCodeOfFailure } from '../../src/app/cli/exit-code.ts';
import { ENDPOINT_PATH, HEALTH_PATH } from '../../src/app/mcp/http/handle-request.ts';
import { METADATA_PATH } from '../../src/app/mcp/http/resource-metadata.ts';
import { VIEWER } from '../../src/app/mcp/mcp-apps.ts';
import { PROMPTS } from '../../src/app/mcp/prompts.generated.ts';
import { createResourceCatalog } from '../../src/app/mcp/resource-catalog.ts';
import type { ServerDependencies } from '../../src/app/mcp/server-dependencies.ts';
import { HOSTS } from '../../src/app/setup/host-table.ts';
import { FAILURE_CODES, type FailureCode } from '../../src/kernel/failure.ts';
import { inputSchemaOf, type JsonSchema, outputSchemaOf } from '../../src/runtime/registry/json-schema.ts';
import { TOOL_GROUPS } from '../../src/runtime/registry/tool-groups.ts';
import { registry } from '../../tools/index.ts';
import { crashFileSchema } from '../../tools/test-implementation/modes/crashes/crash-file-schema.ts';
import { nodeFileSchema } from '../../tools/test-implementation/modes/nodes/node-file-schema.ts';
import { testFileSchema } from '../../tools/test-implementation/modes/servers/test-file-schema.ts';
import { serviceFileSchema } from '../../tools/test-service/file/service-file-schema.ts';
import { type Direction, type Shape, shapeOf } from './shape.ts';
import { shapeChanges } from './shape-changes.ts';

const ROOT = fileURLToPath(new URL('../../', import.meta.url));

/** Whether each section is an input or an output of quorate. */
const SECTIONS = {
  arguments: 'input',
  answers: 'output',
  commands: 'input',
  choices: 'input',
  prompts: 'input',
  files: 'input',
  resources: 'output',
  environment: 'output',
  names: 'output',
  exits: 'output',
  failures: 'output',
} as const satisfies Readonly<Record<string, Direction>>;

export type Surface = Readonly<Record<keyof typeof SECTIONS, Readonly<Record<string, Shape>>>>;

/** Returns one line per change that would break a program written against `recorded`. */
export function surfaceChanges(recorded: Partial<Surface>, today: Surface): string[] {
  return Object.entries(SECTIONS).flatMap(([section, side]) => {
    const now = today[section as keyof Surface];
    return Object.entries(recorded[section as keyof Surface] ?? {}).flatMap(([name, shape]) => {
      const current = now[name];
      return current === undefined
        ? [`${section} ${name}: is gone`]
        : shapeChanges(shape, current, side, `${section} ${name}`);
    });
  });
}

export async function currentSurface(): Promise<Surface> {
  const tools = (shape: (tool: (typeof registry.tools)[number]) => Shape): Record<string, Shape> =>
    Object.fromEntries(registry.tools.map((tool) => [tool.name, shape(tool)]));
  return {
    arguments: tools((tool) => shapeOf(inputSchemaOf(tool), 'input')),
    answers: tools((tool) => shapeOf(outputSchemaOf(tool), 'output')),
    commands: commandShapes(await createProgram(SILENT, () => {})),
    choices: choiceShapes(),
    prompts: Object.fromEntries(PROMPTS.map(({ name, arguments: parameters }) => [name, namesOf(parameters)])),
    files: {
      'quorate.yaml': fileShape(testFileSchema),
      'quorate.yaml of services': fileShape(serviceFileSchema),
      'quorate.yaml of crashes': fileShape(crashFileSchema),
      'quorate.yaml of nodes': fileShape(nodeFileSchema),
    },
    resources: resourceShapes(),
    environment: Object.fromEntries(variablesRead().map((name) => [name, 'variable'])),
    names: productNames(),
    exits: {
      ...Object.fromEntries(
        ['holds', 'violated', 'unknown', 'none'].map((verdict) => [
          `verdict-${verdict}`,
          `exit ${exitCodeOf({ ok: true, value: { verdict } })}`,
        ]),
      ),
      'unknown-flag': `exit ${await runCommandLine(['--no-such-flag'], SILENT)}`,
    },
    failures: Object.fromEntries(
      (Object.keys(FAILURE_CODES) as FailureCode[]).map((code) => [
        code,
        `exit ${exitCodeOfFailure({ code, message: '', nextStep: '' })}`,
      ]),
    ),
  };
}

function fileShape(schema: z.ZodType): Shape {
  return shapeOf(z.toJSONSchema(schema, { io: 'input' }) as JsonSchema, 'input');
}

/** A minimal stub that is enough to build the commands and reject an unknown flag. */
const SILENT = {
  version: '',
  registry,
  terminal: { out: { write: () => {} }, err: { write: () => {} }, environment: {} },
} as unknown as CliContext;

/** Keyed by command path, such as `quorate eval grade`. */
function commandShapes(command: Command, parent = ''): Record<string, Shape> {
  const path = `${parent}${command.name()}`;
  const parameters = command.registeredArguments;
  const options = command.options;
  const own: Record<string, Shape> = Object.fromEntries([
    ...parameters.map(argumentShape),
    ...options.flatMap(optionShapes),
  ]);
  const defaultValue: unknown = Reflect.get(command, '_defaultCommandName');
  if (typeof defaultValue === 'string') own['command?'] = `string = ${defaultValue}`;
  const inner = command.commands.map((each) => commandShapes(each, parent === '' ? 'quorate ' : `${path} `));
  return Object.assign({ [path]: own }, ...inner) as Record<string, Shape>;
}

/** Positional arguments are recorded by position, because their names are only help text. */
function argumentShape({ required, variadic, defaultValue }: Argument, index: number): [string, Shape] {
  return [`<${index + 1}>${required ? '' : '?'}${variadic ? ' list' : ''}`, valueShape('string', defaultValue)];
}

function optionShapes({ long, short, required, optional, mandatory, variadic, ...option }: Option): [string, Shape][] {
  const type = required ? 'string' : optional ? 'string or nothing' : 'flag';
  const shape = valueShape(type, option.defaultValue);
  const suffix = `${mandatory ? '' : '?'}${variadic ? ' list' : ''}`;
  const names = [long, short].filter((name) => typeof name === 'string');
  return names.map((name, index) => [`${name}${suffix}`, index === 0 ? shape : `same as ${names[0]}`]);
}

function valueShape(type: string, defaultValue: unknown): string {
  const isSet = defaultValue !== undefined && !(Array.isArray(defaultValue) && defaultValue.length === 0);
  return isSet ? `${type} = ${JSON.stringify(defaultValue)}` : type;
}

/** Argument values that are validated by a table lookup, and so are unknown to the parser. */
function choiceShapes(): Record<string, Shape> {
  const groups = Object.entries(TOOL_GROUPS).map(([name, tools]) => [
    `serve --tools ${name}`,
    `word ${tools.join(' ')}`,
  ]);
  const limits = Object.entries(SERVER_LIMITS).map(([name, { range }]) => [`${name}?`, `integer ${range.join('..')}`]);
  return {
    'setup host': `word ${Object.keys(HOSTS).join(' ')}`,
    'serve --limit': Object.fromEntries(limits),
    ...Object.fromEntries(groups),
  };
}

function namesOf(parameters: readonly { readonly name: string; readonly required: boolean }[]): Shape {
  return Object.fromEntries(parameters.map(({ name, required }) => [`${name}${required ? '' : '?'}`, 'string']));
}

function resourceShapes(): Record<string, Shape> {
  const knowledge = { bibliography: [], glossary: [] };
  const catalog = createResourceCatalog({ registry, knowledge } as unknown as ServerDependencies);
  return Object.fromEntries([
    ...[...catalog.listed, VIEWER].map(({ uri, mimeType }) => [uri, String(mimeType)]),
    ...catalog.templates.map(({ uriTemplate, mimeType }) => [uriTemplate, String(mimeType)]),
    ...[ENDPOINT_PATH, HEALTH_PATH, METADATA_PATH].map((path) => [path, 'http']),
  ]);
}

const VARIABLE_READ = /(?<=\benvironment\.|\bvariable\(')[A-Z_]+\b|(?<=')QUORATE_[A-Z_]+(?=')/g;

/** The environment variables that the source reads. */
function variablesRead(): string[] {
  const files = readdirSync(`${ROOT}src`, { recursive: true, encoding: 'utf8' });
  const product = files.filter((file) => file.endsWith('.ts') && !/\.test\.ts$|\/testdata\//.test(file));
  const names = product.flatMap((file) =>
    [...readFileSync(`${ROOT}src/${file}`, 'utf8').matchAll(VARIABLE_READ)].map(([name]) => name),
  );
  return [...new Set(names)].sort();
}

/** The names by which hosts, package managers and configuration files refer to quorate and its parts. */
function productNames(): Record<string, Shape> {
  const json = (path: string) => JSON.parse(readFileSync(ROOT + path, 'utf8'));
  const plugin = json('.claude-plugin/plugin.json');
  const [server = ''] = Object.keys(plugin.mcpServers);
  const { name, mcpName, bin } = json('package.json');
  return {
    package: name,
    program: Object.keys(bin).join(' '),
    'registry-entry': mcpName,
    'server-of-project': Object.keys(json('.mcp.json').mcpServers).join(' '),
    'tools-in-plugin': `mcp__plugin_${plugin.name}_${server}__*`,
    agent: /^name: (.*)$/m.exec(readFileSync(`${ROOT}agent.md`, 'utf8'))?.[1] ?? '',
    skill: readdirSync(`${ROOT}skills`).join(' '),
  };
}
