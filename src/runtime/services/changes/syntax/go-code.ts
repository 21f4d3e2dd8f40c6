/** Go has no hook, so the only question is whether a file has changed in more than its comments and spacing. */
import { readFileSync } from 'node:fs';
import { isFile } from '../../../files/find-program.ts';

/** A comment, a literal, a newline, or other text without spaces. */
const PART = /\/\/[^\n]*|\/\*[\s\S]*?\*\/|`[^`]*`|"(?:\\.|[^"\\])*"|'(?:\\.|[^'\\])*'|[^\s/`"']+|[^ \t\r]/g;
const COMMENT = /^\/[/*]/;
const DIRECTIVE = /^\/[/*](?:go:|line |export |extern |\s*\+build)/;
/** In a file that imports this package, comments contain C code. */
const CGO = /^["`]C["`]$/;
/** The linker writes this header, by which `go version` also recognizes a program. */
const BUILD_INFO = Buffer.from('\xff Go buildinf:', 'latin1');

/** Equal for two sources only if they have the same tokens and directives. */
export function goCode(source: string): string {
  const parts: string[] = [];
  for (const [text] of source.matchAll(PART)) {
    if (CGO.test(text)) return source;
    const isComment = COMMENT.test(text) && !DIRECTIVE.test(text);
    if (!isComment && text !== '\n') parts.push(text);
    // A newline may end a statement, also inside a comment.
    else if (text.includes('\n') && (parts.at(-1) ?? '\n') !== '\n') parts.push('\n');
  }
  return parts.join(' ');
}

export function isGoProgram(path: string): boolean {
  return isFile(path) && readFileSync(path).includes(BUILD_INFO);
}
