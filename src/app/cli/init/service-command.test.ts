import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { withServiceCommand } from './service-command.ts';

test.each([
  [['./gitea', 'web'], { service: './gitea web' }],
  [['env', 'MODE=a=b', 'bin/app', '--title', 'a b'], { service: "bin/app --title 'a b'", env: { MODE: 'a=b' } }],
  [['MODE=dev ./build && ./app'], { service: 'MODE=dev ./build && ./app' }],
])('%j becomes a test file', (words, expected) => {
  expect(parse(withServiceCommand('', words))).toEqual({ ...expected, depth: 'quick' });
});

test('an existing file keeps its other keys and its comments', () => {
  const text = withServiceCommand('service: old\nmysql: php install.php # once\n', ['php', '-S', 'localhost:8080']);
  expect(text).toBe('service: php -S localhost:8080\nmysql: php install.php # once\n');
});

test.each([
  ['', ['MODE=dev'], 'no program'],
  ['a: [', ['./app'], 'not valid YAML'],
  ['- a', ['./app'], 'not valid YAML'],
  ['services: {}', ['./app'], 'several services'],
  ['env: text', ['A=1', './app'], 'not valid YAML'],
])('%j with %j is refused', (text, words, message) => {
  expect(() => withServiceCommand(text, words)).toThrow(message);
});
