import { expect, test } from 'vitest';
import { CodeCoverage, type FunctionRange, type LineEdit } from '../../../kernel/services/code-change.ts';
import type { Step } from '../recording/step.ts';
import { ChangedCode } from './changed-code.ts';

const range = (name: string, from: number, to: number, indent = 0): FunctionRange => ({
  file: 'app.js',
  name,
  from,
  to,
  indent,
  ownsLines: false,
});
const [routes, buy, cached] = [range('routes', 1, 20), range('buy', 2, 10, 2), range('cached', 21, 23)];
const FUNCTIONS = [routes, buy, range('callback', 6, 8, 4), range('refund', 12, 15, 2), cached];
const added = (line: number, indent: number): LineEdit => ({
  line,
  text: `${' '.repeat(indent)}code`,
  isRemoved: false,
});
const removed = (line: number, indent: number): LineEdit => ({ ...added(line, indent), isRemoved: true });

test.each([
  ['a line that ran', [removed(2, 4), added(3, 4)], []],
  ['a line that did not run', [added(4, 4)], ['branch']],
  ['a removed guard', [removed(3, 4)], ['branch']],
  ['a callback of a request', [added(7, 6)], ['branch']],
  ['the header of a function', [added(2, 2)], ['shared']],
  ['a deleted function after another', [removed(10, 2)], ['shared']],
  ['a handler that the startup only registers', [added(13, 4)], ['shared', 'refund']],
  ['a function that a process runs once', [added(22, 2)], ['shared']],
])('the effect of changing %s', (_, edits, expected) => {
  const coverage = new CodeCoverage();
  coverage.functions.set('app.js', FUNCTIONS);
  for (const each of [routes, buy, cached]) coverage.called.add(each);
  coverage.lines.add('app.js:3');
  const [cold, warm] = [[buy, cached], [buy]].map((calls) => ({ calls }) as unknown as Step);
  const code = new ChangedCode(
    { files: [{ path: 'app.js', edits }], coverage, startup: [routes], replays: [[cold!], [warm!]] },
    { used: ['app.js'], unloaded: [], unread: [] },
  );
  const effects = [
    code.sharedFile && 'shared',
    code.hasUntakenBranch(warm!) && 'branch',
    ...code.notRun().map(({ name }) => name),
  ];
  expect(effects.filter(Boolean)).toEqual(expected);
});
