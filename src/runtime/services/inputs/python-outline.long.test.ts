import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { createPrng } from '../../../kernel/prng.ts';
import { createProject } from '../../sweeps/testdata/project.ts';
import { hasOutline, outlineOf } from './python-outline.ts';

const SOURCE = `import os
LIMIT = 3

@cache
def idle_one(a,
        b=1):
    # A comment
    if a:
        return b
    return 2
class Model:
    size = 1
    def used(self):
        def idle_inner():
            return 1
        return idle_inner
    async def idle_two(self):
        """Text."""
        return [
            1,
        ]
    def idle_short(self): return 1
    def idle_text(self):
        return """
  text
"""
    other = 2
`.split('\n');
const STATEMENTS = ['x = 1', 'pass', '# note', '', 'def new(): pass', '@cache'];

/** Prints the idle functions of the first text, and the tree of each text without their bodies. */
const ORACLE = `import ast, json, sys
texts = json.load(sys.stdin)
idle = lambda tree: [n for n in ast.walk(tree) if "Function" in type(n).__name__ and n.name.startswith("idle")]
def dump(text):
    try: tree = ast.parse(text)
    except SyntaxError: return None
    for node in idle(tree): node.body = []
    return ast.dump(tree)
print(json.dumps([[{"name": n.name, "from": min(e.lineno for e in [n, *n.decorator_list]), "to": n.end_lineno,
  "body": [n.body[0].lineno, n.body[0].col_offset]} for n in idle(ast.parse(texts[0]))], list(map(dump, texts))]))`;

test("an edit keeps the outline only if Python's parser sees no change outside the omitted bodies", () => {
  const random = createPrng(1);
  const texts = [
    SOURCE,
    ...Array.from({ length: 2_000 }, () => {
      const line = ' '.repeat(4 * random.nextInt(4)) + STATEMENTS[random.nextInt(STATEMENTS.length)];
      return SOURCE.toSpliced(random.nextInt(SOURCE.length), random.nextInt(3), ...(random.nextInt(4) ? [line] : []));
    }),
  ].map((lines) => lines.join('\n'));
  const output = execFileSync('python3', ['-c', ORACLE], { input: JSON.stringify(texts), maxBuffer: 1e8 });
  const [functions, trees] = JSON.parse(output.toString());
  const path = join(createProject({ 'app.py': texts[0]! }), 'app.py');
  const outline = outlineOf(path, functions);
  const kept = texts.filter((text, index) => {
    writeFileSync(path, text);
    return trees[index] !== null && hasOutline(path, outline);
  });
  expect(kept.filter((text) => trees[texts.indexOf(text)] !== trees[0])).toEqual([]);
  expect([outline.gaps.length, new Set(kept).size > 50]).toEqual([3, true]);
});
