import { execFileSync } from 'node:child_process';
import { linkSync, mkdirSync, mkdtempSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { afterAll, expect, test } from 'vitest';
import { stepBudget } from '../../kernel/budget.ts';
import { createPrng } from '../../kernel/prng.ts';
import { archiveFormatOf } from './archive-format.ts';
import { BlockWriter, blockReader } from './block-store.ts';
import { readArchive } from './read-archive.ts';
import { type Files, tarOf, zipOf } from './testdata/write-archives.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-archives-'));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function contentsOf(archive: Buffer, steps = 1e12, usedBytes = 0): Promise<Record<string, string>> {
  const path = join(folder, 'archive');
  writeFileSync(path, archive);
  const format = archiveFormatOf(archive.subarray(0, 2048)) ?? expect.fail('not an archive');
  const { members, unreadable, blocks, buffers } = await readArchive(path, format, path, {
    budget: stepBudget(steps),
    usedBytes,
  });
  const read = blockReader(blocks, buffers);
  return Object.fromEntries([
    ...members.map(({ name, offset, bytes }) => [name, read(offset, bytes).toString()]),
    ...unreadable.map(({ name, reason }) => [name, reason]),
  ]);
}

const LONG = Array.from({ length: 60_000 }, (_, line) => `line ${line}\n`).join('');
const FILES = { 'a/n1.log': LONG, 'a/empty.log': '', 'nœud.log': 'x' };

test.each([
  ['tar', tarOf(FILES)],
  ['tar.gz', gzipSync(tarOf(FILES))],
  ['zip', zipOf({ ...FILES, 'a/': '', '__MACOSX/._n1.log': 'hidden' })],
])('reads the files of a %s archive', async (_, archive) => {
  expect(await contentsOf(archive)).toEqual(FILES);
});

test('reads an archive of the tar program, with a long path, and names only its dangling links', async () => {
  const deep = `${'long-folder-name/'.repeat(20)}n1.log`;
  mkdirSync(join(folder, 'tree', deep, '..'), { recursive: true });
  writeFileSync(join(folder, 'tree', deep), LONG);
  symlinkSync('../archive', join(folder, 'tree', 'link.log'));
  symlinkSync('long-folder-name', join(folder, 'tree', 'latest'));
  symlinkSync(deep.replace('long-folder-name', 'latest'), join(folder, 'tree', 'current.log'));
  expect(await contentsOf(execFileSync('tar', ['-czf', '-', '-C', join(folder, 'tree'), '.']))).toEqual({
    [deep]: LONG,
    'link.log': 'a link to a file that is not in the archive',
  });
});

test('reads a v7 archive of the tar program, and a hard-linked file once', async () => {
  const tree = join(folder, 'tree', 'v7');
  mkdirSync(join(tree, 'logs'), { recursive: true });
  writeFileSync(join(tree, 'logs', 'n1.log'), LONG);
  linkSync(join(tree, 'logs', 'n1.log'), join(tree, 'n2.log'));
  const archive = execFileSync('tar', ['--format=v7', '-cf', '-', '-C', tree, 'logs', 'n2.log']);
  expect(await contentsOf(archive)).toEqual({ 'logs/n1.log': LONG });
  expect(archiveFormatOf(Buffer.from('0'.repeat(2048)))).toBeUndefined();
});

const joined = (...parts: Files[]): Buffer => Buffer.concat(parts.map((files) => tarOf(files)));
const BZIP2_ZIP = zipOf({ 'a.log': 'x', 'b.log': 'y' });
BZIP2_ZIP.writeUInt16LE(12, BZIP2_ZIP.indexOf('PK\u0001\u0002') + 10);

test.each([
  ['absolute names', tarOf({ '/var/log/a.log': 'x' }), { 'var/log/a.log': 'x' }],
  ['parent folders', zipOf({ '..\\a.log': 'x', 'C:\\b\\..\\..\\c.log': 'y' }), { 'a.log': 'x', 'c.log': 'y' }],
  ['a hidden folder', tarOf({ '.ccm/a.log': 'x', '.ccm/._a.log': 'y' }), { '.ccm/a.log': 'x' }],
  ['concatenated parts', joined({ 'a.log': LONG }, { 'b.log': 'y' }), { 'a.log': LONG, 'b.log': 'y' }],
  [
    'equal names',
    tarOf({ 'a.log.1': 'x', './a.log.1': 'y', '/a.log.1': 'z', 'a (2).log.1': 'w' }),
    { 'a.log.1': 'x', 'a (2).log.1': 'w', 'a (3).log.1': 'y', 'a (4).log.1': 'z' },
  ],
  ['an updated log', joined({ 'a.log': LONG }, { 'a.log': `${LONG}more` }), { 'a.log': `${LONG}more` }],
  ['a bzip2 member', BZIP2_ZIP, { 'a.log': 'a zip member compressed with bzip2', 'b.log': 'y' }],
])('accounts for every member of an archive with %s', async (_, archive, contents) => {
  expect(await contentsOf(archive)).toEqual(contents);
});

const flipped = (archive: Buffer, at: number): Buffer =>
  Buffer.from(archive).fill((archive.at(at) ?? 0) ^ 1, at, at + 1);
const TAR_GZ = gzipSync(tarOf(FILES));
const ZIP = zipOf({ 'n1.log': 'x' });

test.each([
  ['a tar cut inside a file', tarOf(FILES).subarray(0, 5000), /damaged/],
  ['a tar cut between files', tarOf({ a: 'x', b: 'y' }).subarray(0, 1024), /damaged/],
  ['a tar with a wrong header checksum', flipped(tarOf({ a: 'x', b: 'y' }), 1024), /damaged \(checksum/],
  ['a cut tar.gz', TAR_GZ.subarray(0, 5000), /damaged/],
  ['a tar.gz with a wrong checksum', flipped(TAR_GZ, TAR_GZ.length - 6), /damaged/],
  ['a cut zip', zipOf(FILES).subarray(0, 5000), /damaged/],
  ['a zip with a wrong checksum', flipped(ZIP, ZIP.indexOf('PK\u0001\u0002') + 16), /damaged \(checksum/],
  ['a zip that understates a size', zipOf(FILES, 10), /damaged/],
  ['a tar that declares 7 GB', gzipSync(tarOf({ a: 'x' }, 7e9)), /limit of 4096 MiB/],
  ['a zip that declares 1 GB', zipOf({ a: 'x' }, 1e9), /limit of 500 times its compressed size/],
  ['an empty zip', zipOf({}), /contains no files/],
])('refuses %s', async (_, archive, reason) => {
  await expect(contentsOf(archive)).rejects.toThrow(reason);
  expect(readdirSync(folder).filter((name) => name !== 'tree')).toEqual(['archive']);
});

test('stops at the time limit and at the memory limit of the call', async () => {
  await expect(contentsOf(TAR_GZ, 100)).rejects.toThrow('could not be read in time');
  await expect(contentsOf(TAR_GZ, 1e12, 2 ** 28)).rejects.toThrow('256 MiB of memory');
});

test('the block store returns any range of its content, compressed or not', () => {
  const content = Buffer.from(LONG.repeat(32));
  const writer = new BlockWriter();
  for (let at = 0; at < content.length; at += 100_003) writer.write(content.subarray(at, at + 100_003));
  writer.end();
  expect(writer.blocks.at(-2)?.bytes).toBeLessThan(writer.blocks[0]?.bytes ?? 0);
  const read = blockReader(writer.blocks, writer.buffers);
  const prng = createPrng(1);
  for (let round = 0; round < 100; round++) {
    const at = prng.nextInt(content.length);
    const length = Math.min(prng.nextInt(600_000), content.length - at);
    expect(read(at, length).equals(content.subarray(at, at + length))).toBe(true);
  }
});
