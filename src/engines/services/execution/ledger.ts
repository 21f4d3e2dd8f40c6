/** Accounts for every run and process start. Its counts repeat on a busy machine, and its times do not. */
import type { Programs } from '../../../kernel/programs.ts';
import type { Exchange } from '../model/schedule.ts';

export const PURPOSES = [
  'startup',
  'idle',
  'replay',
  'serial',
  'schedule',
  'repetition',
  'comparison',
  'confirmation',
  'reduction',
] as const;
export type Purpose = (typeof PURPOSES)[number];

export interface LedgerEvent {
  /** A preparation resets the stores, starts processes and sends the setup. It has the purpose of the next run. */
  readonly type: 'preparation' | 'run';
  readonly purpose: Purpose;
  readonly starts: number;
  /** A clause that explains the starts, unless they are the first ones. */
  readonly restartReason?: string | undefined;
  readonly roundTrips: number;
  readonly ms: number;
}

/** The activity of one testbed since its current preparation or run began. */
export class Journal {
  starts = 0;
  restartReason: string | undefined = undefined;
  exchanges: Exchange[] = [];
  /** Clauses for the debug log. */
  notes: string[] = [];
}

export class Ledger {
  readonly events: LedgerEvent[] = [];
  private readonly nowMs: () => number;
  private readonly log: Programs['debug'];

  constructor(nowMs: () => number, log?: Programs['debug']) {
    this.log = log;
    this.nowMs = nowMs;
  }

  /** Work that fails or is interrupted counts too. */
  async measure<Result>(
    type: LedgerEvent['type'],
    purpose: Purpose,
    journal: Journal,
    work: () => Promise<Result>,
  ): Promise<Result> {
    const startMs = this.nowMs();
    Object.assign(journal, new Journal());
    try {
      return await work();
    } finally {
      const roundTrips = journal.exchanges.filter(({ role }) => role === 'round-trip').length;
      const event = { type, purpose, starts: journal.starts, roundTrips, ms: this.nowMs() - startMs };
      const restartReason = event.starts > 0 ? journal.restartReason : undefined;
      const notes = [restartReason && `restarted processes, because ${restartReason}`, ...journal.notes];
      this.events.push({ ...event, restartReason });
      this.log?.({ ...event, ms: Math.round(event.ms) }, notes.filter(Boolean).join('; '));
    }
  }
}
