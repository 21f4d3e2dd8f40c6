import { expect, test } from 'vitest';
import { toDiskPath, toHostPath } from './disk-path.ts';

test.each([
  ['C:\\', '/'],
  ['C:\\project\\data', '/project/data'],
  ['D:\\', '/D:'],
  ['D:\\dev\\project', '/D:/dev/project'],
  ['\\\\SERVER\\SHARE\\data', '/\\\\SERVER\\SHARE/data'],
])('%s is %s on a disk', (host, disk) => {
  expect([toDiskPath(host, 'C:'), toHostPath(disk, 'C:')]).toEqual([disk, host]);
});

test.each([
  ['c:\\data', '/data'],
  ['D:\\tmp\\quorate-simulated\\n1', '/tmp/quorate-simulated/n1'],
  ['D:\\dev\\stdout', '/dev/stdout'],
  ['\\\\.\\nul', '/dev/null'],
])('%s is another name of %s', (host, disk) => {
  expect(toDiskPath(host, 'C:')).toBe(disk);
});
