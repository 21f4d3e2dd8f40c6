/**
 * Uses plain PostgreSQL and Redis as an oracle for `quorate test`: a race that a stress test exposes must be `violated`,
 * and a correct service must hold. Neither side injects faults, so only an interleaving can cause a violation.
 */
import { readFileSync } from 'node:fs';
import { cp, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse, stringify } from 'yaml';
import { describeStress, stress } from '../bench/services/stress.ts';
import { type Check, expectThat } from './check.ts';
import { runProgram, runToSuccess } from './run-program.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const SOURCE = join(ROOT, 'e2e/service-oracle');
const STRESS_MS = 10_000;

interface Case {
  readonly stores?: readonly ('postgres' | 'redis')[];
  readonly actions: readonly (string | readonly string[])[];
  readonly check: string;
}

export function serviceOracleChecks(scratch: string, env: Record<string, string>): readonly Check[] {
  const cwd = join(scratch, 'service-oracle');
  const groups = parse(readFileSync(join(SOURCE, 'cases.yaml'), 'utf8')) as Record<string, Record<string, Case>>;
  const build = async (): Promise<void> => {
    await cp(SOURCE, cwd, { recursive: true });
    await symlink(join(ROOT, 'node_modules'), join(cwd, 'node_modules'));
    await runToSuccess('npm', ['run', '--silent', 'build'], { cwd: ROOT, env });
  };
  let built: Promise<void> | undefined;
  const exposed: string[] = [];
  const summary = (): string =>
    `quorate found ${exposed.filter((verdict) => verdict === 'violated').length} of the ${exposed.length} races that the stress test exposed`;
  const run = async (service: Case, isCorrect: boolean): Promise<string> => {
    built ??= build();
    await built;
    await writeFile(join(cwd, 'quorate.yaml'), testFile(service));
    const peer = await stress(join(cwd, 'quorate.yaml'), STRESS_MS);
    const { verdict, output } = await search(cwd, { ...env, XDG_STATE_HOME: scratch });
    const isExposed = peer.violation !== undefined;
    if (isExposed) exposed.push(verdict);
    const outcome = `${verdict}; stress: ${describeStress(peer)}`;
    const agrees = isCorrect ? !isExposed && verdict === 'holds' : verdict === 'violated';
    expectThat(agrees, `${outcome}\n${output}`);
    return outcome;
  };
  return Object.entries(groups).flatMap(([group, cases]) =>
    Object.entries(cases).map(([name, service]) => ({
      name: `service-oracle: ${group}: ${name}`,
      run: () => run(service, group === 'correct'),
      summary,
    })),
  );
}

function testFile({ stores = ['postgres'], actions, check, ...rest }: Case): string {
  return stringify({
    service: 'node services.mjs',
    postgres: stores.includes('postgres') ? 'schema.sql' : undefined,
    redis: stores.includes('redis'),
    actions: actions.map((paths) => ({ steps: [paths].flat().map((post) => ({ post })) })),
    faults: [],
    finally: { invariant: check },
    ...rest,
  });
}

async function search(cwd: string, env: Record<string, string>): Promise<{ verdict: string; output: string }> {
  const args = [join(ROOT, 'dist/quorate.mjs'), 'test', '--json', '--threads', '1'];
  const { stdout, stderr } = await runProgram(process.execPath, args, { cwd, env });
  const { verdict = 'error', summary = stdout + stderr } = JSON.parse(stdout || '{}') as Record<string, string>;
  return { verdict, output: summary };
}
