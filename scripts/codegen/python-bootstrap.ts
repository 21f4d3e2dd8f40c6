/** Embeds the modules of the Python sandbox in `bootstrap.generated.ts`, because the bundle has no data files. */
import { basename } from 'node:path';
import type { ReadSource } from './generated-file.ts';

export function generatePythonBootstrap(paths: readonly string[], read: ReadSource): string {
  const modules = Object.fromEntries(paths.map((path) => [basename(path, '.py'), read(path)]));
  return `export const BOOTSTRAP_MODULES: Readonly<Record<string, string>> = ${JSON.stringify(modules)};\n`;
}
