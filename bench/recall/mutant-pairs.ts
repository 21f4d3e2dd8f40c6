/** Pairs each harmful mutant of a published application with its release, which is the fix. */
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { parse, stringify } from 'yaml';
import { FINDINGS_FOLDER } from '../../src/engines/services/model/service-plan.ts';
import { routeOf } from '../../src/engines/services/recording/step.ts';
import { APPLICATIONS } from '../applications/catalog.ts';
import { type Checkout, checkOut, SCAN } from '../review/project.ts';
import { SUBJECTS } from '../scan/catalog.ts';
import { extendRecording, findMutants, type Mutant, type Mutants, withoutGuard } from './mutants.ts';
import { findingsOf, type Pair, type PairBench } from './pair.ts';
import type { Answer, Scanner } from './run-scan.ts';

const subjectOf = (name: string): Checkout => SUBJECTS.find((each) => each.name === name)!;
function fixedReleaseOf(name: string): Checkout {
  const { installCommand, releases } = APPLICATIONS.find((each) => each.name === name)!;
  return { installCommand: installCommand(releases.fixed!) };
}
export const CHECKOUTS: Readonly<Record<string, Checkout>> = {
  axes: fixedReleaseOf('axes'),
  'oauth-toolkit': { ...fixedReleaseOf('oauth-toolkit'), module: 'oauth2_provider' },
  ...Object.fromEntries(['kinto', 'oscar', 'wagtail', 'pretalx'].map((name) => [name, subjectOf(name)])),
};
const SECONDS = 600;

export async function mutantPairs(name: string, bench: PairBench): Promise<Pair[]> {
  const { options, note, record } = bench;
  const { module = name, installCommand } = CHECKOUTS[name]!;
  const cwd = await checkOut(name, note, { installCommand, module, version: 'recall' });
  extendRecording(name, cwd);
  const saved = join(cwd, '..', 'mutants.json');
  if (options.get('stress') !== 'reuse' || !existsSync(saved))
    writeFileSync(saved, JSON.stringify(await findMutants(module, cwd, note)));
  const { dump, mutants } = JSON.parse(readFileSync(saved, 'utf8')) as Mutants;
  const scanner = new MutantScanner(cwd, dump, bench);
  record(name, `${mutants.length} guards run`);
  return mutants
    .filter(({ harm }) => harm)
    .map((mutant) => ({
      name: mutant.name,
      isHeldOut: SUBJECTS.some((each) => each.name === name && each.isHeldOut),
      // A symptom is a status, a table or a column.
      damage: mutant.harm!.symptoms.map((symptom) => symptom.replaceAll(/^status |^public\.|"|\..*/g, '')),
      scanBug: () => scanner.scan(mutant),
      verifyFix: (id) => scanner.verify(id),
    }));
}

class MutantScanner {
  private readonly cwd: string;
  private readonly dump: string;
  private readonly scanner: Scanner;
  /** The findings of the release, by the selection of cases. */
  private readonly existing = new Map<string, readonly string[]>();

  constructor(cwd: string, dump: string, scanner: Scanner) {
    this.cwd = cwd;
    this.dump = dump;
    this.scanner = scanner;
  }

  /** A complete scan includes these cases. The one that resembles the experiment goes first, and then all of its route. */
  async scan({ guard, sql = '', harm }: Mutant): Promise<Answer> {
    const [a = '', b] = harm!.requests.map((request) => routeOf({ ...request, headers: {}, save: {} }));
    const closest = harm!.kind === 'kill' ? `${a} with a kill` : b === undefined ? `${a} twice` : `${a} and ${b}`;
    const attempt = async (only: string): Promise<Answer> => {
      const accepted =
        this.existing.get(only) ?? findingsOf(await this.search('scanForIds', only, '', [])).map(({ id }) => id);
      this.existing.set(only, accepted);
      return withoutGuard(this.cwd, guard, () => this.search('scan', only, sql, accepted));
    };
    const answer = await attempt(closest);
    return answer.verdict === 'violated' ? answer : attempt(a);
  }

  verify(id: string): Promise<Answer> {
    return this.run('scan', '', `--verify=${id}`);
  }

  private search(mode: keyof Scanner, only: string, sql: string, accepted: readonly string[]): Promise<Answer> {
    const { cwd } = this;
    const file = parse(readFileSync(join(cwd, SCAN.file), 'utf8')) as object;
    rmSync(join(cwd, FINDINGS_FOLDER), { recursive: true, force: true });
    writeFileSync(join(cwd, 'recall.yaml'), stringify({ ...file, postgres: 'recall.sql', scan: { accepted } }));
    return this.run(mode, sql, SCAN.scan, `--only=${only}`, '--restart');
  }

  private run(mode: keyof Scanner, sql: string, ...flags: readonly string[]): Promise<Answer> {
    writeFileSync(join(this.cwd, 'recall.sql'), `${this.dump}\nset search_path = public; ${sql};\n`);
    return this.scanner[mode](this.cwd, ...flags, '--file=recall.yaml', `--seconds=${SECONDS}`, '--threads=1');
  }
}
