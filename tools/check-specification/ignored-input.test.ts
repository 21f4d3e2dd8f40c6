/** The summary warns about input that has no effect, and an unreadable file is an error. */
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { createTextFiles } from '../../src/runtime/files/text-files.ts';
import { toolCaller } from '../testdata/tool-caller.ts';
import type { SpecificationResult } from './schema.ts';

const MODULE = String.raw`---- MODULE Pair ----
EXTENDS Naturals
CONSTANT Max
VARIABLES x, y
vars == <<x, y>>
Init == x = 0 /\ y = 0
Next == x' = (x + 1) % Max /\ y' = y
Spec == Init /\ [][Next]_vars
Of(v) == Init /\ [][Next]_v
Passed == Of(vars)
Partial == Init /\ [][Next]_x
Small == x < 2
Unused == 1
====`;

describe('warnings', () => {
  const { resultOf: check } = toolCaller<SpecificationResult>('check_specification');
  const config = (more: string, behavior = 'Spec'): string =>
    `SPECIFICATION ${behavior} INVARIANT Small CONSTANT Max = 2 ${more}`;

  it.each([
    [{ config: config('Maxx = 3') }, 'the value of Maxx is ignored, because the specification has no such name (did'],
    [{ config: config('Unused = 2') }, 'the override of Unused has no effect'],
    [{ config: config('Int <- [Integers] Unused') }, 'the override of Int has no effect'],
    [{ config: config(''), constants: { Unused: 2 } }, 'the override of Unused has no effect'],
    [{ config: config('Max = 1') }, 'Max is set twice'],
    [{ config: config('INIT Init NEXT Next') }, 'INIT and NEXT are ignored'],
    [{ config: 'CONSTANT Max = 2 CONSTRAINT Small' }, 'Small is ignored'],
    [{ config: config('', 'Partial') }, 'the subscript of the next-state relation omits y'],
    [{ config: config(''), modules: { Spare: '' } }, '"Spare" is ignored'],
    [{ config: config(''), modules: { Naturals: '' } }, 'the standard module is built in'],
    [{ config: config(''), parse_only: true, full_space: true, max_states: 5 }, 'no effect: full_space, max_states'],
  ])('%j', async (input, warning) => {
    expect((await check({ specification: MODULE, ...input })).summary).toContain(warning);
  });

  it.each([
    { config: config('') },
    { config: config('', 'Passed') },
    { config: config(''), constants: { Max: 1 } },
    { config: config(''), parse_only: true },
    { config: 'INIT Init NEXT Next CONSTANT Max = 2 Small = {a} a = a VIEW Small' },
  ])('none for %j', async (input) => {
    const { summary, errors } = await check({ specification: MODULE, ...input });
    expect(errors).toBeUndefined();
    expect(summary).not.toContain('Warning');
  });

  it.each([
    ['Maxx = 3', 'unknown'],
    ['Max = 1', 'unknown'],
    ['INIT Init NEXT Next', 'unknown'],
    ['Max = 2', 'holds'],
    ['Leftover = 3', 'holds'],
    ['Unused = 2', 'holds'],
  ])('the ignored setting %s gives %s', async (setting, verdict) => {
    for (const mode of [{}, { simulate: true, count: 2, depth: 3 }])
      expect((await check({ specification: MODULE, config: config(setting), ...mode })).verdict).toBe(verdict);
  });

  it('checks the Spec of an extended module by default', async () => {
    const specification = '---- MODULE MC ----\nEXTENDS Flip\n====';
    const Flip = "---- MODULE Flip ----\nVARIABLE on\nSpec == on = FALSE /\\ [][~on /\\ on' = TRUE]_on\n====";
    expect((await check({ specification, modules: { Flip } })).counterexample?.kind).toBe('deadlock');
  });
});

describe('files', () => {
  const base = mkdtempSync(join(tmpdir(), 'quorate-spec-'));
  afterAll(() => rmSync(base, { recursive: true }));
  const root = join(base, 'allowed');
  const { resultOf, failureOf } = toolCaller<SpecificationResult>('check_specification', {
    files: createTextFiles([root]),
  });
  const VIOLATED = 'SPECIFICATION Spec\nINVARIANT Small\nCONSTANT Max = 3\n';
  writeFileSync(join(base, 'outside'), VIOLATED);

  function folderWith(module = MODULE): string {
    mkdirSync(root, { recursive: true });
    const folder = mkdtempSync(join(root, 'case-'));
    writeFileSync(join(folder, 'Pair.tla'), module);
    return folder;
  }

  const UNREADABLE: readonly (readonly [string, (path: string) => void])[] = [
    ['outside the directories', (path) => symlinkSync(join(base, 'outside'), path)],
    ['a broken symbolic link', (path) => symlinkSync('missing', path)],
    ['a directory', (path) => mkdirSync(path)],
    ['compressed but', (path) => writeFileSync(path, Uint8Array.of(0x1f, 0x8b, 8, 0))],
  ];

  // The library also has a module Functions, which must not silently replace the file.
  describe.each(['Pair.cfg', 'Functions.tla'])('%s next to the module', (name) => {
    it.each(UNREADABLE)('is an error if it is %s', async (reason, create) => {
      const folder = folderWith(MODULE.replace('Naturals', 'Naturals, Functions'));
      create(join(folder, name));
      const { message } = await failureOf({ path: join(folder, 'Pair.tla'), constants: { Max: 3 } });
      expect(message).toContain(name);
      expect(message).toContain(reason);
    });
  });

  it('needs no configuration in a folder that is reached through a link', async () => {
    const link = join(base, 'link');
    symlinkSync(folderWith(), link);
    const result = await resultOf({ path: join(link, 'Pair.tla'), constants: { Max: 2 }, invariants: ['Small'] });
    expect(result.verdict).toBe('holds');
  });

  it.each(['pair.config', 'Pair.CFG', 'Pair.cfg.txt', 'small model'])('reads the configuration %s', async (name) => {
    const folder = folderWith();
    writeFileSync(join(folder, name), VIOLATED);
    expect((await resultOf({ path: join(folder, 'Pair.tla'), config: join(folder, name) })).verdict).toBe('violated');
  });

  it('treats a single line with a misspelled keyword as a configuration, not a path', async () => {
    expect((await resultOf({ specification: MODULE, config: 'INVARIENT Small' })).errors?.[0]?.message).toContain(
      'INVARIENT',
    );
  });
});
