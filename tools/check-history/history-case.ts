import type { ReadHistory } from '../../src/engines/histories/readers/read-history.ts';
import type { Budget, Progress } from '../../src/kernel/budget.ts';
import type { TextFiles } from '../../src/kernel/call-services.ts';
import type { DrawnHistory } from '../../src/render/diagrams/drawn-history.ts';
import type { DraftReport } from './history-verdict.ts';
import type { Question } from './question.ts';
import type { Exercise } from './requirements.ts';
import type { HistoryReport, HistoryRequest } from './schema.ts';

export interface HistoryContext {
  readonly budget: Budget;
  readonly progress: Progress;
  readonly files: TextFiles;
  /** Whether the caller recorded the history itself: then the summary need not show how a file was understood. */
  readonly isOwnRecording?: true;
}

/** What a judge adds to the report. */
export type Judgement = Pick<
  DraftReport,
  | 'summary'
  | 'verdict'
  | 'anomalies'
  | 'ruled_out'
  | 'strongest_not_ruled_out'
  | 'evidence'
  | 'references'
  | 'next_steps'
> &
  Partial<Pick<HistoryReport, 'witness' | 'unknown' | 'levels' | 'order' | 'outcomes'>> & {
    readonly objects?: number;
    readonly draw: () => DrawnHistory;
  };

/** A judgement of banks, sets, queues or logs, which count for themselves what was exercised. */
export type CountedJudgement = Judgement & { readonly exercise: Exercise };

/** A report, and the drawing of its history on demand. */
export interface Assessment {
  readonly report: HistoryReport;
  readonly question: Question;
  readonly draw: () => DrawnHistory;
}

export interface HistoryCase<Asked extends Question = Question> {
  readonly history: ReadHistory;
  readonly question: Asked;
  readonly input: HistoryRequest;
  readonly context: HistoryContext;
}
