import { expect, test } from 'vitest';
import { type ChangedFile, type ChangedFunction, CodeCoverage } from '../../../kernel/services/code-change.ts';
import { ChangedCode } from './changed-code.ts';

const EDIT = { lines: [3], hasShrunk: false, onlyDeclares: false };

/** `path` has the names of the enclosing functions, and then that of the edited one. */
test.each<[string, string, Partial<ChangedFunction & ChangedFile>, string[]]>([
  ['a line that ran', 'routes.buy', {}, ['run']],
  ['a line that did not run', 'routes.buy', { edit: { ...EDIT, lines: [4] } }, ['run', 'branch']],
  ['a removed guard', 'routes.buy', { edit: { ...EDIT, hasShrunk: true } }, ['run', 'branch']],
  ['a callback of a request', 'routes.buy.callback', {}, ['run', 'branch']],
  ['a function of the startup', 'routes', {}, ['shared']],
  ['a new function of the startup', 'routes', { isNew: true }, ['shared']],
  ['a function that only a race may run', 'routes.refund', {}, ['unreached', 'refund']],
  ['a new handler', 'routes.refund', { isNew: true }, ['refund']],
  ['a function that a process runs once', 'cached', {}, ['shared']],
  ['a migration', 'downgrade', { kind: 'migration', isNew: true }, ['shared']],
  ['an unrelated function', 'seed', { kind: 'unrelated' }, []],
])('the effect of changing %s', (_, path, { kind = 'code', ...fields }, expected) => {
  const functions: ChangedFunction[] = [];
  for (const name of path.split('.'))
    functions.push({
      file: 'app.js',
      name,
      from: 1,
      to: 9,
      parent: functions.at(-1),
      isNew: false,
      edit: undefined,
      ...(path.endsWith(name) && { edit: EDIT, ...fields }),
    });
  const named = (...names: string[]) => functions.filter(({ name }) => names.includes(name));
  const coverage = new CodeCoverage();
  coverage.files.add('app.js');
  coverage.lines.add('app.js:3');
  for (const each of named('routes', 'buy', 'cached')) coverage.called.add(each);
  const [cold, warm] = [{ calls: named('buy', 'cached') }, { calls: named('buy') }];
  const code = new ChangedCode(
    {
      files: [{ path: 'app.js', kind, syntax: { edit: undefined, functions } }],
      coverage,
      startup: named('routes'),
      replays: [[cold], [warm]],
    },
    { used: ['app.js'], unloaded: [], importable: [], unread: [] },
  );
  const effects = [
    code.shared && 'shared',
    code.unreached.length > 0 && 'unreached',
    code.isRunBy(warm) && 'run',
    code.hasUntakenBranch(warm) && 'branch',
    ...code.notRun().map(({ name }) => name),
  ];
  expect(effects.filter(Boolean)).toEqual(expected);
});

test.each([
  [[], 'getLock may run only once, and a repetition of the requests failed'],
  [[{ calls: [] }], 'getLock runs at startup, in the background or only once'],
])('a function that no warm process has run counts for every request: case %#', (repetition, reason) => {
  const getLock = { file: 'app.js', name: 'getLock', from: 1, to: 9, parent: undefined, isNew: false, edit: EDIT };
  const coverage = new CodeCoverage();
  coverage.files.add('app.js');
  coverage.called.add(getLock);
  const files = [{ path: 'app.js', kind: 'code', syntax: { edit: undefined, functions: [getLock] } }] as const;
  const replays = [[{ calls: [getLock] }], repetition];
  const usage = { used: [], importable: [], unloaded: [], unread: [] };
  expect(new ChangedCode({ files, coverage, startup: [], replays }, usage).shared?.reason).toBe(reason);
});
