/** Texts of a specification and places in them: what every node of the syntax tree points to. */

/** One text that was parsed: a module, a configuration, or the PlusCal algorithm inside a module. */
export interface Source {
  /** The module's name, or the file's where there is no module, e.g. "Raft" or "MCRaft.cfg". */
  readonly name: string;
  readonly text: string;
  /** Written by us: a specification may use the names of its definitions for something else. */
  readonly isLibrary?: boolean;
}

/** The stretch `text.slice(start, end)` of a source. */
export interface Place {
  readonly source: Source;
  readonly start: number;
  readonly end: number;
}

/** Both count from 1, as editors and TLC do. */
export interface Position {
  readonly line: number;
  readonly column: number;
}

/** Line and column where the place starts. */
export function positionOf(place: Place): Position {
  return positionAt(place.source.text, place.start);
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

/** The text itself, e.g. to quote the conjunct that was broken. */
export function textAt(place: Place): string {
  return place.source.text.slice(place.start, place.end);
}
