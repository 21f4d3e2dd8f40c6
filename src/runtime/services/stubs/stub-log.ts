/** Records the calls and events of all stubs. */
import type { Json } from '../../../kernel/canonical-json.ts';
import type { CallRow, Revert, Row } from '../../../kernel/services/testbed.ts';
import type { StubResponse } from './messages.ts';

/** The response that a repeated idempotency key gets. */
interface SavedResult {
  readonly scope: string;
  readonly parameters: Json;
  readonly response: StubResponse;
  readonly expiresMs: number;
}

interface Entry {
  readonly row: CallRow;
  readonly saved: SavedResult | undefined;
}

export class StubLog {
  readonly wallMs: () => number;
  /** Includes the calls of the setup. */
  readonly entries: Entry[] = [];
  /** The events since the snapshot. */
  events: readonly Row[] = [];
  private snapshotLength = 0;
  private setupEvents = 0;
  /** Every schedule begins at the time of the snapshot. */
  private snapshotMs = 0;

  constructor(wallMs: () => number) {
    this.wallMs = wallMs;
  }

  /** The calls since the snapshot. */
  calls(): CallRow[] {
    return this.entries.slice(this.snapshotLength).map(({ row }) => row);
  }

  addCall(row: CallRow, saved?: SavedResult): void {
    this.entries.push({ row: { ...this.positionAfter(this.entries.length - this.snapshotLength), ...row }, saved });
  }

  /** Returns the number of the event, counting those of the setup. */
  addEvent(row: Row): number {
    this.events = [...this.events, { ...this.positionAfter(this.events.length), ...row }];
    return this.setupEvents + this.events.length;
  }

  savedResult(scope: string): SavedResult | undefined {
    return this.entries.find(({ saved }) => saved?.scope === scope && this.wallMs() < saved.expiresMs)?.saved;
  }

  snapshot(): void {
    this.snapshotLength = this.entries.length;
    this.snapshotMs = this.wallMs();
    this.setupEvents += this.events.length;
    this.events = [];
  }

  keepSnapshot(): Revert {
    const { snapshotLength, snapshotMs, setupEvents } = this;
    return () => void Object.assign(this, { snapshotLength, snapshotMs, setupEvents });
  }

  restore(): void {
    this.entries.length = this.snapshotLength;
    this.events = [];
  }

  clear(): void {
    this.entries.length = 0;
    this.snapshot();
    this.setupEvents = 0;
  }

  private positionAfter(count: number): Row {
    return { seq: count + 1, at_ms: Math.round(this.wallMs() - this.snapshotMs) };
  }
}
