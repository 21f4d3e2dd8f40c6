/** The words at the top of a picture. They come from the answer, so that a picture cannot disagree with its summary. */
import { type Answer, present } from '../../kernel/answer.ts';
import { renderAnswer } from '../../kernel/render-answer.ts';
import { spellText } from '../../kernel/text.ts';
import { wrapText } from './wrap-text.ts';
import { textWidthPx } from './xml.ts';

export interface Conclusion {
  /** The first sentence of the summary. */
  readonly title: string;
  /** The rest of the summary, including the remedy. */
  readonly details?: string;
}

export function conclusionOf({ answer }: { readonly answer: Answer }): Conclusion {
  const title = spellText(answer.outcome);
  const omitted = new Set([title, ...renderAnswer(answer).assumptions]);
  // An answer may repeat its outcome among its facts or conditions.
  const [facts, conditions] = [answer.facts, answer.conditions].map((sentences) =>
    present(sentences).filter((sentence) => !omitted.has(spellText(sentence))),
  );
  return { title, details: renderAnswer({ ...answer, outcome: '', facts, conditions }).summary };
}

export interface HeadLine {
  readonly text: string;
  readonly tone: 'title' | 'plain' | 'alarm' | 'muted';
}

export function headOf({ title, details = '' }: Conclusion): HeadLine[] {
  return [
    { text: title, tone: 'title' },
    { text: details, tone: 'plain' },
  ];
}

/** Bold text counts as larger. */
const FONT_PX = { title: 17, plain: 12.5, alarm: 14, muted: 11 } as const;
const LINE_PX = { title: 21, plain: 18, alarm: 18, muted: 17 } as const;
const LINES_MAX = 7;
const GAP_PX = 3;

/** Wraps the paragraphs to `widthPx`, and gives each line its baseline. Empty paragraphs are skipped. */
export function layOutHead(
  head: readonly HeadLine[],
  widthPx: number,
): { readonly lines: readonly (HeadLine & { readonly y: number })[]; readonly bottomPx: number } {
  let y = 4;
  const lines = head
    .filter(({ text }) => text !== '')
    .flatMap(({ text, tone }) => {
      y += GAP_PX;
      return wrapText(text, Math.floor(widthPx / textWidthPx('0', FONT_PX[tone])), LINES_MAX).map((line) => {
        y += LINE_PX[tone];
        return { text: line, tone, y };
      });
    });
  return { lines, bottomPx: lines.length === 0 ? 0 : y + 8 };
}
