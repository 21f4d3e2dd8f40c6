/** Compares the syntax trees of the changed files in the languages with a hook, and the tokens of Go files. */
import { execFile } from 'node:child_process';
import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import type { SyntaxChange } from '../../../../kernel/services/code-change.ts';
import { jsonOrText } from '../../../../kernel/services/json-or-text.ts';
import type { OldVersion } from '../../../../kernel/services/versions.ts';
import { isFile } from '../../../files/find-program.ts';
import { HOOK_SOURCES } from '../../host/sources/hook-sources.generated.ts';
import { compareSyntax } from './compare-syntax.ts';
import { goCode } from './go-code.ts';
import type { ModuleReferences, ModuleSyntax } from './syntax.ts';

const PARSED = /\.(?:py|go|[cm]?[jt]s)$/;
const BYTES_MAX = { file: 1024 ** 2, total: 8 * 1024 ** 2, references: 16 * 1024 ** 2, output: 256 * 1024 ** 2 };
const TIMEOUT_MS = 120_000;
const EMPTY: ModuleSyntax = { names: [], statements: [] };
const UNCHANGED: SyntaxChange = { edit: undefined, functions: [] };

/**
 * Omits a file that is deleted, too large or not parsable, and a Go file whose code has changed.
 * The first of `interpreters` that runs parses Python.
 */
export async function readSyntax(
  { root, newRoot }: Pick<OldVersion, 'root' | 'newRoot'>,
  names: readonly string[],
  interpreters: readonly string[],
): Promise<Map<string, SyntaxChange>> {
  let total = 0;
  const selected = names.filter((name) => {
    const path = join(newRoot, name);
    if (!PARSED.test(name) || !isFile(path) || statSync(path).size > BYTES_MAX.file) return false;
    total += statSync(path).size;
    return total <= BYTES_MAX.total;
  });
  const pathsOf = (name: string): string[] => [root, newRoot].map((folder) => join(folder, name));
  const python = selected.flatMap(pathsOf).filter((path) => path.endsWith('.py') && isFile(path));
  const [modules, { parseJavaScript }] = await Promise.all([
    parsePython<ModuleSyntax>('quorate_syntax.py', python, interpreters),
    import('./parse-javascript.ts'),
  ]);
  const parse = (path: string): ModuleSyntax | null | undefined =>
    path.endsWith('.py') ? modules[python.indexOf(path)] : parseJavaScript(path, readFileSync(path, 'utf8'));
  return new Map(
    selected.flatMap((name) => {
      if (name.endsWith('.go')) return hasSameGoCode(pathsOf(name)) ? [[name, UNCHANGED] as const] : [];
      const [before, after] = pathsOf(name).map((path) => (isFile(path) ? parse(path) : EMPTY));
      return before && after ? [[name, compareSyntax(name, before, after)] as const] : [];
    }),
  );
}

/** Returns undefined if a file cannot be parsed, or all are too large. */
export async function readReferences(
  root: string,
  names: readonly string[],
  interpreters: readonly string[],
): Promise<Map<string, ModuleReferences> | undefined> {
  if (names.reduce((sum, name) => sum + statSync(join(root, name)).size, 0) > BYTES_MAX.references) return undefined;
  const python = names.filter((name) => name.endsWith('.py'));
  const paths = python.map((name) => join(root, name));
  const parsed = await parsePython<ModuleReferences>('quorate_references.py', paths, interpreters);
  const { parseReferences } = await import('./parse-javascript.ts');
  const modules = new Map<string, ModuleReferences>();
  for (const name of names) {
    const module = name.endsWith('.py')
      ? parsed[python.indexOf(name)]
      : parseReferences(name, readFileSync(join(root, name), 'utf8'));
    if (!module) return undefined;
    modules.set(name, module);
  }
  return modules;
}

function hasSameGoCode(paths: readonly string[]): boolean {
  const [before, after] = paths.map((path) => isFile(path) && goCode(readFileSync(path, 'utf8')));
  return before === after;
}

/** The options keep the interpreter from loading any code of the project. */
function parsePython<Module>(
  script: string,
  paths: readonly string[],
  [interpreter, ...others]: readonly string[],
): Promise<readonly (Module | null)[]> {
  if (interpreter === undefined || paths.length === 0) return Promise.resolve([]);
  const args = ['-I', '-S', '-c', HOOK_SOURCES[script] ?? ''];
  return new Promise((resolve) => {
    const { stdin } = execFile(
      interpreter,
      args,
      { maxBuffer: BYTES_MAX.output, timeout: TIMEOUT_MS },
      (error, output) => {
        const modules: unknown = error ?? jsonOrText(output);
        resolve(Array.isArray(modules) ? modules : parsePython<Module>(script, paths, others));
      },
    );
    stdin?.on('error', () => {}).end(JSON.stringify(paths));
  });
}
