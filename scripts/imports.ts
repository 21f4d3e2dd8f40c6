/**
 * Extracts the imports of a TypeScript file.
 *
 * TypeScript 7 has no JavaScript API for its parser, so this matches text. It relies on the formatter, which starts
 * every static import on a new line. An import inside a string or comment can be reported; a real one is never missed.
 */
import { posix } from 'node:path';

export interface ModuleImport {
  readonly specifier: string;
  readonly typeOnly: boolean;
}

const STATIC = /^(?:import|export)\s+(type\s)?(?:[^'"`;]*?\sfrom\s+)?['"]([^'"\n]+)['"]/gm;
const DYNAMIC = /\bimport\(\s*['"]([^'"\n]+)['"]\s*\)/g;

export function importsOf(source: string): ModuleImport[] {
  return [
    ...[...source.matchAll(STATIC)].map(([, type, specifier = '']) => ({ specifier, typeOnly: type !== undefined })),
    ...[...source.matchAll(DYNAMIC)].map(([, specifier = '']) => ({ specifier, typeOnly: false })),
  ];
}

/** Resolves a relative specifier to a path from the repository root. Returns undefined for a package. */
export function resolveImport(importer: string, specifier: string): string | undefined {
  return specifier.startsWith('.') ? posix.join(posix.dirname(importer), specifier) : undefined;
}
