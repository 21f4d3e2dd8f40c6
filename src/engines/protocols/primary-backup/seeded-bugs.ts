/** Seeded bugs for primary-backup replication. */

import { crash, ONE_MESSAGE_PER_LINK, WRITE } from '../kit/search-presets.ts';
import type { SeededBug } from '../kit/seeded-bug.ts';
import { valuesOf } from '../settings.ts';
import { type PrimaryBackupConfig, SETTINGS } from './primary-backup-state.ts';

export const primaryBackupBugs: readonly SeededBug<PrimaryBackupConfig>[] = [
  {
    name: 'async-failover-loss',
    statement: 'A write is acknowledged as soon as the primary has it (mode asynchronous).',
    violates: 'no acknowledged write is lost',
    source: 'MySQL 8.4 Reference Manual 19.4.10; PostgreSQL documentation 26.2.5 on asynchronous replication',
    overrides: () => ({ mode: 'asynchronous', acks: 0, fallbackMs: 0 }),
    search: {
      nodes: 2,
      settings: { lease_ms: '100', heartbeat_ms: '20', poll_ms: '20', retry_ms: '50' },
      correctSettings: { mode: 'synchronous' },
      scenario: 'none',
      faults: [crash(200, 600, 'leader')],
      durationMs: 800,
    },
    check: {
      nodes: 2,
      correctSettings: { mode: 'synchronous' },
      bounds: { ...ONE_MESSAGE_PER_LINK, termMax: 2, timeoutsMax: 3 },
      faults: { crashes: 1 },
      operations: [[WRITE]],
      steps: 8,
      isLarge: true,
    },
  },
  {
    name: 'semisync-recovered-extra-txn',
    statement:
      'A recovered old primary keeps writes that the new primary lacks; they were in its log, unacknowledged, when it crashed.',
    violates: 'replicas are prefix-consistent',
    source: 'bugs.mysql.com #99370; percona.community 2018-08-23',
    overrides: (_, settings) => {
      const { acks, fallbackMs } = valuesOf(SETTINGS, settings);
      return { mode: 'semi_synchronous', acks, fallbackMs, keepsErrantTail: true };
    },
    search: {
      nodes: 2,
      settings: { lease_ms: '100', heartbeat_ms: '20', poll_ms: '20', retry_ms: '50', mode: 'semi_synchronous' },
      scenario: 'none',
      faults: [crash(200, 600, 'leader')],
      workload: { thinkMs: 2, readFraction: 0 },
      durationMs: 800,
    },
    check: {
      nodes: 2,
      settings: { mode: 'semi_synchronous' },
      bounds: { ...ONE_MESSAGE_PER_LINK, termMax: 2, timeoutsMax: 3 },
      faults: { crashes: 1 },
      operations: [[WRITE]],
      steps: 9,
    },
  },
];
