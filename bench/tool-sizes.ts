/**
 * Measures the CPU time of each tool at its usual size and at ten times that: in a running server over stdio, and as a
 * whole process on the command line. The server's time comes from `/proc`, so this needs Linux.
 */
import { writeFileSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundleProgram } from '../scripts/build/bundle-program.ts';
import { TIME_LIMIT_MS_DEFAULT } from '../src/kernel/limits.ts';
import { registry } from '../tools/index.ts';
import { cpuMsOf, MS_PER_TICK, measure } from './process-usage.ts';
import { connectToServer, coverageCheck } from './tool-server.ts';
import { SIZE_CASES, type SizeCase } from './tool-size-cases.ts';
import { type Check, median, type Row, type Topic } from './topic.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const FACTOR = 10;
const ROUNDS = 3;
const USUAL_MS_MAX = 1000;

export const toolSizes: Topic = {
  name: 'tool-sizes',
  compares: `each tool at ${FACTOR} times its usual size (ours) versus that size (peer), CPU time; ratio = growth`,
  options: ['rows'],
  async run(note, options) {
    const tools = options.get('rows')?.split(',');
    const cases = SIZE_CASES.filter(({ tool }) => tools?.includes(tool) ?? true);
    if (cases.length === 0) throw new Error(`--rows takes names of tools, such as ${SIZE_CASES[0]?.tool}`);
    const folder = await mkdtemp(join(tmpdir(), 'quorate-bench-'));
    try {
      note('bundling');
      await bundleProgram(ROOT, registry, folder);
      const overMcp: Row[] = [];
      const onCommandLine: Row[] = [];
      for (const each of cases) {
        const name = `${each.tool}, ${each.usual} ${each.unit}`;
        note(name);
        overMcp.push(rowOf(`${name}, MCP`, await timeServer(each, folder)));
        onCommandLine.push(rowOf(`${name}, command`, timeCommands(each, folder)));
      }
      return {
        rows: [...overMcp, ...onCommandLine],
        hasNoMedian: true,
        context: {
          MCP: `brief answers; a new server per row; the median of ${ROUNDS} usual calls after one, then one large call`,
          command: 'quorate call with its terminal output, once per size',
        },
        checks: [
          slowestCheck('a usual call on a running server', overMcp, 'peerMs', USUAL_MS_MAX),
          slowestCheck('a large call', [...overMcp, ...onCommandLine], 'oursMs', TIME_LIMIT_MS_DEFAULT),
          coverageCheck(SIZE_CASES.map(({ tool }) => tool)),
        ],
      };
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  },
};

interface Times {
  readonly usualMs: number;
  readonly largeMs: number;
}

function rowOf(name: string, { usualMs, largeMs }: Times): Row {
  return {
    name,
    oursMs: largeMs,
    peerMs: usualMs,
    ratio: Math.max(MS_PER_TICK, largeMs) / Math.max(MS_PER_TICK, usualMs),
  };
}

async function timeServer({ tool, usual, input }: SizeCase, folder: string): Promise<Times> {
  const { client, pid } = await connectToServer(folder);
  const timeCall = async (size: number): Promise<number> => {
    const startMs = cpuMsOf(pid, 'own');
    const { isError, content, structuredContent } = await client.callTool({ name: tool, arguments: input(size) });
    if (isError === true) throw new Error(`${tool} refused the size ${size}: ${JSON.stringify(content)}`);
    rejectUnfinished(tool, JSON.stringify(structuredContent));
    return cpuMsOf(pid, 'own') - startMs;
  };
  try {
    await timeCall(usual);
    const rounds: number[] = [];
    for (let round = 0; round < ROUNDS; round++) rounds.push(await timeCall(usual));
    return { usualMs: median(rounds), largeMs: await timeCall(FACTOR * usual) };
  } finally {
    await client.close();
  }
}

function timeCommands({ tool, usual, input }: SizeCase, folder: string): Times {
  const file = join(folder, 'input.json');
  const program = ['env', `QUORATE_STATE_DIR=${join(folder, 'state')}`, process.execPath, join(folder, 'quorate.mjs')];
  const timeCall = (size: number): number => {
    writeFileSync(file, JSON.stringify(input(size)));
    const { cpuMs, output } = measure([...program, 'call', tool, '--input', file]);
    rejectUnfinished(tool, output);
    return cpuMs;
  };
  return { usualMs: timeCall(usual), largeMs: timeCall(FACTOR * usual) };
}

/** On a loaded machine, the time limit can end a call before it has done the work of its size. */
function rejectUnfinished(tool: string, answer: string): void {
  if (/time\s+limit\s+of|"running":/.test(answer)) throw new Error(`${tool} did not finish: ${answer.slice(0, 200)}`);
}

function slowestCheck(subject: string, rows: readonly Row[], field: 'oursMs' | 'peerMs', limitMs: number): Check {
  const slowest = rows.reduce((worst, row) => (row[field] > worst[field] ? row : worst));
  return {
    claim: `${subject} takes at most ${limitMs} ms of CPU`,
    measured: `${slowest[field]} ms for ${slowest.name}`,
    holds: slowest[field] <= limitMs,
  };
}
