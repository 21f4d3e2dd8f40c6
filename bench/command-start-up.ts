/**
 * Measures the CPU time of short commands against that of `node -e 0`. The programs alternate, so that background load
 * affects all of them.
 */
import { execFileSync } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundleProgram } from '../scripts/build/bundle-program.ts';
import { registry } from '../tools/index.ts';
import { median, type Topic } from './topic.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const ROUNDS = 25;
const COMMANDS = [
  { name: '--help', ratioMax: 2 },
  { name: 'call analyze_quorum node_count=5', ratioMax: 4 },
];

export const commandStartUp: Topic = {
  name: 'command-start-up',
  compares: 'short commands versus node -e 0, CPU time; ratio = slowdown',
  async run(note) {
    const folder = await mkdtemp(join(tmpdir(), 'quorate-bench-'));
    try {
      note('bundling');
      await bundleProgram(ROOT, registry, folder);
      const programs = [['-e', '0'], ...COMMANDS.map(({ name }) => [join(folder, 'quorate.mjs'), ...name.split(' ')])];
      note(`starting each ${ROUNDS} times`);
      const rounds = Array.from({ length: ROUNDS }, () => programs.map((args) => cpuMs(args, folder)));
      const medianOf = (program: number): number => median(rounds.map((round) => round[program] ?? Number.NaN));
      const results = COMMANDS.map((command, index) => {
        const [oursMs, peerMs] = [medianOf(index + 1), medianOf(0)];
        return { ...command, oursMs, peerMs, ratio: oursMs / peerMs };
      });
      return {
        rows: results.map(({ name, oursMs, peerMs, ratio }) => ({ name, oursMs, peerMs, ratio })),
        hasNoMedian: true,
        context: {
          starts: `${ROUNDS} of each, alternating; medians`,
          // Node.js parses these certificates at every start, which lowers the ratios.
          NODE_EXTRA_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS ?? 'not set',
        },
        checks: results.map(({ name, ratioMax, ratio }) => ({
          claim: `${name} takes at most ${ratioMax} times the CPU of node -e 0`,
          measured: ratio.toFixed(2),
          holds: ratio <= ratioMax,
        })),
      };
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  },
};

/** The shell measures the whole process, with its threads and its exit. A failed command throws. */
function cpuMs(args: readonly string[], folder: string): number {
  const script = `TIMEFORMAT='%3U %3S'; { time "$@" >/dev/null 2>&1; } 2>&1`;
  const output = execFileSync('bash', ['-c', script, 'bash', process.execPath, ...args], {
    env: { ...process.env, LC_NUMERIC: 'C', QUORATE_STATE_DIR: join(folder, 'state') },
    encoding: 'utf8',
  });
  return output.split(' ').reduce((sum, seconds) => sum + 1000 * Number(seconds), 0);
}
