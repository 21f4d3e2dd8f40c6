/**
 * How long an agent waits for the verdict on a small specification: from the call to the answer, over standard input and
 * output, in a server that runs but has not been called yet, and when it is called again.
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

/** Medians over servers that are started one after the other. */
export async function timeVerdicts(): Promise<VerdictTimes> {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-bench-'));
  try {
    await bundleProgram(ROOT, registry, folder);
    const taken: VerdictTimes[] = [];
    for (let server = 0; server < SERVERS; server++) taken.push(await timeServer(folder));
    return {
      firstMs: median(taken.map(({ firstMs }) => firstMs)),
      secondMs: median(taken.map(({ secondMs }) => secondMs)),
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

/** The tool's own first example. */
async function timeCall(client: Client): Promise<number> {
  const input = registry.find(TOOL).examples[0]?.input as Record<string, unknown>;
  const startMs = performance.now();
  const { structuredContent } = await client.callTool({ name: TOOL, arguments: input });
  const tookMs = performance.now() - startMs;
  const { verdict } = (structuredContent ?? {}) as { readonly verdict?: string };
  if (verdict !== 'holds') throw new Error(`the small specification is ${verdict ?? 'not judged'}`);
  return tookMs;
}
