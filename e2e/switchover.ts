/**
 * Runs every planned failover that an answer advises on real servers under a write load, and counts the acknowledged
 * writes that are lost. The checks for Sentinel on `redis-server` are also a part of the default run.
 */
import { chmodSync, mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { type Check, expectThat } from './check.ts';
import { findProgram } from './recovery/program-folders.ts';
import { tryEtcd, tryKafka, tryMongodb, tryPatroni, tryRedisCluster, tryZookeeper } from './switchover/products.ts';
import { planRollingRestart, planSwitchover, type Switchover, type Trial } from './switchover/sentinel.ts';

const SWITCHOVERS: readonly Switchover[] = [
  { scenario: 'switchover' },
  { scenario: 'switchover', lags: true },
  { scenario: 'switchover', downAfterMs: 3000, lags: true },
  { scenario: 'switchover', downAfterMs: 60_000, config: 'min-replicas-max-lag 0', omitsRelease: true },
  { scenario: 'leader-shutdown', downAfterMs: 3000, config: 'save ""' },
  { scenario: 'rolling-restart', lags: true },
  { scenario: 'runbook', config: 'save ""', lags: true },
  { scenario: 'switchover', control: 'run SENTINEL FAILOVER <name>' },
  { scenario: 'switchover', control: 'run CLIENT PAUSE 5000 WRITE, and run SENTINEL FAILOVER <name>' },
];

/** The lines of redis.conf that decide whether a clean shutdown saves the data. */
const PERSISTENCE = [
  '',
  'save ""\nappendonly no',
  'save 900 1\nsave 300 10\nsave ""',
  'save ""\nsave 900 1',
  'save ""\nappendonly yes',
  'save ""\nshutdown-on-sigterm save',
  'shutdown-on-sigterm nosave',
  'shutdown-on-sigterm nosave\nappendonly yes',
];

const PRODUCTS = [
  ['etcd', ['etcd', 'etcdctl'], tryEtcd],
  ['MongoDB', ['mongod', 'mongosh'], tryMongodb],
  ['Patroni', ['patroni', 'psql', 'etcd', 'etcdctl', 'curl'], tryPatroni],
  ['Kafka', ['java', 'mvn'], tryKafka],
  ['ZooKeeper', ['java', 'zkCli.sh'], tryZookeeper],
  ['Redis Cluster', ['redis-server', 'redis-cli'], tryRedisCluster],
] as const;

export function switchoverChecks(scratch: string): readonly Check[] {
  const products = PRODUCTS.map(([name, programs, run]) => ({
    name: `switchover: ${name}`,
    run: () => {
      const missing = programs.filter((program) => findProgram(program, ['/usr/share/zookeeper/bin']) === undefined);
      expectThat(missing.length === 0, `${missing.join(', ')} not found; e2e/recovery.ts lists the packages`);
      const folder = mkdtempSync(join(scratch, 'planned-'));
      for (const each of [scratch, folder]) chmodSync(each, 0o755);
      return run(folder);
    },
  }));
  return [...sentinelChecks(scratch), ...sentinelChecks(scratch, 'valkey-server'), ...products];
}

export function sentinelChecks(scratch: string, name = 'redis-server'): readonly Check[] {
  const run = async <Case>(
    cases: readonly Case[],
    plan: (program: string, each: Case) => Promise<Trial>,
  ): Promise<string> => {
    const program = findProgram(name);
    expectThat(program !== undefined, `${name} not found; micromamba create -y -p /opt/${name} -c conda-forge ${name}`);
    const trials = await Array.fromAsync(cases, (each) => plan(program, each));
    // The trials mostly wait for the Sentinels, so they run at the same time.
    const results = await Promise.allSettled(trials.map((trial) => trial(scratch)));
    const lines = results.map((result) => (result.status === 'fulfilled' ? result.value : `FAILED ${result.reason}`));
    expectThat(
      results.every(({ status }) => status === 'fulfilled'),
      lines.join('\n'),
    );
    return [`${trials.length} clusters`, ...lines].join('\n      ');
  };
  return [
    { name: `switchover: Sentinel on ${name}, advice`, run: () => run(SWITCHOVERS, planSwitchover) },
    { name: `switchover: Sentinel on ${name}, persistence`, run: () => run(PERSISTENCE, planRollingRestart) },
  ];
}
