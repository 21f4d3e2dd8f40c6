/** Checks that the catalog has a class for every setting that the real programs list today. */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { decisiveSettings } from '../src/catalog/products/decisive-settings.ts';
import { type ListedSetting, PRODUCTS_BY_LIST } from '../src/catalog/products/testdata/setting-lists.ts';
import { type Check, expectThat } from './check.ts';
import { runToSuccess } from './run-program.ts';
import { listedSettings, PROGRAMS, type Program } from './setting-lists/programs.ts';

type Environment = Readonly<Record<string, string>>;

const FETCH_TIMEOUT_MS = 600_000;
/** A shorter list means that the program changed its output. */
const SETTINGS_MIN = 5;

export function settingListChecks(scratch: string, env: Environment): readonly Check[] {
  return Object.entries(PROGRAMS).flatMap(([list, programs]) =>
    programs.map((program, index) => ({
      name: `setting-lists: ${list} ${index + 1}, ${program.title}`,
      run: async () => {
        const listed = await askProgram(program, scratch, env);
        const settings = Object.fromEntries(listed.map(({ name }) => [name, 'other']));
        for (const id of PRODUCTS_BY_LIST[list] ?? []) {
          const unclassed = decisiveSettings(id, settings, []).map(({ name }) => name);
          expectThat(unclassed.length === 0, `${id} has no class for ${unclassed.join(' ')}`);
        }
        return `${listed.length} settings of release ${listed[0]?.release}`;
      },
    })),
  );
}

export async function askProgram(program: Program, scratch: string, env: Environment): Promise<ListedSetting[]> {
  const cwd = mkdtempSync(join(scratch, 'program-'));
  const { stdout } = await runToSuccess('sh', ['-ec', program.command], { cwd, env, timeoutMs: FETCH_TIMEOUT_MS });
  const listed = listedSettings(program, stdout);
  expectThat(listed.length >= SETTINGS_MIN, `${program.title} listed only ${listed.length} settings`);
  return listed;
}
