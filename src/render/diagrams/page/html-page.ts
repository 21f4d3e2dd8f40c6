/**
 * Renders a standalone HTML page. It loads no external resources, and its Content Security Policy allows only its own
 * scripts, by digest. Text arguments are escaped here; markup arguments must be trusted.
 */
import { escapeXml } from '../../../kernel/escape-xml.ts';
import { PAGE_STYLE } from './page-style.ts';

export interface HtmlPage {
  readonly title: string;
  /** Added to the base page style. */
  readonly style?: string;
  /** Markup. Empty parts are omitted. */
  readonly body: readonly string[];
  readonly scripts: readonly PageScript[];
  /** Scripts that may be added to the page later. */
  readonly allowed?: readonly PageScript[];
}

export interface PageScript {
  readonly text: string;
  /** SHA-256 of the text in base64. */
  readonly digest: string;
}

export function renderHtmlPage({ title, style, body, scripts, allowed = [] }: HtmlPage): string {
  const digests = [...scripts, ...allowed].map(({ digest }) => `'sha256-${digest}'`).join(' ');
  const policy = `default-src 'none'; style-src 'unsafe-inline'; script-src ${digests}; base-uri 'none'; form-action 'none'`;
  return [
    '<!DOCTYPE html>',
    '<html lang="en">',
    '<head>',
    '<meta charset="utf-8"/>',
    '<meta name="viewport" content="width=device-width, initial-scale=1"/>',
    `<meta http-equiv="Content-Security-Policy" content="${policy}"/>`,
    `<title>${escapeXml(title)}</title>`,
    `<style>\n${PAGE_STYLE}${style === undefined ? '' : `\n${style}`}\n</style>`,
    '</head>',
    '<body>',
    ...body.filter((part) => part !== ''),
    ...scripts.map(({ text }) => `<script>${text}</script>`),
    '</body>',
    '</html>',
    '',
  ].join('\n');
}

/** `content` is markup. */
export function section(heading: string, content: string): string {
  return `<section><h2>${escapeXml(heading)}</h2>\n${content}</section>`;
}

export function table(headers: readonly string[], rows: readonly (readonly string[])[]): string {
  return markupTable(
    headers,
    rows.map((cells) => cells.map(escapeXml)),
  );
}

/** A table whose cells are markup. */
export function markupTable(headers: readonly string[], rows: readonly (readonly string[])[]): string {
  const lines = [tableRow(headers.map(escapeXml), 'th'), ...rows.map((cells) => tableRow(cells, 'td'))];
  return `<div class="wide"><table>\n${lines.join('\n')}\n</table></div>`;
}

function tableRow(cells: readonly string[], tag: 'td' | 'th'): string {
  return `<tr>${cells.map((cell) => `<${tag}>${cell}</${tag}>`).join('')}</tr>`;
}
