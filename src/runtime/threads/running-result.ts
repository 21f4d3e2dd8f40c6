/** The result of a call whose job continues in the background. */
import type { Answer } from '../../kernel/answer.ts';
import { defined } from '../../kernel/defined.ts';
import { renderAnswer } from '../../kernel/render-answer.ts';
import type { ToolResult } from '../registry/define-tool.ts';
import type { Job } from './job.ts';

export interface Running {
  readonly elapsed_seconds: number;
  readonly progress?: string;
  readonly changed_input?: string;
}

/** A literal, so that a server can publish it without loading a schema library. */
export const RUNNING_RESULT_SCHEMA = {
  description: 'The result of a call whose work continues. Any other field is a result so far, as in the brief schema.',
  type: 'object',
  properties: {
    summary: { type: 'string', description: 'The state of the work.' },
    verdict: { enum: ['unknown', 'violated'], description: 'violated if there is already a finding.' },
    running: {
      type: 'object',
      properties: {
        elapsed_seconds: { type: 'integer', description: 'Time since the work started.' },
        progress: { type: 'string', description: 'Its latest progress message.' },
        changed_input: { type: 'string', description: 'The input whose change made this call start new work.' },
      },
      required: ['elapsed_seconds'],
    },
  },
  required: ['summary', 'verdict', 'running'],
} as const;

export function runningOf(result: ToolResult): Running | undefined {
  return result.running as Running | undefined;
}

export function runningAnswer(job: Job, changedInput: string | undefined): Answer {
  const { elapsed_seconds: seconds, progress } = progressOf(job);
  return {
    outcome: `${job.request.toolName} has not finished after ${seconds} s${progress ? ` (${progress})` : ''}.`,
    remedy: 'The work continues: repeat the same call to wait for its result.',
    conditions: [changedInput && `This call started the work again, because ${changedInput} has changed.`],
  };
}

export function runningResult(job: Job, changedInput: string | undefined): ToolResult {
  const running: Running = { ...progressOf(job), ...defined({ changed_input: changedInput }) };
  if (job.partialResult !== undefined) return { ...job.partialResult, running };
  return { summary: renderAnswer(runningAnswer(job, changedInput)).summary, verdict: 'unknown', running };
}

function progressOf({ elapsedMs, latestProgress }: Job): Running {
  return { elapsed_seconds: Math.round(elapsedMs / 1000), ...defined({ progress: latestProgress?.[2] || undefined }) };
}
