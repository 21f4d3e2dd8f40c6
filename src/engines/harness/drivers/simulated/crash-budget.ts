/**
 * Counts the nodes that are crashed at the same time. A protocol may recover a node's state from its peers, which the
 * harness cannot see. A restarted node therefore counts until the whole cluster has been undisturbed for a while.
 */
import type { FaultBounds } from '../../test-plan.ts';
import type { SimulatedCluster } from './simulated-cluster.ts';

export class CrashBudget {
  /** The highest count so far. */
  peak = 0;
  readonly recoveryUs: number;
  private readonly limit: number;
  private readonly crashed = new Set<number>();
  private readonly cluster: SimulatedCluster;
  private undisturbedSinceUs = Infinity;

  constructor(cluster: SimulatedCluster, limit: FaultBounds['crashed'], recoveryUs: number) {
    this.cluster = cluster;
    this.limit = limit === 'minority' ? largestMinority(cluster.members.length) : (limit ?? Infinity);
    this.recoveryUs = recoveryUs;
    cluster.crashObservers.push((node) => {
      this.undisturbedSinceUs = Infinity;
      this.peak = Math.max(this.peak, this.crashed.add(node).size);
    });
  }

  /** Without a limit, the program must recover from its own disk, so a restarted node is expected to serve at once. */
  get isRecovering(): boolean {
    return this.limit < Infinity && [...this.crashed].some((node) => this.cluster.processAt(node).isRunning);
  }

  /** As many of the nodes as may crash together now. */
  admit(nodes: readonly number[]): number[] {
    let free = this.limit - this.crashed.size;
    return nodes.filter((node) => this.crashed.has(node) || free-- > 0);
  }

  /** Call it after each step, because only steps begin disturbances. */
  update(): void {
    if (this.crashed.size === 0) return;
    const { network, nodes, nowUs } = this.cluster;
    const areUp = nodes.every(({ isRunning, isPaused, isSpare }) => isSpare || (isRunning && !isPaused));
    const isUndisturbed = areUp && !network.hasFaults && !network.hasRules && network.heldPackets.length === 0;
    this.undisturbedSinceUs = isUndisturbed ? Math.min(this.undisturbedSinceUs, nowUs) : Infinity;
    if (nowUs - this.undisturbedSinceUs >= this.recoveryUs) this.crashed.clear();
  }
}

export function largestMinority(nodes: number): number {
  return (nodes - 1) >> 1;
}
