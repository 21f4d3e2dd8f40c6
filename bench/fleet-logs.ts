/**
 * Diagnoses a day of a service fleet with the built program, against one DuckDB query over the same files. `--day` and
 * `--tenth` name folders to use instead of the generated ones. CPU time and memory come from GNU time.
 */
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundleProgram } from '../scripts/build/bundle-program.ts';
import { registry } from '../tools/index.ts';
import { writeFleetDay } from './log-fleet.ts';
import { installPythonPeer } from './peers/python-environment.ts';
import { measure, medianOf, type Usage } from './process-usage.ts';
import type { Topic } from './topic.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const PEER = fileURLToPath(new URL('peers/duckdb/count_failures.py', import.meta.url));
const REQUESTS_PER_SECOND = 20;
const ROUNDS = 3;
const SLOWDOWN_MAX = 1.5;
const GROWTH_MAX = 12;
const MEGABYTES_MAX = 400;

export const fleetLogs: Topic = {
  name: 'fleet-logs',
  compares: 'a diagnosis of a day of a fleet versus one DuckDB query that counts failed requests; ratio = slowdown',
  options: ['day', 'tenth'],
  run: async (note, options) => {
    const duckdb = await installPythonPeer(['duckdb==2.0.1'], PEER, note);
    const folder = await mkdtemp(join(tmpdir(), 'quorate-fleet-'));
    try {
      const [day, tenth] = (['day', 'tenth'] as const).map((name) => {
        if (options.has(name)) return options.get(name) as string;
        const { lines, pods } = writeFleetDay(join(folder, name), REQUESTS_PER_SECOND / (name === 'day' ? 1 : 10));
        note(`wrote ${lines} lines of ${pods} pods`);
        return join(folder, name);
      }) as [string, string];
      const { pods } = writeFleetDay(join(folder, 'wide'), REQUESTS_PER_SECOND, { podFactor: 10 });
      await bundleProgram(ROOT, registry, folder);
      const logs = (...args: string[]): Usage =>
        measure([process.execPath, join(folder, 'quorate.mjs'), 'logs', ...args]);
      const rounds = Array.from({ length: ROUNDS }, () => ({
        ours: logs(day),
        peer: measure([duckdb.python, PEER, day]),
        small: logs(tenth),
      }));
      const [ours, peer, small] = (['ours', 'peer', 'small'] as const).map((name) =>
        medianOf(rounds.map((round) => round[name])),
      ) as [Usage, Usage, Usage];
      const table = logs(day, '--sql', 'SELECT service, avg(status >= 500) FROM logs GROUP BY 1');
      const wide = logs(join(folder, 'wide'));
      const ratio = ours.cpuMs / peer.cpuMs;
      return {
        rows: [
          {
            name: 'a day',
            oursMs: ours.wallMs,
            peerMs: peer.wallMs,
            ratio: ours.wallMs / peer.wallMs,
            cpu: { oursMs: ours.cpuMs, peerMs: peer.cpuMs, ratio },
          },
        ],
        checks: [
          {
            claim: `at most ${SLOWDOWN_MAX} times the CPU time of DuckDB`,
            measured: ratio.toFixed(2),
            holds: ratio <= SLOWDOWN_MAX,
          },
          {
            claim: `at most ${GROWTH_MAX} times the CPU time of a tenth of the requests`,
            measured: (ours.cpuMs / small.cpuMs).toFixed(1),
            holds: ours.cpuMs <= GROWTH_MAX * small.cpuMs,
          },
          {
            claim: `under ${MEGABYTES_MAX} MB of memory`,
            measured: `${ours.megabytes} MB; DuckDB ${peer.megabytes} MB`,
            holds: ours.megabytes < MEGABYTES_MAX,
          },
        ],
        context: {
          'a first SQL query on the day': `${table.output.split('\n')[0]} ${table.cpuMs} ms of CPU, ${table.megabytes} MB`,
          [`the generated day in ${pods} files`]: `${wide.cpuMs} ms of CPU, ${wide.megabytes} MB`,
          rounds: `medians of ${ROUNDS}, alternating`,
          versions: duckdb.versions,
        },
      };
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  },
};
