import { expect, test } from 'vitest';
import { InputGraph } from './inputs.ts';

const CALLER = "import '../testdata/tool-caller.ts';";
const FILES = {
  'package-lock.json': '',
  'docs/page.md': '',
  'src/a/a.long.test.ts': "import './a.ts';\nread('examples/one');\n// See docs/page.md",
  'src/a/a.ts':
    "import type { B } from './types.ts';\nimport('./c.generated.ts');\nnew URL('./thread.mjs', import.meta.url);",
  'src/a/types.ts': '',
  'src/a/c.generated.ts': '',
  'src/a/thread.mjs': '',
  'src/a/testdata/deep/input.txt': '',
  'src/unexplained.bin': '',
  'examples/one/node.py': '',
  'tools/index.ts': "import './check-a/tool.ts';\nimport './test-service/tool.ts';",
  'tools/testdata/tool-caller.ts': "import '../index.ts';",
  'tools/check-a/tool.ts': "import '../../src/a/a.ts';",
  'tools/check-a/named.long.test.ts': `${CALLER}\ntoolCaller('check_a');`,
  'tools/check-a/computed.long.test.ts': `${CALLER}\ntoolCaller(name);`,
  'tools/test-service/tool.ts': "import './handler.ts';",
  'tools/test-service/handler.ts': '',
  'tools/test-service/scan.long.test.ts': `${CALLER}\ntoolCaller('test_service');`,
};
const graph = new InputGraph(new Map(Object.entries(FILES)));

test.each([
  ['src/a/c.generated.ts', 'a named computed'],
  ['src/a/thread.mjs', 'a named computed'],
  ['src/a/testdata/deep/input.txt', 'a'],
  ['examples/one/node.py', 'a'],
  ['tools/test-service/tool.ts', 'computed scan'],
  ['tools/test-service/handler.ts', 'computed scan'],
  ['package-lock.json', 'a named computed scan'],
  ['src/unexplained.bin', 'a named computed scan'],
  ['src/a/types.ts', ''],
  ['docs/page.md', ''],
])('%s is an input of [%s]', (file, expected) => {
  const users = Object.keys(FILES).filter((path) => graph.inputsOf(path).includes(file));
  expect(users.flatMap((path) => /\w+(?=\.long)/.exec(path) ?? []).join(' ')).toBe(expected);
});
