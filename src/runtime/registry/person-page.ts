/**
 * A page for the person beside an answer. Many tools draw when their caller asks for it; where somebody looks on, such a
 * tool is asked for the drawing as well, and what the caller did not ask for is taken out of the answer again.
 */
import type { DrawnField, ToolAnswer, ToolContext } from './define-tool.ts';
import type { AnyTool } from './tool-registry.ts';

type Fields = Readonly<Record<string, unknown>>;

/** Of tools that draw a page with `"include":["page_html"]`. */
export const DRAWN_PAGE: DrawnField = {
  field: 'page_html',
  asked: (input) => ({ ...input, include: [...new Set([...(input.include as readonly string[]), 'page_html'])] }),
  pageOf: String,
};

/** Runs the tool, and shows the person its page. */
export async function runWithPage(tool: AnyTool, input: Fields, context: ToolContext): Promise<Fields> {
  const { drawn } = tool;
  if (drawn === undefined || context.showPage === undefined) return tool.run(input, context);
  const asked = drawn.asked(input);
  const answer: ToolAnswer = await tool.run(asked, context);
  const { [drawn.field]: drawing, ...others } = answer;
  if (drawing === undefined) return answer;
  context.showPage(drawn.pageOf(drawing));
  return JSON.stringify(asked) === JSON.stringify(input) ? answer : others;
}
