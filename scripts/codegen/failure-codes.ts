/**
 * Finds the failure codes that a tool can return: every code that appears in the tool's module or its transitive
 * imports. The search is textual, so it may overestimate.
 */
import { FAILURE_CODES, type FailureCode } from '../../src/kernel/failure.ts';
import { importsOf, resolveImport } from '../imports.ts';
import type { ReadSource } from './generated-file.ts';

/** The module that declares all codes, excluded from the search. */
const REGISTRY = 'src/kernel/failure.ts';

/** Modules that every call passes through. */
const EVERY_CALL = ['src/runtime/registry/call-tool.ts', 'src/runtime/threads/call-failures.ts'];

/** Modules that a tool receives through its context instead of importing them. */
const INJECTED: Readonly<Record<string, readonly string[]>> = { read_run: ['src/runtime/store/run-store.ts'] };

const CODES = Object.keys(FAILURE_CODES) as FailureCode[];

export function commonFailureCodes(read: ReadSource): FailureCode[] {
  return failureCodesIn(EVERY_CALL, read);
}

export function ownFailureCodes(toolName: string, read: ReadSource): FailureCode[] {
  return failureCodesIn([`tools/${toolName.replaceAll('_', '-')}/tool.ts`, ...(INJECTED[toolName] ?? [])], read);
}

/** Returns the codes that appear in `entries` and their imports, in declaration order. */
export function failureCodesIn(entries: readonly string[], read: ReadSource): FailureCode[] {
  const sources = entries.flatMap((entry) => [...moduleClosure(entry, read).values()]);
  return CODES.filter((code) => sources.some((source) => source.includes(`'${code}'`)));
}

function moduleClosure(entry: string, read: ReadSource): ReadonlyMap<string, string> {
  const sources = new Map<string, string>();
  const visit = (path: string): void => {
    if (sources.has(path) || path === REGISTRY) return;
    const source = read(path);
    sources.set(path, source);
    for (const { specifier, typeOnly } of importsOf(source)) {
      const imported = resolveImport(path, specifier);
      if (imported !== undefined && !typeOnly) visit(imported);
    }
  };
  visit(entry);
  return sources;
}
