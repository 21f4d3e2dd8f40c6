/** Rate-limits progress reports at the source, so that tools may report as often as is convenient. */
import type { ToolContext } from '../registry/define-tool.ts';

/** Emits the first report, then at most one per interval, and the final report. */
export function throttleProgress(
  report: ToolContext['progress'],
  nowMs: () => number,
  intervalMs: number,
): ToolContext['progress'] {
  let nextMs = Number.NEGATIVE_INFINITY;
  return (done, total, message) => {
    const now = nowMs();
    if (now < nextMs && done < total) return;
    nextMs = now + intervalMs;
    report(done, total, message);
  };
}
