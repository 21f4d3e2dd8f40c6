/**
 * Estimates how far the clocks of the nodes are apart, from what several nodes logged at about the same moment
 * (`shared-moments.ts`).
 *
 * What one node learns later than another looks like an offset, so each pair of moments votes for one: the offset of
 * two nodes is where most votes agree, and none where enough agree with clocks in step. Nodes are joined by their
 * surest offsets first, and all offsets that fit these are balanced by least squares. Delays of less than what is
 * tolerated stay hidden; where no moments agree, nothing is found.
 */

import { groupBy } from '../../../kernel/group-by.ts';
import { type Meter, UNMETERED } from '../meter.ts';
import {
  AGREEMENT_MS,
  MOMENT_MS,
  OFFSET_MIN_MS,
  STARTED_TOGETHER_MS,
  SUPPORT_MIN,
  SUPPORT_OF_LITTLE_MIN,
  UNCONFIRMED_MS,
  ZONE_TOLERANCE_MS,
} from '../thresholds.ts';
import { findSharedMoments, type NodeEvent } from './shared-moments.ts';

export interface ClockOffset {
  /** What to subtract from the node's stamps. */
  readonly offsetMs: number;
  /** How far the truth may be from it. */
  readonly uncertaintyMs: number;
  /** Moments whose events agree with it; 0 when nothing was found and the clock is taken as it is. */
  readonly pairs: number;
  /** The part of it that is another time zone, and not a wrong clock: whole quarter hours. */
  readonly zoneMs: number;
}

/** What is known of the clock of a node beside its events. */
export interface ClockFacts {
  /** When the node started, by that clock, where its log begins with that. */
  readonly startedMs: number | undefined;
  /** 1000 where stamps are whole seconds. */
  readonly resolutionMs: number;
}

/** Each node is compared with so many first nodes and so many next ones; all pairs would be quadratic. */
const PARTNERS = 8;

export function estimateOffsets(
  events: readonly NodeEvent[],
  clocks: readonly ClockFacts[],
  meter: Meter = UNMETERED,
): readonly ClockOffset[] {
  const moments = clocks.map((): Moment[] => []);
  for (const byNode of findSharedMoments(events).values())
    for (const node of byNode.keys()) moments[node]?.push(byNode);
  const edges = clocks.flatMap((ofA, a) =>
    clocks.slice(a + 1, a < PARTNERS ? undefined : a + 1 + PARTNERS).flatMap((ofB, place): readonly Edge[] => {
      const b = a + 1 + place;
      const startedApartMs = (ofB.startedMs ?? Number.NaN) - (ofA.startedMs ?? Number.NaN);
      const ownMoments = moments[b] ?? [];
      meter(ownMoments.length);
      const edge = edgeBetween(a, b, votesOf(a, b, ownMoments), startedApartMs, meter);
      const resolutionMs = Math.max(ofA.resolutionMs, ofB.resolutionMs);
      return edge === undefined ? [] : [{ ...edge, spreadMs: Math.max(edge.spreadMs, resolutionMs / 2) }];
    }),
  );
  return fitOffsets(joinNodes(edges, clocks.length));
}

/** When each node logged one thing. */
type Moment = ReadonlyMap<number, readonly number[]>;

interface Edge {
  readonly a: number;
  readonly b: number;
  /** b's clock less a's. */
  readonly differenceMs: number;
  readonly spreadMs: number;
  /** Moments at which both logged the same. */
  readonly pairs: number;
}

interface Vote {
  readonly aMs: number;
  readonly bMs: number;
  readonly differenceMs: number;
  /** Less than 1 where both logged it several times, and any two may belong together. */
  readonly weight: number;
}

const VOTES_MAX = 2000;

function votesOf(a: number, b: number, moments: readonly Moment[]): readonly Vote[] {
  const votes: Vote[] = [];
  for (const byNode of moments) {
    const [timesOfA = [], timesOfB = []] = [byNode.get(a), byNode.get(b)];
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
  startedApartMs: number,
  meter: Meter,
): Edge | undefined {
  const inStep = votes.filter(({ differenceMs }) => Math.abs(differenceMs) <= AGREEMENT_MS);
  // No other difference can have more support than all votes together and a hint.
  const isDecided = momentsOf(inStep) * 2 >= momentsOf(votes) + 1;
  const agreeing = isDecided ? [] : mostAgreeing(votes, startedApartMs, meter);
  const support = supportOf(agreeing, startedApartMs);
  // Clocks in step and a node that learned late are likelier than clocks that are apart.
  const isInStep = momentsOf(inStep) * 2 >= support;
  const chosen = isInStep ? inStep : agreeing;
  const first = chosen[0];
  const middle = chosen[Math.floor(chosen.length / 2)];
  const last = chosen.at(-1);
  if (first === undefined || middle === undefined || last === undefined) return undefined;
  const isLittle = Math.abs(middle.differenceMs) < 2 * STARTED_TOGETHER_MS;
  if (!isInStep && support < (isLittle ? SUPPORT_OF_LITTLE_MIN : SUPPORT_MIN)) return undefined;
  const pairs = momentsOf(chosen);
  const spreadMs = pairs > 1 ? (last.differenceMs - first.differenceMs) / 2 : UNCONFIRMED_MS;
  return { a, b, differenceMs: middle.differenceMs, spreadMs, pairs };
}

/** The votes within the agreement that are supported best. */
function mostAgreeing(sorted: readonly Vote[], startedApartMs: number, meter: Meter): readonly Vote[] {
  let best: readonly Vote[] = [];
  let most = 0;
  let previousHint = 0;
  for (let from = 0, to = 0; from < sorted.length; from++) {
    const { differenceMs } = sorted[from] as Vote;
    const previousTo = to;
    while (to < sorted.length && (sorted[to] as Vote).differenceMs <= differenceMs + AGREEMENT_MS) to++;
    const hint = hintFor(differenceMs, startedApartMs);
    // A part of the previous window cannot have more support than that window.
    const isPart = to === previousTo && hint <= previousHint;
    previousHint = hint;
    if (isPart || to - from + 1 < most) continue;
    meter(to - from);
    const votes = sorted.slice(from, to);
    // Among as many moments, the one at which more was said alike.
    const support = supportOf(votes, startedApartMs) + new Set(votes.map(({ aMs }) => aMs)).size / VOTES_MAX;
    if (support > most) {
      best = votes;
      most = support;
    }
  }
  return best;
}

/** Their moments, and what else speaks for or against such a difference. */
function supportOf(votes: readonly Vote[], startedApartMs: number): number {
  const [first] = votes;
  return first === undefined ? 0 : momentsOf(votes) + hintFor(first.differenceMs, startedApartMs);
}

/**
 * As much as one moment for or against it. Whole quarter hours are hardly chance, and often one script starts all
 * nodes; but that says nothing of differences as small as the time between the starts.
 */
function hintFor(differenceMs: number, startedApartMs: number): number {
  if (Math.abs(differenceMs) < 2 * STARTED_TOGETHER_MS) return 0;
  if (zoneOf(differenceMs) !== 0) return 1;
  if (Math.abs(startedApartMs - differenceMs) < STARTED_TOGETHER_MS) return 1;
  return Math.abs(startedApartMs) < STARTED_TOGETHER_MS ? -1 : 0;
}

/**
 * Events of one moment have one cause and one delay, so that they count once; and a node that learns all at once
 * after it was cut off has had one moment, however many the others had.
 */
function momentsOf(votes: readonly Vote[]): number {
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
  /** For each node the number of its group: between groups nothing is known. */
  readonly groups: readonly number[];
}

/**
 * Joins the nodes by the best supported edges first; any that disagrees with the way that exists already is dropped.
 */
function joinNodes(edges: readonly Edge[], nodes: number): Network {
  const groups = Array.from({ length: nodes }, (_, node) => node);
  /** Each node's clock less that of the first node of its group. */
  const clock = new Float64Array(nodes);
  const joining = ({ a, b, differenceMs }: Edge): boolean => {
    const surplus = (clock[a] as number) + differenceMs - (clock[b] as number);
    const group = groups[a] as number;
    const joined = groups[b];
    if (group === joined) return Math.abs(surplus) <= AGREEMENT_MS;
    for (let node = 0; node < nodes; node++) {
      if (groups[node] !== joined) continue;
      groups[node] = group;
      clock[node] = (clock[node] as number) + surplus;
    }
    return true;
  };
  return { edges: [...edges].sort((x, y) => y.pairs - x.pairs).filter(joining), groups };
}

const ROUNDS = 100;

/**
 * Least squares by relaxation, weighted by pairs: each node's offset becomes the mean of what its neighbours say. One
 * node of each group is taken to be right.
 */
function fitOffsets({ edges, groups }: Network): readonly ClockOffset[] {
  const offsets = new Float64Array(groups.length);
  const references = new Set([...new Set(groups)].map((group) => referenceOf(group, edges, groups)));
  const ends = groupBy(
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

/** `own` holds the edges of the node, the best supported first. */
function offsetOf(offset: number, isReference: boolean, own: readonly Edge[], offsets: Float64Array): ClockOffset {
  const pairs = own.reduce((sum, edge) => sum + edge.pairs, 0);
  const [surest] = own;
  if (isReference || surest === undefined) return { offsetMs: 0, uncertaintyMs: 0, pairs, zoneMs: 0 };
  const residuals = own.map(({ a, b, differenceMs }) =>
    Math.abs((offsets[b] as number) - (offsets[a] as number) - differenceMs),
  );
  const uncertaintyMs = Math.max(surest.spreadMs, ...residuals);
  const isOffset = Math.abs(offset) > Math.max(OFFSET_MIN_MS, 3 * uncertaintyMs);
  return { offsetMs: isOffset ? offset : 0, uncertaintyMs, pairs, zoneMs: isOffset ? zoneOf(offset) : 0 };
}

const QUARTER_HOUR_MS = 900_000;

function zoneOf(offsetMs: number): number {
  const zoneMs = Math.round(offsetMs / QUARTER_HOUR_MS) * QUARTER_HOUR_MS;
  return Math.abs(offsetMs - zoneMs) < ZONE_TOLERANCE_MS ? zoneMs : 0;
}

/** The node of the group whose clock agrees with most others; the first of them. */
function referenceOf(group: number, edges: readonly Edge[], groups: readonly number[]): number {
  const agreeing = groups.map((each): number => (each === group ? 0 : -1));
  for (const { a, b, differenceMs } of edges) {
    if (groups[a] !== group || Math.abs(differenceMs) > AGREEMENT_MS) continue;
    agreeing[a] = (agreeing[a] as number) + 1;
    agreeing[b] = (agreeing[b] as number) + 1;
  }
  return agreeing.indexOf(Math.max(...agreeing));
}
