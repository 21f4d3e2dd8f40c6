/**
 * Latency and staleness of a write followed by a read, by the WARS model (P. Bailis et al., PVLDB 5(8), 2012, section
 * 4): to each replica the write (W), its acknowledgement (A), the read request (R) and its answer (S) take times of
 * their own. The write ends with the W-th acknowledgement, the read with the R-th answer. A read that begins t later is
 * stale if the write reaches each of these R replicas only after the read request does.
 *
 * A trial yields the t from which on its read is not stale, so that one simulation answers for every t. O(replicas ·
 * quorum) a trial, without allocation. Not modelled: read repair, anti-entropy, lost messages and concurrent writes.
 */
import type { Prng } from '../../../kernel/prng.ts';
import { DelayTable } from './delay-table.ts';
import type { Delays } from './latency-presets.ts';

export interface QuorumSizes {
  readonly replicas: number;
  readonly readQuorum: number;
  readonly writeQuorum: number;
}

/** One element a trial. */
export interface WarsTrials {
  readonly readMs: Float64Array;
  readonly writeMs: Float64Array;
  /** How long after the end of the write a read must begin to see it; 0 where any does. */
  readonly staleMs: Float64Array;
}

/** Fills the trials from `from` on, {@link BLOCK} at the most, and gives the number of the next. */
export type WarsSimulation = (trials: WarsTrials, from: number) => number;

/** Trials whose delays are drawn together, which is twice as fast as one by one. */
export const BLOCK = 2_048;

export function createWars(sizes: QuorumSizes, delays: Delays, prng: Prng): WarsSimulation {
  const { replicas, readQuorum, writeQuorum } = sizes;
  const write = new DelayTable(delays.write);
  const answer = delays.answer === delays.write ? write : new DelayTable(delays.answer);
  const { remoteMs } = delays;
  const lagging = delays.lag === undefined ? undefined : new DelayTable(delays.lag);
  const behind = new Float64Array(lagging === undefined ? 0 : BLOCK * replicas);
  const [arrival, acknowledgement, request, response] = Array.from(
    { length: 4 },
    () => new Float64Array(BLOCK * replicas),
  ) as [Float64Array, Float64Array, Float64Array, Float64Array];
  const acknowledged = new Float64Array(writeQuorum);
  const answered = new Float64Array(readQuorum);
  /**
   * For each of the fastest answers: how much later the write reached that replica than a read request sent with it.
   */
  const lag = new Float64Array(readQuorum);

  return ({ readMs, writeMs, staleMs }, from) => {
    const to = Math.min(from + BLOCK, readMs.length);
    write.fill(arrival, prng);
    for (const ways of [acknowledgement, request, response]) answer.fill(ways, prng);
    if (remoteMs > 0) {
      addDistance(arrival, acknowledgement, replicas, remoteMs, prng);
      addDistance(request, response, replicas, remoteMs, prng);
    }
    if (lagging !== undefined) {
      lagging.fill(behind, prng);
      addLag(arrival, behind, replicas);
    }
    for (let trial = from, first = 0; trial < to; trial++, first += replicas) {
      for (let replica = 0; replica < replicas; replica++) {
        const arrivedMs = arrival[first + replica] as number;
        const requestMs = request[first + replica] as number;
        insert(acknowledged, replica, arrivedMs + (acknowledgement[first + replica] as number));
        const place = insert(answered, replica, requestMs + (response[first + replica] as number));
        if (place >= 0) insertAt(lag, place, arrivedMs - requestMs);
      }
      const writtenMs = acknowledged[writeQuorum - 1] as number;
      let leastLag = lag[0] as number;
      for (let index = 1; index < readQuorum; index++) {
        if ((lag[index] as number) < leastLag) leastLag = lag[index] as number;
      }
      readMs[trial] = answered[readQuorum - 1] as number;
      writeMs[trial] = writtenMs;
      staleMs[trial] = leastLag > writtenMs ? leastLag - writtenMs : 0;
    }
    return to;
  };
}

/** The first replica of each trial leads. */
function addLag(arrival: Float64Array, behind: Float64Array, replicas: number): void {
  for (let index = 0; index < arrival.length; index++) {
    if (index % replicas !== 0) (arrival[index] as number) += behind[index] as number;
  }
}

/** Of each trial one replica is near, and the ways to and from the others take longer. */
function addDistance(there: Float64Array, back: Float64Array, replicas: number, remoteMs: number, prng: Prng): void {
  for (let first = 0; first < there.length; first += replicas) {
    const nearest = first + prng.nextInt(replicas);
    for (let index = first; index < first + replicas; index++) {
      const wayMs = index === nearest ? 0 : remoteMs;
      (there[index] as number) += wayMs;
      (back[index] as number) += wayMs;
    }
  }
}

/**
 * Keeps the smallest values in order, `seen` of them so far; gives the place of the new one, or −1 if it is not among
 * them.
 */
function insert(smallest: Float64Array, seen: number, value: number): number {
  let place = seen;
  if (seen >= smallest.length) {
    place = smallest.length - 1;
    if ((smallest[place] as number) <= value) return -1;
  }
  for (; place > 0 && (smallest[place - 1] as number) > value; place--) {
    smallest[place] = smallest[place - 1] as number;
  }
  smallest[place] = value;
  return place;
}

function insertAt(values: Float64Array, place: number, value: number): void {
  for (let index = values.length - 1; index > place; index--) values[index] = values[index - 1] as number;
  values[place] = value;
}
