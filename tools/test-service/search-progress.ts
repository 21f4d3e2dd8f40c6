/** Reports the plan of a search and estimates its duration. Notices also reach a log, which shows no progress bar. */
import type { SearchRecord } from '../../src/engines/services/search/search-record.ts';
import { plural } from '../../src/kernel/format.ts';
import type { Programs } from '../../src/kernel/programs.ts';
import type { TestContext } from '../testing/context.ts';

const FIRST_NOTICE_MS = 5_000;
const NOTICE_INTERVAL_MS = 30_000;
/** The serial orders include the warm-up, so the estimate uses only the later schedules, once they took this long. */
const SAMPLE_MS = 2_000;

type Context = Pick<TestContext, 'progress' | 'notice'> & { readonly programs: Pick<Programs, 'nowMs' | 'after'> };

export class SearchProgress {
  private readonly context: Context;
  private status = 'starting the stores and the service';
  private start: { readonly atMs: number; readonly schedules: number } | undefined;
  private hasEstimate = false;
  /** The search adds to this set between two updates. */
  private unconfirmed: ReadonlySet<unknown> = new Set();
  private cancelNotice: () => void;

  constructor(context: Context) {
    this.context = context;
    context.progress(0, 1_000, this.status);
    this.cancelNotice = context.programs.after(FIRST_NOTICE_MS, () => this.notify());
  }

  /** `note` follows the plan. */
  update(
    { schedules, planned, unconfirmed }: Pick<SearchRecord, 'schedules' | 'planned' | 'unconfirmed'>,
    note: string,
  ): void {
    this.unconfirmed = unconfirmed;
    const { programs, progress } = this.context;
    if (planned === undefined) {
      this.status = `planning, after ${plural(schedules, 'serial order')}`;
      progress(0, 1_000, this.status);
      return;
    }
    if (this.start === undefined) {
      this.start = { atMs: programs.nowMs(), schedules };
      this.notify(`Plan: at least ${plural(planned, 'schedule')}. ${note}`.trim());
    }
    const elapsedMs = programs.nowMs() - this.start.atMs;
    const sampled = schedules - this.start.schedules;
    this.status =
      schedules > planned
        ? `all ${planned} planned schedules, and ${schedules - planned} with a second deviation`
        : `${schedules} of ${planned} schedules`;
    if (elapsedMs >= SAMPLE_MS && sampled > 0 && schedules < planned) {
      this.status += `, about ${formatEstimate(((planned - schedules) * elapsedMs) / sampled)} left`;
      if (!this.hasEstimate) this.notify();
      this.hasEstimate = true;
    }
    const failure = unconfirmed.size > 0 ? '; a check has failed, and is not confirmed yet' : '';
    progress(Math.min(999, Math.round((900 * schedules) / planned)), 1_000, `${this.status}${failure}`);
  }

  close(): void {
    this.cancelNotice();
  }

  private notify(text = `Progress: ${this.status}.`): void {
    this.context.notice?.(this.unconfirmed.size > 0 ? `${text} A check has failed, and is not confirmed yet.` : text);
    this.cancelNotice();
    this.cancelNotice = this.context.programs.after(NOTICE_INTERVAL_MS, () => this.notify());
  }
}

function formatEstimate(ms: number): string {
  return ms < 120_000 ? `${Math.ceil(ms / 1_000)} s` : `${Math.round(ms / 60_000)} min`;
}
