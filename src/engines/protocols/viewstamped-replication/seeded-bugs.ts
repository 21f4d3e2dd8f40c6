/** Seeded bugs for Viewstamped Replication. */
import type { Fault } from '../kit/fault.ts';
import { crash, WRITE } from '../kit/search-presets.ts';
import type { SeededBug } from '../kit/seeded-bug.ts';
import type { VrConfig } from './vr-state.ts';

/** Partitions a node from the leader, and delays its messages until after it has restarted. */
const slowUntilRestart = (atMs: number, restartMs: number, node: number): readonly Fault[] => [
  { kind: 'partition', atMs, untilMs: restartMs, nodes: [node], direction: 'both', from: ['leader'] },
  { kind: 'slow', atMs, untilMs: restartMs, nodes: [node], delayMs: 90 },
  crash(restartMs, restartMs + 2, node),
];

export const viewstampedReplicationBugs: readonly SeededBug<VrConfig>[] = [
  {
    name: 'vr-diskless-recovery',
    statement:
      "Replicas use the paper's diskless recovery without crash vectors, so messages that a replica sent before its crash still count.",
    violates: 'committed operations survive',
    source: 'Michael, Ports, Sharma, Szekeres, Recovering Shared Objects Without Stable Storage, DISC 2017',
    overrides: () => ({ isDiskless: true, ignoresCrashes: true }),
    search: {
      nodes: 3,
      settings: {
        heartbeat_ms: '10',
        view_change_timeout_min_ms: '25',
        view_change_timeout_max_ms: '45',
        recovery_retry_ms: '10',
      },
      correctSettings: { durability: 'diskless' },
      scenario: 'none',
      // Each backup in turn loses contact with the primary, leaves its view, and then loses that state in a restart.
      // Its delayed messages arrive only after the restart.
      faults: [1, 2, 1, 2, 1, 2].flatMap((node, turn) => slowUntilRestart(90 * turn + 20, 90 * turn + 80, node)),
      durationMs: 700,
    },
    check: {
      nodes: 3,
      correctSettings: { durability: 'diskless' },
      bounds: { termMax: 1, messagesPerLinkMax: 3, timeoutsMax: 1, lateStepsMax: 3 },
      faults: { crashes: 2 },
      operations: [[WRITE]],
      // A replica forgets that it announced a view. Without this prefix, the search needs 1.6 million states to find
      // the same trace.
      firstSteps: ['view_change timer fires on n2; its messages are delayed', 'n2 crashes', 'n2 restarts'],
      steps: 18,
    },
  },
];
