/**
 * The page and the picture of a fault test. Both lead with the verdict of the test, which also rests on the messages and
 * processes: a history can be correct although the test failed or exercised too little.
 */
import type { VerdictStatus } from '../../kernel/verdict.ts';
import type { DrawnHistory } from './drawn-history.ts';
import { oneLine } from './event-words.ts';
import { renderHistoryPage } from './history-page.ts';
import { fullSentence } from './history-timeline/operation-words.ts';
import { renderHistoryTimeline } from './history-timeline.ts';
import { section, table } from './page/html-page.ts';
import { type VerdictBanner, verdictBanner } from './page/verdict-banner.ts';
import { escapeXml } from './xml.ts';

export interface DrawnTrial extends VerdictBanner {
  readonly title: string;
  readonly findings: readonly {
    readonly kind: string;
    readonly blame: string;
    readonly text: string;
    readonly at_ms: number;
  }[];
  readonly faults: readonly {
    readonly what: string;
    readonly from_ms: number;
    readonly to_ms: number;
    readonly messages_struck: number;
    readonly answers: number;
  }[];
  /** With the verdict of the history alone. */
  readonly history: DrawnHistory;
}

const TEXT_LENGTH_MAX = 2000;

const HISTORY_LABELS: Readonly<Record<VerdictStatus, string>> = {
  holds: 'The history alone shows no violation.',
  violated: 'The history shows a violation.',
  unknown: 'The history alone has no verdict.',
};

export function renderTrialPage(trial: DrawnTrial): string {
  const { verdict, sentence } = trial.history.finding;
  const reason = sentence === '' ? '' : fullSentence(oneLine(sentence, TEXT_LENGTH_MAX));
  const opening = [
    verdictBanner(trial),
    findingSection(trial),
    faultSection(trial),
    section('History', `<p><b>${HISTORY_LABELS[verdict]}</b> ${escapeXml(reason)}</p>`),
  ];
  return renderHistoryPage({ title: trial.title, history: historyOfTest(trial), opening: opening.join('\n') });
}

export function renderTrialTimeline(trial: DrawnTrial): string {
  return renderHistoryTimeline(historyOfTest(trial), { title: trial.title }).svg;
}

/** Pictures show the verdict and the sentence of their history as a heading. */
function historyOfTest({ history, verdict, summary }: DrawnTrial): DrawnHistory {
  return { ...history, finding: { ...history.finding, verdict, sentence: `Verdict: ${verdict}. ${summary}` } };
}

function findingSection({ findings }: DrawnTrial): string {
  const rows = findings.map(({ kind, blame, text, at_ms: atMs }) => [
    kind,
    `${atMs}`,
    blame,
    oneLine(text, TEXT_LENGTH_MAX),
  ]);
  return rows.length === 0 ? '' : section('Findings', table(['Kind', 'At (ms)', 'Blame', 'What happened'], rows));
}

function faultSection({ faults }: DrawnTrial): string {
  const rows = faults.map((fault) =>
    [fault.what, fault.from_ms, fault.to_ms, fault.messages_struck, fault.answers].map(String),
  );
  const heads = ['Fault', 'From (ms)', 'To (ms)', 'Messages hit', 'Answers'];
  return rows.length === 0 ? '' : section('Faults', table(heads, rows));
}
