/**
 * Known mistakes in primary-backup replication.
 */
import type { Mistake } from '../kit/mistake.ts';
import { crash, ONE_EACH, WRITE } from '../kit/trouble.ts';
import { valuesOf } from '../settings.ts';
import { type PrimaryBackupConfig, SETTINGS } from './primary-backup-state.ts';

export const primaryBackupMistakes: readonly Mistake<PrimaryBackupConfig>[] = [
  {
    name: 'async-failover-loss',
    statement: 'A write is acknowledged when the primary alone has it (the setting mode asynchronous).',
    breaks: 'no acknowledged write is lost',
    source: 'MySQL 8.4 Reference Manual 19.4.10; PostgreSQL documentation 26.2.5 on asynchronous replication',
    changes: () => ({ mode: 'asynchronous', acks: 0, fallbackMs: 0 }),
    search: {
      nodes: 2,
      settings: { lease_ms: '100', heartbeat_ms: '20', poll_ms: '20', retry_ms: '50' },
      right: { mode: 'synchronous' },
      scenario: 'none',
      faults: [crash(200, 600, 'leader')],
      durationMs: 800,
    },
    check: {
      nodes: 2,
      right: { mode: 'synchronous' },
      bounds: { ...ONE_EACH, termMax: 2, timeoutsMax: 3 },
      faults: { crashes: 1 },
      operations: [[WRITE]],
      steps: 8,
      isLarge: true,
    },
  },
  {
    name: 'semisync-recovered-extra-txn',
    statement:
      'An old primary that returns keeps the writes that the new one lacks: they were in its log when it crashed, without an ack.',
    breaks: 'replicas are prefix-consistent',
    source: 'bugs.mysql.com #99370; percona.community 2018-08-23',
    changes: (_, settings) => {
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
      bounds: { ...ONE_EACH, termMax: 2, timeoutsMax: 3 },
      faults: { crashes: 1 },
      operations: [[WRITE]],
      steps: 9,
    },
  },
];
