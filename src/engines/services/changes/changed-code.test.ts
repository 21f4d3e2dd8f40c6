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
    { used: ['app.js'], unloaded: [], named: [], unread: [] },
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

test('a function that a repetition lacks counts for every request, until a warm process runs it', () => {
  const getLock = { file: 'app.js', name: 'getLock', from: 1, to: 9, parent: undefined, isNew: false, edit: EDIT };
  const coverage = new CodeCoverage();
  coverage.files.add('app.js');
  coverage.called.add(getLock);
  const files = [{ path: 'app.js', kind: 'code', syntax: { edit: undefined, functions: [getLock] } }] as const;
  const steps = [{ calls: [] }, { calls: [getLock] }, { calls: [getLock] }];
  const usage = { used: [], named: [], unloaded: [], unread: [] };
  const codeWith = (warm: typeof steps) =>
    new ChangedCode({ files, coverage, startup: [], replays: [steps, warm] }, usage);
  expect(codeWith([]).shared?.reason).toMatch(/^no process ran getLock a second time/);
  expect(
    codeWith([])
      .firstCallers(steps)
      .map((each) => steps.indexOf(each)),
  ).toEqual([1]);
  expect([codeWith(steps).shared, codeWith(steps).firstCallers(steps)]).toEqual([undefined, []]);
});
