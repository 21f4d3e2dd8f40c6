/** Source text and source spans, which every node of the syntax tree refers to. */

/** A parsed source: a module, a configuration, or the PlusCal algorithm inside a module. */
export interface Source {
  /** The module's name, or the file's where there is no module, e.g. "Raft" or "MCRaft.cfg". */
  readonly name: string;
  readonly text: string;
  /** Whether this is a bundled library module, whose names a specification may redefine. */
  readonly isLibrary?: boolean;
}

/** The range `text.slice(start, end)` of a source. */
export interface Span {
  readonly source: Source;
  readonly start: number;
  readonly end: number;
}

/** Line and column are 1-based, as in editors and TLC. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/** The line and column where the span starts. */
export function positionOf(span: Span): Position {
  return positionAt(span.source.text, span.start);
}

export function positionAt(text: string, offset: number): Position {
  let line = 1;
  let lineStart = 0;
  for (let end = text.indexOf('\n'); end !== -1 && end < offset; end = text.indexOf('\n', lineStart)) {
    line += 1;
    lineStart = end + 1;
  }
  return { line, column: offset - lineStart + 1 };
}

/** The source text of a span, e.g. to quote a violated conjunct. */
export function textAt(span: Span): string {
  return span.source.text.slice(span.start, span.end);
}
