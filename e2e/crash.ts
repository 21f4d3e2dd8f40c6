/** Repeats the crash tests of real stores: each known bug must be found in every run, and each correct store must hold. */
import { cp } from 'node:fs/promises';
import { delimiter, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type Check, expectThat } from './check.ts';
import { runToSuccess } from './run-program.ts';
import { describeRuns, type Run, runTestOnce } from './stores.ts';

const ROOT = fileURLToPath(new URL('../', import.meta.url));
const RUNS = { bug: 5, correct: 10 };
const SECONDS_MAX = 60;
const BUILD_TIMEOUT_MS = 600_000;
const ETCD = '--store etcd --nodes 1 --faults kill,power-loss';
const embedded = (program: string, store: string): string => `--setting program=${program} --setting store=${store}`;

/** `bin` is a folder of the build that precedes PATH. A case without a finding must hold. */
const CASES: Readonly<Record<string, { args: string; finding?: RegExp; bin?: string }>> = {
  'etcd 3.4.16': { args: ETCD, finding: /was lost/, bin: 'etcd/bin' },
  'installed etcd': { args: ETCD },
  'goleveldb 1.0.0': { args: embedded('stores', 'goleveldb'), finding: /MANIFEST/ },
  'fixed goleveldb': { args: embedded('stores-fixed', 'goleveldb') },
  BuntDB: { args: embedded('stores', 'buntdb'), finding: /no fsync before rename/ },
  bbolt: { args: embedded('stores', 'bbolt') },
  LMDB: { args: embedded('stores.py', 'lmdb'), bin: 'venv/bin' },
  'SQLite with WAL': { args: embedded('stores.py', 'sqlite-wal-full') },
  'SQLite with a rollback journal': { args: embedded('stores.py', 'sqlite-delete-extra') },
};

const BUILD = `go build -mod=mod -modcacherw -o stores .
go get -modcacherw github.com/syndtr/goleveldb@v1.0.1-0.20220721030215-126854af5e6d
go build -mod=mod -modcacherw -o stores-fixed .
python3 -m venv venv
venv/bin/pip install --quiet lmdb
micromamba create --yes --quiet --prefix ./etcd --channel conda-forge etcd=3.4.16`;

export function crashChecks(scratch: string, env: Record<string, string>): readonly Check[] {
  const cwd = join(scratch, 'crash');
  const build = async (): Promise<void> => {
    await cp(join(ROOT, 'e2e/crash'), cwd, { recursive: true });
    await runToSuccess('npm', ['run', '--silent', 'build'], { cwd: ROOT, env });
    await runToSuccess('sh', ['-ec', BUILD], { cwd, env, timeoutMs: BUILD_TIMEOUT_MS });
  };
  let built: Promise<void> | undefined;
  return Object.entries(CASES).map(([name, { args, finding, bin = '' }]) => ({
    name: `crash: ${name}`,
    run: async () => {
      built ??= build();
      await built;
      const ownEnv = { ...env, PATH: [join(cwd, bin), env.PATH].join(delimiter), XDG_STATE_HOME: scratch };
      const expected = finding === undefined ? 'holds' : 'violated';
      const runs: Run[] = [];
      for (let seed = 1; seed <= RUNS[finding === undefined ? 'correct' : 'bug']; seed++)
        runs.push(await runTestOnce(`${args} --seed ${seed}`, cwd, ownEnv));
      const isExpected = ({ verdict, summary, seconds }: Run): boolean =>
        verdict === expected && finding?.test(summary) !== false && seconds <= SECONDS_MAX;
      const outcome = describeRuns(runs, isExpected, `${expected} within ${SECONDS_MAX} s`);
      expectThat(runs.every(isExpected), outcome);
      return outcome;
    },
  }));
}
