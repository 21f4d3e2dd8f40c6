/**
 * A check that passes in the very outage sends people on to the step that destroys. So every check of every runbook is
 * run in outages, on stand-ins that answer as the real programs do then, and must not show what it is to show.
 */
import { spawnSync } from 'node:child_process';
import { chmodSync, copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { everyPlan } from './testdata/every-plan.ts';

const OUTAGES = {
  missing: 'its program is not installed',
  silent: 'its program says nothing',
  refused: 'nobody answers',
  leaderless: 'there is no leader',
  absent: 'there is no such service, and the data lies elsewhere',
  crashed: 'the service crashed',
} as const;

/** What every machine has, and what only reads. */
const BASICS =
  'awk basename bash cat cmp cut date df diff dirname du echo env false find flock getent getopt grep head id jq ls od paste printf readlink sed seq sh sha256sum sleep sort stat tac tail tar test timeout tr true uniq wc xargs';
/** Whose answers are those of `testdata/stand-in.sh`. */
const PROGRAMS =
  'chronyc cockroach consul crictl curl docker etcdctl etcdutl java journalctl kafka-broker-api-versions.sh kafka-leader-election.sh kafka-metadata-quorum.sh kafka-topics.sh kubeadm kubectl mariadb mariadbd mongorestore mongosh mysql mysqlsh nft nomad patronictl pd-ctl ping pg_lsclusters psql rabbitmq-diagnostics rabbitmqctl redis-check-rdb redis-check-aof redis-cli runuser ssh systemctl vault vmstat';

/** What the first step prints is set, to a service and a directory that are not there. */
const VARIABLES = [
  'SERVICE',
  'PROGRAM',
  'NAMESPACE',
  'SET',
  'CLUSTER',
  'RELEASE',
  'PORT',
  'PD',
  'N',
  'NODE',
  'CLUSTER_ID',
  'NEW_ID',
];

const SEPARATOR = '=====next=====';

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-checks-'));
  for (const name of ['basics', 'programs']) mkdirSync(join(folder, name));
  for (const name of BASICS.split(' ')) {
    const found = spawnSync('sh', ['-c', `command -v ${name}`], { encoding: 'utf8' }).stdout.trim();
    if (found.startsWith('/')) symlinkSync(found, join(folder, 'basics', name));
  }
  const standIn = join(folder, 'stand-in');
  copyFileSync(fileURLToPath(new URL('testdata/stand-in.sh', import.meta.url)), standIn);
  chmodSync(standIn, 0o755);
  for (const name of PROGRAMS.split(' ')) symlinkSync(standIn, join(folder, 'programs', name));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

interface Check {
  readonly where: string;
  readonly command: string;
  readonly expect: string;
  readonly seesOutage: boolean;
}

const CHECKS: readonly Check[] = checksOfAll();

function checksOfAll(): readonly Check[] {
  const found = new Map<string, Check>();
  for (const { name, steps } of everyPlan()) {
    for (const { action, kind, command, check, expect: shown, seesOutage = false } of steps) {
      // A command that changes something is not run here; its output is its own check.
      const asked = check ?? (kind === 'look' || action === 'See that a write succeeds' ? command : undefined);
      // How busy the disk is, the machine knows in every outage.
      if (asked === undefined || asked.includes('/proc/pressure')) continue;
      const key = `${asked}\n${shown}`;
      if (!found.has(key)) found.set(key, { where: `${name}: ${action}`, command: asked, expect: shown, seesOutage });
    }
  }
  return [...found.values()];
}

function answersIn(outage: string): readonly string[] {
  const path = [join(folder, 'basics'), ...(outage === 'missing' ? [] : [join(folder, 'programs')])].join(':');
  const variables = Object.fromEntries(VARIABLES.map((name) => [name, `no-such-${name.toLowerCase()}`]));
  const places = {
    DATA_DIR: join(folder, 'nowhere'),
    CONFIG_FILE: join(folder, 'nothing'),
    MANIFESTS: join(folder, 'nowhere'),
  };
  const script = join(folder, `${outage}.sh`);
  const run = CHECKS.map(
    ({ command }) => `timeout 5 bash -c ${quoted(command)} 2>&1 </dev/null\necho; echo '${SEPARATOR}'`,
  );
  writeFileSync(script, run.join('\n'));
  const env = { ...variables, ...places, PATH: path, OUTAGE: outage, HOME: folder };
  const { stdout } = spawnSync('/bin/bash', [script], { encoding: 'utf8', env, cwd: folder, maxBuffer: 2 ** 28 });
  return stdout.split(`${SEPARATOR}\n`).slice(0, -1);
}

function quoted(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}

/** A service that crashed is stopped, as it is to be. */
const isAboutStopping = ({ expect: shown }: Check): boolean => ['LoadState=loaded', 'exited'].includes(shown);

test.each(Object.entries(OUTAGES))('%s: no check passes when %s', { timeout: 180_000 }, (outage) => {
  const answers = answersIn(outage);
  expect(answers.length).toBe(CHECKS.length);
  const passes = (check: Check, index: number): boolean => (answers[index] ?? '').includes(check.expect);
  const isSeen = outage === 'leaderless' || outage === 'crashed';
  const fooled = CHECKS.filter(
    (check, index) => passes(check, index) && !(isSeen && (check.seesOutage || isAboutStopping(check))),
  );
  expect(fooled.map(({ where, command, expect: shown }) => `${where}\n$ ${command}\n=> ${shown}`)).toEqual([]);
  if (outage === 'silent') expect(answers.filter((answer) => answer.includes('not found'))).toEqual([]);
  if (isSeen) expect(CHECKS.filter((check, index) => isAboutStopping(check) && !passes(check, index))).toEqual([]);
});
