/**
 * Diagnoses two days of a service fleet with the built program, against one DuckDB query over the same files, and then asks
 * follow-up questions. `--day` and `--tenth` name folders to use instead of the generated plain ones. CPU time and memory
 * come from GNU time.
 */
import { appendFileSync, cpSync, readdirSync, readFileSync, rmSync, truncateSync } from 'node:fs';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { bundleProgram } from '../scripts/build/bundle-program.ts';
import { registry } from '../tools/index.ts';
import { writeFleetDay } from './log-fleet.ts';
import { installPythonPeer } from './peers/python-environment.ts';
import { measure, type Usage } from './process-usage.ts';
import { type Comparison, median, type Topic } from './topic.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const PEER = fileURLToPath(new URL('peers/duckdb/count_failures.py', import.meta.url));
const REQUESTS_PER_SECOND = 20;
const ROUNDS = 3;
const LIMITS = { slowdown: 0.9, wallShare: 0.65, megabytes: 400, followUp: 0.1, appended: 0.15, growth: 12 };
const APPENDED_SHARE = 0.01;

const FOLLOW_UPS = {
  'the same diagnosis again': [],
  'a diagnosis of a period': ['--since', '13:00', '--until', '14:00'],
  '--around': ['--around', '13:18:00'],
  '--templates': ['--templates', 'all'],
  'SQL on counts': ['--sql', 'SELECT service, avg(status >= 500) FROM logs GROUP BY 1'],
};

interface Runner {
  readonly peer: (folder: string) => Usage;
  readonly logs: (...args: string[]) => Usage;
  /** Empties the cache first. */
  readonly cold: (folder: string) => Usage;
}

export const fleetLogs: Topic = {
  name: 'fleet-logs',
  compares: 'a diagnosis of a day of a fleet versus one DuckDB query that counts failed requests; ratio = slowdown',
  options: ['day', 'tenth'],
  run: async (note, options) => {
    const duckdb = await installPythonPeer(['duckdb==2.0.1'], PEER, note);
    const folder = await mkdtemp(join(tmpdir(), 'quorate-fleet-'));
    try {
      const state = join(folder, 'state');
      const logs = (...args: string[]): Usage =>
        measure(['env', `QUORATE_STATE_DIR=${state}`, process.execPath, join(folder, 'quorate.mjs'), 'logs', ...args]);
      const cold = (path: string): Usage => {
        rmSync(state, { recursive: true, force: true });
        return logs(path);
      };
      const runner = { logs, cold, peer: (path: string) => measure([duckdb.python, PEER, path]) };
      const write = (name: string, share: number, fleet = {}): string => {
        const [path, given] = [join(folder, name), options.get(name)];
        note(`writing the ${name}`);
        if (given === undefined) writeFleetDay(path, share * REQUESTS_PER_SECOND, fleet);
        else cpSync(given, path, { recursive: true });
        return path;
      };
      await bundleProgram(ROOT, registry, folder);
      const kubernetes = { isKubernetes: true };
      const days = [
        compareDay('a day', write('day', 1), write('tenth', 0.1), runner),
        compareDay(
          'a day of Kubernetes',
          write('pods', 1, kubernetes),
          write('tenth of the pods', 0.1, kubernetes),
          runner,
        ),
      ];
      const wide = cold(write('wide day', 1, { podFactor: 10 }));
      return {
        rows: days.flatMap(({ rows }) => rows),
        checks: days.flatMap(({ checks }) => checks),
        context: {
          'the generated day in ten times as many files': `${wide.cpuMs} ms of CPU, ${wide.megabytes} MB`,
          rounds: `medians of the ratios in ${ROUNDS} rounds`,
          versions: duckdb.versions,
        },
      };
    } finally {
      await rm(folder, { recursive: true, force: true });
    }
  },
};

/** All but the last figure come from the files without their last lines. */
function compareDay(
  name: string,
  day: string,
  tenth: string,
  { peer, logs, cold }: Runner,
): Pick<Comparison, 'rows' | 'checks'> {
  const ends = readdirSync(day).map((file) => {
    const bytes = readFileSync(join(day, file));
    const from = bytes.indexOf('\n', Math.floor((1 - APPENDED_SHARE) * bytes.length)) + 1;
    return { path: join(day, file), from, bytes: Buffer.from(bytes.subarray(from)) };
  });
  const rounds = Array.from({ length: ROUNDS }, () => {
    for (const { path, from } of ends) truncateSync(path, from);
    const [small, duckdb, first] = [cold(tenth), peer(day), cold(day)];
    const followUps = Object.values(FOLLOW_UPS).map((args) => logs(day, ...args));
    for (const { path, bytes } of ends) appendFileSync(path, bytes);
    return { small, duckdb, first, followUps, appended: logs(day) };
  });
  const middle = (of: (round: (typeof rounds)[number]) => number): number => median(rounds.map(of));
  const atMost = (claim: string, limit: number, value: number, unit = '') => ({
    claim: `${name}: ${claim} at most ${limit}${unit}`,
    measured: `${Number(value.toPrecision(3))}${unit}`,
    holds: value <= limit,
  });
  const againstFirst = (claim: string, limit: number, usageOf: (round: (typeof rounds)[number]) => Usage) => {
    const check = atMost(
      `${claim}, against the first diagnosis,`,
      limit,
      middle((round) => usageOf(round).cpuMs / round.first.cpuMs),
    );
    return { ...check, measured: `${check.measured} (${middle((round) => usageOf(round).wallMs)} ms)` };
  };
  const ratio = middle(({ first, duckdb }) => first.cpuMs / duckdb.cpuMs);
  return {
    rows: [
      {
        name,
        oursMs: middle(({ first }) => first.wallMs),
        peerMs: middle(({ duckdb }) => duckdb.wallMs),
        ratio: middle(({ first, duckdb }) => first.wallMs / duckdb.wallMs),
        cpu: { oursMs: middle(({ first }) => first.cpuMs), peerMs: middle(({ duckdb }) => duckdb.cpuMs), ratio },
      },
    ],
    checks: [
      atMost('CPU time, against DuckDB,', LIMITS.slowdown, ratio),
      atMost(
        'wall time, against CPU time,',
        LIMITS.wallShare,
        middle(({ first }) => first.wallMs / first.cpuMs),
      ),
      atMost(
        'memory',
        LIMITS.megabytes,
        middle(({ first }) => first.megabytes),
        ' MB',
      ),
      ...Object.keys(FOLLOW_UPS).map((claim, at) =>
        againstFirst(claim, LIMITS.followUp, ({ followUps }) => followUps[at] as Usage),
      ),
      againstFirst('a diagnosis after 1% was appended', LIMITS.appended, ({ appended }) => appended),
      atMost(
        'CPU time, against a tenth of the requests,',
        LIMITS.growth,
        middle(({ first, small }) => first.cpuMs / small.cpuMs),
      ),
    ],
  };
}
