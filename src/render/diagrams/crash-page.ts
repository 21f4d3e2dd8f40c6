/** The page of a crash test: the file operations up to the power loss, with the lost ones marked. */

import { escapeXml } from '../../kernel/escape-xml.ts';
import { renderHtmlPage, section } from './page/html-page.ts';
import { VERDICT_STYLE, type VerdictBanner, verdictBanner } from './page/verdict-banner.ts';

const MARKED = /^power loss|^recover|: (?:lost|torn)$/;

export function renderCrashPage(verdict: VerdictBanner, steps: readonly string[] | undefined): string {
  const body = ['<h1>Crash test</h1>', verdictBanner(verdict), crashSection(steps)];
  return renderHtmlPage({ title: 'Crash test', style: VERDICT_STYLE, body, scripts: [] });
}

export function crashSection(steps: readonly string[] | undefined): string {
  const items = steps?.map(
    (step) => `<li${MARKED.test(step) ? ' style="color:var(--alarm);font-weight:600"' : ''}>${escapeXml(step)}</li>`,
  );
  return items === undefined ? '' : section('File operations before the crash', `<ul>${items.join('\n')}</ul>`);
}
