/**
 * Redis Cluster outages, with three masters and one replica each. Masters are lost while their disks differ from their
 * replicas, and the runbook must keep every record that either has.
 */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expectThat } from '../check.ts';
import { followPlan, type Outages } from './follow-plan.ts';
import { crash, createMachines, expectOutput, expectSuccess, type Machine, runOn } from './machine.ts';
import { cli, installRedis, versionOf } from './redis-server.ts';
import { topologyOf } from './topology.ts';

/** The records that every node has, and the total. */
const EARLY_RECORDS = 300;
const RECORDS = 3300;

/** The disk of a lost master, compared with its replica. An `empty` disk keeps nodes.conf; a `wiped` one does not. */
type Disk = 'behind' | 'ahead' | 'empty' | 'wiped' | 'unreachable';
type Persistence = 'RDB' | 'AOF';
type Outage = readonly [scenario: string, persistence: Persistence, disks: readonly Disk[]];

const OUTAGES: readonly Outage[] = [
  ['quorum-lost', 'RDB', ['behind', 'behind']],
  ['quorum-lost', 'RDB', ['ahead', 'ahead']],
  ['quorum-lost', 'RDB', ['empty', 'empty']],
  ['quorum-lost', 'AOF', ['behind', 'ahead']],
  ['quorum-lost', 'RDB', ['wiped', 'unreachable']],
  ['member-lost', 'RDB', ['behind']],
  ['member-lost', 'AOF', ['ahead']],
  ['member-lost', 'AOF', ['unreachable']],
];

export const redisClusterOutages: Outages = {
  ...Object.fromEntries(
    OUTAGES.map((outage) => [
      `Redis Cluster, ${outage[0]}, ${outage[1]} ${outage[2].join(' and ')}`,
      (scratch: string) => loseMasters(scratch, outage),
    ]),
  ),
  'Redis Cluster, all-down, RDB behind': loseAll,
  'Redis Cluster, all addresses changed': moveAll,
};

async function loseMasters(scratch: string, [scenario, persistence, disks]: Outage): Promise<string> {
  const machines = createMachines(scratch, 'redis', 6);
  const lost = machines.slice(0, disks.length);
  const survivor = machines[2] as Machine;
  const withDisk = (...wanted: Disk[]): Machine[] => lost.filter((_, index) => wanted.includes(disks[index] as Disk));
  try {
    // With a majority the replica would take over before the runbook is read, unless it is too stale.
    const failover = `cluster-replica-no-failover ${scenario === 'member-lost' ? 'yes' : 'no'}`;
    await createCluster(machines, `appendonly ${persistence === 'AOF' ? 'yes' : 'no'}\n${failover}`);
    await write(survivor, 0, EARLY_RECORDS);
    for (const master of lost) await expectSuccess(master, `${cli(master)} SAVE && cp -a data early-data`);
    for (const master of withDisk('ahead')) await disconnectReplica(master, machines);
    await write(survivor, EARLY_RECORDS, RECORDS);
    for (const master of withDisk('ahead')) await expectOutput(master, `${cli(master)} SAVE`, 'OK');
    for (const master of withDisk('behind', 'empty', 'wiped', 'unreachable')) await awaitReplica(master);
    crash(lost);
    for (const master of withDisk('behind', 'empty', 'wiped'))
      await expectSuccess(master, 'find data -mindepth 1 ! -name nodes.conf -delete');
    for (const master of withDisk('behind')) await expectSuccess(master, 'cp -an early-data/. data');
    for (const master of withDisk('wiped')) await expectSuccess(master, 'rm data/nodes.conf');
    await runOn(survivor, `until ${cli(survivor)} CLUSTER INFO | grep -q cluster_state:fail; do sleep 0.2; done`);

    const version = await versionOf(survivor);
    const topology = { ...topologyOf(machines, lost), leader: survivor.name };
    const request = { system: 'redis-cluster', version, scenario, topology };
    const steps = await followPlan(request, machines, { unreachable: withDisk('unreachable') });

    await expectRecords(survivor);
    for (const master of withDisk('behind', 'empty'))
      await expectOutput(master, pollCommand(`${cli(master)} INFO replication`, 'link_status:up'), 'link_status:up');
    return `${steps} steps, ${RECORDS} of ${RECORDS} records, Redis ${version}`;
  } finally {
    crash(machines);
  }
}

/** The replicas saved their snapshots later than the masters. */
async function loseAll(scratch: string): Promise<string> {
  const machines = createMachines(scratch, 'redis', 6);
  const masters = machines.slice(0, 3);
  const first = masters[0] as Machine;
  try {
    await createCluster(machines, 'appendonly no');
    await write(first, 0, EARLY_RECORDS);
    for (const master of masters) await expectOutput(master, `${cli(master)} SAVE`, 'OK');
    await write(first, EARLY_RECORDS, RECORDS);
    for (const master of masters) await awaitReplica(master);
    for (const replica of machines.slice(3)) await expectOutput(replica, `${cli(replica)} SAVE`, 'OK');
    crash(machines);

    const call = (scenario: string, lost: readonly Machine[]): Promise<number> =>
      followPlan({ system: 'redis-cluster', scenario, topology: topologyOf(machines, lost) }, machines);
    const steps = await call('all-down', machines);
    const { stdout } = await runOn(first, `${cli(first)} PING`);
    const moreSteps = stdout.includes('PONG') ? 0 : await call('quorum-lost', masters);

    await expectRecords(first);
    return `${steps} and ${moreSteps} steps, ${RECORDS} of ${RECORDS} records`;
  } finally {
    crash(machines);
  }
}

/** Every node restarts at a new address and has only the old addresses of its peers. */
async function moveAll(scratch: string): Promise<string> {
  const machines = createMachines(scratch, 'redis', 6);
  try {
    await createCluster(machines, 'appendonly yes');
    await write(machines[0] as Machine, 0, RECORDS);
    const version = await versionOf(machines[0] as Machine);
    for (const machine of machines) await runOn(machine, 'systemctl stop redis-server');
    const moved = machines.map((machine) => ({ ...machine, address: machine.address.replace(/(\d+)$/, '1$1') }));
    for (const [index, machine] of moved.entries()) {
      const { address } = machines[index] as Machine;
      await runOn(
        machine,
        `sed -i 's/${address}$/${machine.address}/' redis.conf; systemctl start --no-block redis-server`,
      );
      await runOn(machine, `until ${cli(machine)} PING | grep -q PONG; do sleep 0.2; done`);
    }
    const [first] = moved as [Machine, ...Machine[]];
    await runOn(first, `until ${cli(first)} CLUSTER INFO | grep -q cluster_state:fail; do sleep 0.2; done`);

    const topology = topologyOf(moved, []);
    const steps = await followPlan(
      { system: 'redis-cluster', version, scenario: 'addresses-changed', topology },
      moved,
    );
    // Redirections name old addresses until the new ones have reached every node.
    for (const machine of moved)
      await runOn(machine, pollCommand(`${cli(machine)} CLUSTER NODES | grep -cE 'disconnected|fail'`, '^0$'));
    await expectRecords(first);
    return `${steps} steps, all slots served, ${RECORDS} records, Redis ${version}`;
  } finally {
    crash(machines);
  }
}

/** The first three machines become the masters. */
async function createCluster(machines: readonly Machine[], settings: string): Promise<void> {
  const first = machines[0] as Machine;
  for (const machine of machines) {
    installRedis(machine, `cluster-enabled yes\ncluster-node-timeout 5000\n${settings}`);
    await runOn(machine, 'systemctl start redis-server');
  }
  const nodes = machines.map(({ address }) => `${address}:6379`).join(' ');
  const create = `redis-cli --cluster create ${nodes} --cluster-replicas 1 --cluster-yes`;
  await expectOutput(first, create, 'All 16384 slots covered');
  for (const machine of machines) {
    await runOn(machine, `until [ "$(${cli(machine)} CLUSTER NODES | grep -c slave)" = 3 ]; do sleep 0.2; done`);
    await runOn(machine, pollCommand(`${cli(machine)} INFO replication`, 'state=online|link_status:up'));
    await runOn(machine, pollCommand(`${cli(machine)} CLUSTER INFO`, 'cluster_state:ok'));
  }
}

/** The replica stays up, but a wrong password keeps it from reconnecting. */
async function disconnectReplica(master: Machine, machines: readonly Machine[]): Promise<void> {
  const { stdout } = await runOn(master, `${cli(master)} INFO replication`);
  const replica = machines.find(({ address }) => stdout.includes(`ip=${address},`));
  expectThat(replica !== undefined, `${master.name} has no replica:\n${stdout}`);
  await expectSuccess(replica, `${cli(replica)} CONFIG SET masterauth wrong; ${cli(replica)} CLIENT KILL TYPE master`);
  // The outage lasts longer than one round of gossip and the resolution of file times.
  await runOn(replica, 'sleep 4');
}

/** Waits until the replica has acknowledged the master's offset. */
async function awaitReplica(master: Machine): Promise<void> {
  const isInSync = `awk -F'[:=,]' '/^slave0/ {acked = $9} /^master_repl_offset/ {exit acked + 0 != $2 + 0}'`;
  await expectSuccess(master, `until ${cli(master)} INFO replication | ${isInSync}; do sleep 0.2; done`);
}

async function write(machine: Machine, from: number, until: number): Promise<void> {
  const replies = await forRecords(machine, from, until, (record) => `SET key-${record} value-${record}`);
  const written = replies.filter((reply) => reply === 'OK').length;
  expectThat(written === until - from, `${written} of ${until - from} writes were acknowledged`);
}

async function expectRecords(machine: Machine): Promise<void> {
  // A newly started master rejects clients for two seconds.
  await runOn(machine, 'sleep 5');
  await runOn(machine, pollCommand(`${cli(machine)} CLUSTER INFO`, 'cluster_state:ok'));
  const replies = await forRecords(machine, 0, RECORDS, (record) => `GET key-${record}`);
  const errors = replies.filter((reply) => /^[A-Z]/.test(reply));
  expectThat(errors.length === 0, `${errors.length} reads failed: ${errors[0]}`);
  const found = new Set(replies.filter((reply) => reply.startsWith('value-'))).size;
  expectThat(found === RECORDS, `${found} of ${RECORDS} records are left`);
}

async function forRecords(
  machine: Machine,
  from: number,
  until: number,
  command: (record: number) => string,
): Promise<readonly string[]> {
  const commands = Array.from({ length: until - from }, (_, index) => `${command(from + index)}\n`);
  writeFileSync(join(machine.folder, 'commands'), commands.join(''));
  const { stdout, stderr } = await runOn(machine, `${cli(machine)} -c < commands`);
  expectThat(stderr === '', stderr.slice(0, 500));
  return stdout.split('\n');
}

function pollCommand(command: string, pattern: string): string {
  return `for _ in $(seq 150); do ${command} | grep -E '${pattern}' && break; sleep 0.2; done`;
}
