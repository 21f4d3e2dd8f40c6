/** Calls `test_service` on a server that the plugin's launcher has started, with the plugin's flags. */

import { cp, mkdtemp, readFile, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Client } from '@modelcontextprotocol/client';
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio';
import { bundleProgram } from '../../scripts/build/bundle-program.ts';
import type { Rendered } from '../../src/kernel/render-answer.ts';
import { registry } from '../../tools/index.ts';
import type { ScanReport } from '../../tools/test-service/scan/report.ts';
import { ROOT } from '../run-test-command.ts';
import type { Options } from '../topic.ts';

/** Long enough for one call to measure a whole test. */
const CALL_SECONDS_DEFAULT = 900;
const IDLE = { intervalMs: 500, share: 0.85, polls: 240 };

export type Answer = Rendered<ScanReport> & { readonly seconds: number };
export type Call = (input: Record<string, unknown>) => Promise<Answer>;

export interface Bench {
  readonly plugin: Plugin;
  readonly options: Options;
  readonly note: (line: string) => void;
  /** Prints a measurement, and keeps it for the result. */
  readonly record: (label: string, figures: string) => void;
}

export class Plugin {
  private readonly root: string;

  static async build<Result>(use: (plugin: Plugin) => Promise<Result>): Promise<Result> {
    const root = await mkdtemp(join(tmpdir(), 'quorate-bench-'));
    try {
      await bundleProgram(ROOT, registry, join(root, 'dist'));
      for (const path of ['.claude-plugin', 'package.json'])
        await cp(join(ROOT, path), join(root, path), { recursive: true });
      return await use(new Plugin(root));
    } finally {
      await rm(root, { recursive: true, force: true });
    }
  }

  private constructor(root: string) {
    this.root = root;
  }

  /** A session has no checkpoints of an earlier one. */
  async session<Result>(
    folder: string,
    use: (call: Call, pid: number) => Promise<Result>,
    { callSeconds = CALL_SECONDS_DEFAULT, temporary = tmpdir() } = {},
  ): Promise<Result> {
    const client = new Client({ name: 'bench', version: '1.0.0' });
    const transport = new StdioClientTransport({
      command: process.execPath,
      args: [join(this.root, '.claude-plugin', 'launch.mjs'), 'serve', '--answers', 'brief'],
      cwd: folder,
      env: {
        ...(process.env as Record<string, string>),
        TMPDIR: temporary,
        QUORATE_EXTENSION: 'claude-code',
        QUORATE_RUN_FOLDER: '.',
        QUORATE_CALL_SECONDS: `${callSeconds}`,
        QUORATE_STATE_DIR: await mkdtemp(join(this.root, 'state-')),
      },
    });
    await client.connect(transport);
    try {
      return await use(async (input) => {
        const startMs = performance.now();
        const request = { name: 'test_service', arguments: input };
        const { structuredContent, isError, content } = await client.callTool(request, {
          timeout: 2_000 * callSeconds,
        });
        const seconds = (performance.now() - startMs) / 1_000;
        return {
          ...(isError ? { verdict: 'error', summary: JSON.stringify(content) } : Object(structuredContent)),
          seconds,
        };
      }, transport.pid!);
    } finally {
      await client.close();
    }
  }
}

/** Stands for the time in which an agent reads the answer, and the server prepares the next call. */
export async function untilIdle(): Promise<void> {
  const ticks = async (): Promise<number[]> =>
    (await readFile('/proc/stat', 'utf8')).split(/\s+/, 9).slice(1).map(Number);
  for (let poll = 0; poll < IDLE.polls; poll++) {
    const before = await ticks();
    await sleep(IDLE.intervalMs);
    const spent = (await ticks()).map((each, index) => each - before[index]!);
    if (spent[3]! >= IDLE.share * spent.reduce((sum, each) => sum + each)) return;
  }
}
