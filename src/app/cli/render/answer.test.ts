import { expect, test } from 'vitest';
import { renderAnswer } from './answer.ts';

const NARROW = { columns: 40, paint: (_: string, text: string) => text };

test('a file can be copied from the page as it is: at the margin, with its tabs, and no line broken', () => {
  const content = `def wait(state: RetryCallState) -> float:\n\treturn min(5, backoff * random.uniform(0.8, 1.2))\n\n\nlast = 1\n`;
  const nested = { configs: [{ target: 'tenacity', format: 'python', content, warnings: ['one'] }] };
  expect(renderAnswer({ summary: 'Done.', ...nested }, NARROW)).toContain(`\n${content}`);
  expect(renderAnswer({ summary: 'Done.', config: { file: 'a.py', content } }, NARROW)).toContain(`\n${content}`);
});

test('a command stays on one line, also where a table would be wrapped', () => {
  const command = 'etcdctl --endpoints=http://etcd-1:2379 snapshot save /var/tmp/recovery.db';
  const steps = [{ action: 'Save the keys', command }];
  expect(renderAnswer({ summary: 'Done.', steps }, NARROW)).toContain(command);
});

test('what a file says cannot steer the terminal', () => {
  const page = renderAnswer({ summary: 'Done.', config: { content: 'a\u001b[31m\n\u0001b\n' } }, NARROW);
  expect(page.replaceAll('\n', '')).not.toMatch(/\p{Cc}/u);
});

test('variables of a specification keep their names', () => {
  const steps = [{ action: 'Start', with: { old_ts: '1' }, changes: { next_ts: '2', last_ms: '3' } }];
  const page = renderAnswer({ summary: 'Violated.', counterexample: { kind: 'deadlock', steps } }, NARROW);
  for (const name of ['old_ts 1', 'next_ts 2', 'last_ms 3']) expect(page).toContain(name);
});
