/**
 * Puts a TypeScript entry and all it imports into one file, as the product is shipped: a test that starts many
 * processes or threads then does not pay for the compiler each time, and shows that one file is enough.
 */
import { basename, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { BUNDLING } from '../../../../scripts/build/bundle-program.ts';
import { oncePerRun } from '../../../../scripts/testdata/once-per-run.ts';

/** The path of the bundle of `entry`, which no other has the name of. */
export async function bundle(entry: URL): Promise<string> {
  const name = basename(entry.pathname, '.ts');
  const folder = await oncePerRun(name, (directory) =>
    build({ ...BUNDLING, entryPoints: [fileURLToPath(entry)], outfile: join(directory, `${name}.mjs`) }),
  );
  return join(folder, `${name}.mjs`);
}
