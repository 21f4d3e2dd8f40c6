/**
 * A code execution tool, like those of many assistants. It provides the control arm: without it, better results with
 * our tools would only show that computing beats guessing.
 *
 * The code runs in a separate process that can read the question's files, but cannot write files, spawn processes or
 * read the environment. Node cannot block network access, so run evaluations only where that is acceptable.
 */
import { spawn } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { join } from 'node:path';
import { allowedNodeEnvironmentFlags, execPath } from 'node:process';
import { attempt, fail, type Result } from '../../../kernel/failure.ts';
import type { ToolResult } from '../../../runtime/registry/define-tool.ts';
import type { AgentTool } from '../../agent/agent-tools.ts';

export const CODE_TOOL = 'run_code';

const TIME_LIMIT_MS = 60_000;
const MEMORY_MB = 2048;
const OUTPUT_CHARACTERS_MAX = 20_000;

export function createCodeTool(directory: string, timeLimitMs = TIME_LIMIT_MS): AgentTool {
  return {
    name: CODE_TOOL,
    description:
      'Runs a JavaScript program (an ES module in Node.js) and returns what it prints. It can read the files of the question with node:fs, and has ' +
      `${TIME_LIMIT_MS / 1000} seconds.`,
    inputSchema: {
      type: 'object',
      properties: { code: { type: 'string', description: 'The program; only what it prints comes back.' } },
      required: ['code'],
      additionalProperties: false,
    },
    call: async (input, { signal }) => {
      const code = attempt(() => codeOf(input));
      return code.ok
        ? run(code.value, directory, AbortSignal.any([...(signal ? [signal] : []), AbortSignal.timeout(timeLimitMs)]))
        : code;
    },
  };
}

function codeOf(input: unknown): string {
  const code = (input as { code?: unknown } | null)?.code;
  if (typeof code === 'string') return code;
  return fail('input/missing', {
    message: 'the code argument is missing',
    path: 'code',
    expected: 'a string',
    nextStep: 'run_code {"code":"process.stdout.write(String(1 + 1))"}',
  });
}

function run(code: string, directory: string, signal: AbortSignal): Promise<Result<ToolResult>> {
  const permission = allowedNodeEnvironmentFlags.has('--permission') ? '--permission' : '--experimental-permission';
  // The question names the directory as given, but a relative path starts at its real path.
  const readable = [...new Set([directory, existsSync(directory) ? realpathSync(directory) : directory])].map(
    (path) => `--allow-fs-read=${join(path, '*')}`,
  );
  const flags = [permission, ...readable, `--max-old-space-size=${MEMORY_MB}`, '--no-warnings'];
  return new Promise((resolve) => {
    const child = spawn(execPath, [...flags, '--input-type=module', '-'], {
      cwd: directory,
      env: {},
      signal,
      killSignal: 'SIGKILL',
    });
    let output = '';
    const collect = (text: string): void => {
      if (output.length <= OUTPUT_CHARACTERS_MAX) output += text;
    };
    child.stdout.setEncoding('utf8').on('data', collect);
    child.stderr.setEncoding('utf8').on('data', collect);
    // The `close` handler reports the failure, along with the output so far.
    child.on('error', () => {});
    child.stdin.on('error', () => {});
    child.on('close', (exitCode) => {
      const isTruncated = output.length > OUTPUT_CHARACTERS_MAX;
      const value = {
        output: output.slice(0, OUTPUT_CHARACTERS_MAX),
        exit_code: exitCode,
        timed_out: signal.aborted,
        cut: isTruncated,
      };
      resolve({ ok: true, value });
    });
    child.stdin.end(code);
  });
}
