/** Renders the problems of a scan as workflow commands, which GitHub Actions shows as annotations. */
import { withoutControls } from '../render/wrap.ts';
import type { SourceLine } from './locator.ts';
import type { Problem } from './problems.ts';

export function renderAnnotations(problems: readonly Problem[]): string {
  return problems
    .flatMap(({ level, title, message, location, related }) => [
      command(level, location, title, message),
      // GitHub limits the annotations of each level, so related lines must not displace findings.
      ...related.map((each) => command('notice', each, title, each.text)),
    ])
    .join('');
}

function command(
  level: Problem['level'] | 'notice',
  { path, line }: SourceLine,
  title: string,
  message: string,
): string {
  return `::${level} file=${escapeProperty(path)},line=${line},title=${escapeProperty(title)}::${escapeData(message)}\n`;
}

function escapeProperty(text: string): string {
  return escapeData(text).replaceAll(/[:,]/g, encodeURIComponent);
}

function escapeData(text: string): string {
  return withoutControls(text).replaceAll(/[%\n]/g, encodeURIComponent);
}
