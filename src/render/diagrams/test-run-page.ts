/**
 * The page and diagram of a fault-injection test run. Both lead with the run's verdict, which also depends on the
 * messages and processes: a history can be correct even though the run failed or exercised too little.
 */

import { escapeXml } from '../../kernel/escape-xml.ts';
import type { VerdictStatus } from '../../kernel/verdict.ts';
import type { Conclusion } from './conclusion.ts';
import { crashSection } from './crash-page.ts';
import { oneLine } from './describe-event.ts';
import type { DiagramHistory } from './history-data.ts';
import { renderHistoryPage } from './history-page.ts';
import { fullSentence } from './history-timeline/describe-operation.ts';
import { renderHistoryTimeline } from './history-timeline.ts';
import { type DiagramLatencies, latencySection } from './latency-chart.ts';
import { causeSection, type DiagramCause } from './page/cause-section.ts';
import { section, table } from './page/html-page.ts';
import { type VerdictBanner, verdictBanner } from './page/verdict-banner.ts';

export interface DiagramTestRun extends VerdictBanner {
  readonly title: string;
  readonly findings: readonly (DiagramCause & {
    readonly kind: string;
    readonly blame: string;
    readonly text: string;
    readonly at_ms: number;
  })[];
  readonly latencies: DiagramLatencies;
  readonly fileOperations?: readonly string[] | undefined;
  /** Carries the verdict of the history alone. */
  readonly history: DiagramHistory;
  /** Whether the summary already states the finding of the history. */
  readonly isHistoryInSummary?: boolean;
}

const TEXT_LENGTH_MAX = 2000;

const HISTORY_LABELS: Readonly<Record<VerdictStatus, string>> = {
  holds: 'The history alone shows no violation.',
  violated: 'The history shows a violation.',
  unknown: 'The history alone has no verdict.',
};

export function renderTestRunPage(testRun: DiagramTestRun): string {
  const { verdict, sentence, culprit } = testRun.history.finding;
  const reason = testRun.isHistoryInSummary === true ? '' : fullSentence(oneLine(sentence, TEXT_LENGTH_MAX));
  const historyNote = `<p><b>${HISTORY_LABELS[verdict]}</b> ${escapeXml(reason)}</p>`;
  const sections = [findingSection(testRun) + crashSection(testRun.fileOperations), latencySection(testRun.latencies)];
  const page = { title: testRun.title, history: testRun.history };
  const banner = verdictBanner(testRun) + causeSection(testRun.findings[0]);
  // The page leads with the cause of the verdict: the history if it has the failing operation, and otherwise the findings.
  if (verdict === 'violated' || culprit !== undefined)
    return renderHistoryPage({ ...page, opening: banner + historyNote, sections });
  return renderHistoryPage({ ...page, opening: [banner, ...sections, historyNote].join('\n') });
}

/** A small static diagram of the operations around the proof, for a page whose main diagram shows messages. */
export function proofSection(history: DiagramHistory): string {
  const svg = renderHistoryTimeline(history);
  return section('The operations that prove the violation', `<figure>${svg}</figure>`);
}

export function renderTestRunTimeline({ history, title, verdict }: DiagramTestRun, conclusion: Conclusion): string {
  return renderHistoryTimeline(history, {
    title,
    conclusion: { ...conclusion, title: `Verdict: ${verdict}. ${conclusion.title}` },
  });
}

function findingSection({ findings }: DiagramTestRun): string {
  const rows = findings.map(({ kind, blame, text, at_ms: atMs }) => [
    kind,
    `${atMs}`,
    blame,
    oneLine(text, TEXT_LENGTH_MAX),
  ]);
  return rows.length === 0 ? '' : section('Findings', table(['Kind', 'At (ms)', 'Blame', 'What happened'], rows));
}
