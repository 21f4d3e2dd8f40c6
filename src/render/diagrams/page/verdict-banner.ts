/**
 * The verdict at the top of a page, in the same words and colors on every page.
 */

import { escapeXml } from '../../../kernel/escape-xml.ts';
import type { VerdictStatus } from '../../../kernel/verdict.ts';
import { oneLine } from '../describe-event.ts';

export interface VerdictBanner {
  readonly verdict: VerdictStatus;
  readonly summary: string;
}

const LABELS: Readonly<Record<VerdictStatus, string>> = { holds: 'Holds.', violated: 'Violated.', unknown: 'Unknown.' };
const SUMMARY_LENGTH_MAX = 2000;

export const VERDICT_STYLE = [
  '.verdict{font-size:1rem;max-width:75em;border-left:4px solid var(--line);padding:2px 0 2px 12px}',
  '.verdict.violated{border-color:var(--alarm)}',
  '.verdict.violated b{color:var(--alarm)}',
  '.verdict.holds{border-color:#1a7f37}',
].join('\n');

export function verdictBanner({ verdict, summary }: VerdictBanner): string {
  return `<p class="verdict ${verdict}"><b>${LABELS[verdict]}</b> ${escapeXml(oneLine(summary, SUMMARY_LENGTH_MAX))}</p>`;
}
