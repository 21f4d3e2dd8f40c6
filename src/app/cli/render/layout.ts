/**
 * Lays out lines on a page: with hanging indents and bullets.
 */
import type { Page } from './page.ts';
import { withoutControls, wrapText } from './wrap.ts';

export const INDENT = '  ';
/** The least width for text, however far it is indented. */
const TEXT_COLUMNS_MIN = 20;

/** Wraps `text` behind `head`, which takes `headWidth` columns; further lines are indented as far. */
export function hanging(head: string, headWidth: number, text: string, page: Page): string[] {
  const lines = wrapText(text, Math.max(TEXT_COLUMNS_MIN, page.columns - headWidth));
  return lines.map((line, index) => (index === 0 ? head : ' '.repeat(headWidth)) + line);
}

/** Begins a line of a snippet, which stays at the margin: indented, Python would not run. No text holds this sign. */
const AT_MARGIN = '\u0001';

export function atMargin(lines: readonly string[]): string[] {
  return lines.map((line) => AT_MARGIN + line);
}

export function indented(lines: readonly string[]): string[] {
  return lines.map((line) => (line === '' || line.startsWith(AT_MARGIN) ? line : INDENT + line));
}

/** The finished text of a section, without an empty line at its end. */
export function joined(lines: readonly string[]): string {
  const written = lines.at(-1) === AT_MARGIN ? lines.slice(0, -1) : lines;
  return written.map((line) => `${line.replace(AT_MARGIN, '')}\n`).join('');
}

/** The page inside an indentation. */
export function narrower(page: Page): Page {
  return { ...page, columns: page.columns - INDENT.length };
}

export function bullets(items: readonly string[], page: Page): string[] {
  return items.flatMap((item) => hanging('• ', 2, withoutControls(item), page));
}
