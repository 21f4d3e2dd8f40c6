import { afterAll, expect, test } from 'vitest';
import { createLogFolders } from './testdata/log-folders.ts';

const { write, call, remove } = createLogFolders();
afterAll(remove);

test('a line keeps its timestamp when a pattern extracts its message, and if the pattern does not match', async () => {
  const lines = ['2026-05-04T10:00:01Z app=cart text=the disk is full', '2026-05-04T10:00:02Z the disk is back'];
  const report = await call({
    paths: [write({ 'all.log': lines.join('\n') })],
    roles: { pattern: 'app=(?<service>\\w+) text=(?<message>.*)' },
    query: { match: 'disk' },
  });
  expect(report.lines).toMatchObject([
    { time: '10:00:01.000', node: 'cart' },
    { time: '10:00:02.000', excerpt: 'the disk is back' },
  ]);
});
