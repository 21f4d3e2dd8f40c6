/**
 * Estimates the clock offsets between nodes from events that several nodes logged at about the same time
 * (`shared-moments.ts`).
 *
 * A delayed message looks like an offset, so each pair of matching events votes for one. The offset between two nodes
 * is the value with the most agreeing votes, or zero if enough votes support synchronized clocks. Nodes are connected
 * by the best-supported offsets first, and all consistent offsets are then fitted by least squares. Delays below the
 * tolerance are undetectable. If no votes agree, no offset is reported.
 */

import { type Meter, UNMETERED } from '../../model/meter.ts';
import {
  AGREEMENT_MS,
  MOMENT_MS,
  OFFSET_MIN_MS,
  SMALL_OFFSET_SUPPORT_MIN,
  START_MS,
  STARTED_TOGETHER_MS,
  SUPPORT_MIN,
  UNCONFIRMED_MS,
  ZONE_TOLERANCE_MS,
} from '../../model/thresholds.ts';
import { findSharedMoments, type NodeEvent } from './shared-moments.ts';

export interface ClockOffset {
  /** The amount to subtract from the node's timestamps. */
  readonly offsetMs: number;
  /** Estimated maximum error of `offsetMs`. */
  readonly uncertaintyMs: number;
  /** Number of supporting samples; 0 if there are none and the clock is assumed to be correct. */
  readonly pairs: number;
  /** The number of shared traces that show the zone, if no event does. */
  readonly traces?: number;
  /** The part of the offset that is due to a time zone rather than skew, in whole quarter hours. */
  readonly zoneMs: number;
}

/** Properties of a node's clock that do not come from its events. */
export interface ClockFacts {
  /** Startup time by the node's clock, if its log includes the startup. */
  readonly startedMs: number | undefined;
  /** 1000 for one-second timestamps. */
  readonly resolutionMs: number;
}

/**
 * Each node is compared with the first `PARTNERS` nodes and the next `PARTNERS` nodes; all pairs would be quadratic.
 */
const PARTNERS = 8;

export function estimateOffsets(
  events: readonly NodeEvent[],
  clocks: readonly ClockFacts[],
  meter: Meter = UNMETERED,
): readonly ClockOffset[] {
  const moments = clocks.map((): Moment[] => []);
  for (const byNode of findSharedMoments(events).values())
    for (const node of byNode.keys()) moments[node]?.push(byNode);
  const edges = clocks.flatMap((clockA, a) =>
    clocks.slice(a + 1, a < PARTNERS ? undefined : a + 1 + PARTNERS).flatMap((clockB, index): readonly Edge[] => {
      const b = a + 1 + index;
      const starts = { aMs: clockA.startedMs ?? Number.NaN, bMs: clockB.startedMs ?? Number.NaN };
      const ownMoments = moments[b] ?? [];
      meter(ownMoments.length);
      const edge = edgeBetween(a, b, votesOf(a, b, ownMoments), starts, meter);
      const resolutionMs = Math.max(clockA.resolutionMs, clockB.resolutionMs);
      return edge === undefined ? [] : [{ ...edge, spreadMs: Math.max(edge.spreadMs, resolutionMs / 2) }];
    }),
  );
  return fitOffsets(joinNodes(edges, clocks.length));
}

/** The times at which each node logged one shared event. */
type Moment = ReadonlyMap<number, readonly number[]>;

interface Edge {
  readonly a: number;
  readonly b: number;
  /** b's clock minus a's clock. */
  readonly differenceMs: number;
  readonly spreadMs: number;
  /** Number of moments at which both nodes logged the same event. */
  readonly pairs: number;
}

interface Vote {
  readonly aMs: number;
  readonly bMs: number;
  readonly differenceMs: number;
  /** Less than 1 if a node logged the event several times, which makes the pairing ambiguous. */
  readonly weight: number;
}

const VOTES_MAX = 2000;

function votesOf(a: number, b: number, moments: readonly Moment[]): readonly Vote[] {
  const votes: Vote[] = [];
  for (const byNode of moments) {
    const timesOfA = byNode.get(a) ?? [];
    const timesOfB = byNode.get(b) ?? [];
    const weight = 1 / Math.max(timesOfA.length, timesOfB.length);
    for (const aMs of timesOfA) for (const bMs of timesOfB) votes.push({ aMs, bMs, differenceMs: bMs - aMs, weight });
    if (votes.length > VOTES_MAX) break;
  }
  return votes.sort((x, y) => x.differenceMs - y.differenceMs);
}

function edgeBetween(
  a: number,
  b: number,
  votes: readonly Vote[],
  starts: Pick<Vote, 'aMs' | 'bMs'>,
  meter: Meter,
): Edge | undefined {
  const startedApartMs = starts.bMs - starts.aMs;
  const zeroVotes = votes.filter(({ differenceMs }) => Math.abs(differenceMs) <= AGREEMENT_MS);
  // No other offset can have more support than all votes combined plus the prior.
  const isDecided = countMoments(zeroVotes) * 2 >= countMoments(votes) + 1;
  const agreeing = isDecided ? [] : bestSupportedVotes(votes, startedApartMs, meter);
  const support = supportOf(agreeing, startedApartMs);
  // Synchronized clocks with a delayed message are more likely than clock skew.
  const isSynchronized = countMoments(zeroVotes) * 2 >= support;
  const chosen = isSynchronized ? zeroVotes : agreeing;
  const first = chosen[0];
  const middle = chosen[Math.floor(chosen.length / 2)];
  const last = chosen.at(-1);
  if (first === undefined || middle === undefined || last === undefined) return undefined;
  const isSmall = Math.abs(middle.differenceMs) < 2 * STARTED_TOGETHER_MS;
  if (!isSynchronized && support < (isSmall ? SMALL_OFFSET_SUPPORT_MIN : SUPPORT_MIN)) return undefined;
  // Nodes that are started one after another log the same events, each during its own startup.
  const isStartupOnly = chosen.every(({ aMs, bMs }) => Math.max(aMs - starts.aMs, bMs - starts.bMs) < START_MS);
  if (!isSynchronized && isStartupOnly && zoneOf(middle.differenceMs) === 0) return undefined;
  const pairs = countMoments(chosen);
  // One event that two nodes logged hours apart is more likely two events, unless a time zone explains the gap.
  const zoneErrorMs = Math.abs(
    middle.differenceMs - Math.round(middle.differenceMs / QUARTER_HOUR_MS) * QUARTER_HOUR_MS,
  );
  if (pairs < 2 && Math.abs(middle.differenceMs) > QUARTER_HOUR_MS && zoneErrorMs > STARTED_TOGETHER_MS)
    return undefined;
  const spreadMs = pairs > 1 ? (last.differenceMs - first.differenceMs) / 2 : UNCONFIRMED_MS;
  return { a, b, differenceMs: middle.differenceMs, spreadMs, pairs };
}

/** Returns the best-supported window of votes that agree within `AGREEMENT_MS`. */
function bestSupportedVotes(sorted: readonly Vote[], startedApartMs: number, meter: Meter): readonly Vote[] {
  let best: readonly Vote[] = [];
  let bestSupport = 0;
  let previousPrior = 0;
  for (let from = 0, to = 0; from < sorted.length; from++) {
    const { differenceMs } = sorted[from] as Vote;
    const previousTo = to;
    while (to < sorted.length && (sorted[to] as Vote).differenceMs <= differenceMs + AGREEMENT_MS) to++;
    const prior = priorFor(differenceMs, startedApartMs);
    // A subset of the previous window cannot have more support than that window.
    const isSubset = to === previousTo && prior <= previousPrior;
    previousPrior = prior;
    if (isSubset || to - from + 1 < bestSupport) continue;
    meter(to - from);
    const votes = sorted.slice(from, to);
    // Break ties by the number of distinct events.
    const support = supportOf(votes, startedApartMs) + new Set(votes.map(({ aMs }) => aMs)).size / VOTES_MAX;
    if (support > bestSupport) {
      best = votes;
      bestSupport = support;
    }
  }
  return best;
}

/** The number of moments among the votes, plus the prior for their offset. */
function supportOf(votes: readonly Vote[], startedApartMs: number): number {
  const [first] = votes;
  return first === undefined ? 0 : countMoments(votes) + priorFor(first.differenceMs, startedApartMs);
}

/**
 * Returns a prior for or against an offset, worth one moment. Whole quarter hours are rarely a coincidence, and nodes
 * are often started together by one script. Neither applies to offsets as small as the gap between startups.
 */
function priorFor(differenceMs: number, startedApartMs: number): number {
  if (Math.abs(differenceMs) < 2 * STARTED_TOGETHER_MS) return 0;
  if (zoneOf(differenceMs) !== 0) return 1;
  if (Math.abs(startedApartMs - differenceMs) < STARTED_TOGETHER_MS) return 1;
  return Math.abs(startedApartMs) < STARTED_TOGETHER_MS ? -1 : 0;
}

/**
 * Counts independent moments, that is, `MOMENT_MS` time buckets. Simultaneous events share one cause and one delay, so
 * they count once. A node that catches up all at once after a partition contributes one moment, however many the other
 * node had.
 */
function countMoments(votes: readonly Vote[]): number {
  const count = (timeOf: (vote: Vote) => number): number => {
    const weights = new Map<number, number>();
    for (const vote of votes) {
      const moment = Math.round(timeOf(vote) / MOMENT_MS);
      weights.set(moment, Math.max(weights.get(moment) ?? 0, vote.weight));
    }
    return [...weights.values()].reduce((sum, weight) => sum + weight, 0);
  };
  return Math.min(
    count(({ aMs }) => aMs),
    count(({ bMs }) => bMs),
  );
}

interface Network {
  readonly edges: readonly Edge[];
  /** The connected component of each node. Offsets between components are unknown. */
  readonly groups: readonly number[];
}

/** Connects nodes by the best-supported edges first, and drops any edge that contradicts an existing path. */
function joinNodes(edges: readonly Edge[], nodes: number): Network {
  const groups = Array.from({ length: nodes }, (_, node) => node);
  /** Each node's clock offset relative to the first node of its component. */
  const clock = new Float64Array(nodes);
  const tryJoin = ({ a, b, differenceMs }: Edge): boolean => {
    const residual = (clock[a] as number) + differenceMs - (clock[b] as number);
    const group = groups[a] as number;
    const joined = groups[b];
    if (group === joined) return Math.abs(residual) <= AGREEMENT_MS;
    for (let node = 0; node < nodes; node++) {
      if (groups[node] !== joined) continue;
      groups[node] = group;
      clock[node] = (clock[node] as number) + residual;
    }
    return true;
  };
  // With equal support, clocks that agree are more likely.
  const skewOf = ({ differenceMs }: Edge): number => Number(Math.abs(differenceMs) > AGREEMENT_MS);
  return {
    edges: [...edges].sort((x, y) => y.pairs - x.pairs || skewOf(x) - skewOf(y)).filter(tryJoin),
    groups,
  };
}

const ROUNDS = 100;

/**
 * Fits offsets by iterative least squares, weighted by `pairs`: each node's offset becomes the mean of its neighbors'
 * estimates. One node in each component is the reference.
 */
function fitOffsets({ edges, groups }: Network): readonly ClockOffset[] {
  const offsets = new Float64Array(groups.length);
  const references = referencesOf(edges, groups);
  const ends = Map.groupBy(
    edges.flatMap((edge) => [edge.a, edge.b].map((node) => ({ node, edge }))),
    ({ node }) => node,
  );
  const edgesOf = groups.map((_, node) => (ends.get(node) ?? []).map(({ edge }) => edge));
  for (let round = 0; round < ROUNDS; round++) {
    for (const node of groups.keys()) {
      if (references.has(node)) continue;
      let sum = 0;
      let weight = 0;
      for (const { a, b, differenceMs, pairs } of edgesOf[node] ?? []) {
        sum += pairs * (b === node ? (offsets[a] as number) + differenceMs : (offsets[b] as number) - differenceMs);
        weight += pairs;
      }
      if (weight > 0) offsets[node] = sum / weight;
    }
  }
  return Array.from(offsets, (offset, node) => offsetOf(offset, references.has(node), edgesOf[node] ?? [], offsets));
}

/** `nodeEdges` is sorted by support, best first. */
function offsetOf(
  offset: number,
  isReference: boolean,
  nodeEdges: readonly Edge[],
  offsets: Float64Array,
): ClockOffset {
  const pairs = nodeEdges.reduce((sum, edge) => sum + edge.pairs, 0);
  const [bestEdge] = nodeEdges;
  if (isReference || bestEdge === undefined) return { offsetMs: 0, uncertaintyMs: 0, pairs, zoneMs: 0 };
  const residuals = nodeEdges.map(({ a, b, differenceMs }) =>
    Math.abs((offsets[b] as number) - (offsets[a] as number) - differenceMs),
  );
  const uncertaintyMs = Math.max(bestEdge.spreadMs, ...residuals);
  const isOffset = Math.abs(offset) > Math.max(OFFSET_MIN_MS, 3 * uncertaintyMs);
  return { offsetMs: isOffset ? offset : 0, uncertaintyMs, pairs, zoneMs: isOffset ? zoneOf(offset) : 0 };
}

const QUARTER_HOUR_MS = 900_000;

function zoneOf(offsetMs: number): number {
  const zoneMs = Math.round(offsetMs / QUARTER_HOUR_MS) * QUARTER_HOUR_MS;
  return Math.abs(offsetMs - zoneMs) < ZONE_TOLERANCE_MS ? zoneMs : 0;
}

/** Returns, for each component, the first node whose clock agrees with the most other nodes. */
function referencesOf(edges: readonly Edge[], groups: readonly number[]): ReadonlySet<number> {
  const agreeing = groups.map(() => 0);
  for (const { a, b, differenceMs } of edges) {
    if (Math.abs(differenceMs) > AGREEMENT_MS) continue;
    agreeing[a] = (agreeing[a] as number) + 1;
    agreeing[b] = (agreeing[b] as number) + 1;
  }
  const best = new Map<number, number>();
  for (const [node, group] of groups.entries())
    if ((agreeing[node] as number) > (agreeing[best.get(group) ?? -1] ?? -1)) best.set(group, node);
  return new Set(best.values());
}
