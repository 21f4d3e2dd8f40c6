/**
 * Bundles a TypeScript entry point into one file, as in the released package. Tests that start many processes or
 * threads then avoid recompiling each time, and verify that the single file is self-contained.
 */
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { BUNDLING } from '../../../../scripts/build/bundle-program.ts';
import { oncePerRun } from '../../../../scripts/testdata/once-per-run.ts';

/** Returns the path of the bundle. The base name of `entry` must be unique. */
export async function bundle(entry: URL): Promise<string> {
  const name = basename(entry.pathname, '.ts');
  const folder = await oncePerRun(name, (directory) =>
    build({ ...BUNDLING, entryPoints: [fileURLToPath(entry)], outfile: join(directory, `${name}.mjs`) }),
  );
  return join(folder, `${name}.mjs`);
}
