import { expect, test } from 'vitest';
import { importsOf, resolveImport } from './imports.ts';

test('finds imports in every form', () => {
  const source = [
    `import { a } from './a.ts';`,
    `import type { B } from "./b.ts";`,
    `import * as c from 'c';`,
    'import {',
    '  d,',
    '  type E,',
    `} from '../d/e.ts';`,
    `import './side-effect.ts';`,
    `export { f } from './f.ts';`,
    `export type { G } from './g.ts';`,
    `const h = await import('./h.ts');`,
    `const text = "from './not-an-import.ts'";`,
  ].join('\n');
  expect(importsOf(source).map(({ specifier, typeOnly }) => (typeOnly ? `type ${specifier}` : specifier))).toEqual([
    './a.ts',
    'type ./b.ts',
    'c',
    '../d/e.ts',
    './side-effect.ts',
    './f.ts',
    'type ./g.ts',
    './h.ts',
  ]);
});

test('resolves relative specifiers, and not packages', () => {
  expect(resolveImport('src/engines/quorum/a.ts', '../../kernel/b.ts')).toBe('src/kernel/b.ts');
  expect(resolveImport('src/engines/quorum/a.ts', './b.ts')).toBe('src/engines/quorum/b.ts');
  expect(resolveImport('src/engines/quorum/a.ts', 'zod')).toBeUndefined();
});
