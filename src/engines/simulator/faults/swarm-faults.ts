/**
 * Generates random faults from a seed. Each run first picks which kinds are enabled and their frequency and duration,
 * then samples the list. Disabling kinds exposes bugs that a mix of all faults would mask (A. Groce et al., "Swarm
 * Testing", ISSTA 2012; also used by TigerBeetle's VOPR).
 */
import type { Prng } from '../../../kernel/prng.ts';
import type { Milliseconds } from '../../../kernel/units.ts';
import type { Fault, NodeSelector } from '../../protocols/kit/fault.ts';

export interface SwarmOptions {
  /** The number of replicas. Faults target only replicas. */
  readonly nodeCount: number;
  readonly durationMs: Milliseconds;
  /** The protocol's failure detection time. Faults last from about a tenth of it to about eight times as long. */
  readonly timeScaleMs: Milliseconds;
  /** The kinds that may occur. Defaults to all except `disk-loss`. */
  readonly kinds?: readonly SwarmKind[];
}

export type SwarmKind = 'partition' | 'crash' | 'pause' | 'slow' | 'slow-disk' | 'clock' | 'link' | 'disk-loss';

/** Excludes disk loss, which can erase promises that most protocols require to be durable. */
const KINDS: readonly SwarmKind[] = ['partition', 'crash', 'pause', 'slow', 'slow-disk', 'link', 'clock'];
const FAULTS_MAX = 60;
/** Clock drift is at most 10%, which is the bound that leases assume. */
const CLOCK_DRIFT_MAX = 0.1;

export function swarmFaults(rng: Prng, options: SwarmOptions): Fault[] {
  const { durationMs, timeScaleMs, kinds = KINDS } = options;
  const enabled = kinds.filter(() => rng.nextInt(2) === 0);
  if (enabled.length === 0) return [];
  // The mean gap ranges from a third of the time scale (faults overlap) to four times the time scale.
  const meanGapMs = timeScaleMs * (0.33 + 3.7 * rng.nextFloat() ** 2);
  const lengthMs = timeScaleMs * (0.1 + 3 * rng.nextFloat() ** 2);
  const leaderBias = rng.nextFloat();
  const faults: Fault[] = [];
  for (
    let nextMs = gap(rng, meanGapMs);
    nextMs < durationMs && faults.length < FAULTS_MAX;
    nextMs += gap(rng, meanGapMs)
  ) {
    const kind = enabled[rng.nextInt(enabled.length)] ?? 'crash';
    const atMs = round(nextMs);
    const untilMs = Math.min(durationMs, round(nextMs + lengthMs * (0.1 + 2.5 * rng.nextFloat())));
    // Rounding can reduce the shortest faults to zero length.
    if (untilMs > atMs) faults.push(sampleFault(kind, atMs, untilMs, rng, leaderBias, options));
  }
  return faults;
}

function sampleFault(
  kind: SwarmKind,
  atMs: number,
  untilMs: number,
  rng: Prng,
  leaderBias: number,
  options: SwarmOptions,
): Fault {
  const span = { atMs, untilMs };
  const node = rng.nextFloat() < leaderBias ? 'leader' : rng.nextInt(options.nodeCount);
  switch (kind) {
    case 'partition':
      return { kind, ...span, ...samplePartition(node, rng, options) };
    case 'crash':
      return { kind, ...span, nodes: [node], losesDisk: false, tornWrite: rng.nextInt(4) === 0 };
    case 'disk-loss':
      return { kind: 'crash', ...span, nodes: [node], losesDisk: true, tornWrite: false };
    case 'pause':
      return { kind, ...span, nodes: [node] };
    case 'slow':
    case 'slow-disk':
      return { kind, ...span, nodes: [node], delayMs: round(options.timeScaleMs * rng.nextFloat()) };
    case 'clock':
      return { kind, ...span, nodes: [node], rate: 1 + CLOCK_DRIFT_MAX * (2 * rng.nextFloat() - 1), jumpMs: 0 };
    case 'link':
      return {
        kind,
        ...span,
        lossProbability: 0.5 * rng.nextFloat() ** 2,
        duplicationProbability: 0.3 * rng.nextFloat() ** 2,
        reorderingProbability: 0.5 * rng.nextFloat(),
        delayMs: round(options.timeScaleMs * 1.5 * rng.nextFloat() ** 2),
      };
  }
}

type PartitionShape = Pick<Fault & { readonly kind: 'partition' }, 'nodes' | 'direction' | 'from' | 'flapPeriodMs'>;

function samplePartition(node: NodeSelector, rng: Prng, { nodeCount, timeScaleMs }: SwarmOptions): PartitionShape {
  const shape = rng.nextInt(8);
  if (shape === 0) return { nodes: [node], direction: 'inbound' };
  if (shape === 1) return { nodes: [node], direction: 'outbound' };
  if (shape === 2) return { nodes: [node], direction: 'both', from: [rng.nextInt(nodeCount)] };
  if (shape === 3)
    return {
      nodes: [node],
      direction: 'both',
      flapPeriodMs: Math.max(1, round(timeScaleMs * (0.1 + rng.nextFloat()))),
    };
  if (shape === 4) return { nodes: ['minority'], direction: 'both' };
  if (shape === 5) return { nodes: ['other-minority'], direction: 'both' };
  return { nodes: [node], direction: 'both' };
}

/** An exponentially distributed gap of at least 1 ms. */
function gap(rng: Prng, meanMs: number): number {
  return Math.max(1, -Math.log(1 - rng.nextFloat()) * meanMs);
}

function round(ms: number): number {
  return Math.round(ms * 10) / 10;
}
