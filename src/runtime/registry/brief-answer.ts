/**
 * The shortest form of an answer, for models that pay for it in every turn: `"response_format":"brief"`.
 *
 * A brief answer is the concise answer with parts left out; what remains keeps its meaning: the conclusion, what was
 * asked for, and what the conclusion rests on. Each tool says which of its fields those are (`ToolDefinition.brief`);
 * what all answers have in common is shortened here. Working, the literature and the command that repeats the call are
 * left out: the caller has just made that call, and `"response_format":"concise"` gives the rest.
 */
import type { ToolAnswer } from './define-tool.ts';
import type { AnyTool } from './tool-registry.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Where a person sees the rest on a page, it is what a caller gets who says nothing. */
export function isBrief(args: unknown, hasPage: boolean): boolean {
  const format = typeof args === 'object' && args !== null ? (args as Fields).response_format : undefined;
  return format === 'brief' || (format === undefined && hasPage);
}

export function briefAnswer(tool: AnyTool, input: Fields, answer: ToolAnswer): ToolAnswer {
  const { summary, verdict, basis, exercised, evidence: _, reproduce: __, ...rest } = answer;
  const { assumptions, references, next_steps, run, ...own } = rest;
  const kept: Fields = tool.brief?.(answer, input) ?? own;
  const closing = { assumptions, references: idsOf(references), next_steps, run };
  // A violation rests on its counterexample, not on counts.
  const counts = verdict === 'violated' ? undefined : exercised;
  // The tool's own fields come first, and replace closing fields of the same name.
  return withoutGaps({ summary, verdict, basis, exercised: counts, ...kept, ...closing, ...kept }, closing);
}

/** `quorate://references/{id}` has the rest. */
function idsOf(references: unknown): unknown {
  return Array.isArray(references) ? references.map(({ id }: { id: string }) => ({ id })) : references;
}

/** An empty list among the tool's own fields is an answer ("no violations"); an empty closing field is noise. */
function withoutGaps(answer: Fields, closing: Fields): ToolAnswer {
  const isGap = ([name, value]: [string, unknown]): boolean =>
    value === undefined || (name in closing && Array.isArray(value) && value.length === 0);
  return Object.fromEntries(Object.entries(answer).filter((entry) => !isGap(entry)));
}
