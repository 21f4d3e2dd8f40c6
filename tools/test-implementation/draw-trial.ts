/**
 * The page and the picture of a test, rendered from the finished report so that they cannot disagree with it.
 */
import type { DrawnHistory, DrawnOperation } from '../../src/render/diagrams/drawn-history.ts';
import { type DrawnTrial, renderTrialPage, renderTrialTimeline } from '../../src/render/diagrams/trial-page.ts';
import { NS_PER_MS } from './judge-recorded.ts';
import type { JudgedTrial } from './judge-trial.ts';
import type { TrialReport, TrialRequest } from './schema.ts';

export function drawTrial(
  { verdict, summary, findings, faults }: TrialReport,
  judged: JudgedTrial,
  include: TrialRequest['include'],
): Pick<TrialReport, 'page_html' | 'timeline_svg'> {
  if (!include.includes('page_html') && !include.includes('timeline_svg')) return {};
  const checked = judged.drawHistory?.();
  // Findings in the answers can overrule the history checker, whose sentence then no longer applies.
  const history = checked?.finding.verdict === judged.history ? checked : plainHistory(judged);
  const trial: DrawnTrial = {
    title: `Fault test: ${judged.plan.workload}`,
    verdict,
    summary,
    findings,
    faults,
    history,
  };
  return {
    ...(include.includes('timeline_svg') && { timeline_svg: renderTrialTimeline(trial) }),
    ...(include.includes('page_html') && { page_html: renderTrialPage(trial) }),
  };
}

/** The operations as they were recorded, without a witness. */
function plainHistory({ record: { operations, startMs }, history }: JudgedTrial): DrawnHistory {
  const processes = [...new Set(operations.map(({ process }) => process))];
  const processNumbers = new Map(processes.map((name, index) => [name, index]));
  // The clients give every invocation and completion a time of its own.
  const times = operations.flatMap((operation) => [operation.startMs, operation.endMs ?? []].flat());
  const events = new Map(times.sort((a, b) => a - b).map((ms, index) => [ms, index]));
  const inNs = (ms: number): number => Math.round((ms - startMs) * NS_PER_MS);
  const drawn = operations.map(
    ({ process, f, key = null, input, output = null, outcome, startMs: invokedMs, endMs }, id): DrawnOperation => ({
      id,
      process: processNumbers.get(process) ?? 0,
      f,
      key,
      input,
      output,
      outcome,
      invoked: events.get(invokedMs) ?? 0,
      completed: events.get(endMs ?? Infinity) ?? Infinity,
      invokedNs: inNs(invokedMs),
      ...(endMs !== undefined && { completedNs: inNs(endMs) }),
      invokedLine: id + 1,
    }),
  );
  return {
    processes,
    operations: drawn,
    finding: {
      verdict: history,
      sentence: '',
      proof: [],
      isMinimal: false,
      orders: [],
      states: [],
      edges: [],
      notes: [],
    },
  };
}
