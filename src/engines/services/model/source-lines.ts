/** Relates statements to the lines of the application that sent them. */
import { groupBy } from '../../../kernel/group-by.ts';
import type { SourceLocation, Statement } from '../../../kernel/services/statement.ts';

type Traced = Pick<Statement, 'source' | 'callers' | 'packageFrames'>;

export function parseLine(text: string): SourceLocation | undefined {
  const [, file, line] = /^(?:\.\/)?(\S+\.\w+):(\d+)$/.exec(text) ?? [];
  return file === undefined ? undefined : { file, line: Number(line) };
}

/** `text` may name any frame of the statement, by the end of its path. */
export function isSentAt(statement: Traced, text: string): boolean {
  const wanted = (statement.source ?? statement.packageFrames) && parseLine(text);
  return wanted !== undefined && linesIn(wanted.file, [statement]).includes(wanted.line);
}

/** The lines of a file that sent some of the statements, in ascending order. */
export function linesIn(file: string, statements: readonly Traced[]): number[] {
  const frames = statements
    .flatMap((each) => [...framesOf(each), ...(each.packageFrames ?? [])])
    .filter((each) => `/${each.file}`.endsWith(`/${file.replace(/^\//, '')}`));
  return [...new Set(frames.map(({ line }) => line))].sort((a, b) => a - b);
}

/**
 * Returns a function that gives the line to report for one of the statements. That is its innermost frame outside the
 * query helpers. A helper has two callers that send no common statement through it.
 */
export function distinctiveLines<Each extends Traced & { readonly name: string }>(
  statements: readonly Each[],
): (statement: Each) => string {
  const uses = statements.flatMap((statement) =>
    framesOf(statement)
      .map(formatLine)
      .flatMap((line, depth, lines) => {
        const caller = lines[depth + 1];
        return caller === undefined ? [] : { line, caller, name: statement.name };
      }),
  );
  const helpers = [...groupBy(uses, ({ line }) => line)].flatMap(([line, own]) => {
    const names = [...groupBy(own, ({ caller }) => caller).values()].map(
      (same) => new Set(same.map(({ name }) => name)),
    );
    return names.some((a) => names.some((b) => [...a].every((name) => !b.has(name)))) ? line : [];
  });
  return (statement) => {
    const lines = framesOf(statement).map(formatLine);
    return lines.find((line) => !helpers.includes(line)) ?? lines.at(-1) ?? '';
  };
}

export function framesOf({ source, callers = [] }: Traced): SourceLocation[] {
  return source === undefined ? [] : [source, ...callers];
}

function formatLine({ file, line }: SourceLocation): string {
  return `${file}:${line}`;
}
