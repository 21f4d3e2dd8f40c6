/**
 * Compares log parsing (timestamp, node and event of every line) with Drain3, which only mines templates, on the same
 * files. Also measures peak memory on a very large log, and follow-up queries on `--megabytes` of logs.
 */
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { generateLogs } from './log-corpus.ts';
import { measureFollowUps } from './log-follow-ups.ts';
import { type Drain3, type Drain3Times, installDrain3, runDrain3 } from './peers/drain3/drain3.ts';
import { runBundled } from './run-bundled.ts';
import type { LargeLogTimes, LogTimes } from './time-logs.ts';
import type { Check, Row, Topic } from './topic.ts';

const MESSAGES = fileURLToPath(new URL('../src/catalog/products', import.meta.url));
const LINES_EACH = 2000;
const PAIRS = 5;
const LARGE_LINES = 5_000_000;
const LINES_PER_SECOND_MIN = 300_000;
const TIMES_FASTER_MIN = 10;
const MEGABYTES_MAX = 500;
const FOLLOW_UP_MEGABYTES = 1000;

export const logs: Topic = {
  name: 'logs',
  compares:
    'parsing logs of all supported products versus Drain3 template mining, and queries versus grep; ratio = speedup',
  options: ['megabytes'],
  run: async (note, options) => {
    const drain3 = await installDrain3(note);
    const folder = await mkdtemp(join(tmpdir(), 'quorate-logs-'));
    try {
      for (const { name, lines } of generateLogs(MESSAGES, LINES_EACH))
        await writeFile(join(folder, name), lines.join('\n'));
      note(`${PAIRS} alternating runs of quorate and Drain3, up to a minute`);
      const pairs = await runPairs(drain3, folder);
      const { ours, masked } = pairs[Math.floor(PAIRS / 2)] as Pair;
      const plain = await runDrain3(drain3, folder, false);
      note(`one log of ${rounded(LARGE_LINES)} lines`);
      const large = JSON.parse(await runBundled('time-logs.ts', [folder, `${LARGE_LINES}`])) as LargeLogTimes;
      const rows = [rowOf('masking values first', ours, masked), rowOf('without masks', ours, plain)];
      const followUps = await measureFollowUps(Number(options.get('megabytes') ?? FOLLOW_UP_MEGABYTES), note);
      return {
        rows: [...rows, ...followUps.rows],
        hasNoMedian: true,
        checks: [...checksOf(ours, rows, large), ...followUps.checks],
        context: {
          lines: `${rounded(ours.lines)}, of which ${rounded(ours.recognized)} are recognized events`,
          'lines per second of CPU': `${rounded(perSecond(ours))}; Drain3 ${rounded(masked.lines / masked.cpu_s)} with masks, ${rounded(plain.lines / plain.cpu_s)} without`,
          'CPU ratios of all pairs': pairs.map(({ ratio }) => ratio.toFixed(1)).join(', '),
          'large log, lines per CPU second': rounded(perSecond(large)),
          ...followUps.context,
          versions: drain3.versions,
        },
      };
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  },
};

interface Pair {
  readonly ours: LogTimes;
  readonly masked: Drain3Times;
  readonly ratio: number;
}

/** The speed of a shared machine drifts, so the programs alternate. The pairs are sorted by their ratio in CPU time. */
async function runPairs(drain3: Drain3, folder: string): Promise<readonly Pair[]> {
  const pairs: Pair[] = [];
  while (pairs.length < PAIRS) {
    const ours = JSON.parse(await runBundled('time-logs.ts', [folder])) as LogTimes;
    const masked = await runDrain3(drain3, folder, true);
    pairs.push({ ours, masked, ratio: (masked.cpu_s * 1000) / ours.cpuMs });
  }
  return pairs.sort((a, b) => a.ratio - b.ratio);
}

function rowOf(name: string, { wallMs, cpuMs }: LogTimes, { wall_s: wallS, cpu_s: cpuS }: Drain3Times): Row {
  return {
    name,
    oursMs: wallMs,
    peerMs: wallS * 1000,
    ratio: (wallS * 1000) / wallMs,
    cpu: { oursMs: cpuMs, peerMs: cpuS * 1000, ratio: (cpuS * 1000) / cpuMs },
  };
}

function checksOf(ours: LogTimes, [masked]: readonly Row[], large: LargeLogTimes): Check[] {
  const ratio = masked?.cpu?.ratio ?? 0;
  return [
    {
      claim: `at least ${rounded(LINES_PER_SECOND_MIN)} lines per second of CPU`,
      measured: rounded(perSecond(ours)),
      holds: perSecond(ours) >= LINES_PER_SECOND_MIN,
    },
    {
      claim: `at least ${TIMES_FASTER_MIN} times faster than Drain3 with masks, in CPU time`,
      measured: ratio.toFixed(1),
      holds: ratio >= TIMES_FASTER_MIN,
    },
    {
      claim: `a log of ${rounded(LARGE_LINES)} lines within ${MEGABYTES_MAX} MB of process memory`,
      measured: `${rounded(large.megabytes)} MB`,
      holds: large.lines === LARGE_LINES && large.megabytes <= MEGABYTES_MAX,
    },
  ];
}

function perSecond({ lines, cpuMs }: LogTimes): number {
  return (1000 * lines) / cpuMs;
}

function rounded(value: number): string {
  return Math.round(value).toLocaleString('en');
}
