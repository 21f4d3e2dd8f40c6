/**
 * Compiles each `js` and `jsBlock` template of the TLA+ compiler to a closure factory, for processes that may not
 * generate code. See `src/engines/tla/compile/code.ts`.
 */
import { type AnyNode, parse } from 'acorn';
import { transformSync } from 'esbuild';
import type { ReadSource } from './generated-file.ts';

export function generateTlaClosures(paths: readonly string[], read: ReadSource): string {
  const entries = paths.flatMap((path) => {
    const { code } = transformSync(read(path), { loader: 'ts' });
    return entriesIn(parse(code, { ecmaVersion: 'latest', sourceType: 'module' }));
  });
  return [
    '// @ts-nocheck',
    'export const CLOSURE_FACTORIES: ReadonlyMap<string, (...operands: readonly unknown[]) => () => unknown> = new Map([',
    ...new Set(entries),
    ']);\n',
  ].join('\n');
}

/** Returns one map entry for each template in the syntax tree. The key is the template's text, with numbered operands. */
function entriesIn(tree: unknown): string[] {
  if (typeof tree !== 'object' || tree === null) return [];
  const node = tree as AnyNode;
  const nested = Object.values(node).flatMap(entriesIn);
  if (node.type !== 'TaggedTemplateExpression' || node.tag.type !== 'Identifier') return nested;
  if (!['js', 'jsBlock'].includes(node.tag.name)) return nested;
  const names = node.quasi.expressions.map((_, index) => `$${index}`);
  const text = String.raw({ raw: node.quasi.quasis.map(({ value }) => value.raw) }, ...names);
  const body = node.tag.name === 'js' ? `(${text})` : `{${text}\n}`;
  return [`[${JSON.stringify(text)}, (${names.join(', ')}) => () => ${body}],`, ...nested];
}
