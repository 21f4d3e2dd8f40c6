/**
 * Compares the staleness simulation with the same model in numpy, in trials per second, and reproduces Table 4 of the
 * PBS paper with four million trials per row.
 *
 * Times are CPU time of warm processes on one core. Both sample the delays, wait for the quorums and compute 99.9th
 * percentiles. quorate also builds its quantile tables and computes three more percentiles with confidence intervals.
 */
import table4 from '../src/engines/consistency/testdata/pbs-table-4.json' with { type: 'json' };
import { installPbs, type PeerEstimate, type PeerRow, runPbs } from './peers/pbs/pbs.ts';
import { runBundled } from './run-bundled.ts';
import type { TimedEstimate, TimedEstimates } from './time-consistency.ts';
import { type Check, median, type Topic } from './topic.ts';

const REPLICAS = 3;
const SAMPLES = 5;
const ROW_MS_MAX = 2_000;
/** Relative tolerance for 99.9th percentiles estimated from a million trials. */
const TOLERANCE = 0.1;

const ssd = { share: 0.9122, minimum: 0.235, shape: 10, rate: 1.66 };
const disk = { share: 0.38, minimum: 1.05, shape: 1.51, rate: 0.183 };
/** Table 3 of the paper, in the input format of the peer. */
const DELAYS: Readonly<Record<string, PeerRow['delays']>> = {
  'linkedin-ssd': { write: ssd, answer: ssd, remote_ms: 0 },
  'linkedin-disk': { write: disk, answer: ssd, remote_ms: 0 },
  yammer: {
    write: { share: 0.939, minimum: 3, shape: 3.5, rate: 0.0028 },
    answer: { share: 0.982, minimum: 1.5, shape: 3.8, rate: 0.0217 },
    remote_ms: 0,
  },
  wan: { write: disk, answer: ssd, remote_ms: 75 },
};

export const consistency: Topic = {
  name: 'consistency',
  compares: 'Monte Carlo estimate of quorum staleness versus numpy, a million trials; ratio = speedup',
  async run(note) {
    const numpy = await installPbs(note);
    note('quorate, and Table 4 with four million trials per row (about a minute)');
    const { compared, table, trials } = JSON.parse(await runBundled('time-consistency.ts')) as TimedEstimates;
    note('numpy');
    const rows = compared.map(({ preset, readQuorum, writeQuorum }): PeerRow => {
      const delays = DELAYS[preset];
      if (delays === undefined) throw new Error(`DELAYS has no entry for ${preset}`);
      return { read_quorum: readQuorum, write_quorum: writeQuorum, delays };
    });
    const peers = await runPbs(numpy, { rows, replicas: REPLICAS, trials, samples: SAMPLES });
    const measured = compared.map((ours, index) => ({ ours, peer: peers[index] as PeerEstimate }));
    const rowsMeasured = measured.map(({ ours, peer }) => {
      const peerMs = 1000 * median(peer.cpu_s);
      return { name: nameOf(ours), oursMs: ours.cpuMs, peerMs, ratio: peerMs / ours.cpuMs };
    });
    const ratios = rowsMeasured.map(({ ratio }) => ratio);
    const perSecond = (trials * 1000) / median(rowsMeasured.map(({ oursMs }) => oursMs));
    return {
      rows: rowsMeasured,
      context: {
        versions: numpy.versions,
        'trials per second': Math.round(perSecond).toLocaleString('en'),
        repetitions: `medians of ${SAMPLES}, CPU time`,
      },
      checks: [
        {
          claim: 'at least as many trials per second as numpy',
          measured: `smallest ratio ${Math.min(...ratios).toFixed(2)}`,
          holds: Math.min(...ratios) >= 1,
        },
        allRowsCheck(
          `same percentiles as numpy, within ${100 * TOLERANCE}%`,
          measured.filter(({ ours, peer }) => !agree(ours, peer)).map(({ ours }) => ours),
        ),
        allRowsCheck(
          'Table 4: latencies within 3%, t-visibility at most 17% above the paper',
          table.filter((row) => !matchesPaper(row)),
        ),
        {
          claim: `Table 4: every row in less than ${ROW_MS_MAX} ms`,
          measured: `slowest ${Math.max(...table.map(({ cpuMs }) => cpuMs)).toFixed(0)} ms`,
          holds: table.every(({ cpuMs }) => cpuMs < ROW_MS_MAX),
        },
      ],
    };
  },
};

function nameOf({ preset, readQuorum, writeQuorum }: TimedEstimate): string {
  return `${preset} R${readQuorum} W${writeQuorum}`;
}

function allRowsCheck(claim: string, failing: readonly TimedEstimate[]): Check {
  const names = failing.map(
    (row) =>
      `${nameOf(row)} (${[row.readMs, row.writeMs, row.visibilityMs].map((ms) => ms.toPrecision(4)).join(', ')})`,
  );
  return { claim, measured: names.length === 0 ? 'all' : `not ${names.join(', ')}`, holds: names.length === 0 };
}

function agree(ours: TimedEstimate, peer: PeerEstimate): boolean {
  const pairs = [
    [ours.readMs, peer.read_p999],
    [ours.writeMs, peer.write_p999],
    [ours.visibilityMs, peer.visibility_p999],
  ] as const;
  return pairs.every(([our, their]) => Math.abs(our - their) <= TOLERANCE * their);
}

/**
 * Read latency depends only on R, and write latency only on W. The paper reports each several times, up to 3% apart, so
 * this compares with their mean.
 */
function matchesPaper({ preset, readQuorum, writeQuorum, readMs, writeMs, visibilityMs }: TimedEstimate): boolean {
  const rows = table4[preset].map(([read = 0, write = 0, readLatencyMs = 0, writeLatencyMs = 0, visibleMs = 0]) => ({
    read,
    write,
    readLatencyMs,
    writeLatencyMs,
    visibleMs,
  }));
  const isNear = (ours: number, paper: readonly number[]): boolean =>
    Math.abs((ours * paper.length) / paper.reduce((sum, ms) => sum + ms, 0) - 1) <= 0.03;
  const reads = rows.filter(({ read }) => read === readQuorum).map(({ readLatencyMs }) => readLatencyMs);
  const writes = rows.filter(({ write }) => write === writeQuorum).map(({ writeLatencyMs }) => writeLatencyMs);
  const paperMs = rows.find(({ read, write }) => read === readQuorum && write === writeQuorum)?.visibleMs ?? Number.NaN;
  return isNear(readMs, reads) && isNear(writeMs, writes) && visibilityMs >= paperMs && visibilityMs <= 1.17 * paperMs;
}
