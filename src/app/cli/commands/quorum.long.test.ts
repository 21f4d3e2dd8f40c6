import { existsSync, mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { splitShellWords } from '../../../kernel/shell-words.ts';
import { examplesOf } from '../help.ts';
import { createTestProgram, parsedCommand } from './testdata/parsed-program.ts';
import { runQuorate } from './testdata/run-quorate.ts';

const quorate = (line: string, columns = 100) => runQuorate(splitShellWords(line), '', columns);

test.each([
  ['5', 'node_count=5', 0],
  ['etcd 4 --failures 2', 'system=etcd node_count=4 failure_tolerance=2', 1],
  ['redis sentinel -n 3', 'system="redis sentinel" node_count=3', 0],
  ['etcd --sites paris=3,rome=2 --survive site', 'system=etcd sites.paris=3 sites.rome=2 survive=site', 1],
  ['--sites eu.1=2 --sites b=2,c=1 --survive zone', `'{"sites":{"eu.1":2,"b":2,"c":1}}' survive=zone`, 0],
  ['--sites 2,2,1', 'sites.site1=2 sites.site2=2 sites.site3=1', 0],
  ['etcd 5 --survive site', 'system=etcd node_count=5 survive=site', 3],
  ['--nodes a,b,c --down a --down b', 'nodes=a,b,c down=a,b', 1],
  ['3 --reads 1 --writes 2', 'node_count=3 reads="choose(1, n1, n2, n3)" writes="choose(2, n1, n2, n3)"', 1],
  [
    'mongodb 3 --set w=1 -f 1 --no-write-loss',
    'system=mongodb node_count=3 settings.w=1 failure_tolerance=1 no_write_loss=true',
    1,
  ],
  ['construction=grid shape=3,3', 'construction=grid shape=[3,3]', 0],
])('quorate quorum %s is the call %s', async (line, call, exitCode) => {
  const result = await quorate(`quorum ${line} --json`);
  expect(result).toEqual(await quorate(`call analyze_quorum ${call} --json`));
  expect(result.exitCode).toBe(exitCode);
});

test.each([
  ['5 --nodes 3', 'got 5 and 3'],
  ['--sites 3', 'each site once, with its number of nodes'],
  ['--sites a=1,a=2', 'each site once'],
  ['--reads 2', 'a quorum size needs the number of nodes'],
])('quorate quorum %s is refused', async (line, message) => {
  expect(await quorate(`quorum ${line}`)).toMatchObject({ exitCode: 2, err: expect.stringContaining(message) });
});

test('the screen shows the load of the quorums only if the user has chosen them', async () => {
  expect((await quorate('quorum etcd 5')).out).not.toMatch(/^strategy/m);
  expect((await quorate('quorum 5 --reads 2')).out).toMatch(/^strategy/m);
  expect((await quorate('call analyze_quorum system=etcd node_count=5')).out).toMatch(/^strategy/m);
});

const examples = examplesOf(parsedCommand(await createTestProgram(), 'quorum')).map(([line]) => line);

test.each(examples.filter((line) => !/--(?:html|svg)/.test(line)))('%s answers in 60 columns', async (line) => {
  const { exitCode, out } = await quorate(line.replace('quorate ', ''), 60);
  expect(exitCode).toBeLessThan(2);
  expect(out.split('\n').filter((row) => row.length > 60 && !/https:|quorate /.test(row))).toEqual([]);
});

test.each([
  ['quorum etcd --sites paris=3,rome=2 --survive site', 1],
  ['solve consensus sites.paris=2 sites.rome=1', 1],
  ['solve consensus sites.paris=1 sites.rome=1 sites.oslo=1', 0],
])('quorate %s writes the diagram with --svg and --html', async (line, exitCode) => {
  const base = join(mkdtempSync(join(tmpdir(), 'quorate-cluster-')), 'cluster');
  const result = await runQuorate([...splitShellWords(line), '--svg', `${base}.svg`, '--html', `${base}.html`]);
  expect(result).toMatchObject({ exitCode, out: (await runQuorate(splitShellWords(line))).out });
  for (const format of ['svg', 'html']) expect(readFileSync(`${base}.${format}`, 'utf8')).toContain('Site paris');
});

test('--svg says why a cluster has no diagram', async () => {
  const path = join(mkdtempSync(join(tmpdir(), 'quorate-cluster-')), 'cluster.svg');
  const { out } = await runQuorate(['quorum', 'etcd', '5', '--survive', 'site', '--svg', path], '', 1000);
  expect(out.replaceAll('\n', ' ')).toContain('There is no picture, because there is no verdict.');
  expect(existsSync(path)).toBe(false);
});
