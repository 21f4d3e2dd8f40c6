import type { Value } from '../../../histories/history.ts';

export interface RandomStore {
  write(client: number, key: string, value: number, isAnswered: boolean): void;
  read(client: number, key: string): Value;
  /** Something happens in the background. */
  pass(): void;
}

