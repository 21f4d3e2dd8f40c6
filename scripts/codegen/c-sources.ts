/** Embeds C sources and other files in a module, because the bundle has no data files. */
import { basename } from 'node:path';
import type { ReadSource } from './generated-file.ts';

export function generateCSources(name: string, paths: readonly string[], read: ReadSource): string {
  const files = Object.fromEntries(paths.map((path) => [basename(path), read(path)]));
  return `export const ${name}: Readonly<Record<string, string>> = ${JSON.stringify(files)};\n`;
}
