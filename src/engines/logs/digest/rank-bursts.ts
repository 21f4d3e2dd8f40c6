/** Ranks the bursts of an incident, and marks those of startups and maintenance. */
import type { NodeFault } from '../analysis/node-faults.ts';
import type { Phases } from '../analysis/phases.ts';
import { ANY, around, indexSpans, largest, type Span } from '../analysis/time-index.ts';
import type { CitedLine } from '../event.ts';
import { CONNECTIVITY_EVENTS, TROUBLE_EVENTS } from '../event-groups.ts';
import { isCrash } from '../lines/level.ts';
import { namesOwnReason } from '../patterns/error-kind.ts';
import {
  DETECTION_MS,
  EDGE_MS,
  ONE_INCIDENT_MS,
  RECURRENCES_MIN,
  SEVERE_STALL_MS,
  START_MS,
  TRANSFER_MS,
} from '../thresholds.ts';
import { type Incident, isExcerpt } from '../timeline/incident.ts';
import type { Burst } from './bursts.ts';
import type { Message } from './messages.ts';
import {
  countTroubleWords,
  isAboutClients,
  isAboutOutgoingConnections,
  isAboutPeers,
  isMissingPage,
  saysRefused,
} from './vocabulary.ts';

export interface RankedBurst extends Burst {
  readonly weight: number;
  /** The burst lies within a startup that succeeded. */
  readonly isStartup: boolean;
  readonly maintenance: Maintenance | undefined;
  /** The burst reports trouble, outside of startups and maintenance. A digest without such a burst is quiet. */
  readonly isAlarming: boolean;
  /** The message is about another member, and may be a symptom of any failure of that member. */
  readonly isAboutPeer: boolean;
  /** A server refused or failed the requests of its clients. */
  readonly isRefusal: boolean;
}

/** Clean restarts and leadership transfers that follow each other closely. */
export interface Maintenance extends Span {
  readonly stopped: readonly number[];
  /** The times around each stop, start and transfer. */
  readonly steps: readonly Span[];
}

/** For example, 100 lines and 5 s. */
const PAUSE_WEIGHT_MIN = 2;
const PHASE_SAMPLES = 20;

/** Returns the bursts, most relevant first. */
export function rankBursts(
  bursts: readonly Burst[],
  incident: Incident,
  phases: Phases,
  faults: readonly NodeFault[],
): readonly RankedBurst[] {
  const windows = indexSpans(findMaintenance(incident, phases, faults), () => ANY, incident.meter);
  const isInStartup = createStartupCheck(incident, phases);
  const isPasted = isExcerpt(incident) && !incident.writers.every(({ hasStart }) => hasStart);
  return bursts
    .map((burst): RankedBurst => {
      const isAboutPeer = concernsPeer(burst) && !namesOwnReason(burst.message.text);
      const refuses = isRunOfRefusals(burst) && !concernsPeer(burst);
      const isFatal = isCrash(burst.message.text) && !isAboutPeer;
      // A message may recur with each of several starts.
      const lines = [...burst.sample(PHASE_SAMPLES), { ...burst.last, timeMs: burst.untilMs }];
      const [first, ...later] = lines.filter((line) => isFatal || !isInStartup(line, burst));
      const isStartup = first === undefined;
      const maintenance =
        first &&
        windows.find(ANY, around(first.timeMs, 0), ({ untilMs, steps, stopped }) => {
          const beginsWithStep = steps.some((step) => step.fromMs <= first.timeMs && first.timeMs <= step.untilMs);
          // The other nodes of a cluster serve their clients throughout its maintenance.
          const isExcused =
            !isFatal &&
            (!(refuses || (burst.trend === 'paused' && !isAboutPeer)) ||
              burst.nodes.every((node) => stopped.includes(node)));
          return later.every(({ timeMs }) => timeMs <= untilMs) && (isAboutPeer || beginsWithStep) && isExcused;
        });
      const isRoutine = isStartup || maintenance !== undefined;
      const weight = weightOf(burst, isAboutPeer) + (refuses ? 2 : 0) - (isRoutine ? 3 : 0);
      const isAlarming = !isRoutine && (refuses || reportsTrouble(burst, isPasted, weight));
      return { ...burst, weight, isStartup, maintenance, isAlarming, isAboutPeer, isRefusal: refuses && !isRoutine };
    })
    .sort((a, b) => b.weight - a.weight || a.fromMs - b.fromMs || a.source - b.source || a.line - b.line);
}

/** A level counts 1, a word for trouble 1.5, ten times as many lines 1, and novelty 0.5. A pause grows with its length. */
function weightOf({ message, trend, count, fromMs, untilMs, isOngoing }: Burst, isAboutPeer: boolean): number {
  if (trend === 'paused') {
    const length = Math.min(untilMs - fromMs, ONE_INCIDENT_MS) / SEVERE_STALL_MS;
    return Math.min(3, Math.log10(count)) + 2 * Math.log10(length) - (isOngoing ? 2 : 0);
  }
  const signs = Math.min(2, countTroubleWords(message.text)) + Number(hasEventIn(TROUBLE_EVENTS, message));
  const severity = Math.min(message.level, 2) + 1.5 * signs - (isAboutPeer ? 2 : 0);
  return Math.max(0, severity) + (count === message.count ? 0.5 : 0) + (trend === 'steady' ? -2 : Math.log10(count));
}

function hasEventIn(types: ReadonlySet<string>, message: Message): boolean {
  return [...message.types].some((type) => types.has(type));
}

/** Healthy servers use alarming words too, but an excerpt was chosen for its problem. */
function reportsTrouble({ message, trend, count }: Burst, isPasted: boolean, weight: number): boolean {
  const { level, text, types } = message;
  if (trend === 'paused') return level === 0 && weight >= PAUSE_WEIGHT_MIN;
  if (level >= 2 || trend === 'steady') return level >= 2;
  const isLifecycle = types.has('shutdown_requested') || types.has('process_started');
  if (hasEventIn(TROUBLE_EVENTS, message) || (isPasted && level > 0 && !isLifecycle)) return true;
  const isRepeated = types.size === 0 && (isPasted || count >= RECURRENCES_MIN);
  // Two of three signs: the level, a word for trouble, and repetition.
  return Number(level > 0) + Number(countTroubleWords(text) > 0) + Number(isRepeated) >= 2;
}

/** A timer retries about once per second, so a higher rate comes from requests, whatever the message calls them. */
const REQUESTS_PER_SECOND = 3;
/** The minimum rates of errors, and of other messages, that name a client or a request. */
const ERRORS_PER_SECOND = 0.4;
const REFUSALS_PER_SECOND = 1;
const REFUSALS_MIN = 5;

/** Returns the lines per second and node. */
function rateOf({ count, nodes, fromMs, untilMs }: Burst): number {
  return (1000 * count) / nodes.length / Math.max(EDGE_MS, untilMs - fromMs);
}

/** An application logs an error about its backend for every request that it fails. */
function concernsPeer(burst: Burst): boolean {
  const { text, level, types } = burst.message;
  if (!types.has('request_failed') && hasEventIn(CONNECTIVITY_EVENTS, burst.message)) return true;
  const isPerRequest = level >= 2 && rateOf(burst) >= REQUESTS_PER_SECOND;
  return !isPerRequest && (isAboutPeers(text) || isAboutOutgoingConnections(text));
}

function isRunOfRefusals(burst: Burst): boolean {
  const { trend, message, count, fromMs, untilMs } = burst;
  const { text, level } = message;
  if (trend === 'steady' || trend === 'paused' || count < REFUSALS_MIN || untilMs - fromMs < EDGE_MS) return false;
  if ((level < 2 && !saysRefused(text)) || isMissingPage(text)) return false;
  if (!isAboutClients(text)) return level > 0 && rateOf(burst) >= REQUESTS_PER_SECOND;
  // Some servers log a failed request at the lowest level, with its error.
  return rateOf(burst) >= (level >= 2 || countTroubleWords(text) > 2 ? ERRORS_PER_SECOND : REFUSALS_PER_SECOND);
}

/** While a cluster forms, each node also waits for the others. A log without a known startup may begin with one. */
function createStartupCheck(incident: Incident, { startups }: Phases): (line: CitedLine, burst: Burst) => boolean {
  const { writers, fromMs: beginMs = 0 } = incident;
  const initial = writers.map((_, node) => startups.find(node, around(beginMs, 2 * DETECTION_MS)));
  const formedMs = largest(initial, (startup) => (startup?.untilMs ?? Number.NEGATIVE_INFINITY) + START_MS);
  const isWhole = !isExcerpt(incident);
  return ({ node, timeMs }, { count, fromMs, message }) => {
    const { level } = message;
    // A warning that no other start logged may show what changed.
    const isUsual = level === 0 || count < message.count || fromMs <= formedMs;
    if (isUsual && startups.has(node, { fromMs: timeMs, untilMs: timeMs + START_MS })) return true;
    if (timeMs <= formedMs && initial[node] !== undefined) return true;
    const { hasStart, firstMs = 0, lastMs = 0 } = writers[node] ?? {};
    const mayHaveStart = hasStart === true || (isWhole && lastMs - firstMs > 2 * DETECTION_MS);
    return mayHaveStart && level < 2 && timeMs - firstMs < START_MS;
  };
}

function findMaintenance({ events }: Incident, { startups }: Phases, faults: readonly NodeFault[]): Maintenance[] {
  const stepAt = (atMs: number, endMs = atMs): Span => ({ fromMs: atMs - EDGE_MS, untilMs: endMs + TRANSFER_MS });
  const all = [
    ...faults
      .filter(({ kind }) => kind === 'stop')
      .map(({ node, fromMs, untilMs, evidence }) => {
        const startup = startups.find(node, around(untilMs, START_MS));
        const stop = stepAt(Math.min(fromMs, evidence[0]?.timeMs ?? fromMs), fromMs);
        if (startup !== undefined)
          return { stopped: [node], steps: [stop, stepAt(untilMs - START_MS, startup.untilMs)] };
        // The errors of a startup that fails are not maintenance.
        return { stopped: [node], steps: [{ ...stop, untilMs: Math.min(stop.untilMs, untilMs - 1) }] };
      }),
    ...events
      .filter(({ type, details }) => type === 'leadership_transfer' && details.kind !== 'failed')
      .map(({ timeMs }) => ({ stopped: [], steps: [stepAt(timeMs)] })),
  ].map((each) => ({ ...each, fromMs: each.steps[0]?.fromMs ?? 0, untilMs: each.steps.at(-1)?.untilMs ?? 0 }));
  const merged: { fromMs: number; untilMs: number; stopped: number[]; steps: Span[] }[] = [];
  for (const next of all.sort((a, b) => a.fromMs - b.fromMs)) {
    const last = merged.at(-1);
    if (last === undefined || next.fromMs > last.untilMs + DETECTION_MS) merged.push(next);
    else {
      last.untilMs = Math.max(last.untilMs, next.untilMs);
      last.stopped.push(...next.stopped);
      last.steps.push(...next.steps);
    }
  }
  return merged;
}
