import { execFileSync } from 'node:child_process';
import { expect, onTestFinished, test } from 'vitest';
import { createPrograms } from '../../src/runtime/programs/programs.ts';
import { createWarmStore } from '../../src/runtime/programs/warm-store.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { TestReport } from '../testing/schema.ts';
import type { ScanReport } from './scan/report.ts';
import { createShop, LOCK, TOKEN } from './testdata/shop.ts';

const QUESTION = { actions: [{ post: '/sell', headers: { Authorization: `Bearer ${TOKEN}` }, times: 2 }] };

function open<Report extends object>() {
  const shop = createShop();
  const scope = { directory: shop.root, isConfined: true, path: process.env.PATH ?? '' };
  const [programs, warm] = [createPrograms(scope), createWarmStore(scope)];
  onTestFinished(async () => {
    await warm.clear();
    programs.close();
  });
  const callerWith = (deadlineMs?: number) =>
    toolCaller<Report>('test_service', { programs: { ...programs, warm, deadlineMs } });
  return { ...shop, callerWith };
}

test('a warm call starts no process, and sees each edit of the code or the schema', async () => {
  const { callerWith, edit, write } = open<TestReport>();
  const ask = async () => {
    const { verdict, cost } = await callerWith().resultOf(QUESTION);
    const startup = cost!.purposes.find(({ purpose }) => purpose === 'startup')!;
    return `${verdict}, ${startup.starts === 0 ? 'warm' : 'cold'}`;
  };
  expect([await ask(), await ask()]).toEqual(['holds, cold', 'holds, warm']);
  write('NOTES.md', 'text');
  expect(await ask()).toBe('holds, warm');
  // The processes of the next call load the old code meanwhile.
  await new Promise((resolve) => setTimeout(resolve, 3_000));
  edit('stock.cjs', LOCK, '');
  expect((await ask()).split(',')[0]).toBe('violated');
  expect(await ask()).toBe('violated, warm');
  edit(
    'schema.sql',
    'create table likes',
    'create rule nothing as on update to counters do instead nothing; create table likes',
  );
  expect(await ask()).not.toMatch(/violated|warm/);
});

test('a warm scenario runs on the spare processes', async () => {
  const { resultOf } = open<TestReport>().callerWith();
  const scenario = { steps: [{ do: 'hold', node: 'A', at: 'stock.cjs:2', nodes: ['B'] }] };
  await resultOf({ ...QUESTION, scenario });
  const { verdict, cost } = await resultOf({ ...QUESTION, scenario });
  expect([verdict, cost!.starts]).toEqual(['holds', 0]);
});

test('a call recovers from a store that died, and from an edit that does not compile', async () => {
  const { callerWith, edit, reset, root } = open<TestReport>();
  const { resultOf, failureOf } = callerWith();
  await resultOf(QUESTION);
  await resultOf(QUESTION);
  const stores = execFileSync('pgrep', [
    '-P',
    execFileSync('pgrep', ['-P', `${process.pid}`, '-d,'])
      .toString()
      .trim(),
    'postgres',
  ]);
  for (const pid of stores.toString().trim().split('\n')) process.kill(Number(pid), 'SIGKILL');
  expect((await resultOf(QUESTION)).verdict, root).toBe('holds');
  edit('stock.cjs', 'async function', 'async funktion');
  expect((await failureOf(QUESTION)).received).toContain('SyntaxError');
  reset();
  expect((await resultOf(QUESTION)).verdict).toBe('holds');
});

test('a scan continues after the deadline of its call, unless the project changes', async () => {
  const { callerWith, edit } = open<ScanReport>();
  const scan = (deadlineMs: number) =>
    callerWith(performance.now() + deadlineMs).resultOf({ scan: 'requests.yaml', threads: 1 });
  const stopped = await scan(2_500);
  expect(stopped.summary).toContain('the scan continues');
  const finished = await scan(600_000);
  expect(finished.scan.findings).toHaveLength(1);
  expect(finished.cost!.purposes.find(({ purpose }) => purpose === 'replay')!.runs).toBe(1);
  await scan(2_500);
  edit('likes.cjs', 'from likes', `from likes${LOCK}`);
  expect((await scan(600_000)).verdict).toBe('holds');
});
