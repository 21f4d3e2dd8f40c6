import { chmodSync, chownSync, mkdtempSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { createDirectory } from './create-directory.ts';
import { saveFile, saveInFolder } from './save-file.ts';

function createFolder(mode: number): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-save-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  chmodSync(folder, mode);
  return folder;
}

const modeOf = (...path: string[]): number => statSync(join(...path)).mode & 0o777;

test('a file in a project gets the default mode', () => {
  const project = createFolder(0o777);
  writeFileSync(join(project, 'ordinary'), '');
  saveInFolder(project, 'findings/race.yaml', '');
  expect(modeOf(project, 'findings/race.yaml')).toBe(modeOf(project, 'ordinary'));
});

test('a file in a private folder is private', () => {
  const folder = createFolder(0o700);
  saveInFolder(folder, 'keys/cookie', 'secret');
  saveInFolder(folder, 'start', '#!/bin/sh');
  expect([modeOf(folder, 'keys/cookie'), modeOf(folder, 'start')]).toEqual([0o600, 0o700]);
});

test.runIf(process.getuid?.() === 0)('root gives only new entries to the owner of the project', async () => {
  const project = createFolder(0o755);
  chownSync(project, 501, 20);
  writeFileSync(join(project, 'existing'), '');
  saveFile(join(project, 'existing'), 'changed');
  saveInFolder(project, 'findings/uploads/image', Uint8Array.of(1));
  await createDirectory(join(project, 'out/pages'), 0o777);
  const others = readdirSync(project, { recursive: true, encoding: 'utf8' }).filter((name) => {
    const { uid, gid } = statSync(join(project, name));
    return uid !== 501 || gid !== 20;
  });
  expect(others).toEqual(['existing']);
});
