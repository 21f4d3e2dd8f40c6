/** Measures how soon `quorate scan` finds the races between requests in the applications benchmark. */
import { spawn } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import { parse, stringify } from 'yaml';
import { APPLICATIONS } from './applications/catalog.ts';
import { install } from './applications/install.ts';
import { select } from './applications.ts';
import { ROOT, withTestCommand } from './run-test-command.ts';
import type { Topic } from './topic.ts';

const SECONDS_MAX = 300;

/** The finding that is the reported bug. The other cases of the benchmark need a fault, or race between workers. */
const RACES: Readonly<Record<string, RegExp>> = {
  wagtail: /error-\S+ in POST \/admin\/pages\/add/,
  oscar: /deadlock-partner-stockrecord/,
  vendure: /race-.*addPaymentToOrder\) and .*addPaymentToOrder/,
  'better-auth': /race-.*magic-link\/verify twice/,
  'spring-session': /error-spring-session-attributes/,
  kinto: /error-.* in DELETE \S+\/records\/:id twice/,
  axes: /race-axes-accessattempt/,
  'oidc-provider': /race-oidc-provider-.* in POST \/token twice/,
};

export const scanRaces: Topic = {
  name: 'scan-races',
  compares: 'the reported races between requests that `quorate scan` finds from a sequential recording',
  options: ['cases'],
  run(note, options) {
    const names = select(options, 'cases', Object.keys(RACES));
    return withTestCommand(async (_, scratch) => {
      const context: Record<string, string> = {};
      let found = 0;
      for (const { name, releases, installCommand } of APPLICATIONS.filter((each) => names.includes(each.name))) {
        const folder = await install(name, 'buggy', installCommand(releases.buggy!), note);
        const test = parse(await readFile(join(folder, 'quorate.yaml'), 'utf8'));
        for (const key of ['setup', 'actions', 'never', 'finally']) delete test[key];
        await writeFile(join(folder, 'races.yaml'), stringify(test));
        const { seconds, report } = await scanUntilFound(name, folder, scratch);
        found += Number(seconds <= SECONDS_MAX);
        context[name] = seconds === Infinity ? 'not found' : `found after ${seconds.toFixed(0)} s`;
        note(`${name}: ${context[name]}\n${report}`);
      }
      const claim = `at least two thirds are found within ${SECONDS_MAX} s each`;
      return {
        rows: [],
        context,
        checks: [{ claim, measured: `${found} of ${names.length}`, holds: 3 * found >= 2 * names.length }],
      };
    });
  },
};

async function scanUntilFound(
  name: string,
  folder: string,
  scratch: string,
): Promise<{ seconds: number; report: string }> {
  const startMs = performance.now();
  const recording = join(ROOT, 'bench', 'recordings', `${name}.yaml`);
  const child = spawn(
    process.execPath,
    [join(scratch, 'quorate.mjs'), 'scan', recording, '--file', 'races.yaml', '--seconds', `${SECONDS_MAX}`],
    { cwd: folder, env: { ...process.env, QUORATE_STATE_DIR: join(scratch, 'state') } },
  );
  const report = text(child.stdout);
  let [seconds, errors] = [Infinity, ''];
  for await (const line of createInterface(child.stderr)) {
    errors += `${line}\n`;
    if (!RACES[name]?.test(line) || child.killed) continue;
    seconds = (performance.now() - startMs) / 1_000;
    child.kill('SIGINT');
  }
  return { seconds, report: (await report) || errors };
}
