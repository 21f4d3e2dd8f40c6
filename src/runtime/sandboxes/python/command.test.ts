import { join } from 'node:path';
import { expect, test } from 'vitest';
import { parseCommand } from './command.ts';
import { directoryWith } from './testdata/run-python.ts';

test.each([
  ['/bin/python3 node.py -u', { launcher: ['/bin/python3'], options: [], target: 'node.py', args: ['-u'] }],
  ['/v/bin/python -u -W error -Xdev node.py', { options: ['-u', '-W', 'error', '-X', 'dev'], target: 'node.py' }],
  ['/bin/python3.14t -Bmapp.node a', { options: ['-B'], target: 'app.node', isModule: true, args: ['a'] }],
  ['/bin/uv run -p 3.12 node.py a', { launcher: ['/bin/uv', 'run', '-p', '3.12', 'python'], target: 'node.py' }],
  ['/bin/uv run python -m app', { launcher: ['/bin/uv', 'run', 'python'], target: 'app', isModule: true }],
])('parses %s', (command, expected) => {
  expect(parseCommand(command.split(' '))).toMatchObject(expected);
});

test.each([
  ['node.py', '', { launcher: ['python3'] }],
  ['node', '#!/usr/bin/python3 -u\n', { launcher: ['/usr/bin/python3'], options: ['-u'] }],
  ['node', '#!/usr/bin/env python\r\n', { launcher: ['python'] }],
  ['node', '#!/usr/bin/env -S uv run --script\n', { launcher: ['uv', 'run', 'python'] }],
])('finds the interpreter of %s with the text %j', (name, text, expected) => {
  const target = join(directoryWith({ [name]: text }), name);
  expect(parseCommand([target, 'a'])).toMatchObject({ ...expected, target, args: ['a'] });
});

test('ignores other languages and directories', () => {
  const directory = directoryWith({ 'node.py': '#!/bin/sh\n', 'node.js': '' });
  for (const name of ['node.py', 'node.js', '']) expect(parseCommand([join(directory, name)])).toBeUndefined();
});

test.each([
  ['/bin/python3 -c pass', 'the Python option -c is not supported'],
  ['/bin/python3 -I node.py', 'the Python option -I is not supported'],
  ['/bin/python3 -u', 'the command names no Python file or module'],
  ['/bin/uv run --env-file .env node.py', 'the option --env-file of uv run is not supported'],
])('refuses %s', (command, message) => {
  expect(() => parseCommand(command.split(' '))).toThrow(message);
});
