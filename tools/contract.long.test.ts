/**
 * The contract that every tool must satisfy: the rules that hosts and models impose, checked against the real registry.
 */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Ajv2020, type ValidateFunction } from 'ajv/dist/2020.js';
import { countTokens } from 'gpt-tokenizer/encoding/o200k_base';
import { describe, expect, test } from 'vitest';
import * as z from 'zod';
import { describeTools } from '../src/app/mcp/tool-requests.ts';
import type { Failure, Result } from '../src/kernel/failure.ts';
import { roundSignificant } from '../src/kernel/rounding.ts';
import { renderOutcome } from '../src/runtime/registry/call-tool.ts';
import type { ToolResult } from '../src/runtime/registry/define-tool.ts';
import { describeTool } from '../src/runtime/registry/define-tool.ts';
import {
  inputOutlineOf,
  inputSchemaOf,
  type JsonSchema,
  outputSchemaOf,
  resultSchemasOf,
} from '../src/runtime/registry/json-schema.ts';
import { RESULT_BYTES_MAX } from '../src/runtime/registry/limit-result-size.ts';
import { repairArguments } from '../src/runtime/registry/repair-arguments.ts';
import { inputSchemaViolations, outputSchemaViolations } from '../src/runtime/registry/schema-rules.ts';
import { withSources } from '../src/runtime/registry/tool-groups.ts';
import type { AnyTool } from '../src/runtime/registry/tool-registry.ts';
import { type NextCall, responseFormatField, seedField, timeLimitField } from '../src/runtime/schemas/common-fields.ts';
import { createMemoryRunStore } from '../src/runtime/store/memory-run-store.ts';
import { createInProcessExecutor } from '../src/runtime/threads/in-process-executor.ts';
import { registry } from './index.ts';
import { serviceArguments } from './testing/schema.ts';

const FOLDER = fileURLToPath(new URL('.', import.meta.url));

/** Claude Code names a tool `mcp__plugin_<plugin>_<server>__<tool>`, and hosts accept at most 64 characters. */
const PLUGIN_PREFIX = 'mcp__plugin_quorate_quorate__';
const QUALIFIED_NAME_LENGTH_MAX = 64;
const SERVER_AND_TOOL_LENGTH_MAX = 60;

/** Hosts accept 4,096 characters, but a model pays for every tool that it loads. */
const DESCRIPTION_LENGTH_MAX = 800;
const TOOL_COUNT_MAX = 20;
/** With every tool, as `serve --run` lists them. */
const LIST_TOKENS_MAX = 10_000;

/** Arguments that select extra output, or that are only recorded. They cannot change a verdict or a number. */
const WITHOUT_EFFECT_ON_ANSWER: ReadonlySet<string> = new Set(['include', 'charts', 'list_limit', 'threads', 'keep']);

/** Objects whose fields the caller copies from a result, or that the tool list names elsewhere. */
const COPIED_OBJECTS: ReadonlySet<string> = new Set([
  'review_solution.problem',
  'review_solution.solution',
  'prepare_handoff.problem',
  'test_implementation.replay',
  'test_service.scenario',
]);

/** Applies to every example. The median for realistic questions is much lower; see `npm run answer-tokens`. */
const BRIEF_TOKENS_MAX = 810;

const tools = registry.tools.map((tool) => [tool.name, tool] as const);

/** The clock is frozen, so that results do not depend on the speed of the machine. */
const call = (tool: AnyTool, args: unknown): Promise<Result<ToolResult>> =>
  createInProcessExecutor({ registry, runs: createMemoryRunStore(), nowMs: () => 0 }).call(tool.name, args);

/** Caches the result of each example, which several tests use. */
const results = new Map<unknown, Promise<Result<ToolResult>>>();
function resultOf(tool: AnyTool, { input }: AnyTool['examples'][number]): Promise<Result<ToolResult>> {
  const result = results.get(input) ?? call(tool, input);
  results.set(input, result);
  return result;
}

describe.each(tools)('%s', (name, tool) => {
  const file = `${name.replaceAll('_', '-')}/tool.ts`;

  test('is defined in a folder with its name, and has a test', () => {
    expect(name).toMatch(/^[a-z][a-z0-9_]*$/);
    expect(existsSync(FOLDER + file), `tools/${file}`).toBe(true);
    expect(readdirSync(dirname(FOLDER + file))).toContainEqual(expect.stringMatching(/^tool\.(?:\w+\.)?test\.ts$/));
    expect(readFileSync(FOLDER + file, 'utf8')).toContain(`name: '${name}'`);
  });

  test('has a name that hosts do not truncate', () => {
    expect(`${PLUGIN_PREFIX}${name}`.length).toBeLessThanOrEqual(QUALIFIED_NAME_LENGTH_MAX);
    expect(`quorate${name}`.length).toBeLessThanOrEqual(SERVER_AND_TOOL_LENGTH_MAX);
  });

  test('has a short description, with use cases and exclusions', () => {
    expect(tool.title).toMatch(/^[A-Z].{4,59}$/);
    expect(tool.description).toMatch(/^[A-Z].*\.$/s);
    for (const clause of [tool.useWhen, tool.notFor]) expect(clause).toMatch(/^[^A-Z].*[^.\s]$/s);
    expect(describeTool(tool).length).toBeLessThanOrEqual(DESCRIPTION_LENGTH_MAX);
  });

  test('is annotated as read-only and closed-world, unless it starts programs', () => {
    // A user's program can do anything.
    expect(tool.annotations).toEqual(
      tool.startsPrograms === true
        ? { readOnlyHint: false, destructiveHint: false, idempotentHint: false, openWorldHint: true }
        : { readOnlyHint: true, openWorldHint: false },
    );
  });

  test('has an input schema that all hosts and models support', () => {
    expect(inputSchemaViolations(inputSchemaOf(tool))).toEqual([]);
  });

  test('lists every argument that can change the answer, with its type and its fields', () => {
    const { properties: listed } = inputOutlineOf(tool);
    const hidden = Object.entries(inputSchemaOf(tool).properties).flatMap(([argument, schema]) => {
      if (isAlias(schema) || WITHOUT_EFFECT_ON_ANSWER.has(argument)) return [];
      if (name === 'test_implementation' && argument in serviceArguments) return [];
      const outline = listed[argument];
      if ((outline?.type ?? outline?.anyOf) === undefined) return [argument];
      if (COPIED_OBJECTS.has(`${name}.${argument}`)) return [];
      const words = new Set(JSON.stringify(outline).match(/\w+/g));
      // A field may repeat a top-level argument, which it overrides.
      return fieldsOf(schema, (field) => field in listed)
        .filter((field) => !words.has(field))
        .map((field) => `${argument}.${field}`);
    });
    expect(hidden, 'use terse() instead of unlisted(), or describe an alias as "Alias for NAME."').toEqual([]);
  });

  test('uses the shared definitions of seed, time_limit_ms and response_format', () => {
    const { properties } = inputSchemaOf(tool);
    const shared = { seed: seedField, time_limit_ms: timeLimitField, response_format: responseFormatField };
    for (const [field, schema] of Object.entries(shared)) {
      // The default time limit of a tool that names its files follows their size.
      if (!(field in properties) || (field === 'time_limit_ms' && tool.filesToRead !== undefined)) continue;
      const { $schema: _, ...expected } = z.toJSONSchema(schema, { io: 'input' });
      expect(properties[field]).toEqual(expected);
    }
  });

  test('has an output schema that describes every field', () => {
    expect(outputSchemaViolations(outputSchemaOf(tool))).toEqual([]);
    expect(outputSchemaOf(tool).required).toEqual(expect.arrayContaining(['summary', 'reproduce']));
  });

  test('declares the fields that truncation adds', () => {
    expect(Object.keys(outputSchemaOf(tool).properties)).toEqual(expect.arrayContaining(['next_steps', 'run']));
  });

  test('has schemas that a JSON Schema validator compiles', () => {
    for (const schemaOf of [inputSchemaOf, outputSchemaOf, briefSchemaOf])
      expect(validatorOf(tool, schemaOf)).toBeTypeOf('function');
  });

  describe.each(tool.examples.map((example) => [example.title, example] as const))('example: %s', (_, example) => {
    test('suggests valid calls, as data and not inside a next step', async () => {
      const outcome = await resultOf(tool, example);
      if (!outcome.ok) return;
      for (const next of (outcome.value.next_calls ?? []) as NextCall[]) {
        const target = registry.tools.find((each) => each.name === next.tool);
        expect(target?.input.safeParse(next.arguments), next.purpose).toMatchObject({ success: true });
      }
      // The registry prepends its own paging notice to a truncated result.
      const steps = ((outcome.value.next_steps ?? []) as string[]).filter((step) => !step.startsWith('Shortened:'));
      expect(steps.filter((step) => tools.some(([other]) => step.includes(`${other} {`)))).toEqual([]);
    });

    test('has arguments that both zod and Ajv accept', () => {
      const validate = validatorOf(tool, inputSchemaOf);
      expect(validate(example.input), JSON.stringify(validate.errors)).toBe(true);
      expect(tool.input.safeParse(example.input).success).toBe(true);
    });

    test('returns a valid result within the size limit, or the documented error', async () => {
      const outcome = await resultOf(tool, example);
      if (example.fails !== undefined) {
        expect(outcome).toMatchObject({ ok: false, failure: { code: example.fails } });
        return;
      }
      if (!outcome.ok) throw new Error(renderOutcome(outcome));
      expectValid(tool, outcome.value);
      expect(Buffer.byteLength(renderOutcome(outcome))).toBeLessThanOrEqual(RESULT_BYTES_MAX);
    });

    test('returns a brief result that is a subset of the full result, within the token limit', async () => {
      const full = await resultOf(tool, example);
      const brief = await call(tool, { ...example.input, response_format: 'brief' });
      if (!full.ok || !brief.ok) {
        expect(brief.ok).toBe(full.ok);
        return;
      }
      const validate = validatorOf(tool, briefSchemaOf);
      expect(validate(JSON.parse(renderOutcome(brief))), JSON.stringify(validate.errors)).toBe(true);
      expect(brief.value.summary).toBe(full.value.summary);
      expect(partsNotIn(full.value, brief.value)).toEqual([]);
      expect(countTokens(renderOutcome(brief)) - runbookStepTokens(brief.value)).toBeLessThanOrEqual(BRIEF_TOKENS_MAX);
    });

    test('is deterministic', async () => {
      expect(renderOutcome(await call(tool, example.input))).toBe(renderOutcome(await resultOf(tool, example)));
    });
  });

  test('has a first example that succeeds or fails as documented', async () => {
    expect(tool.examples.length).toBeGreaterThan(0);
    const [first] = tool.examples;
    if (first === undefined) return;
    const outcome = await resultOf(tool, first);
    if (!outcome.ok) expect(outcome.failure.code).toBe(first.fails);
  });

  describe('rejects invalid arguments with the path, the expected value and a working call', () => {
    const example = tool.examples[0]?.input as Record<string, unknown>;

    const isRejected = (args: unknown): boolean => !tool.input.safeParse(repairArguments(tool, args)).success;

    test.each(malformedInputs(example).filter(([, args]) => isRejected(args)))('%s', async (_, args, path) => {
      const failure = await failureOf(tool, args);
      expect(failure.code).toMatch(/^input\//);
      if (path !== '') expect(failure.path?.startsWith(path), `${failure.path} is within ${path}`).toBe(true);
      expect(failure.expected).toBeTruthy();
      if (failure.code !== 'input/missing') expect(failure.received ?? failure.path).toBeTruthy();
      expect(failure.nextStep).toContain(`${name} ${JSON.stringify(example)}`);
    });

    test.each(hostileInputs(example))('%s', async (_, args) => {
      const failure = await failureOf(tool, args);
      expect(failure.code).toMatch(/^input\//);
      expect(failure.nextStep).toContain(name);
      expect(JSON.stringify(failure).length).toBeLessThan(3_000 + JSON.stringify(example).length);
      expect(({} as Record<string, unknown>).polluted).toBeUndefined();
    });
  });
});

describe('the list of tools', () => {
  test('is short', () => {
    expect(registry.tools.length).toBeLessThanOrEqual(TOOL_COUNT_MAX);
  });

  test('costs fewer than 10,000 tokens with every tool', ({ annotate }) => {
    const tokens = countTokens(JSON.stringify({ tools: describeTools(withSources(registry)) }));
    process.stdout.write(`tools/list: ${tokens} of ${LIST_TOKENS_MAX} tokens\n`);
    expect(tokens).toBeLessThan(LIST_TOKENS_MAX);
    return annotate(`${tokens} tokens`);
  });
});

function isAlias({ description }: JsonSchema): boolean {
  return description?.startsWith('Alias ') === true;
}

/** The names of the fields at any depth and in any form, except aliases and the subtrees that `isSkipped` selects. */
function fieldsOf(schema: JsonSchema, isSkipped: (field: string) => boolean): string[] {
  const fields = Object.entries((schema.properties ?? {}) as Record<string, JsonSchema>).filter(
    ([name, field]) => !isAlias(field) && !isSkipped(name),
  );
  const forms = [schema.items ?? [], schema.anyOf ?? []].flat() as JsonSchema[];
  const inner = [...fields.map(([, field]) => field), ...forms].flatMap((each) => fieldsOf(each, isSkipped));
  return [...fields.map(([name]) => name), ...inner];
}

/** Compiling a schema takes longer than the rest of a test. */
const validators = new Map<string, ValidateFunction>();
const ajv = new Ajv2020({ strict: true, allowUnionTypes: true, code: { optimize: false } });
function validatorOf(tool: AnyTool, schemaOf: (tool: AnyTool) => object): ValidateFunction {
  const key = `${schemaOf.name} ${tool.name}`;
  const validator = validators.get(key) ?? ajv.compile(schemaOf(tool));
  validators.set(key, validator);
  return validator;
}

function briefSchemaOf(tool: AnyTool): object {
  return resultSchemasOf(tool).brief;
}

function expectValid(tool: AnyTool, result: ToolResult): void {
  const validate = validatorOf(tool, outputSchemaOf);
  expect(validate(result), JSON.stringify(validate.errors)).toBe(true);
  expect(tool.output.safeParse(result).success).toBe(true);
}

/** Returns the paths at which `part` is not a subset of `full`. List items may be omitted and numbers rounded. */
function partsNotIn(full: unknown, part: unknown, path = ''): string[] {
  // JSON omits undefined fields.
  if (part === undefined) return [];
  // A shorter list omits more.
  if (path.endsWith('_omits')) return Number(part) >= Number(full ?? 0) ? [] : [path];
  if (typeof part === 'number' && typeof full === 'number')
    return part === full || part === roundSignificant(full) ? [] : [path];
  if (typeof part !== 'object' || part === null) return part === full ? [] : [path];
  if (typeof full !== 'object' || full === null) return [path];
  if (!Array.isArray(part))
    return Object.entries(part).flatMap(([key, field]) =>
      partsNotIn((full as Record<string, unknown>)[key], field, `${path}.${key}`),
    );
  if (!Array.isArray(full)) return [path];
  let next = 0;
  return part.flatMap((item, index) => {
    const found = full.findIndex((each, at) => at >= next && partsNotIn(each, item).length === 0);
    next = found + 1;
    return found === -1 ? [`${path}[${index}]`] : [];
  });
}

async function failureOf(tool: AnyTool, args: unknown): Promise<Failure> {
  const outcome = await call(tool, args);
  if (outcome.ok) throw new Error(`accepted: ${renderOutcome(outcome).slice(0, 200)}`);
  return outcome.failure;
}

/**
 * Corrupts each value in `example` in the ways that weak clients do. Returns the test title, the arguments and the path
 * of the error.
 */
function malformedInputs(example: Record<string, unknown>): [string, unknown, string][] {
  const malformed: [string, unknown, string][] = [];
  for (const [path, value] of leavesAndBranches(example)) {
    const at = (replacement: unknown): unknown => replaceAt(example, path, replacement);
    const location = renderPath(path);
    const add = (title: string, replacement: unknown): void => {
      malformed.push([`${title} at ${location}`, at(replacement), location]);
    };
    if (typeof value === 'number') {
      add('a number as a string', String(value));
      for (const extreme of [Number.NaN, Number.POSITIVE_INFINITY, Number.NEGATIVE_INFINITY, -1e300, 1e300])
        add(`${extreme}`, extreme);
    }
    if (typeof value === 'boolean') add('a boolean as a string', String(value));
    if (typeof value === 'string') {
      add('an empty string', '');
      add('a megabyte', 'x'.repeat(1_000_000));
    }
    if (typeof value === 'object' && value !== null) add('JSON text', JSON.stringify(value));
    add('null', null);
    add('a list in a list', [[value]]);
    add('an object', { surprise: value });
  }
  malformed.push(['an unknown argument', { ...example, suprise: 1 }, '']);
  malformed.push(
    ['nothing', undefined, ''],
    ['null', null, ''],
    ['a list', [example], ''],
    ['JSON text', JSON.stringify(example), ''],
  );
  return malformed;
}

/** Deliberately abusive inputs. */
function hostileInputs(example: Record<string, unknown>): [string, unknown][] {
  const deep = JSON.parse(`${'{"a":'.repeat(10_000)}1${'}'.repeat(10_000)}`);
  const [first] = Object.keys(example);
  return [
    ['__proto__ as a key', JSON.parse(`{"__proto__":{"polluted":1},${JSON.stringify(example).slice(1)}`)],
    ['constructor as a key', { ...example, constructor: { prototype: { polluted: 1 } } }],
    ['ten thousand levels at the root', deep],
    ['ten thousand levels in an argument', { ...example, [first ?? 'a']: deep }],
    ['a million values', { ...example, [first ?? 'a']: new Array(1_000_000).fill(0) }],
    ['a key of a megabyte', { ...example, ['k'.repeat(1_000_000)]: 1 }],
    ['a string of a megabyte for everything', 'x'.repeat(1_000_000)],
  ];
}

type Path = readonly (string | number)[];

function leavesAndBranches(value: unknown, path: Path = []): [Path, unknown][] {
  const own: [Path, unknown][] = path.length === 0 ? [] : [[path, value]];
  if (Array.isArray(value))
    return [...own, ...value.slice(0, 2).flatMap((item, index) => leavesAndBranches(item, [...path, index]))];
  if (typeof value !== 'object' || value === null) return own;
  return [...own, ...Object.entries(value).flatMap(([key, field]) => leavesAndBranches(field, [...path, key]))];
}

function replaceAt(root: unknown, path: Path, replacement: unknown): unknown {
  const [key, ...rest] = path;
  if (key === undefined) return replacement;
  if (Array.isArray(root))
    return root.map((item, index) => (index === key ? replaceAt(item, rest, replacement) : item));
  const object = root as Record<string, unknown>;
  return { ...object, [key]: replaceAt(object[key], rest, replacement) };
}

function renderPath(path: Path): string {
  return path.reduce<string>(
    (text, key) => (typeof key === 'number' ? `${text}[${key}]` : text === '' ? key : `${text}.${key}`),
    '',
  );
}

/** Counts the tokens of runbook steps, which a brief result must keep whole. */
function runbookStepTokens({ steps }: Readonly<Record<string, unknown>>): number {
  if (!Array.isArray(steps)) return 0;
  return countTokens(JSON.stringify(steps.filter(({ verify }) => verify !== undefined)));
}
