import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { transformSync } from 'esbuild';
import { expect, test } from 'vitest';
import { SourceMaps } from './source-maps.ts';

const SOURCE = fileURLToPath(import.meta.url);
const BUNDLE = `${dirname(SOURCE)}/out/[chunk].js`;
const LIBRARY = { file: `${dirname(SOURCE)}/node_modules/orm/index.js`, line: 1 };

/** Returns the frames of a library and of its caller, in a bundle of one line. */
function framesOf(source: string, damage = (text: string) => text) {
  const compile = (text: string, sourcefile: string) =>
    transformSync(text, { minify: true, sourcemap: true, sourcefile });
  const [library, caller] = [compile('send()', '../node_modules/orm/index.js'), compile('one();\n\nquery()', source)];
  const code = library.code.trim() + caller.code;
  const sections = [library, caller].map((each) => ({
    offset: { line: 0, column: code.indexOf(each.code.trim()) },
    map: JSON.parse(each.map),
  }));
  const files = {
    [BUNDLE]: `${code}//# sourceMappingURL=%5Bchunk%5D.js.map`,
    [`${BUNDLE}.map`]: damage(JSON.stringify({ version: 3, sources: [], sections })),
  };
  const frames = ['send', 'query'].map((call) => ({ file: BUNDLE, line: 1, column: code.indexOf(call) }));
  const maps = new SourceMaps(dirname(SOURCE), (path) => files[path] ?? '');
  return frames.map((frame) => maps.originalFrame(frame));
}

test.each(['../', 'turbopack:///[project]/', 'webpack://shop/./'])(
  'a section with a source in %s is read',
  (prefix) => {
    expect(framesOf(`${prefix}source-maps.test.ts`)).toEqual([LIBRARY, { file: SOURCE, line: 3 }]);
  },
);

test('a frame stays in the bundle if its source is missing or its map is damaged', () => {
  expect(framesOf('missing.ts')).toMatchObject([LIBRARY, { file: BUNDLE }]);
  expect(framesOf(SOURCE, (text) => text.slice(1))).toMatchObject([{ file: BUNDLE }, { file: BUNDLE }]);
});
