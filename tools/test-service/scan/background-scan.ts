/** Lets a scan continue after the deadline of its call. The same call then joins it, and repeats no preparation. */
import { invariant } from '../../../src/kernel/invariant.ts';
import type { WarmEntry, WarmStore } from '../../../src/kernel/programs.ts';
import type { TestContext } from '../../testing/context.ts';
import { onStop } from '../run-search.ts';
import type { ScanReport } from './report.ts';

export type ScanTask = (context: TestContext, onOpen: (scan: OpenScan) => void) => Promise<ScanReport>;

interface OpenScan {
  /** Reports the progress so far. */
  readonly report: () => ScanReport;
  /** Returns a test of whether the files that the scan uses are still as they are now. */
  readonly watchFiles: () => () => boolean;
}

interface Job {
  readonly key: string;
  /** Covers the input of the call. */
  readonly fingerprint: string;
  readonly task: ScanTask;
  readonly mayJoin: boolean;
}

/** A call without a deadline or a lasting server runs its scan directly. */
export async function runInBackground(job: Job, context: TestContext): Promise<ScanReport> {
  const { warm, deadlineMs } = context.programs;
  if (warm === undefined || deadlineMs === undefined) return job.task(context, () => {});
  let scan = await warm.take<BackgroundScan>(job.key);
  if (scan !== undefined && !(job.mayJoin && scan.continues(job.fingerprint))) {
    await scan.close();
    scan = undefined;
  }
  scan ??= new BackgroundScan(job.task, warm, context, job.fingerprint);
  const report = await scan.join(context);
  if (report !== undefined) return report;
  warm.keep(job.key, scan);
  return scan.report();
}

class BackgroundScan implements WarmEntry {
  private readonly result: Promise<ScanReport>;
  private readonly abort = new AbortController();
  private readonly fingerprint: string;
  private isCurrent: (() => boolean) | undefined;
  private caller: TestContext | undefined;
  private open: OpenScan | undefined;
  private isStopped = false;

  constructor(task: ScanTask, warm: WarmStore, context: TestContext, fingerprint: string) {
    const programs = warm.createPrograms();
    const progress: TestContext['progress'] = (...status) => this.caller?.progress(...status);
    this.fingerprint = fingerprint;
    this.result = task({ ...context, programs, progress, signal: this.abort.signal }, (open) => {
      this.open = open;
    }).finally(() => programs.close());
    this.result.then(
      ({ scan }) => {
        this.isStopped = scan.cases?.finished !== scan.cases?.planned;
      },
      () => {},
    );
  }

  /** A scan that has used up its budget resumes from its checkpoint instead. */
  continues(fingerprint: string): boolean {
    return !this.isStopped && fingerprint === this.fingerprint && this.isCurrent?.() === true;
  }

  /** Returns undefined at the deadline of the call. */
  async join(context: TestContext): Promise<ScanReport | undefined> {
    this.caller = context;
    let stopListening = (): void => {};
    const deadline = new Promise<undefined>((resolve) => {
      stopListening = onStop(context, (reason) =>
        reason === 'deadline' && this.open ? resolve(undefined) : this.abort.abort(),
      );
    });
    try {
      const report = await Promise.race([this.result, deadline]);
      if (report === undefined) this.isCurrent = this.open?.watchFiles();
      return report;
    } finally {
      stopListening();
      this.caller = undefined;
    }
  }

  report(): ScanReport {
    invariant(this.open !== undefined, 'a scan continues only once it has begun');
    return this.open.report();
  }

  /** The scan saves its checkpoint. */
  async close(): Promise<void> {
    this.abort.abort();
    await this.result.catch(() => {});
  }
}
