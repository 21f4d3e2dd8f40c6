/** Writes the report files of `quorate scan`. */
import type { ScanDetails } from '../../../../tools/test-service/scan/schema.ts';
import { FailureError, renderFailure } from '../../../kernel/failure.ts';
import type { VerdictStatus } from '../../../kernel/verdict.ts';
import { renderAnnotations } from '../scan-reports/annotations.ts';
import { renderScanPage } from '../scan-reports/html.ts';
import { renderScanJunit } from '../scan-reports/junit.ts';
import { createLocator } from '../scan-reports/locator.ts';
import { problemsOf, type ScanOutcome } from '../scan-reports/problems.ts';
import { renderSarif } from '../scan-reports/sarif.ts';
import type { Terminal } from '../terminal.ts';
import { writeText } from './output-files.ts';
import type { RunCallOptions } from './run-call.ts';

const FORMATS = ['annotations', 'sarif', 'junit', 'html'] as const;
type Format = (typeof FORMATS)[number];

export type ReportFlags = { readonly [Flag in Format | 'file']?: string };

/** Writes the reports even if `run` throws, so that CI never reads the pass of an earlier scan. */
export async function withScanReports<Value>(
  flags: ReportFlags,
  { version, terminal }: { readonly version: string; readonly terminal: Pick<Terminal, 'err' | 'nowMs'> },
  run: (options: Pick<RunCallOptions, 'outputPaths' | 'postProcess'>) => Promise<Value>,
): Promise<Value> {
  const startMs = terminal.nowMs();
  let outcome: ScanOutcome = { verdict: 'unknown', summary: 'The scan ended with an internal error.' };
  try {
    return await run({
      outputPaths: FORMATS.flatMap((format) => flags[format] ?? []),
      postProcess: (result) => {
        const { verdict, summary, scan } = result;
        outcome = { verdict: verdict as VerdictStatus, summary: String(summary), scan: scan as ScanDetails };
        return Promise.resolve(result);
      },
    });
  } catch (error) {
    if (error instanceof FailureError) outcome = { verdict: 'unknown', summary: renderFailure(error.failure) };
    throw error;
  } finally {
    const problems = problemsOf(outcome, createLocator(flags.file ?? '.'));
    const renderers: Record<Format, () => string> = {
      annotations: () => renderAnnotations(problems),
      sarif: () => renderSarif(problems, version),
      junit: () => renderScanJunit(problems, (terminal.nowMs() - startMs) / 1_000),
      html: () => renderScanPage(outcome),
    };
    for (const format of FORMATS) {
      const path = flags[format];
      if (path !== undefined) await writeText(path, renderers[format](), terminal);
    }
  }
}
