/**
 * Lays out lines on a page: with hanging indents and bullets.
 */
import type { Page } from './page.ts';
import { withoutControls, wrapText } from './wrap.ts';

export const INDENT = '  ';
/** Minimum text width at any indentation. */
export const TEXT_COLUMNS_MIN = 20;

/** Wraps `text` after `head`, which is `headWidth` columns wide, with a hanging indent of the same width. */
export function hanging(head: string, headWidth: number, text: string, page: Page): string[] {
  const lines = wrapText(text, Math.max(TEXT_COLUMNS_MIN, page.columns - headWidth));
  return lines.map((line, index) => (index === 0 ? head : ' '.repeat(headWidth)) + line);
}

/**
 * Marks a snippet line that must not be indented, since indented Python would not run. Sanitized text never contains
 * this character.
 */
const AT_MARGIN = '\u0001';

export function atMargin(lines: readonly string[]): string[] {
  return lines.map((line) => AT_MARGIN + line);
}

export function indented(lines: readonly string[]): string[] {
  return lines.map((line) => (line === '' || line.startsWith(AT_MARGIN) ? line : INDENT + line));
}

/** Joins the lines of a section, without a trailing blank line. */
export function joinLines(lines: readonly string[]): string {
  const written = lines.at(-1) === AT_MARGIN ? lines.slice(0, -1) : lines;
  return written.map((line) => `${line.replace(AT_MARGIN, '')}\n`).join('');
}

/** The page narrowed by one indentation level. */
export function narrower(page: Page): Page {
  return { ...page, columns: page.columns - INDENT.length };
}

export function bullets(items: readonly string[], page: Page): string[] {
  // Several items may belong to the same step of a trace, and so have the same number.
  const numbers = items.map((item) => /^\d+\. /.exec(item)?.[0] ?? '');
  const width = numbers.reduce((widest, number) => Math.max(widest, number.length), 0);
  if (!numbers.includes('')) {
    return numbers.flatMap((number, index) =>
      hanging(number.padStart(width), width, withoutControls(items[index] ?? '').slice(number.length), page),
    );
  }
  return items.flatMap((item) => hanging('• ', 2, withoutControls(item), page));
}
