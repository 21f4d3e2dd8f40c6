/** Parses TypeScript without its types, and keeps the offsets of the source. */
import { decodedMappings, type SourceMapInput, TraceMap } from '@jridgewell/trace-mapping';
import type { AnyNode, Program } from 'acorn';
import { transform } from 'sucrase';
import { childrenOf } from '../../../sandboxes/javascript/loader/syntax-tree.ts';

/** Each node starts at the preceding token of its line, because a source map may point to `export` or `private`. */
export function parseTypeScript(source: string, parse: (code: string) => Program): Program {
  const { code, sourceMap } = transform(source, {
    transforms: ['typescript'],
    disableESTransforms: true,
    filePath: 'source.ts',
    sourceMapOptions: { compiledFilename: 'source.js' },
  });
  // Sucrase keeps each token on its line.
  const tokens = decodedMappings(new TraceMap(sourceMap as SourceMapInput));
  const lineStarts = [0, ...[...source.matchAll(/\n/g)].map(({ index }) => index + 1)];
  const relocate = (node: AnyNode): void => {
    const { line = 1, column = 0 } = node.loc?.start ?? {};
    const previous = tokens[line - 1]?.findLast(([generated]) => generated < column)?.[3] ?? 0;
    node.start = (lineStarts[line - 1] ?? 0) + previous;
    childrenOf(node).forEach(relocate);
  };
  const program = parse(code);
  relocate(program);
  return program;
}
