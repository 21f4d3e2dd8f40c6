import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { hasProgram } from '../testdata/has-program.ts';
import { Results } from './results.ts';
import { GENERATOR, IMPLICIT_INPUTS, SHARED_INPUTS, TOOL_CALLER } from './rules.ts';

const TEST = 'a.long.test.ts';

test('the rules name only paths that exist', () => {
  const paths = [GENERATOR, TOOL_CALLER, SHARED_INPUTS, Object.entries(IMPLICIT_INPUTS)].flat(3);
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);
});

describe.runIf(hasProgram('git'))('a recorded pass (needs git)', () => {
  let folder: string;
  const write = (path: string, text: string) => writeFileSync(join(folder, path), text);
  const open = () => new Results(folder, join(folder, '.git/results'));

  beforeEach(() => {
    folder = mkdtempSync(join(tmpdir(), 'quorate-results-'));
    execFileSync('git', ['init', '-q', folder]);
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

  test('is revoked by a failure with the same inputs', () => {
    open().record(TEST, 'failed');
    expect(open().hasPassed(TEST)).toBe(false);
  });
});
