/**
 * Displays a conversation on standard error: the tool calls, the cost, and the reason if there is no answer. On a
 * terminal, it also streams the model's text.
 */

import { renderFailure } from '../../../kernel/failure.ts';
import { callCommand } from '../../../runtime/registry/call-command.ts';
import { type AgentEvent, type AskLimits, type AskResult, type Ending, formatRefusal } from '../../agent/ask.ts';
import type { ToolCall, ToolUse } from '../../agent/conversation.ts';
import { FINAL_ANSWER } from '../../agent/final-answer.ts';
import { PRICES_AS_OF } from '../../agent/models.ts';
import { createProgressBar } from '../progress-bar.ts';
import { pageFor } from '../render/page.ts';
import { withoutControls } from '../render/wrap.ts';
import type { Terminal } from '../terminal.ts';

export interface AskView {
  readonly show: (event: AgentEvent) => void;
  /** Ends an unfinished line. */
  readonly end: () => void;
}

export function createAskView(terminal: Terminal): AskView {
  const { err, environment } = terminal;
  const page = pageFor(err, environment);
  const bar = createProgressBar(terminal);
  let isMidLine = false;
  const end = (): void => {
    bar.clear();
    if (isMidLine) err.write('\n');
    isMidLine = false;
  };
  const line = (text: string): void => {
    end();
    const sanitized = withoutControls(text).replaceAll('\n', ' ');
    err.write(`${sanitized.length <= page.columns ? sanitized : `${sanitized.slice(0, page.columns - 1)}…`}\n`);
  };
  return {
    end,
    show: (event) => {
      if (event.kind === 'progress') bar.report?.(event.done, event.total, event.message);
      else if (event.kind === 'remark') line(event.text);
      else if (event.kind === 'call') line(`→ ${callText(event.use)}`);
      else if (event.kind === 'answer') line(`  ${resultText(event.call)}`);
      else if (err.isTerminal) {
        bar.clear();
        err.write(page.paint('faint', withoutControls(event.text)));
        isMidLine = !event.text.endsWith('\n');
      }
    },
  };
}

function callText({ name, input }: ToolUse): string {
  return name === FINAL_ANSWER
    ? 'submitting the answer for review'
    : callCommand(name, input).replace('quorate call ', '');
}

function resultText({ name, outcome }: ToolCall): string {
  if (!outcome.ok) return renderFailure(outcome.failure);
  if (name === FINAL_ANSWER) return 'accepted';
  return typeof outcome.value.summary === 'string' ? outcome.value.summary : 'done';
}

/** Why there is no answer; undefined if there is one. */
export function describeEnding(result: AskResult, limits: Pick<AskLimits, 'turns'>): string | undefined {
  const { ending, failure, refusal, stopReason, prose } = result;
  const reasons: Readonly<Record<Ending, string | undefined>> = {
    answered: undefined,
    refused: `the model refused to answer${formatRefusal(refusal)}`,
    not_accepted:
      failure === undefined
        ? `the model kept ending its turns without ${prose === undefined ? 'an answer' : `calling ${FINAL_ANSWER}`} (${stopReason})`
        : 'the review rejected every answer, and the model has no attempts left',
    turn_limit: `the model did not finish within ${limits.turns} turns; raise --max-turns to allow more`,
    going_round: 'the model kept repeating the same call',
    context_full: "the conversation is longer than the model's context",
    interrupted: 'interrupted',
    timed_out: 'the time limit was reached; raise --time-limit-ms to allow more time',
    failed: 'the request to the model failed',
  };
  const reason = reasons[ending];
  if (reason === undefined) return undefined;
  return [
    ...(prose === undefined ? [] : ['The model replied in prose, which the tools have not reviewed.']),
    `No ${prose === undefined ? '' : 'reviewed '}answer: ${reason.replace(/\.$/, '')}.`,
    ...(failure === undefined ? [] : [renderFailure(failure)]),
  ].join('\n');
}

/** One line: the model, its turns and calls, and the cost. */
export function describeUsage({ turns, calls, usage, costUsd }: AskResult, backend: string): string {
  const steps = `${backend}: ${turns} turns, ${calls.length} tool calls`;
  const read = usage.input + usage.cacheRead + usage.cacheWrite;
  if (read === 0) return steps;
  const tokens = `${read} tokens read (${usage.cacheRead} from the cache), ${usage.output} written`;
  const cost = costUsd === undefined ? 'price unknown' : `$${costUsd.toFixed(4)} at the prices of ${PRICES_AS_OF}`;
  return `${steps}; ${tokens}; ${cost}`;
}
