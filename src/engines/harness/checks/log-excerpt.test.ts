import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { condenseTraces, finalException } from './log-excerpt.ts';

const PYTHON = `  File "/app/node.py", line 3
    def f(:
          ^
SyntaxError: invalid syntax`;
const GO = `panic: runtime error: invalid memory address or nil pointer dereference
[signal SIGSEGV: segmentation violation code=0x1 addr=0x0 pc=0x0]

goroutine 1 [running]:
panic({0x1, 0x2})
\t/usr/local/go/src/runtime/panic.go:860 +0x13a
main.(*node).commit(...)
\t/app/main.go:7
created by main.main in goroutine 1
\t/app/main.go:20 +0x2
restarted`;

test('the interleaved traces of two nodes become their messages and locations', () => {
  const traces = [PYTHON, GO].flatMap((trace, node) => trace.split('\n').map((text, at) => ({ node, text, at })));
  expect(condenseTraces(traces.sort((left, right) => left.at - right.at))).toEqual([
    { node: 1, text: 'panic: runtime error: invalid memory address or nil pointer dereference' },
    { node: 0, text: 'SyntaxError: invalid syntax' },
    { node: 0, text: 'at /app/node.py:3: def f(:' },
    { node: 1, text: 'at /app/main.go:7' },
    { node: 1, text: 'restarted' },
  ]);
});

test.each([
  [PYTHON, 'SyntaxError: invalid syntax at /app/node.py:3: def f(:'],
  [GO, 'panic: runtime error: invalid memory address or nil pointer dereference at /app/main.go:7'],
  [
    String(spawnSync(process.execPath, ['-e', '\nthrow new RangeError("full")']).stderr),
    'RangeError: full at [eval]:2',
  ],
  [`${PYTHON}${'\nserved a request'.repeat(4)}`, undefined],
])('the final exception of log %#', (log, expected) => {
  expect(finalException(log.split('\n').map((text) => ({ node: 0, text })))).toBe(expected);
});
