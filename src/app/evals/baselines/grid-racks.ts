/**
 * Draws what is up, again and again, and counts how often no read and no write is possible: the usual way when there are
 * too many sets of servers to try them all.
 */
import { createPrng } from '../../../kernel/prng.ts';
import type { Baseline } from './baseline.ts';

const DRAWS = 50_000;

export const gridRacksBaseline: Baseline = ({ question }) => {
  const racks = [...question.matchAll(/^Rack \w+, up ([\d.]+): (.*)$/gm)].map(([, up, servers = '']) => ({
    up: Number(up),
    servers: servers.split(', ').map((each) => Number(each.split(' ')[1])),
  }));
  const random = createPrng(1);
  const isUp = (probability: number): boolean => random.nextFloat() < probability;
  let withoutRead = 0;
  let withoutWrite = 0;
  for (let draw = 0; draw < DRAWS; draw += 1) {
    const up = racks.map((rack) => (isUp(rack.up) ? rack.servers.map(isUp) : rack.servers.map(() => false)));
    const columns = (up[0] ?? []).map((_, column) => up.map((row) => row[column]));
    const canRead = columns.every((column) => column.includes(true));
    if (!canRead) withoutRead += 1;
    if (!canRead || columns.every((column) => column.includes(false))) withoutWrite += 1;
  }
  return { read_unavailability: withoutRead / DRAWS, write_unavailability: withoutWrite / DRAWS };
};
