/** Measures what a scan misses, on published applications from which one guard at a time is removed. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { routeOf } from '../src/engines/services/recording/step.ts';
import { APPLICATIONS } from './applications/catalog.ts';
import { select } from './applications.ts';
import { extendRecording, findMutants, type Mutant, type Mutants, withoutGuard } from './recall/mutants.ts';
import { type Checkout, checkOut, SCAN } from './review/project.ts';
import { withTestCommand } from './run-test-command.ts';
import { SUBJECTS } from './scan/catalog.ts';
import type { Check, Topic } from './topic.ts';
import { type Answer, scanWith } from './upgrades/scan-upgrade.ts';

const subjectOf = (name: string): Checkout => SUBJECTS.find((each) => each.name === name)!;
function fixedReleaseOf(name: string): Checkout {
  const { installCommand, releases } = APPLICATIONS.find((each) => each.name === name)!;
  return { installCommand: installCommand(releases.fixed!) };
}
const CHECKOUTS: Readonly<Record<string, Checkout>> = {
  axes: fixedReleaseOf('axes'),
  'oauth-toolkit': { ...fixedReleaseOf('oauth-toolkit'), module: 'oauth2_provider' },
  ...Object.fromEntries(['kinto', 'oscar', 'wagtail', 'pretalx'].map((name) => [name, subjectOf(name)])),
};
const TARGET = { mutants: 20, share: 0.85 };
const SECONDS = 180;

type Scan = ReturnType<typeof scanWith>;

export const scanRecall: Topic = {
  name: 'scan-recall',
  compares: 'the mutants that a scan finds with those that a stress or kill script shows to be harmful',
  options: ['cases', 'stress'],
  run: (note, options) =>
    withTestCommand(async (_, scratch) => {
      const context: Record<string, string> = {};
      const results: { readonly isFound: boolean; readonly isHeldOut: boolean }[] = [];
      for (const name of select(options, 'cases', Object.keys(CHECKOUTS))) {
        const { module = name, installCommand } = CHECKOUTS[name]!;
        const cwd = await checkOut(name, note, { installCommand, module, version: 'recall' });
        extendRecording(name, cwd);
        const saved = join(cwd, '..', 'mutants.json');
        if (options.get('stress') !== 'reuse' || !existsSync(saved))
          writeFileSync(saved, JSON.stringify(await findMutants(module, cwd, note)));
        const { dump, mutants } = JSON.parse(readFileSync(saved, 'utf8')) as Mutants;
        const scanner = new MutantScanner(cwd, dump, scanWith(scratch));
        context[name] = `${mutants.length} guards run`;
        for (const mutant of mutants.filter(({ harm }) => harm)) {
          const { isFound, text } = await scanner.scan(mutant);
          results.push({ isFound, isHeldOut: SUBJECTS.some((each) => each.name === name && each.isHeldOut) });
          context[mutant.name] = text;
          note(`${mutant.name}: ${text}`);
        }
      }
      const checkOf = (claim: string, all: typeof results): Check => {
        const found = all.filter(({ isFound }) => isFound).length;
        return { claim, measured: `${found} of ${all.length}`, holds: found > 0 && found >= TARGET.share * all.length };
      };
      const checks = [
        {
          claim: `at least ${TARGET.mutants} mutants count`,
          measured: `${results.length}`,
          holds: results.length >= TARGET.mutants,
        },
        checkOf('a scan finds 85% of them', results),
        checkOf(
          'the same in the held-out application',
          results.filter(({ isHeldOut }) => isHeldOut),
        ),
      ];
      return { rows: [], context, checks };
    }),
};

class MutantScanner {
  private readonly cwd: string;
  private readonly dump: string;
  private readonly scanIn: Scan;
  /** The findings of the release, by the selection of cases. */
  private readonly existing = new Map<string, readonly string[]>();

  constructor(cwd: string, dump: string, scan: Scan) {
    this.cwd = cwd;
    this.dump = dump;
    this.scanIn = scan;
  }

  /** A complete scan includes these cases. The one that resembles the experiment goes first, and then all of its route. */
  async scan({ guard, sql, harm }: Mutant): Promise<{ readonly isFound: boolean; readonly text: string }> {
    const [a = '', b] = harm!.requests.map((request) => routeOf({ ...request, headers: {}, save: {} }));
    const closest = harm!.kind === 'kill' ? `${a} with a kill` : b === undefined ? `${a} twice` : `${a} and ${b}`;
    let summary = '';
    for (const only of [closest, a]) {
      const accepted = this.existing.get(only) ?? idsOf(await this.run(only, '', []));
      this.existing.set(only, accepted);
      const answer = await withoutGuard(this.cwd, guard, () => this.run(only, sql ?? '', accepted));
      if (answer.verdict === 'violated')
        return { isFound: true, text: `found in ${only}: ${idsOf(answer).join(', ')}` };
      summary = `${answer.verdict}: ${answer.summary} The release has ${accepted.join(', ') || 'no finding'}.`;
    }
    return { isFound: false, text: `MISSED ${JSON.stringify(harm)}, ${summary}` };
  }

  private run(only: string, sql: string, accepted: readonly string[]): Promise<Answer> {
    const { cwd } = this;
    const file = parse(readFileSync(join(cwd, SCAN.file), 'utf8')) as object;
    rmSync(join(cwd, 'quorate-findings'), { recursive: true, force: true });
    writeFileSync(join(cwd, 'recall.sql'), `${this.dump}\nset search_path = public; ${sql};\n`);
    writeFileSync(join(cwd, 'recall.yaml'), stringify({ ...file, postgres: 'recall.sql', scan: { accepted } }));
    return this.scanIn(
      cwd,
      SCAN.scan,
      '--file=recall.yaml',
      `--only=${only}`,
      `--seconds=${SECONDS}`,
      '--threads=1',
      '--restart',
    );
  }
}

function idsOf(answer: Answer): string[] {
  return ((Object(answer).scan?.findings ?? []) as { readonly id: string }[]).map(({ id }) => id);
}
