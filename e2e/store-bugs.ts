/**
 * Runs the planted bugs of each store. A folder in store-bugs has the services, their packages, and `cases.yaml` with
 * the keys of the test files. A service reads CASE, and has that case's bug if BUG is 1.
 */
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { cp, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parse, stringify } from 'yaml';
import { type Check, expectThat } from './check.ts';
import { runProgram, runToSuccess } from './run-program.ts';

const ROOT = fileURLToPath(new URL('..', import.meta.url));
const SOURCE = join(ROOT, 'e2e/store-bugs');
const SEARCH = ['--quick', '--restart', '--threads', '1'];
const CORRECT_RUNS = 5;
const TIMEOUT_MS = 600_000;

interface Keys {
  readonly env?: object;
}

interface Project {
  readonly cwd: string;
  readonly env: Record<string, string>;
}

export function storeBugChecks(scratch: string, env: Record<string, string>): readonly Check[] {
  let built: Promise<unknown> | undefined;
  return readdirSync(SOURCE).flatMap((store) => {
    const cwd = join(scratch, store);
    const project = { cwd, env: { ...env, XDG_STATE_HOME: scratch, PATH: `${cwd}/.venv/bin:${env.PATH}` } };
    const { common, cases } = parse(readFileSync(join(SOURCE, store, 'cases.yaml'), 'utf8')) as {
      common: Keys;
      cases: Record<string, Keys | null>;
    };
    return Object.entries(cases).flatMap(([name, keys]) =>
      [true, false].map((hasBug) => ({
        name: `store-bugs: ${store}: ${hasBug ? 'bug' : 'correct'}: ${name}`,
        run: async () => {
          built ??= runToSuccess('npm', ['run', '--silent', 'build'], { cwd: ROOT, env, timeoutMs: TIMEOUT_MS });
          await built;
          if (!existsSync(cwd)) await install(store, project);
          const variables = { ...common.env, ...keys?.env, CASE: name, BUG: Number(hasBug) };
          await writeFile(join(cwd, 'quorate.yaml'), stringify({ ...common, ...keys, env: variables }));
          return hasBug ? findAndReplay(project, `${name}.yaml`) : expectToHold(project);
        },
      })),
    );
  });
}

async function install(store: string, project: Project): Promise<void> {
  const { cwd } = project;
  await cp(join(SOURCE, store), cwd, { recursive: true });
  if (existsSync(join(cwd, 'package.json'))) await runToSuccess('npm', ['install', '--no-audit'], project);
  if (!existsSync(join(cwd, 'requirements.txt'))) return;
  await runToSuccess('python3', ['-m', 'venv', '.venv'], project);
  await runToSuccess('pip', ['install', '-r', 'requirements.txt'], project);
}

async function findAndReplay(project: Project, scenario: string): Promise<string> {
  const outcome = await expectVerdict('violated', [...SEARCH, '--save', scenario], project);
  await expectVerdict('violated', ['--scenario', scenario], project);
  return outcome;
}

async function expectToHold(project: Project): Promise<string> {
  for (let run = 0; run < CORRECT_RUNS; run++) await expectVerdict('holds', SEARCH, project);
  return `held in ${CORRECT_RUNS} runs`;
}

async function expectVerdict(expected: string, flags: readonly string[], project: Project): Promise<string> {
  const startMs = performance.now();
  const args = [join(ROOT, 'dist/quorate.mjs'), 'test', '--json', ...flags];
  const { stdout, stderr } = await runProgram(process.execPath, args, { ...project, timeoutMs: TIMEOUT_MS });
  const { verdict = 'error', summary = stdout + stderr } = JSON.parse(stdout || '{}') as Record<string, string>;
  const outcome = `${verdict} after ${Math.round((performance.now() - startMs) / 1_000)} s: ${summary}`;
  expectThat(verdict === expected, `${flags.join(' ')}: ${outcome}`);
  return outcome;
}
