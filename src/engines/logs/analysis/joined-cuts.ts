/**
 * A cut has two ends, and each misses the other, so cuts at one time are joined into that of the node that misses most.
 * The complaints of a node that was itself down or paused at the time are no cut.
 */
import type { Meter } from '../meter.ts';
import { START_MS } from '../thresholds.ts';
import type { IncidentEvent } from '../timeline/incident.ts';
import { hullOf, indexSpans, type Span, widened } from './time-index.ts';

interface Cut extends Span {
  readonly kind: string;
  readonly node: number;
  readonly apart: readonly number[];
  readonly evidence: readonly IncidentEvent[];
}

/** Disturbances of other kinds pass through. */
export function joinCuts<Disturbance extends Cut>(
  judged: readonly Disturbance[],
  meter: Meter,
): readonly Disturbance[] {
  const others = judged.filter(({ kind }) => kind !== 'cut');
  const away = indexSpans(others, ({ node }) => node, meter);
  const cuts = judged
    .filter(({ kind }) => kind === 'cut')
    .map((cut) => ({ ...cut, apart: cut.apart.filter((node) => !away.has(node, widened(cut, START_MS))) }))
    .filter(({ apart }) => apart.length > 0);
  return [...others, ...episodesOf(cuts).flatMap((episode) => joinEpisode(episode, meter))];
}

/** Splits the cuts wherever none is in progress; cuts of different episodes are never joined. */
function episodesOf<Item extends Span>(cuts: readonly Item[]): readonly (readonly Item[])[] {
  const episodes: Item[][] = [];
  let endMs = Number.NEGATIVE_INFINITY;
  for (const cut of cuts.toSorted((a, b) => a.fromMs - b.fromMs)) {
    if (cut.fromMs > endMs + START_MS) episodes.push([]);
    episodes.at(-1)?.push(cut);
    endMs = Math.max(endMs, cut.untilMs);
  }
  return episodes;
}

function joinEpisode<Disturbance extends Cut>(cuts: readonly Disturbance[], meter: Meter): readonly Disturbance[] {
  const groups: { readonly main: Disturbance; readonly cuts: Disturbance[]; span: Span }[] = [];
  for (const cut of cuts.toSorted((a, b) => b.apart.length - a.apart.length || a.fromMs - b.fromMs)) {
    meter(groups.length);
    const group = groups.find(
      ({ main, span }) => overlaps(span, cut) && (main.apart.includes(cut.node) || main.node === cut.node),
    );
    if (group === undefined) {
      groups.push({ main: cut, cuts: [cut], span: hullOf([cut]) });
      continue;
    }
    group.cuts.push(cut);
    group.span = hullOf([group.span, cut]);
  }
  return groups.map(({ main, cuts: joined, span }) => {
    if (joined.length === 1) return main;
    return {
      ...main,
      ...span,
      evidence: joined.flatMap(({ evidence }) => evidence).sort((a, b) => a.timeMs - b.timeMs),
    };
  });
}

function overlaps(a: Span, b: Span): boolean {
  return a.fromMs <= b.untilMs + START_MS && b.fromMs <= a.untilMs + START_MS;
}
