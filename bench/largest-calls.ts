/** Checks over MCP that a call of the largest size is answered within the default time limit, or refused at once. */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundleProgram } from '../scripts/build/bundle-program.ts';
import { TIME_LIMIT_MS_DEFAULT } from '../src/kernel/limits.ts';
import { inputSchemaOf } from '../src/runtime/registry/json-schema.ts';
import { registry } from '../tools/index.ts';
import { LARGEST_CALLS } from './largest-call-cases.ts';
import { connectToServer, coverageCheck } from './tool-server.ts';
import type { Check, Topic } from './topic.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
/** A search would use any limit in full, so a short one shows the work that the limit does not bound. */
const SEARCH_LIMIT_MS = 1000;
const REFUSAL_MS_MAX = 2000;
/** Any other failure is a crash, a timeout or a mistake in the case. */
const SIZE_REFUSAL = /^input\/(?:too_large|conflict)/;

interface Outcome {
  readonly name: string;
  readonly kind: 'answered' | 'refused' | 'stopped' | 'failed';
  readonly ms: number;
}

export const largestCalls: Topic = {
  name: 'largest-calls',
  compares: 'calls of the largest sizes versus the default time limit, wall time',
  options: ['rows'],
  async run(note, options) {
    const names = options.get('rows')?.split(',') ?? Object.keys(LARGEST_CALLS);
    const tools = registry.tools.filter(({ name }) => names.includes(name));
    if (tools.length === 0) throw new Error('--rows takes names of tools, such as analyze_quorum');
    const folder = await mkdtemp(join(tmpdir(), 'quorate-bench-'));
    const outcomes: Outcome[] = [];
    try {
      note('bundling');
      await bundleProgram(ROOT, registry, folder);
      for (const tool of tools) {
        const limit = 'time_limit_ms' in inputSchemaOf(tool).properties ? { time_limit_ms: SEARCH_LIMIT_MS } : {};
        outcomes.push(...(await callEach(tool.name, limit, folder, note)));
      }
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
    const failed = outcomes.filter(({ kind }) => kind === 'failed').map(({ name }) => name);
    return {
      rows: [],
      context: { calls: `${outcomes.length}, with brief answers; a search has time_limit_ms=${SEARCH_LIMIT_MS}` },
      checks: [
        slowestCheck('answered', outcomes, TIME_LIMIT_MS_DEFAULT),
        slowestCheck('refused', outcomes, REFUSAL_MS_MAX),
        slowestCheck('stopped', outcomes, 2 * SEARCH_LIMIT_MS),
        { claim: 'no call fails otherwise', measured: `failed: ${failed.join(', ') || 'none'}`, holds: !failed.length },
        coverageCheck(Object.keys(LARGEST_CALLS)),
      ],
    };
  },
};

async function callEach(tool: string, limit: object, folder: string, note: (line: string) => void): Promise<Outcome[]> {
  const { client } = await connectToServer(folder);
  const outcomes: Outcome[] = [];
  try {
    for (const [size, input] of Object.entries(LARGEST_CALLS[tool] ?? {})) {
      const startMs = performance.now();
      const { isError, content } = await client.callTool({ name: tool, arguments: { ...input, ...limit } });
      const ms = Math.round(performance.now() - startMs);
      const error = isError === true ? ((content as { text: string }[])[0]?.text ?? '') : undefined;
      const kind = kindOf(error);
      const name = `${tool}, ${size}`;
      note(`${name}: ${kind} in ${ms} ms${error === undefined ? '' : ` (${error.split('\n')[0]})`}`);
      outcomes.push({ name, kind, ms });
    }
  } finally {
    await client.close();
  }
  return outcomes;
}

function kindOf(error: string | undefined): Outcome['kind'] {
  if (error === undefined) return 'answered';
  if (error.startsWith('time/exceeded')) return 'stopped';
  return SIZE_REFUSAL.test(error) ? 'refused' : 'failed';
}

function slowestCheck(kind: Outcome['kind'], outcomes: readonly Outcome[], limitMs: number): Check {
  const ofKind = outcomes.filter((each) => each.kind === kind).sort((a, b) => b.ms - a.ms);
  const [slowest] = ofKind;
  return {
    claim: `a call is ${kind} within ${limitMs} ms`,
    measured: slowest === undefined ? 'no such call' : `${ofKind.length} calls; ${slowest.ms} ms for ${slowest.name}`,
    holds: (slowest?.ms ?? 0) <= limitMs,
  };
}
