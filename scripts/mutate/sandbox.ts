/**
 * A temporary copy of the repository with all sampled mutants compiled in, each behind a switch (R. Untch, J. Offutt,
 * M. Harrold, "Mutation Analysis Using Mutant Schemata", 1993). The working tree is never modified, and each file is
 * transformed only once.
 */
import { cpSync, mkdtempSync, readFileSync, realpathSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { buildSync } from 'esbuild';
import type { Mutant } from './mutants.ts';

export const RUNNER = 'mutation-runner.mjs';
export const HOOKS = 'mutation-hooks.mjs';

const NOT_COPIED = new Set(['node_modules', '.git', 'dist', 'coverage']);

export function createSandbox(root: string, mutants: readonly Mutant[]): string {
  const sandbox = realpathSync(mkdtempSync(join(tmpdir(), 'quorate-mutate-')));
  cpSync(root, sandbox, { recursive: true, filter: (path) => path === root || !NOT_COPIED.has(basename(path)) });
  symlinkSync(fileURLToPath(new URL('../../node_modules', import.meta.url)), join(sandbox, 'node_modules'), 'junction');
  for (const file of new Set(mutants.map((mutant) => mutant.file))) {
    const inFile = mutants.filter((mutant) => mutant.file === file);
    writeFileSync(join(sandbox, file), instrument(readFileSync(join(sandbox, file), 'utf8'), inFile));
  }
  for (const [source, target] of Object.entries({ 'runner.ts': RUNNER, 'test-hooks.ts': HOOKS }))
    buildSync({ entryPoints: [fileURLToPath(new URL(source, import.meta.url))], outfile: join(sandbox, target) });
  return sandbox;
}

/** `isMutantActive` is defined by `test-hooks.ts`. Mutants may be nested or share an expression. */
export function instrument(source: string, mutants: readonly Mutant[]): string {
  const pending = mutants.toSorted((a, b) => a.start - b.start || b.end - a.end);
  const rewrite = (from: number, to: number): string => {
    let text = '';
    let position = from;
    while (pending[0] !== undefined && pending[0].end <= to) {
      const { id, start, end, replacement } = pending.shift() as Mutant;
      text += source.slice(position, start);
      text += `(globalThis.isMutantActive?.('${id}') ? (${replacement}) : (${rewrite(start, end)}))`;
      position = end;
    }
    return text + source.slice(position, to);
  };
  return rewrite(0, source.length);
}
