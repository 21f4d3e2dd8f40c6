import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { hasProgram } from '../testdata/has-program.ts';
import { Results } from './results.ts';
import { GENERATOR, IMPLICIT_INPUTS, SERVICE_ENTRY_POINTS, SHARED_INPUTS, TOOL_CALLER } from './rules.ts';

const TEST = 'a.long.test.ts';

test('the rules name only paths that exist', () => {
  const paths = [GENERATOR, TOOL_CALLER, SERVICE_ENTRY_POINTS, SHARED_INPUTS, Object.entries(IMPLICIT_INPUTS)].flat(3);
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);
});

describe.runIf(hasProgram('git'))('a recorded pass (needs git)', () => {
  let folder: string;
  const write = (path: string, text: string) => writeFileSync(join(folder, path), text);
  const open = (machine = 'here') => new Results(folder, join(folder, '.git', machine));

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-results-'));
    execFileSync('git', ['init', '-q', folder]);
    mkdirSync(join(folder, '.ci'));
    write('.gitignore', '*.generated.ts*');
    write(TEST, "import './a.generated.ts';");
    write('a.generated.ts', 'correct');
    open().record(TEST, 'passed');
    return () => rmSync(folder, { recursive: true });
  });

  test('applies exactly while the inputs are the same', () => {
    write('a.generated.ts', 'bug');
    write('notes.md', 'a later change');
    expect(open().hasPassed(TEST)).toBe(false);
    rmSync(join(folder, 'a.generated.ts'));
    expect(open().hasPassed(TEST)).toBe(false);
    write('a.generated.ts', 'correct');
    expect(open().hasPassed(TEST)).toBe(true);
  });

  test('applies on another machine once it is saved, unless the test fails there', () => {
    expect(open('there').hasPassed(TEST)).toBe(false);
    open().save([TEST]);
    expect(open('there').hasPassed(TEST)).toBe(true);
    open('there').record(TEST, 'failed');
    expect(open('there').hasPassed(TEST)).toBe(false);
  });
});
