/**
 * Redis Sentinel outages, with a master and two replicas that each run a Sentinel. The master's machine is lost, alone
 * or together with another.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expectThat } from '../check.ts';
import { followPlan, type Outages } from './follow-plan.ts';
import { crash, createMachines, installUnit, type Machine, runOn } from './machine.ts';
import { cli, installRedis, versionOf } from './redis-server.ts';
import { topologyOf } from './topology.ts';

const KEYS = 1000;

export const redisOutages: Outages = {
  'Redis Sentinel, a failover': (scratch) => loseMaster(scratch, 'member-lost', 1),
  'Redis Sentinel, one of three left': (scratch) => loseMaster(scratch, 'quorum-lost', 2),
};

async function loseMaster(scratch: string, scenario: string, count: number): Promise<string> {
  const machines = createMachines(scratch, 'redis', 3);
  const [master, ...replicas] = machines as [Machine, ...Machine[]];
  const lost = machines.slice(0, count);
  const survivor = machines.at(-1) as Machine;
  try {
    for (const machine of machines) {
      installRedis(machine, machine === master ? '' : `replicaof ${master.address} 6379`);
      // With a majority, Sentinel would fail over before the runbook starts. A long timeout leaves the failover to the
      // runbook.
      installSentinel(machine, master, count === 1 ? 60_000 : 2_000);
      await runOn(machine, 'systemctl start redis-server; systemctl start redis-sentinel');
    }
    await runOn(master, `until ${cli(master)} INFO replication | grep -q connected_slaves:2; do sleep 0.2; done`);
    // Each Sentinel discovers its peers and the replicas within ten seconds.
    const hasDiscoveredAll = `SENTINEL MASTER mymaster | paste -sd' ' | grep -q 'num-slaves 2 num-other-sentinels 2'`;
    for (const machine of machines)
      await runOn(machine, `until ${cli(machine, 26379)} ${hasDiscoveredAll}; do sleep 0.5; done`);
    await fill(master);
    await runOn(master, `${cli(master)} WAIT 2 5000`);
    crash(lost);

    const version = await versionOf(survivor);
    const steps = await followPlan(
      { system: 'redis-sentinel', version, scenario, topology: topologyOf(machines, lost) },
      machines,
    );

    const roles = await Promise.all(machines.map((machine) => runOn(machine, `${cli(machine)} ROLE | head -1`)));
    const masters = roles.filter(({ stdout }) => stdout.trim() === 'master').length;
    expectThat(
      masters === 1 && roles[0]?.stdout.trim() === 'slave',
      `roles: ${roles.map(({ stdout }) => stdout.trim()).join()}`,
    );
    for (const machine of [master, ...replicas]) await expectKeys(machine);
    return `${steps} steps, ${KEYS} keys on all three, the old master follows, Redis ${version}`;
  } finally {
    crash(machines);
  }
}

function installSentinel(machine: Machine, master: Machine, downAfterMs: number): void {
  const lines = [
    `bind ${machine.address}`,
    `sentinel announce-ip ${machine.address}`,
    'protected-mode no',
    `sentinel monitor mymaster ${master.address} 6379 2`,
    `sentinel down-after-milliseconds mymaster ${downAfterMs}`,
  ];
  writeFileSync(join(machine.folder, 'sentinel.conf'), `${lines.join('\n')}\n`);
  installUnit(machine, 'redis-sentinel', { run: 'exec redis-sentinel "$MACHINE/sentinel.conf"' });
}

async function fill(master: Machine): Promise<void> {
  const puts = Array.from({ length: KEYS }, (_, key) => `SET key-${key} value-${key}`).join('\\n');
  await runOn(master, `printf '${puts}\\n' | ${cli(master)} > filled`);
}

async function expectKeys(machine: Machine): Promise<void> {
  const gets = Array.from({ length: KEYS }, (_, key) => `GET key-${key}`).join('\\n');
  const { stdout } = await runOn(machine, `printf '${gets}\\n' | ${cli(machine)}`);
  const values = stdout.trim().split('\n');
  const correct = values.filter((value, key) => value === `value-${key}`).length;
  expectThat(correct === KEYS, `${machine.name} has ${correct} of ${KEYS} values`);
}
