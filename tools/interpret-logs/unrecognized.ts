/**
 * Lines that no format knows, a line for each kind of them in all logs. Those that sound like errors come first, and
 * of those the rarest: what a server says ten thousand times is seldom the cause.
 */
import type { Interpretation } from '../../src/engines/logs/diagnose.ts';

export interface UnrecognizedKind {
  readonly source: number;
  readonly line: number;
  readonly count: number;
}

const KINDS_MAX = 3;
const ALL_KINDS_MAX = 500;
const ERROR =
  /error|fail|fatal|panic|exception|refused|denied|corrupt|lost|timed? ?out|unable|cannot|could not|crash|abort/i;
/** What levels and masked values leave of a line that says nothing. */
const NOTHING = /^(?:\b(?:error|warn|warning|info|debug|fatal)\b|[^\p{L}])*$/iu;

export function unrecognizedLines(
  { situation: { logs } }: Interpretation,
  isAll: boolean,
): readonly UnrecognizedKind[] {
  const kinds = new Map<string, UnrecognizedKind & { readonly soundsBad: boolean }>();
  for (const [source, { shapes }] of logs.entries()) {
    for (const { shape, firstLine, count, types, level } of shapes) {
      if (types.size > 0 || NOTHING.test(shape.text)) continue;
      const known = kinds.get(shape.text);
      const first = known ?? { source, line: firstLine, count: 0, soundsBad: level > 1 || ERROR.test(shape.text) };
      kinds.set(shape.text, { ...first, count: first.count + count });
    }
  }
  return [...kinds.values()]
    .filter(({ soundsBad }) => isAll || soundsBad)
    .sort(
      (a, b) =>
        Number(b.soundsBad) - Number(a.soundsBad) || a.count - b.count || a.source - b.source || a.line - b.line,
    )
    .slice(0, isAll ? ALL_KINDS_MAX : KINDS_MAX);
}
