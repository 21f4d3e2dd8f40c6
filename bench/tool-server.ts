/** Starts the server for the topics that call every tool, and checks that each tool has a case. */
import { join } from 'node:path';
import { Client } from '@modelcontextprotocol/sdk/client/index.js';
import { StdioClientTransport } from '@modelcontextprotocol/sdk/client/stdio.js';
import { withoutPrograms } from '../src/runtime/registry/tool-groups.ts';
import { registry } from '../tools/index.ts';
import type { Check } from './topic.ts';

/** It pages a stored run, so its result has one size. */
const WITHOUT_SIZE = ['read_run'];

/** Starts the program that is bundled in `folder` as a server with brief answers. */
export async function connectToServer(folder: string): Promise<{ client: Client; pid: number }> {
  const args = [join(folder, 'quorate.mjs'), 'serve', '--answers', 'brief'];
  const env = { QUORATE_STATE_DIR: join(folder, 'state') };
  const transport = new StdioClientTransport({ command: process.execPath, args, env, stderr: 'ignore' });
  const client = new Client({ name: 'bench', version: '1' });
  await client.connect(transport);
  return { client, pid: transport.pid as number };
}

export function coverageCheck(called: readonly string[]): Check {
  const covered = [...WITHOUT_SIZE, ...called];
  const missing = withoutPrograms(registry).tools.filter(({ name }) => !covered.includes(name));
  return {
    claim: 'every tool that starts no programs has a case',
    measured: `missing: ${missing.map(({ name }) => name).join(', ') || 'none'}`,
    holds: missing.length === 0,
  };
}
