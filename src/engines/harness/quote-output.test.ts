import { expect, test } from 'vitest';
import { quoteLastLines } from './quote-output.ts';

test.each([
  [
    'SyntaxError: Unexpected end',
    '    at JSON.parse (<anonymous>)\n    at [eval]:1:6\n    at run (node:vm)\nNode.js v20.1.0',
  ],
  [
    'panic: short record',
    'goroutine 1 [running]:\nmain.(*Log).open(0xc0, {0x1})\n\t/a.go:9 +0x1\nmain.main()\nexit status 2',
  ],
  ['1:M # Bad file format', 'closing\nclosed\nwaiting\nConnectionError: refused\nbye'],
  ['  only indented', '  lines'],
])('the quoted output keeps %j', (message, rest) => {
  expect(quoteLastLines([message, ...rest.split('\n')])).toContain(JSON.stringify(message.trim()));
});
