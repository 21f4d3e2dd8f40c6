/** Splits a source that contains several consecutive modules, which TLC also accepts. */
import { HEADER } from './parse-module.ts';
import { ProblemError } from './problem.ts';
import type { Source } from './source.ts';
import { readTokens } from './tokens.ts';

export interface SplitModules {
  /** The text up to the header of the second module. */
  readonly first: Source;
  /** The other modules. Each is preceded by blank lines, so that it keeps its line numbers. */
  readonly appended: readonly Source[];
}

export function splitModules(source: Source): SplitModules {
  const { text } = source;
  const headers: Header[] = [];
  for (let header = headerFrom(text, 0); header !== undefined; header = headerAfter(source, header))
    headers.push(header);
  const [, ...others] = headers;
  const [second] = others;
  if (second === undefined) return { first: source, appended: [] };
  let line = 0;
  const appended = others.map(({ name, start }, index): Source => {
    line += text.slice(index === 0 ? 0 : others[index - 1]?.start, start).split('\n').length - 1;
    return { name, text: '\n'.repeat(line) + text.slice(start, others[index + 1]?.start) };
  });
  return { first: { ...source, text: text.slice(0, second.start) }, appended };
}

interface Header {
  readonly name: string;
  readonly start: number;
}

function headerFrom(text: string, offset: number): Header | undefined {
  const match = HEADER.exec(text.slice(offset));
  return match === null ? undefined : { name: match[1] as string, start: offset + match.index };
}

/** Nested modules and headers in comments do not count, so the module has to be scanned. */
function headerAfter(source: Source, { start }: Header): Header | undefined {
  if (headerFrom(source.text, source.text.indexOf('MODULE', start)) === undefined) return undefined;
  try {
    const end = readTokens(source, start).findLast(({ type }) => type !== 'end');
    return end?.text === '====' ? headerFrom(source.text, end.end) : undefined;
  } catch (error) {
    // The parser reports it if the module is used.
    if (error instanceof ProblemError) return undefined;
    throw error;
  }
}
