/** Tests the upgrade from the parent of thirty published commits, as the job of a pull request does. */
import { execFileSync } from 'node:child_process';
import { appendFileSync, cpSync, existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { installScriptOf, SOURCES } from '../applications/install.ts';
import { select } from '../applications.ts';
import { type Check, median } from '../topic.ts';
import type { UpgradeBench } from './scan-upgrade.ts';

const TARGET = { share: 0.9, seconds: 60 };

interface Application {
  /** The old version needs its own installation only if one of these files has changed. */
  readonly inputs: RegExp;
  /** The five newest commits of the main branch that add a migration, and the five newest others, in August 2026. */
  readonly commits: readonly string[];
}

const APPLICATIONS: Readonly<Record<string, Application>> = {
  healthchecks: {
    inputs: /^requirements\.txt$/m,
    commits: '255df72f b9eac590 6ab5df35 8f05ce4e 2cd4042a 29b5ec25 a2f0af2d 17b60843 b1b865be bcdb1dba'.split(' '),
  },
  ctfd: {
    inputs: /^requirements\.txt$/m,
    commits: 'dd9b9964 fc7886d3 8a89bdef 4b7bb6d5 8c204602 91ced62d 39eadf75 24c61438 596ba7cd 8bcafd66'.split(' '),
  },
  miniflux: {
    inputs: /./,
    commits: 'd456718c f22c0883 bdd7f4f3 0642e8a3 56c80f30 106cdd09 2f9e07bd b3039d6c 3b5a7ee4 69756868'.split(' '),
  },
};

export async function testCommits({ scan, options, record }: UpgradeBench): Promise<Check[]> {
  const results: { readonly verdict: string; readonly seconds: number }[] = [];
  const wanted = select(
    options,
    'commits',
    Object.values(APPLICATIONS).flatMap(({ commits }) => commits),
  );
  for (const name of select(options, 'cases', Object.keys(APPLICATIONS)))
    for (const commit of APPLICATIONS[name]!.commits.filter((each) => wanted.includes(each))) {
      const result = await scan(checkOut(name, commit), '--upgrade-from=HEAD~1', '--since=HEAD~1');
      const { verdict, seconds, summary, cost } = result;
      results.push(result);
      record(
        `${name} ${commit}`,
        `${verdict} in ${seconds.toFixed(0)} s, ${cost?.runs} runs, ${cost?.starts} starts. ${summary}`,
      );
    }
  const decided = results.filter(({ verdict }) => verdict === 'holds' || verdict === 'violated').length;
  const seconds = median(results.map((each) => each.seconds));
  return [
    {
      claim: 'nine of ten commits get a verdict',
      measured: `${decided} of ${results.length}`,
      holds: decided >= TARGET.share * results.length,
    },
    {
      claim: `the median is at most ${TARGET.seconds} s`,
      measured: `${seconds.toFixed(0)} s`,
      holds: seconds <= TARGET.seconds,
    },
  ];
}

/** The test files become a part of both revisions. Returns the folder, with the commit installed. */
function checkOut(name: string, commit: string): string {
  const { inputs } = APPLICATIONS[name]!;
  const [folder, install] = [join(SOURCES, name), installScriptOf(name)];
  if (!existsSync(join(folder, '.git')) || !existsSync(`${folder}.sh`))
    throw new Error(`expected a disposable clone in ${folder}, and ${folder}.sh to install it; see bench/README.md`);
  const git = (...parameters: string[]): string =>
    execFileSync('git', ['-c', 'user.name=bench', '-c', 'user.email=bench@example.com', ...parameters], {
      cwd: folder,
      encoding: 'utf8',
    });
  const needsInstall = inputs.test(git('diff', '--name-only', `${commit}^`, commit));
  const glue = new URL(name, import.meta.url);
  git('checkout', '--quiet', '--force', '--detach', `${commit}^`);
  rmSync(join(folder, 'quorate-findings'), { recursive: true, force: true });
  cpSync(glue, folder, { recursive: true });
  if (needsInstall) appendFileSync(join(folder, 'quorate.yaml'), `upgrade: ${JSON.stringify({ install })}\n`);
  git('add', '--force', ...readdirSync(glue));
  git('commit', '--quiet', '--message', 'Add the test');
  git('cherry-pick', commit);
  execFileSync('sh', ['-c', install], { cwd: folder, stdio: 'inherit' });
  return folder;
}
