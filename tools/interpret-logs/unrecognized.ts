/**
 * Lists unrecognized lines, one per message shape across all logs. Error-like lines come first, rarest first, because a
 * message that appears ten thousand times is rarely the cause.
 */
import type { Interpretation } from '../../src/engines/logs/diagnose.ts';

export interface UnrecognizedLine {
  readonly source: number;
  readonly line: number;
  readonly count: number;
}

const LINES_MAX = 3;
const ALL_LINES_MAX = 500;
const ERROR =
  /error|fail|fatal|panic|exception|refused|denied|corrupt|lost|timed? ?out|unable|cannot|could not|crash|abort/i;
/** Matches a line that has no content besides its level and masked values. */
const NO_CONTENT = /^(?:\b(?:error|warn|warning|info|debug|fatal)\b|[^\p{L}])*$/iu;

export function unrecognizedLines(
  { situation: { logs } }: Interpretation,
  includeAll: boolean,
): readonly UnrecognizedLine[] {
  const groups = new Map<string, UnrecognizedLine & { readonly isErrorLike: boolean }>();
  for (const [source, { shapes }] of logs.entries()) {
    for (const { shape, firstLine, count, types, level } of shapes) {
      if (types.size > 0 || NO_CONTENT.test(shape.text)) continue;
      const existing = groups.get(shape.text);
      const first = existing ?? { source, line: firstLine, count: 0, isErrorLike: level > 1 || ERROR.test(shape.text) };
      groups.set(shape.text, { ...first, count: first.count + count });
    }
  }
  return [...groups.values()]
    .filter(({ isErrorLike }) => includeAll || isErrorLike)
    .sort(
      (a, b) =>
        Number(b.isErrorLike) - Number(a.isErrorLike) || a.count - b.count || a.source - b.source || a.line - b.line,
    )
    .slice(0, includeAll ? ALL_LINES_MAX : LINES_MAX);
}
