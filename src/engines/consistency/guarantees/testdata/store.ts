import type { Value } from '../../../histories/history.ts';

export interface RandomStore {
  write(client: number, key: string, value: number, isAcknowledged: boolean): void;
  read(client: number, key: string): Value;
  /** Runs one background step: a delayed delivery, a replication step or a failover. */
  tick(): void;
}

