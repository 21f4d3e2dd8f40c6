import { readdirSync, readFileSync } from 'node:fs';
import type { Profiler } from 'node:inspector';
import { basename, join } from 'node:path';
import { expect, test } from 'vitest';
import { neverRan } from '../../../kernel/code-coverage.ts';
import { loadProgram, runReal, runSimulated, writeProgram } from './testdata/driver.ts';

const PROGRAM = `'use strict'
class Log {
  append(entry) {
    if (entry > 0)
      return entry
    console.log('skipped')
  }
  compact() {
    try { [].map(() => 1) } catch {}
    return 0
  }
}
function recover() {
  try {
    require('dependency')
  } catch (error) {
    console.log(error)
  }
}
process.on('snapshot', () =>
  recover())
const handlers = { vote: () => ({}), noop() {} }
let count = 0
const next = () => () => {}
[1, 2].forEach(() => count++)
outer: for (const each of [1, 2])
  switch (each) {
    case 0:
      count = -1
    case 1:
      continue outer
    default:
      if (count > 5) if (each) count = 0; else count = 1
      else if (count > 1)
        count += 10
      else
        count = 7
  }
recover(next())
const copy = new Function('return ' + ((x) => (x, x + 1)))()
console.log(new Log().append(count), copy(1), (function () { return this })(), /js:(\\d+)/.exec(new Error().stack)[1])
`;

test('the statements that ran are those that V8 reports, and the output is unchanged', async () => {
  const launch = writeProgram({ 'a.js': PROGRAM, 'node_modules/dependency/index.js': 'exports.f = () => 1' });
  const output = join(launch.directory, 'v8');
  const real = runReal({ ...launch, environment: { NODE_V8_COVERAGE: output } });
  const sandbox = await loadProgram(launch);
  expect(real.stdout).toEqual(['12 2 undefined 41']);
  expect((await runSimulated(sandbox)).stdout).toEqual(real.stdout);

  const report = readFileSync(join(output, readdirSync(output).join()), 'utf8');
  const { result } = JSON.parse(report) as Profiler.TakePreciseCoverageReturnType;
  const ranges = result.find(({ url }) => url.endsWith('/a.js'))?.functions.flatMap((each) => each.ranges) ?? [];
  const skipped = [...PROGRAM.matchAll(/\S.*/g)].flatMap(({ index }, line) =>
    ranges.findLast(({ startOffset, endOffset }) => startOffset <= index && index < endOffset)?.count ? [] : line + 1,
  );
  const files = sandbox.takeCoverage?.() ?? [];
  const linesWith = (flag: number): number[] =>
    files.flatMap(({ sites, ran }) => sites.flatMap(({ lines }, index) => (ran[index] === flag ? lines : [])));
  const missed = [...new Set(linesWith(0))].filter((line) => !linesWith(1).includes(line));
  expect(missed).toEqual([6, 9, 10, 17, 21, 29, 37]);
  expect(skipped.filter((line) => [...linesWith(0), ...linesWith(1)].includes(line))).toEqual(missed);
  expect(neverRan(files).map(({ name, line }) => `${name}:${line}`)).toEqual([
    'Log.compact:8',
    'catch in recover:16',
    "on('snapshot') callback:20",
    'vote:22',
  ]);
  expect(sandbox.takeCoverage?.()).toEqual([]);
});

test('TypeScript has its own lines and no generated functions, and killed processes count', async () => {
  const sandbox = await loadProgram(
    writeProgram({
      'a.ts': `import { Store } from './store.ts';
        const store = new Store();
        process.stdin.on('data', (line) => String(line) === 'get\\n' ? store.get() : store.put());`,
      'store.ts': `interface Options { size: number }
        export class Store {
          constructor(private options?: Options) {}
          get(): number { return this.options?.size ?? 1 ?? 2; }
          put(): void { console.log('put'); }
          clear = (): number => 0;
        }`,
    }),
  );
  const missedAfter = async (...lines: string[]): Promise<string[]> => {
    for (const line of lines) await runSimulated(sandbox, { lines: [line] });
    return neverRan(sandbox.takeCoverage?.() ?? []).map(({ name, path, line }) => `${name} ${basename(path)}:${line}`);
  };
  expect(await missedAfter('get', 'put')).toEqual(['clear store.ts:6']);
  expect(await missedAfter('get')).toEqual(['Store.put store.ts:5', 'clear store.ts:6']);
});
