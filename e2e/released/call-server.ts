/** Sends the recorded calls to the MCP server of a built program. */
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { type Call, pathsOf } from './fields.ts';

/** The folders in which the calls may read files and start programs. */
const FILES = fileURLToPath(new URL('../../examples', import.meta.url));
const PROGRAMS = fileURLToPath(new URL('c8bd43fd/testdata', import.meta.url));
/** The releases answered about these logs, which were then in `examples/etcd`. */
const LOGS = fileURLToPath(new URL('../../tools/interpret-logs/testdata/incidents/etcd-leader-crash', import.meta.url));

export interface CallServer {
  /** Returns the paths of the result's fields, or none if the call fails. */
  readonly pathsOfCall: (call: Call, format: string) => Promise<string[]>;
  readonly close: () => Promise<void>;
}

export async function startServer(program: string): Promise<CallServer> {
  const state = mkdtempSync(join(tmpdir(), 'quorate-fields-'));
  const client = new Client({ name: 'fields', version: '1' });
  const args = [program, 'serve', '--files', FILES, '--files', LOGS, '--run', PROGRAMS];
  const env = { QUORATE_STATE_DIR: state };
  await client.connect(new StdioClientTransport({ command: process.execPath, args, env, stderr: 'ignore' }));
  let previousRunId: string | undefined;
  return {
    pathsOfCall: async ({ call, with: input }, format) => {
      const runId = input.run_id === 'previous' && { run_id: previousRunId };
      const logs = call === 'interpret_logs' && input.paths !== undefined && { paths: [LOGS] };
      const request = { name: call, arguments: { ...input, ...runId, ...logs, response_format: format } };
      // A release rejects a tool that it does not have with a protocol error.
      const result = await client.callTool(request).catch(() => undefined);
      const content = result?.isError === true ? undefined : result?.structuredContent;
      previousRunId = (content as { run?: { id: string } } | undefined)?.run?.id ?? previousRunId;
      return pathsOf(content);
    },
    close: async () => {
      await client.close();
      rmSync(state, { recursive: true });
    },
  };
}
