/** Builds the shipped bundle once per test run and returns its folder. */
import { fileURLToPath } from 'node:url';
import { registry } from '../../../tools/index.ts';
import { oncePerRun } from '../../testdata/once-per-run.ts';
import { bundleProgram } from '../bundle-program.ts';

const ROOT = fileURLToPath(new URL('../../../', import.meta.url));

export const builtProgram = (): Promise<string> =>
  oncePerRun('program', (folder) => bundleProgram(ROOT, registry, folder));
