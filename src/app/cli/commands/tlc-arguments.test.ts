import { expect, test } from 'vitest';
import { parseTlcArguments } from './tlc-arguments.ts';

test.each([
  ['-Dtlc2.TLC.stopAfter=90', { stopAfterMs: 90_000 }],
  ['-Xmx2g', { input: { max_memory_mb: 2048 } }],
  ['-Xmx512M', { input: { max_memory_mb: 512 } }],
  ['-Xmx1048576', { input: { max_memory_mb: 1 } }],
])('the JVM option %s is converted to the unit of the tool', (option, expected) => {
  expect(parseTlcArguments([option, 'Spec'])).toMatchObject(expected);
});
