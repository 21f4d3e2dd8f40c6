/** Times quorate for the consistency benchmark, and prints JSON. */
import { estimateStaleness } from '../src/engines/consistency/staleness/estimate-staleness.ts';
import { LATENCY_PRESETS, type LatencyPreset } from '../src/engines/consistency/staleness/latency-presets.ts';
import { stepBudget } from '../src/kernel/budget.ts';
import { createPrng } from '../src/kernel/prng.ts';
import { median } from './topic.ts';

export interface TimedEstimate {
  readonly preset: LatencyPreset;
  readonly readQuorum: number;
  readonly writeQuorum: number;
  /** 99.9th percentiles. */
  readonly readMs: number;
  readonly writeMs: number;
  readonly visibilityMs: number;
  readonly cpuMs: number;
}

export interface TimedEstimates {
  readonly trials: number;
  readonly compared: readonly TimedEstimate[];
  /** With four million trials. */
  readonly table: readonly TimedEstimate[];
}

const TRIALS = 1_000_000;
const TABLE_TRIALS = 4_000_000;
const SAMPLES = 5;
const PRESETS = Object.keys(LATENCY_PRESETS) as LatencyPreset[];
const QUORUMS = [
  [1, 1],
  [1, 2],
  [2, 1],
  [2, 2],
  [3, 1],
  [1, 3],
] as const;

function measure(
  preset: LatencyPreset,
  [readQuorum, writeQuorum]: readonly [number, number],
  trials: number,
): TimedEstimate {
  const sizes = { replicas: 3, readQuorum, writeQuorum };
  const before = process.cpuUsage();
  const { readMs, writeMs, visibilityMs } = estimateStaleness(
    sizes,
    LATENCY_PRESETS[preset],
    trials,
    createPrng(1),
    stepBudget(Number.MAX_SAFE_INTEGER),
  );
  const { user, system } = process.cpuUsage(before);
  return {
    preset,
    readQuorum,
    writeQuorum,
    readMs: readMs.p999.value,
    writeMs: writeMs.p999.value,
    visibilityMs: visibilityMs.p999.value,
    cpuMs: (user + system) / 1000,
  };
}

/** Each round covers all rows, so that background load affects them equally. */
function compareAll(): readonly TimedEstimate[] {
  const one = [1, 1] as const;
  const round = (): TimedEstimate[] => PRESETS.map((preset) => measure(preset, one, TRIALS));
  const first = round();
  const rounds = Array.from({ length: SAMPLES }, round);
  return first.map((row, index) => ({
    ...row,
    cpuMs: median(rounds.map((rows) => rows[index]?.cpuMs ?? Number.NaN)),
  }));
}

const times: TimedEstimates = {
  trials: TRIALS,
  compared: compareAll(),
  table: PRESETS.flatMap((preset) => QUORUMS.map((quorums) => measure(preset, quorums, TABLE_TRIALS))),
};
process.stdout.write(JSON.stringify(times));
