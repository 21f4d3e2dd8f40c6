/**
 * Both sides of a partition report each other as unreachable, so concurrent partitions are merged into the partition of
 * the node that lost the most peers. Reports from a node that was itself down or paused are ignored.
 */
import type { Meter } from '../meter.ts';
import { START_MS } from '../thresholds.ts';
import type { IncidentEvent } from '../timeline/incident.ts';
import { hullOf, indexSpans, type Span, widened } from './time-index.ts';

interface Fault extends Span {
  readonly kind: string;
  readonly node: number;
  readonly apart: readonly number[];
  readonly evidence: readonly IncidentEvent[];
}

/** Faults of other kinds are returned unchanged. */
export function mergePartitions<NodeFault extends Fault>(
  faults: readonly NodeFault[],
  meter: Meter,
): readonly NodeFault[] {
  const others = faults.filter(({ kind }) => kind !== 'partition');
  const downtimes = indexSpans(others, ({ node }) => node, meter);
  const partitions = faults
    .filter(({ kind }) => kind === 'partition')
    .map((partition) => ({
      ...partition,
      apart: partition.apart.filter((node) => !downtimes.has(node, widened(partition, START_MS))),
    }))
    .filter(({ apart }) => apart.length > 0);
  return [...others, ...episodesOf(partitions).flatMap((episode) => mergeEpisode(episode, meter))];
}

/** Groups partitions into episodes, separated by periods without a partition. Merging never crosses episodes. */
function episodesOf<Item extends Span>(partitions: readonly Item[]): readonly (readonly Item[])[] {
  const episodes: Item[][] = [];
  let endMs = Number.NEGATIVE_INFINITY;
  for (const partition of partitions.toSorted((a, b) => a.fromMs - b.fromMs)) {
    if (partition.fromMs > endMs + START_MS) episodes.push([]);
    episodes.at(-1)?.push(partition);
    endMs = Math.max(endMs, partition.untilMs);
  }
  return episodes;
}

function mergeEpisode<NodeFault extends Fault>(partitions: readonly NodeFault[], meter: Meter): readonly NodeFault[] {
  const groups: { readonly main: NodeFault; readonly partitions: NodeFault[]; span: Span }[] = [];
  for (const partition of partitions.toSorted((a, b) => b.apart.length - a.apart.length || a.fromMs - b.fromMs)) {
    meter(groups.length);
    const group = groups.find(
      ({ main, span }) =>
        overlaps(span, partition) && (main.apart.includes(partition.node) || main.node === partition.node),
    );
    if (group === undefined) {
      groups.push({ main: partition, partitions: [partition], span: hullOf([partition]) });
      continue;
    }
    group.partitions.push(partition);
    group.span = hullOf([group.span, partition]);
  }
  return groups.map(({ main, partitions: merged, span }) => {
    if (merged.length === 1) return main;
    return {
      ...main,
      ...span,
      evidence: merged.flatMap(({ evidence }) => evidence).sort((a, b) => a.timeMs - b.timeMs),
    };
  });
}

function overlaps(a: Span, b: Span): boolean {
  return a.fromMs <= b.untilMs + START_MS && b.fromMs <= a.untilMs + START_MS;
}
