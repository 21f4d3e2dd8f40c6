/**
 * Makes a call in all three formats, and checks two things:
 *
 * - Ajv accepts each result, by the schemas that the built server publishes.
 * - The built server returns the same as an in-process call, which serializes nothing and has no cache.
 *
 * A tool runs three times: once in process for the concise and the brief result, and twice in the server.
 */
import { mkdtempSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { beforeAll, expect } from 'vitest';
import { builtProgram } from '../../../../scripts/build/testdata/built-program.ts';
import { IS_FULL_SIZE } from '../../../../scripts/testdata/test-size.ts';
import { registry } from '../../../../tools/index.ts';
import type { Result } from '../../../kernel/failure.ts';
import { confinedTo } from '../../../runtime/files/find-program.ts';
import { createTextFiles } from '../../../runtime/files/text-files.ts';
import { createPrograms } from '../../../runtime/programs/programs.ts';
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';
import { type AnyTool, createRegistry } from '../../../runtime/registry/tool-registry.ts';
import { createMemoryRunStore } from '../../../runtime/store/memory-run-store.ts';
import { createInProcessExecutor, type InProcessExecutorOptions } from '../../../runtime/threads/in-process-executor.ts';
import type { ResponseFormat } from '../../../runtime/threads/response-format.ts';
import type { ToolExecutor } from '../../../runtime/threads/tool-executor.ts';
import { connectToChild, startChild } from '../../mcp/testdata/child-server.ts';
import type { ContractClient } from '../../mcp/testdata/contract-client.ts';
import { expectFailure, expectSuccess } from '../../mcp/testdata/contract-suite.ts';

export interface CheckedCalls {
  /** The folder for the files of calls. */
  readonly directory: string;
  /**
   * Returns the brief result, as the plugin does, unless the input names another format. `reduction` overrides arguments
   * to make the comparison with the server cheaper.
   */
  readonly call: (tool: string, input: object, reduction?: object) => Promise<Result<ToolResult>>;
  /** Runs the grader's programs, without checks. */
  readonly simulator: ToolExecutor;
}

type Outcomes = Readonly<Record<'brief' | 'concise', Result<ToolResult>>>;

const CALL_SECONDS = 600;
/** The results of these tools are compared before and after the server has cached their work. */
const CACHING_TOOLS = ['interpret_logs', 'test_implementation', 'test_service'];
/** A simulation repeats the format in its next calls, which only a full-size run compares in the brief format. */
const FORMAT_DEPENDENT_TOOLS = ['interpret_logs', ...(IS_FULL_SIZE ? ['run_simulation'] : [])];

const ajv = new Ajv2020({ code: { optimize: false } });

/** Starts the built server for the enclosing suite. */
export function useCheckedCalls(): () => CheckedCalls {
  let checkedCalls: CheckedCalls;
  beforeAll(async () => {
    const directory = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-keys-')));
    const program = join(await builtProgram(), 'quorate.mjs');
    const flags = ['--files', directory, '--run', directory, '--limit', `call_seconds=${CALL_SECONDS}`];
    const server = startChild([program, 'serve', ...flags], { QUORATE_STATE_DIR: join(directory, 'state') });
    const client = await connectToChild(server, '2025-11-25');
    await addPublishedSchemas(client);
    const access = { ...confinedTo(directory), simulator: { script: pathToFileURL(program).href, threadsMax: 1 } };
    const programs = createPrograms(access);
    // The clock is frozen, so that no time limit decides an answer.
    const options = { runs: createMemoryRunStore(), files: createTextFiles([directory]), nowMs: () => 0, programs };
    const unconfined = createPrograms({ ...access, isConfined: false, path: process.env.PATH ?? '' });
    const callInProcess = inProcessCaller(options);
    checkedCalls = {
      directory,
      simulator: createInProcessExecutor({ ...options, registry, programs: unconfined }),
      call: async (tool, input, reduction) => {
        const outcomes = await callInProcess(tool, input);
        const reduced = { ...input, ...reduction };
        await compareWithServer(client, tool, reduced, reduction ? await callInProcess(tool, reduced) : outcomes);
        return 'response_format' in input ? outcomes.concise : outcomes.brief;
      },
    };
    return async () => {
      await client.close();
      server.child.kill('SIGTERM');
      programs.close();
      unconfined.close();
      await server.exit;
      rmSync(directory, { recursive: true });
    };
  });
  return () => checkedCalls;
}

async function addPublishedSchemas(client: ContractClient): Promise<void> {
  for (const { name } of registry.tools) {
    const { contents } = await client.readResource(`quorate://schemas/${name}`);
    const { output, brief } = JSON.parse((contents[0] as { text: string }).text);
    ajv.addSchema(output, `${name}/output`).addSchema(brief, `${name}/brief`);
  }
}

/** The concise and the brief format share one run, unless the tool's work depends on the format. Calls must not overlap. */
function inProcessCaller(
  options: Omit<InProcessExecutorOptions, 'registry'>,
): (tool: string, input: object) => Promise<Outcomes> {
  let computed: ReturnType<AnyTool['run']> | undefined;
  const tools = registry.tools.map((tool): AnyTool => ({ ...tool, run: (...args) => (computed ??= tool.run(...args)) }));
  const executor = createInProcessExecutor({ ...options, registry: createRegistry(tools) });
  return async (tool, input) => {
    computed = undefined;
    const callWith = async (format: ResponseFormat): Promise<Result<ToolResult>> => {
      if (FORMAT_DEPENDENT_TOOLS.includes(tool)) computed = undefined;
      const outcome = await executor.call(tool, { ...input, response_format: format });
      if (outcome.ok) expectValid(tool, format, JSON.parse(JSON.stringify(outcome.value)));
      return outcome;
    };
    return { concise: await callWith('concise'), brief: await callWith('brief') };
  };
}

async function compareWithServer(client: ContractClient, tool: string, input: object, outcomes: Outcomes): Promise<void> {
  const formats: ResponseFormat[] = ['detailed', 'concise'];
  if (IS_FULL_SIZE || CACHING_TOOLS.includes(tool)) formats.unshift('concise');
  if (IS_FULL_SIZE) formats.push('brief');
  for (const format of formats) {
    const result = await client.callTool(tool, { ...input, response_format: format }, { timeout: CALL_SECONDS * 1000 });
    const expected = outcomes[format === 'brief' ? 'brief' : 'concise'];
    if (!expected.ok) {
      expectFailure(result, expected.failure.code);
      continue;
    }
    const label = `${format} result of ${JSON.stringify(input).slice(0, 200)}`;
    expect(result.isError ? result.content : undefined, label).toBeUndefined();
    const actual = expectSuccess(result);
    expectValid(tool, format, actual);
    // A service runs as real processes, so its times and ports vary.
    if (format === 'detailed' || tool === 'test_service') expect(actual.verdict, label).toBe(expected.value.verdict);
    else expect(actual, label).toEqual(expected.value);
  }
}

function expectValid(tool: string, format: ResponseFormat, result: unknown): void {
  ajv.validate(`${tool}/${format === 'brief' ? 'brief' : 'output'}`, result);
  expect(ajv.errors ?? [], `${format} result of ${tool}`).toEqual([]);
}
