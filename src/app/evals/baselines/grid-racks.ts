/**
 * Monte Carlo estimate of read and write unavailability, the standard approach when there are too many failure
 * combinations to enumerate.
 */
import { createPrng } from '../../../kernel/prng.ts';
import type { Baseline } from './baseline.ts';

const SAMPLES = 50_000;

export const gridRacksBaseline: Baseline = ({ question }) => {
  const racks = [...question.matchAll(/^Rack \w+, up ([\d.]+): (.*)$/gm)].map(([, up, servers = '']) => ({
    up: Number(up),
    servers: servers.split(', ').map((each) => Number(each.split(' ')[1])),
  }));
  const rng = createPrng(1);
  const isUp = (probability: number): boolean => rng.nextFloat() < probability;
  let withoutRead = 0;
  let withoutWrite = 0;
  for (let sample = 0; sample < SAMPLES; sample += 1) {
    const up = racks.map((rack) => (isUp(rack.up) ? rack.servers.map(isUp) : rack.servers.map(() => false)));
    const columns = (up[0] ?? []).map((_, column) => up.map((row) => row[column]));
    const canRead = columns.every((column) => column.includes(true));
    if (!canRead) withoutRead += 1;
    if (!canRead || columns.every((column) => column.includes(false))) withoutWrite += 1;
  }
  return { read_unavailability: withoutRead / SAMPLES, write_unavailability: withoutWrite / SAMPLES };
};
