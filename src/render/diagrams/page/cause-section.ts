/** The evidence for the first finding of a test, which its page shows right below the verdict. */
import { escapeXml } from '../../../kernel/escape-xml.ts';
import { section } from './html-page.ts';

export interface DiagramCause {
  readonly operation?: string | undefined;
  readonly response?: string | undefined;
  readonly log_lines?: readonly string[];
}

export function causeSection({ operation, response, log_lines: log = [] }: DiagramCause = {}): string {
  if (operation !== undefined)
    return section('The failing operation', `<pre>${escapeXml(`${operation} ⇒ ${response}`)}</pre>`);
  return log.length === 0 ? '' : section('The last log lines', `<pre>${log.map(escapeXml).join('\n')}</pre>`);
}
