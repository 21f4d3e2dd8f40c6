import { posix, win32 } from 'node:path';
import { expect, test } from 'vitest';
import { linuxArgument, linuxPath, parseMount } from './paths.ts';

test.each([
  ['C:\\Users\\Ada L\\shop', '/mnt/c/Users/Ada L/shop'],
  ['\\\\wsl.localhost\\Ubuntu\\home\\ada', '/home/ada'],
  ['\\\\wsl$\\Debian\\srv', '/srv'],
  ['d:\\SRC\\shop', '/code/shop'],
  ['D:\\src2', '/mnt/d/src2'],
])('the Windows folder %s is %s', (folder, expected) => {
  expect(linuxPath(folder, { host: 'D:\\src', linux: '/code' }, win32)).toBe(expected);
});

test.each([
  ['C:\\shop\\api\\quorate.yaml', './api/quorate.yaml'],
  ['C:/Downloads/session.har', '/mnt/c/Downloads/session.har'],
  ['/orders', '/orders'],
  ['/shop/orders', '/shop/orders'],
  ['id-\\d+', 'id-\\d+'],
])('the Windows argument %s becomes %s', (word, expected) => {
  expect(linuxArgument(word, 'C:\\shop', undefined, win32)).toBe(expected);
});

test('a relative Windows path gets slashes', () => {
  expect(linuxArgument('.\\out\\report.html', process.cwd(), undefined, win32)).toBe('./out/report.html');
});

test.each([
  ["/Users/ada/shop/it's new.har", "./it's new.har"],
  ['/Users/ada/shop2/a.har', '/home/ada/shop2/a.har'],
  ['/bin/sh', '/bin/sh'],
  ['origin/main', 'origin/main'],
])('the POSIX argument %s becomes %s', (word, expected) => {
  expect(linuxArgument(word, '/Users/ada/shop', parseMount('/Users/ada=/home/ada'), posix)).toBe(expected);
});

test.each(['/a', 'a=/b', '/a=b'])('the mount %s is refused', (text) => {
  expect(() => parseMount(text)).toThrow('QUORATE_LINUX_MOUNT');
});
