/**
 * Pasted words arrive unchanged: checked with a real shell, and for Windows with the rules by which programs parse
 * their arguments.
 */
import { execFileSync } from 'node:child_process';
import fc from 'fast-check';
import { expect, test } from 'vitest';
import { shellCommand } from './shell-command.ts';

test('a POSIX shell gets the words back', () => {
  const words = fc.array(
    fc.string({ minLength: 1 }).filter((word) => !word.includes('\0')),
    { minLength: 1, maxLength: 5 },
  );
  fc.assert(
    fc.property(words, (given) => {
      const printed = execFileSync('sh', ['-c', `printf '%s\\0' ${shellCommand(given, 'linux')}`], {
        encoding: 'utf8',
      });
      expect(printed.split('\0').slice(0, -1)).toEqual(given);
    }),
    { seed: 1, numRuns: 30 },
  );
});

test.each([
  [['C:\\node.exe', 'serve'], 'C:\\node.exe serve'],
  [['C:\\Program Files\\node.exe'], '"C:\\Program Files\\node.exe"'],
  [['C:\\a b\\'], '"C:\\a b\\\\"'],
  [['{"command":"C:\\\\a"}'], '"{\\"command\\":\\"C:\\\\a\\"}"'],
  [['a\\" b'], '"a\\\\\\" b"'],
])('on Windows, %j', (words, expected) => {
  expect(shellCommand(words, 'win32')).toBe(expected);
});
