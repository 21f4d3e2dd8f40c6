import { expect, test } from 'vitest';
import { renderResult } from './result.ts';

const NARROW = { columns: 40, paint: (_: string, text: string) => text };

test('file content can be copied verbatim: unindented, with its tabs, and without wrapping', () => {
  const content = `def wait(state: RetryCallState) -> float:\n\treturn min(5, backoff * random.uniform(0.8, 1.2))\n\n\nlast = 1\n`;
  const nested = { configs: [{ target: 'tenacity', format: 'python', content, warnings: ['one'] }] };
  expect(renderResult({ summary: 'Done.', ...nested }, NARROW)).toContain(`\n${content}`);
  expect(renderResult({ summary: 'Done.', config: { file: 'a.py', content } }, NARROW)).toContain(`\n${content}`);
});

test('a command stays on one line, even where a table would wrap', () => {
  const command = 'etcdctl --endpoints=http://etcd-1:2379 snapshot save /var/tmp/recovery.db';
  const steps = [{ action: 'Save the keys', command }];
  expect(renderResult({ summary: 'Done.', steps }, NARROW)).toContain(command);
});

test('file content cannot inject terminal escape sequences', () => {
  const page = renderResult({ summary: 'Done.', config: { content: 'a\u001b[31m\n\u0001b\n' } }, NARROW);
  expect(page.replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
});

test('variables of a specification keep their names', () => {
  const steps = [{ action: 'Start', with: { old_ts: '1' }, changes: { next_ts: '2', last_ms: '3' } }];
  const page = renderResult({ summary: 'Violated.', counterexample: { kind: 'deadlock', steps } }, NARROW);
  for (const name of ['old_ts 1', 'next_ts 2', 'last_ms 3']) expect(page).toContain(name);
});
