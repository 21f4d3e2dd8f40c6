/**
 * `npm run e2e -- server`: the shipped server under load and faults, in less than 90 seconds.
 *
 * The times hold for a machine that does nothing else.
 */
import { fileURLToPath } from 'node:url';
import { type Check, expectThat, type Surroundings } from './check.ts';
import { runToSuccess } from './run-program.ts';
import { faultChecks } from './server/faults.ts';
import { loadChecks } from './server/load.ts';

const root = fileURLToPath(new URL('../', import.meta.url)).replace(/\/$/, '');

export function serverChecks(scratch: string, env: Record<string, string>): readonly Check[] {
  const ownEnv = { ...env, QUORATE_STATE_DIR: `${scratch}/state` };
  const surroundings: Surroundings = { root, scratch, env: ownEnv, productNode: process.execPath };
  return [
    {
      name: 'server: the product is built',
      run: async () => {
        const { stdout } = await runToSuccess('npm', ['run', '--silent', 'build'], { cwd: root, env });
        expectThat(stdout.includes('dist/quorate.mjs'), stdout);
        return stdout.trim();
      },
    },
    ...loadChecks(surroundings),
    ...faultChecks(surroundings),
  ];
}
