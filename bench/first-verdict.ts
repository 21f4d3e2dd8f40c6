/**
 * Measures the latency of `check_specification` on a small specification over stdio: the first call to a running
 * server, and the second.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { bundleProgram } from '../scripts/build/bundle-program.ts';
import { registry } from '../tools/index.ts';
import { median } from './topic.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const SERVERS = 9;
const TOOL = 'check_specification';

export interface VerdictTimes {
  readonly firstMs: number;
  readonly secondMs: number;
}

/** Returns medians over several servers, started one at a time. */
export async function timeVerdicts(): Promise<VerdictTimes> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-bench-'));
  try {
    await bundleProgram(ROOT, registry, folder);
    const samples: VerdictTimes[] = [];
    for (let server = 0; server < SERVERS; server++) samples.push(await timeServer(folder));
    return {
      firstMs: median(samples.map(({ firstMs }) => firstMs)),
      secondMs: median(samples.map(({ secondMs }) => secondMs)),
    };
  } finally {
    await rm(folder, { recursive: true, force: true });
  }
}

async function timeServer(folder: string): Promise<VerdictTimes> {
  const client = new Client({ name: 'bench', version: '1.0.0' });
  const env = { PATH: process.env.PATH ?? '', QUORATE_STATE_DIR: join(folder, 'state') };
  const args = [join(folder, 'quorate.mjs'), 'serve'];
  await client.connect(new StdioClientTransport({ command: process.execPath, args, env }));
  try {
    await client.listTools();
    return { firstMs: await timeCall(client), secondMs: await timeCall(client) };
  } finally {
    await client.close();
  }
}

/** Calls the tool with its first example. */
async function timeCall(client: Client): Promise<number> {
  const input = registry.find(TOOL).examples[0]?.input as Record<string, unknown>;
  const startMs = performance.now();
  const { structuredContent } = await client.callTool({ name: TOOL, arguments: input });
  const elapsedMs = performance.now() - startMs;
  const { verdict } = (structuredContent ?? {}) as { readonly verdict?: string };
  if (verdict !== 'holds') throw new Error(`expected the verdict holds, got ${verdict ?? 'none'}`);
  return elapsedMs;
}
