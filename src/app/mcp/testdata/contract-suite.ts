/**
 * The contract that every transport must satisfy, for both client generations. A transport's test calls
 * `describeContract` with the real tools, and `describeLongCalls` with slow or misbehaving tools
 * (`src/runtime/threads/testdata/pool-tools.ts`). `built-package.test.ts` runs the tool examples.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { inputSchemaOf, type JsonSchema } from '../../../runtime/registry/json-schema.ts';
import type { AnyTool, ToolRegistry } from '../../../runtime/registry/tool-registry.ts';
import type { PromptDefinition } from '../prompt.ts';
import { INSTRUCTIONS_LENGTH_MAX } from '../server-dependencies.ts';
import { describeTools } from '../tool-requests.ts';
import { type ContractClient, GENERATIONS, type Generation, type ToolResult } from './contract-client.ts';

export interface ContractServer {
  /** A new connection to a server with the tools and prompts under test. */
  connect(generation: Generation): Promise<ContractClient>;
  /** Problems that the clients do not see, e.g. non-JSON-RPC lines on standard output; checked last. */
  problems(): readonly string[];
}

export interface ContractSubject {
  readonly registry: ToolRegistry;
  readonly prompts: readonly PromptDefinition[];
  readonly referenceIds: readonly string[];
}

type GetClient = () => ContractClient;

export function describeContract(name: string, subject: ContractSubject, server: ContractServer): void {
  describeGenerations(name, server, (client, generation) => {
    checkHandshake(client, generation);
    describe('tools', () => checkTools(client, subject.registry));
    describe('bad input', () => checkBadInput(client, subject.registry));
    describe('prompts', () => checkPrompts(client, subject.prompts));
    describe('resources', () => checkResources(client, subject));
    describe('completions', () => checkCompletions(client, subject));
  });
}

/** For a server that serves the tools in `src/runtime/threads/testdata/pool-tools.ts`. */
export function describeLongCalls(name: string, server: ContractServer): void {
  describeGenerations(name, server, (client) => {
    checkProgress(client);
    checkCancellation(client);
    checkMisbehavior(client);
  });
}

function describeGenerations(
  name: string,
  server: ContractServer,
  check: (client: GetClient, generation: Generation) => void,
): void {
  describe.each(GENERATIONS)(`${name}, protocol %s`, (generation) => {
    let client: ContractClient | undefined;
    beforeAll(async () => {
      client = await server.connect(generation);
    });
    afterAll(async () => {
      await client?.close();
      expect(server.problems()).toEqual([]);
    });
    check(() => {
      if (client === undefined) throw new Error('the client is not connected');
      return client;
    }, generation);
  });
}

function checkHandshake(client: GetClient, generation: Generation): void {
  test('negotiates the protocol version and returns the server name and instructions', () => {
    expect(client().protocolVersion).toBe(generation);
    expect(client().serverName).toBe('quorate');
    expect(client().instructions?.length).toBeGreaterThan(100);
    expect(client().instructions?.length).toBeLessThanOrEqual(INSTRUCTIONS_LENGTH_MAX);
  });
}

function checkTools(client: GetClient, registry: ToolRegistry): void {
  test('are listed in registry order', async () => {
    const expected = JSON.parse(JSON.stringify(describeTools(registry)));
    expect(await client().listTools()).toEqual(expected);
  });
}

/** Uses one tool; `tools/contract.test.ts` covers all tools without a transport. */
function checkBadInput(client: GetClient, registry: ToolRegistry): void {
  const [tool] = registry.tools as readonly [AnyTool];
  const example: Record<string, unknown> = tool.examples[0]?.input ?? {};
  const cases: [string, Record<string, unknown>, RegExp][] = [
    ['an unknown key', { no_such_key: 1 }, /^input\/invalid.*\n.*the keys are/],
    ['a prototype pollution key', { constructor: [] }, /^input\/invalid.*constructor/],
    ['deep nesting', { deep: nested(40) }, /^input\/too_large.*\n.*32 levels/],
    ['very deep nesting', { deep: nested(3_000) }, /^input\/too_large/],
    ['a huge string', { huge: 'x'.repeat(1_000_000) }, /^input\/invalid/],
    ['many values', { many: Array(250_000).fill(0) }, /^input\/too_large.*\n.*200000 values/],
    ['a spelled-out number', { [numberArgument(tool)]: 'three' }, /^input\/invalid.*\ngot "three"; expected /],
  ];
  test.each(cases)('rejects %s with an example of a valid call', async (_, extra, text) => {
    const failure = expectFailure(await client().callTool(tool.name, { ...example, ...extra }), 'input/');
    expect(failure).toMatch(text);
    expect(failure).toContain(`${tool.name} {`);
    expect(failure.length).toBeLessThan(3_000);
  });

  test.each(['no_such_tool', '', 'constructor', '__proto__', 'x'.repeat(5_000)])(
    'tool %j does not exist',
    async (name) => {
      const error = await rejectionOf(client().callTool(name, {}));
      expect(error).toMatch(/-32602/);
      expect(error).toContain('input/unknown_tool');
      expect(error.length).toBeLessThan(2_000);
    },
  );

  test('does not stop the server', async () => {
    expect((await client().listTools()).length).toBe(registry.tools.length);
    await client().roundTrip();
  });
}

function checkPrompts(client: GetClient, prompts: readonly PromptDefinition[]): void {
  test('are listed in order, with their arguments', async () => {
    const listed = await client().listPrompts();
    expect(listed.map(({ name, title }) => ({ name, title }))).toEqual(
      prompts.map(({ name, title }) => ({ name, title })),
    );
    expect(listed.map((prompt) => prompt.arguments?.map(({ name, required }) => [name, required]))).toEqual(
      prompts.map((prompt) => prompt.arguments.map(({ name, required }) => [name, required])),
    );
  });

  test.each(prompts.map((prompt) => [prompt.name, prompt] as const))('%s is filled in', async (name, prompt) => {
    const args = prompt.arguments.map((argument) => [argument.name, `$& {{${argument.name}}} <${argument.name}>`]);
    const { messages } = await client().getPrompt(name, Object.fromEntries(args));
    const text = textOf(messages[0]?.content);
    for (const [, value] of args) expect(text).toContain(value);
    const required = args.filter((_, index) => prompt.arguments[index]?.required);
    expect(textOf((await client().getPrompt(name, Object.fromEntries(required))).messages[0]?.content)).not.toMatch(
      new RegExp(
        prompt.arguments
          .filter((argument) => !argument.required)
          .map(({ name }) => `<${name}>`)
          .join('|') || '^$',
      ),
    );
  });

  test('reports an unknown prompt, a missing argument and an unknown argument', async () => {
    expect(await rejectionOf(client().getPrompt('no_such_prompt', {}))).toMatch(/-32602.*there is no prompt/);
    const withRequired = prompts.find((prompt) => prompt.arguments.some((argument) => argument.required));
    if (withRequired === undefined) throw new Error('no prompt has a required argument');
    expect(await rejectionOf(client().getPrompt(withRequired.name, {}))).toMatch(/-32602.*requires the argument/);
    const values = Object.fromEntries(withRequired.arguments.map(({ name }) => [name, 'x']));
    const tooMany = client().getPrompt(withRequired.name, { ...values, toString: 'x' });
    expect(await rejectionOf(tooMany)).toMatch(/-32602.*has no argument "toString"/);
  });
}

function checkResources(client: GetClient, { registry, referenceIds }: ContractSubject): void {
  test('are listed in order, and each can be read', async () => {
    const listed = await client().listResources();
    expect(listed.map((resource) => resource.uri)).toEqual([
      'quorate://agent',
      'quorate://glossary',
      'quorate://references',
      ...registry.tools.map((tool: AnyTool) => `quorate://schemas/${tool.name}`),
    ]);
    for (const { uri, mimeType } of listed) {
      const { contents } = await client().readResource(uri);
      expect(contents.map((content) => [content.uri, content.mimeType])).toEqual([[uri, mimeType]]);
      expect(textOf(contents[0]).length).toBeGreaterThan(100);
    }
  });

  test('templates cover references, schemas and runs', async () => {
    const templates = (await client().listResourceTemplates()).map((template) => template.uriTemplate);
    expect(templates).toEqual(['quorate://references/{id}', 'quorate://schemas/{tool}', 'quorate://runs/{id}', 'quorate://runs/{id}/{picture}']);
    for (const id of referenceIds) {
      const { contents } = await client().readResource(`quorate://references/${id}`);
      expect(JSON.parse(textOf(contents[0]))).toMatchObject({ id });
    }
  });

  test.each([
    'quorate://nothing',
    'quorate://references/nobody1900',
    'quorate://schemas/no_such_tool',
    `quorate://runs/${'0'.repeat(32)}`,
    'quorate://runs/..%2Fsecret',
    'quorate://runs/../../etc/passwd',
    'file:///etc/passwd',
    'not a uri',
  ])('%s is not found', async (uri) => {
    expect(await rejectionOf(client().readResource(uri))).toMatch(/-32602|-32002/);
  });
}

function checkCompletions(client: GetClient, { registry, prompts, referenceIds }: ContractSubject): void {
  const enumerable = prompts.flatMap((prompt) =>
    prompt.arguments.map((argument) => [prompt.name, argument.name, argument.values ?? []] as const),
  );
  test.each(enumerable)('prompt %s, argument %s', async (name, argument, values) => {
    const complete = (value: string): Promise<readonly string[]> =>
      client().complete({ type: 'ref/prompt', name }, { name: argument, value });
    expect(await complete('')).toEqual(values);
    for (const value of values) expect(await complete(value.slice(0, 3).toUpperCase())).toContain(value);
    expect(await complete('no such value')).toEqual([]);
  });

  test('ids in resource templates', async () => {
    const complete = (uri: string, name: string, value: string): Promise<readonly string[]> =>
      client().complete({ type: 'ref/resource', uri }, { name, value });
    const tools = registry.tools.map((tool: AnyTool) => tool.name);
    expect(await complete('quorate://schemas/{tool}', 'tool', '')).toEqual(tools);
    expect(await complete('quorate://references/{id}', 'id', '')).toEqual(referenceIds.slice(0, 100));
    expect(await complete('quorate://runs/{id}', 'id', '')).toEqual([]);
  });

  test('rejects an unknown prompt or template', async () => {
    const argument = { name: 'x', value: '' };
    expect(await rejectionOf(client().complete({ type: 'ref/prompt', name: 'nothing' }, argument))).toMatch(/-32602/);
    expect(await rejectionOf(client().complete({ type: 'ref/resource', uri: 'x://{y}' }, argument))).toMatch(/-32602/);
  });
}

function checkProgress(client: GetClient): void {
  test('progress arrives while a tool runs, and other requests are served meanwhile', async () => {
    const reports: number[] = [];
    let finished = false;
    const onprogress = ({ progress }: { progress: number }): void => void reports.push(progress);
    const call = client().callTool('compute_slowly', { million_steps: 100, time_limit_ms: 45_000 }, { onprogress });
    const done = call.finally(() => {
      finished = true;
    });
    await until(() => reports.length > 0);
    await client().roundTrip();
    expect(finished).toBe(false);
    expect(expectSuccess(await done)).toMatchObject({ summary: 'finished' });
    expect(reports.length).toBeGreaterThan(1);
    expect(reports).toEqual([...new Set(reports)].sort((a, b) => a - b));
  });
}

function checkCancellation(client: GetClient): void {
  test.each([
    ['compute_slowly', { million_steps: 1_000_000, time_limit_ms: 45_000 }],
    ['wait_for_abort', {}],
  ])('%s is canceled, and the next call does not wait for it', async (name, args) => {
    let reported = false;
    const controller = new AbortController();
    const onprogress = (): void => {
      reported = true;
    };
    const call = rejectionOf(client().callTool(name, args, { signal: controller.signal, onprogress }));
    await until(() => reported);
    controller.abort();
    expect(await call).toMatch(/abort/i);
    // The pool has one thread, so a result proves that the canceled call has released it.
    expectSuccess(await client().callTool('misbehave', { how: 'print' }));
  });
}

function checkMisbehavior(client: GetClient): void {
  test.each(['throw', 'throw_later', 'exit'])(
    'a tool crash by %s is reported, and the next call works',
    async (how) => {
      expectFailure(await client().callTool('misbehave', { how }), 'internal/invariant');
      expectSuccess(await client().callTool('misbehave', { how: 'print' }));
    },
  );

  test('an oversized result is truncated, and the full data is available as a resource', async () => {
    const result = expectSuccess(await client().callTool('misbehave', { how: 'overflow' }));
    const { uri } = result.run as { uri: string };
    const { contents } = await client().readResource(uri);
    expect(JSON.parse(textOf(contents[0]))).toMatchObject({
      uri,
      tool: 'misbehave',
      parts: [{ name: 'list', items: 10_000 }],
      how_to_page: expect.stringContaining('read_run {'),
    });
  });
}

function numberArgument(tool: AnyTool): string {
  const isNumber = ({ type }: JsonSchema): boolean => type === 'integer' || type === 'number';
  return Object.entries(inputSchemaOf(tool).properties).find(([, property]) => isNumber(property))?.[0] ?? '';
}

export function expectSuccess(result: ToolResult): Record<string, unknown> {
  expect(result).not.toHaveProperty('isError', true);
  expect(result.content).toEqual([{ type: 'text', text: JSON.stringify(result.structuredContent) }]);
  return result.structuredContent as Record<string, unknown>;
}

/** The text of a failure whose code begins with `code`. */
export function expectFailure(result: ToolResult, code: string): string {
  expect(result.isError).toBe(true);
  expect(result).not.toHaveProperty('structuredContent');
  expect(result.content.length).toBe(1);
  const text = textOf(result.content[0]);
  expect(text.startsWith(code), text).toBe(true);
  expect(text).toContain('\nNext: ');
  return text;
}

function textOf(content: unknown): string {
  return String((content as { text?: unknown } | undefined)?.text);
}

async function rejectionOf(promise: Promise<unknown>): Promise<string> {
  return promise.then(
    () => 'no error',
    (error) => `${String(error.code)} ${String(error)}`,
  );
}

function nested(depth: number): unknown {
  return JSON.parse('['.repeat(depth) + ']'.repeat(depth));
}

async function until(condition: () => boolean): Promise<void> {
  while (!condition()) await new Promise((resolve) => setTimeout(resolve, 5));
}
