/**
 * Displays an HTML page to the user next to a result. Many tools render a diagram only on request. If the client can
 * display pages, the diagram is requested on the caller's behalf and then removed from the result, unless the caller
 * also requested it.
 */
import type { DiagramField, ToolContext, ToolResult } from './define-tool.ts';
import type { AnyTool } from './tool-registry.ts';

type Fields = Readonly<Record<string, unknown>>;

/** The diagram field of tools that render a page for `"include":["page_html"]`. */
export const PAGE_HTML_FIELD: DiagramField = {
  field: 'page_html',
  requestDiagram: (input) => ({
    ...input,
    include: [...new Set([...(input.include as readonly string[]), 'page_html'])],
  }),
  renderPage: String,
};

/** Runs the tool and displays its page, if any. */
export async function runWithPage(tool: AnyTool, input: Fields, context: ToolContext): Promise<Fields> {
  const { diagram } = tool;
  if (diagram === undefined || context.showPage === undefined) return tool.run(input, context);
  const request = diagram.requestDiagram(input);
  const result: ToolResult = await tool.run(request, context);
  const { [diagram.field]: content, ...rest } = result;
  if (content === undefined) return result;
  context.showPage(diagram.renderPage(content));
  return JSON.stringify(request) === JSON.stringify(input) ? result : rest;
}
