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
  'awk basename bash cat cmp cut date df diff dirname du echo env false find flock getent getopt grep head id jq ls od paste printf readlink sed seq sh sha256sum sleep sort stat tac tail tar test timeout tr true uniq wc xargs';
/** Programs that `testdata/stub.sh` replaces. */
const PROGRAMS =
  'chronyc cockroach consul crictl curl docker etcdctl etcdutl java journalctl kafka-broker-api-versions.sh kafka-leader-election.sh kafka-metadata-quorum.sh kafka-topics.sh kubeadm kubectl mariadb mariadbd mongorestore mongosh mysql mysqlsh nft nomad patronictl pd-ctl ping pg_lsclusters psql rabbitmq-diagnostics rabbitmqctl redis-check-rdb redis-check-aof redis-cli runuser ssh systemctl vault vmstat';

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
  for (const { name, steps } of everyPlan()) {
    for (const { action, kind, command, check, expect: expected, seesOutage = false } of steps) {
      // Commands with side effects are not run here; their own output is their check.
      const toRun = check ?? (kind === 'look' || action === 'Verify that a write succeeds' ? command : undefined);
      // Disk pressure is readable in every outage.
      if (toRun === undefined || toRun.includes('/proc/pressure')) continue;
      const key = `${toRun}\n${expected}`;
      if (!checks.has(key))
        checks.set(key, { where: `${name}: ${action}`, command: toRun, expect: expected, seesOutage });
    }
  }
  return [...checks.values()];
}

function outputsIn(outage: string): readonly string[] {
  const path = [join(folder, 'basics'), ...(outage === 'missing' ? [] : [join(folder, 'programs')])].join(':');
  const variables = Object.fromEntries(VARIABLES.map((name) => [name, `no-such-${name.toLowerCase()}`]));
  const paths = {
    DATA_DIR: join(folder, 'nowhere'),
    CONFIG_FILE: join(folder, 'nothing'),
    MANIFESTS: join(folder, 'nowhere'),
  };
  const script = join(folder, `${outage}.sh`);
  const run = CHECKS.map(
    ({ command }) => `timeout 5 bash -c ${shellQuote(command)} 2>&1 </dev/null\necho; echo '${SEPARATOR}'`,
  );
  writeFileSync(script, run.join('\n'));
  const env = { ...variables, ...paths, PATH: path, OUTAGE: outage, HOME: folder };
  const { stdout } = spawnSync('/bin/bash', [script], { encoding: 'utf8', env, cwd: folder, maxBuffer: 2 ** 28 });
  return stdout.split(`${SEPARATOR}\n`).slice(0, -1);
}

function shellQuote(text: string): string {
  return `'${text.replaceAll("'", `'\\''`)}'`;
}

/** A crashed service correctly passes a check that it is stopped. */
const isStoppedCheck = ({ expect: expected }: Check): boolean => ['LoadState=loaded', 'exited'].includes(expected);

test.each(Object.entries(OUTAGES))('%s: no check passes when %s', { timeout: 180_000 }, (outage) => {
  const outputs = outputsIn(outage);
  expect(outputs.length).toBe(CHECKS.length);
  const passes = (check: Check, index: number): boolean => (outputs[index] ?? '').includes(check.expect);
  const isServiceInstalled = outage === 'leaderless' || outage === 'crashed';
  const falsePasses = CHECKS.filter(
    (check, index) => passes(check, index) && !(isServiceInstalled && (check.seesOutage || isStoppedCheck(check))),
  );
  expect(falsePasses.map(({ where, command, expect: expected }) => `${where}\n$ ${command}\n=> ${expected}`)).toEqual(
    [],
  );
  if (outage === 'silent') expect(outputs.filter((output) => output.includes('not found'))).toEqual([]);
  if (isServiceInstalled)
    expect(CHECKS.filter((check, index) => isStoppedCheck(check) && !passes(check, index))).toEqual([]);
});
