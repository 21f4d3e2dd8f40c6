/**
 * A migration in Python imports most of its application, but runs few of the functions. The outline of a file omits the
 * bodies of the others, so that an edit there keeps the migrated data.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import type { Outline } from '../../../kernel/services/project-state.ts';
import { isFile } from '../../files/find-program.ts';
import type { LoggedFunction } from '../host/sources/function-log.ts';

const NO_CODE = /^\s*(?:#|$)/;

export function outlineOf(path: string, omitted: readonly LoggedFunction[]): Outline {
  const lines = linesOf(path);
  const gaps: [number, number][] = [];
  let position = 0;
  for (const {
    from,
    to,
    body: [first, column],
  } of omitted.toSorted((a, b) => a.from - b.from)) {
    const indent = indentOf(lines[from - 1]);
    const start = lines.slice(0, first - 1).findLastIndex((line) => !NO_CODE.test(line)) + 1;
    const end = endOfBody(lines, start, indent);
    // A body may share a line with its header, or have a string with less indentation.
    if (from <= position || indentOf(lines[first - 1]) !== column || end < to) continue;
    gaps.push([start - position, indent]);
    position = end;
  }
  return { hash: hashOf(lines, gaps), gaps };
}

export function hasOutline(path: string, { hash, gaps }: Outline): boolean {
  return hashOf(linesOf(path), gaps) === hash;
}

function hashOf(lines: readonly string[], gaps: Outline['gaps']): string {
  const parts: string[][] = [];
  let position = 0;
  for (const [count, indent] of gaps) {
    parts.push(lines.slice(position, position + count));
    position = endOfBody(lines, position + count, indent);
  }
  return createHash('sha256')
    .update(JSON.stringify([...parts, lines.slice(position)]))
    .digest('base64');
}

function endOfBody(lines: readonly string[], start: number, indent: number): number {
  let end = start;
  while (end < lines.length && (NO_CODE.test(lines[end] ?? '') || indentOf(lines[end]) > indent)) end += 1;
  return end;
}

function indentOf(line = ''): number {
  return line.search(/[^ \t]|$/);
}

function linesOf(path: string): string[] {
  return isFile(path) ? readFileSync(path, 'latin1').split(/\r\n?|\n/) : [];
}
