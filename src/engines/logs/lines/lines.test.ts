import { expect, test } from 'vitest';
import { eachLine } from './lines.ts';

const LINES = ['2026-11-22 10:21:09 W | slow', '', '2026-11-22 10:21:10 I | fine'];
const TEXT = LINES.join('\n');

test.each([
  ['as it was written', TEXT],
  ['with Windows line ends', TEXT.replaceAll('\n', '\r\n')],
  ['with carriage returns alone', TEXT.replaceAll('\n', '\r')],
  ['behind a byte order mark', `\ufeff${TEXT}`],
  ['in UTF-16, read as UTF-8', Buffer.from(`\ufeff${TEXT}`, 'utf16le').toString('utf8')],
  ['copied from a web page', TEXT.replaceAll(' ', '\u00a0')],
])('the lines are the same %s', (_, text) => {
  expect([...eachLine([text])]).toEqual(LINES);
});
