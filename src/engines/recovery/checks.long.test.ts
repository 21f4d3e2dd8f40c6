/**
 * A check that passes during an outage would send the operator on to a destructive step. This test runs every check of
 * every runbook against stubs that mimic the real programs in each outage, and requires the check to fail.
 */
import { spawnSync } from 'node:child_process';
import { chmodSync, copyFileSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { Purpose } from './runbook.ts';
import { everyPlan } from './testdata/every-plan.ts';

const OUTAGES = {
  missing: 'its program is not installed',
  silent: 'its program prints nothing',
  refused: 'the connection is refused',
  leaderless: 'there is no leader',
  absent: 'the service and the data directory do not exist',
  crashed: 'the service crashed',
} as const;

/** Standard utilities, which are not stubbed. */
const UTILITIES =
  'awk basename bash cat cmp cut date df diff dirname du echo env false find flock getopt grep head id jq ls od paste printf readlink sed seq sh sha256sum sort stat tac tail tar test timeout tr true uniq wc xargs';
/** Programs that `testdata/stub.sh` replaces. */
const PROGRAMS =
  'chronyc cockroach consul crictl curl docker etcdctl etcdutl getent java journalctl kafka-broker-api-versions.sh kafka-leader-election.sh kafka-metadata-quorum.sh kafka-topics.sh kubeadm kubectl mariadb mariadbd mongorestore mongosh mysql mysqlsh nft nomad patronictl pd-ctl ping pg_lsclusters psql rabbitmq-diagnostics rabbitmqctl redis-check-rdb redis-check-aof redis-cli runuser sleep ssh systemctl vault vmstat';

/**
 * Shell variables that an operator would set from the first step's output. Their test values refer to nonexistent
 * resources.
 */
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

const READ_ONLY: readonly Purpose[] = ['locate', 'precondition', 'diagnose', 'compare', 'wait', 'verify'];

const SEPARATOR = '=====next=====';

let folder = '';
beforeAll(() => {
  folder = mkdtempSync(join(tmpdir(), 'quorate-checks-'));
  for (const name of ['basics', 'programs']) mkdirSync(join(folder, name));
  for (const name of UTILITIES.split(' ')) {
    const path = spawnSync('sh', ['-c', `command -v ${name}`], { encoding: 'utf8' }).stdout.trim();
    if (path.startsWith('/')) symlinkSync(path, join(folder, 'basics', name));
  }
  const stub = join(folder, 'stub');
  copyFileSync(fileURLToPath(new URL('testdata/stub.sh', import.meta.url)), stub);
  chmodSync(stub, 0o755);
  for (const name of PROGRAMS.split(' ')) symlinkSync(stub, join(folder, 'programs', name));
});
afterAll(() => rmSync(folder, { recursive: true, force: true }));

interface Check {
  readonly where: string;
  readonly command: string;
  readonly expect: string;
  readonly seesOutage: boolean;
}

const CHECKS: readonly Check[] = collectChecks();

function collectChecks(): readonly Check[] {
  const checks = new Map<string, Check>();
  for (const { name, system, steps } of everyPlan()) {
    for (const { action, purpose, command, check, skipIf, expect: expected, seesOutage = false } of steps) {
      const add = (text: string | undefined, fields: Pick<Check, 'expect' | 'seesOutage'>): void => {
        // Disk pressure is readable in every outage.
        if (text === undefined || text.includes('/proc/pressure')) return;
        // One node of one product stands for all that run the same check.
        const key = `${text}\n${fields.expect}`.replaceAll(new RegExp(`${system}-\\d`, 'g'), 'NODE');
        // No check may open a connection.
        const offline = text.replaceAll('/dev/tcp/', '/dev/null/');
        if (!checks.has(key)) checks.set(key, { where: `${name}: ${action}`, command: offline, ...fields });
      };
      // Commands with side effects are not run here; their own output is their check.
      add(check ?? (READ_ONLY.includes(purpose) ? command : undefined), { expect: expected, seesOutage });
      add(skipIf && `{ ${skipIf}; } && echo step skipped`, { expect: 'step skipped', seesOutage: false });
    }
  }
  return [...checks.values()];
}

const IN_CONTAINER = /docker (?:compose (?:exec|run)|run) /;

/**
 * Omits the checks that an outage cannot affect. `silent` and `refused` run the container variants, which differ from
 * the others only in how Docker fails.
 */
function checksFor(outage: string): readonly Check[] {
  if (outage === 'silent' || outage === 'refused') return CHECKS;
  const isServiceOutage = outage === 'absent' || outage === 'crashed';
  const programs = isServiceOutage ? ['systemctl', 'docker'] : PROGRAMS.split(' ');
  return CHECKS.filter(({ command }) => !IN_CONTAINER.test(command) && programs.some((name) => command.includes(name)));
}

/** Runs all checks in one shell, with the stubs as functions, because starting processes dominates the cost. */
function outputsIn(outage: string, checks: readonly Check[]): readonly string[] {
  const programs = outage === 'missing' ? [] : PROGRAMS.split(' ');
  const path = [join(folder, 'basics'), ...(outage === 'missing' ? [] : [join(folder, 'programs')])].join(':');
  const variables = Object.fromEntries(VARIABLES.map((name) => [name, `no-such-${name.toLowerCase()}`]));
  const paths = {
    DATA_DIR: join(folder, 'nowhere'),
    CONFIG_FILE: join(folder, 'nothing'),
    MANIFESTS: join(folder, 'nowhere'),
  };
  const script = join(folder, `${outage}.sh`);
  const lines = [
    '. ./stub; timeout() { shift; "$@"; }; tee() { cat; }',
    ...programs.map((name) => `${name}() ( stub ${name} "$@" )`),
    ...checks.map(({ command }) => `( eval ${shellQuote(command)} ) 2>&1 </dev/null\necho; echo '${SEPARATOR}'`),
  ];
  writeFileSync(script, lines.join('\n'));
  const env = { ...variables, ...paths, PATH: path, OUTAGE: outage, HOME: folder };
  const { stdout } = spawnSync('/bin/bash', [script], { encoding: 'utf8', env, cwd: folder, timeout: 170_000 });
  return stdout.split(`${SEPARATOR}\n`).slice(0, -1);
}

function shellQuote(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}

/** A crashed service correctly passes a check that it is stopped. */
const isStoppedCheck = ({ expect: expected }: Check): boolean => ['LoadState=loaded', 'exited'].includes(expected);

test.each(Object.entries(OUTAGES))('%s: no check passes when %s', (outage) => {
  const checks = checksFor(outage);
  const outputs = outputsIn(outage, checks);
  expect(outputs.length).toBe(checks.length);
  const passes = (check: Check, index: number): boolean => (outputs[index] ?? '').includes(check.expect);
  const isServiceInstalled = outage === 'leaderless' || outage === 'crashed';
  const falsePasses = checks.filter(
    (check, index) => passes(check, index) && !(isServiceInstalled && (check.seesOutage || isStoppedCheck(check))),
  );
  expect(falsePasses.map(({ where, command, expect: expected }) => `${where}\n$ ${command}\n=> ${expected}`)).toEqual(
    [],
  );
  if (outage === 'silent') expect(outputs.filter((output) => output.includes('not found'))).toEqual([]);
  if (isServiceInstalled)
    expect(checks.filter((check, index) => isStoppedCheck(check) && !passes(check, index))).toEqual([]);
});
