/**
 * How long answers are when a call does not say: `quorate serve --answers brief` is for models, which pay for every
 * token.
 */
import type { ToolExecutor } from './tool-executor.ts';

export const ANSWER_FORMATS = ['brief', 'concise', 'detailed'] as const;
export type AnswerFormat = (typeof ANSWER_FORMATS)[number];

/** `executor`, except that calls without a `response_format` are answered in `format`. */
export function answeringIn(format: AnswerFormat, executor: ToolExecutor): ToolExecutor {
  // This is the default of the tools; setting it would only lengthen the command that repeats the call.
  if (format === 'concise') return executor;
  return {
    call: (toolName, args, options) => executor.call(toolName, withFormat(args, format), options),
    close: () => executor.close(),
  };
}

/** Arguments that are not an object pass through, for the tool to refuse. */
function withFormat(args: unknown, format: AnswerFormat): unknown {
  if (args === undefined) return { response_format: format };
  return typeof args === 'object' && args !== null && !Array.isArray(args)
    ? { response_format: format, ...args }
    : args;
}
