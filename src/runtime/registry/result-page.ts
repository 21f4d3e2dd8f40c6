/**
 * Displays an HTML page to the user next to a result. Many tools render a diagram only on request. If the client can
 * display pages, the diagram is requested on the caller's behalf and then removed from the result, unless the caller
 * also requested it.
 */
import { addToAnswer } from '../../kernel/answer.ts';
import type { DiagramField, Draw, ToolContext } from './define-tool.ts';
import type { AnyTool } from './tool-registry.ts';
import { addToReport, type ToolReport } from './tool-report.ts';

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

/** Runs the tool and displays its page, if any. Also renders the page and the SVG of charts that `include` requests. */
export async function runWithPage(tool: AnyTool, input: Fields, context: ToolContext): Promise<ToolReport> {
  const { diagram } = tool;
  const included = diagram?.renderSvg === undefined ? [] : includedDiagrams(input);
  if (diagram === undefined || (context.showPage === undefined && included.length === 0))
    return tool.run(input, context);
  const request = diagram.requestDiagram(input);
  const result: ToolReport = await tool.run(request, context);
  const { [diagram.field]: content, ...rest } = result;
  if (content === undefined)
    return addToAnswer(result, { conditions: included.length > 0 ? ['There is no chart for this input.'] : [] });
  context.showPage?.(diagram.renderPage(content, result));
  return {
    ...(JSON.stringify(request) === JSON.stringify(input) ? result : rest),
    answer: result.answer,
    ...(included.includes('charts_svg') && { charts_svg: diagram.renderSvg?.(content, result) }),
    ...(included.includes('page_html') && { page_html: diagram.renderPage(content, result) }),
  };
}

/** Displays the page of a complete report, and adds the pictures that `include` requests. */
export function withDrawing(report: ToolReport, draw: Draw, input: Fields, { showPage }: ToolContext): ToolReport {
  const included = includedDiagrams(input);
  if (showPage === undefined && included.length === 0) return report;
  const drawing = draw(report);
  if ('omittedBecause' in drawing) {
    const reason = `There is no picture, because ${drawing.omittedBecause}.`;
    return included.length === 0 ? report : addToReport(report, { conditions: [reason] });
  }
  const { pictures } = drawing;
  if (pictures.page_html !== undefined) showPage?.(pictures.page_html);
  return { ...report, ...Object.fromEntries(included.map((name) => [name, pictures[name]])) };
}

/** The result fields with a page or an SVG that the input requests. */
export function includedDiagrams({ include }: Fields): readonly string[] {
  return Array.isArray(include) ? include.map(String).filter((name) => /_(svg|html)$/.test(name)) : [];
}
