/** Lets a scan continue after the deadline of its call. The same call then joins it, and repeats no preparation. */
import { invariant } from '../../../src/kernel/invariant.ts';
import type { WarmEntry, WarmStore } from '../../../src/kernel/programs.ts';
import type { TestContext } from '../../testing/context.ts';
import { onStop } from '../run-search.ts';
import type { ScanReport } from './report.ts';

/** `onOpen` gets a function that reports the progress so far. */
export type ScanTask = (context: TestContext, onOpen: (report: () => ScanReport) => void) => Promise<ScanReport>;

interface Job {
  readonly key: string;
  /** Returns a fingerprint of the project and the input as of now. It is slow, and undefined if unknown. */
  readonly fingerprint: () => () => string | undefined;
  readonly task: ScanTask;
  readonly mayJoin: boolean;
}

export async function runInBackground(job: Job, warm: WarmStore, context: TestContext): Promise<ScanReport> {
  const current = job.fingerprint();
  let scan = await warm.take<BackgroundScan>(job.key);
  if (scan !== undefined && !(job.mayJoin && scan.continues(current()))) {
    await scan.close();
    scan = undefined;
  }
  scan ??= new BackgroundScan(job.task, warm, context, current);
  const report = await scan.join(context);
  if (report !== undefined) return report;
  warm.keep(job.key, scan);
  return scan.report();
}

class BackgroundScan implements WarmEntry {
  private readonly result: Promise<ScanReport>;
  private readonly abort = new AbortController();
  private readonly fingerprintOf: () => string | undefined;
  private fingerprint: string | undefined;
  private caller: TestContext | undefined;
  private reportSoFar: (() => ScanReport) | undefined;
  private isStopped = false;

  constructor(task: ScanTask, warm: WarmStore, context: TestContext, fingerprintOf: () => string | undefined) {
    const programs = warm.createPrograms();
    const progress: TestContext['progress'] = (...status) => this.caller?.progress(...status);
    this.fingerprintOf = fingerprintOf;
    this.result = task({ ...context, programs, progress, signal: this.abort.signal }, (report) => {
      this.reportSoFar = report;
    }).finally(() => programs.close());
    this.result.then(
      ({ scan }) => {
        this.isStopped = scan.cases?.finished !== scan.cases?.planned;
      },
      () => {},
    );
  }

  /** A scan that has used up its budget resumes from its checkpoint instead. */
  continues(fingerprint: string | undefined): boolean {
    return !this.isStopped && fingerprint !== undefined && fingerprint === this.fingerprint;
  }

  /** Returns undefined at the deadline of the call. */
  async join(context: TestContext): Promise<ScanReport | undefined> {
    this.caller = context;
    let stopListening = (): void => {};
    const deadline = new Promise<undefined>((resolve) => {
      stopListening = onStop(context, (reason) =>
        reason === 'deadline' && this.reportSoFar ? resolve(undefined) : this.abort.abort(),
      );
    });
    try {
      const report = await Promise.race([this.result, deadline]);
      if (report === undefined) this.fingerprint ??= this.fingerprintOf();
      return report;
    } finally {
      stopListening();
      this.caller = undefined;
    }
  }

  report(): ScanReport {
    invariant(this.reportSoFar !== undefined, 'a scan continues only once it has begun');
    return this.reportSoFar();
  }

  /** The scan saves its checkpoint. */
  async close(): Promise<void> {
    this.abort.abort();
    await this.result.catch(() => {});
  }
}
