/**
 * Redis Cluster outages, with three masters and one replica each. Masters are lost while their disks differ from their
 * replicas, and the runbook must keep every record that either has.
 */
import { expectThat } from '../check.ts';
import { type FollowedPlan, followPlan, inSequence, type Outages } from './follow-plan.ts';
import { awaitSuccess, crash, createMachines, expectOutput, expectSuccess, type Machine, runOn } from './machine.ts';
import { expectLoss, type RecordCount, type RecordsOutage } from './records.ts';
import {
  awaitReplicas,
  cli,
  disconnectReplica,
  installRedis,
  readRecords,
  versionOf,
  writeRecords,
} from './redis-server.ts';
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
  'Redis Cluster, all addresses changed': moveAll,
  'Redis Cluster, control: stale masters started first': (scratch) =>
    expectLoss(recordsOutageOf(['quorum-lost', 'RDB', ['behind', 'behind']]), scratch, async (machines) => {
      for (const master of machines.slice(0, 2)) await expectSuccess(master, 'systemctl start redis-server');
    }),
};

export const redisClusterRecordsOutages: readonly RecordsOutage[] = [
  ...OUTAGES.map(recordsOutageOf),
  { product: 'Redis Cluster', scenario: 'all-down', lost: 'masters behind (RDB)', run: loseAll },
];

function recordsOutageOf(outage: Outage): RecordsOutage {
  const [scenario, persistence, disks] = outage;
  return {
    product: 'Redis Cluster',
    scenario,
    lost: `${disks.join(', ')} (${persistence})`,
    run: (scratch, follow) => loseMasters(scratch, follow, outage),
  };
}

async function loseMasters(
  scratch: string,
  follow: typeof followPlan,
  [scenario, persistence, disks]: Outage,
): Promise<RecordCount> {
  const machines = createMachines(scratch, 'redis', 6);
  const lost = machines.slice(0, disks.length);
  const survivor = machines[2] as Machine;
  const withDisk = (...wanted: Disk[]): Machine[] => lost.filter((_, index) => wanted.includes(disks[index] as Disk));
  try {
    // With a majority the replica would take over before the runbook is read, unless it is too stale.
    const failover = `cluster-replica-no-failover ${scenario === 'member-lost' ? 'yes' : 'no'}`;
    await startRedisCluster(machines, `appendonly ${persistence === 'AOF' ? 'yes' : 'no'}\n${failover}`);
    await writeRecords(survivor, 1, EARLY_RECORDS);
    for (const master of lost) await expectSuccess(master, `${cli(master)} SAVE && cp -a data early-data`);
    for (const master of withDisk('ahead')) await disconnectReplica(await replicaOf(master, machines));
    await writeRecords(survivor, EARLY_RECORDS + 1, RECORDS);
    for (const master of withDisk('ahead')) await expectOutput(master, `${cli(master)} SAVE`, 'OK');
    for (const master of withDisk('behind', 'empty', 'wiped', 'unreachable')) await awaitReplicas(master);
    crash(lost);
    for (const master of withDisk('behind', 'empty', 'wiped'))
      await expectSuccess(master, 'find data -mindepth 1 ! -name nodes.conf -delete');
    for (const master of withDisk('behind')) await expectSuccess(master, 'cp -an early-data/. data');
    for (const master of withDisk('wiped')) await expectSuccess(master, 'rm data/nodes.conf');
    await runOn(survivor, `until ${cli(survivor)} CLUSTER INFO | grep -q cluster_state:fail; do sleep 0.2; done`);

    const version = await versionOf(survivor);
    const topology = { ...topologyOf(machines, lost), leader: survivor.name };
    const request = { system: 'redis-cluster', version, scenario, topology };
    const plan = await follow(request, machines, { unreachable: withDisk('unreachable'), waitMs: 30_000 });

    return { version, written: RECORDS, left: await readFromCluster(survivor), plan };
  } finally {
    crash(machines);
  }
}

/** The replicas saved their snapshots later than the masters. */
async function loseAll(scratch: string, follow: typeof followPlan): Promise<RecordCount> {
  const machines = createMachines(scratch, 'redis', 6);
  const masters = machines.slice(0, 3);
  const first = masters[0] as Machine;
  try {
    await startRedisCluster(machines, 'appendonly no');
    await writeRecords(first, 1, EARLY_RECORDS);
    for (const master of masters) await expectOutput(master, `${cli(master)} SAVE`, 'OK');
    await writeRecords(first, EARLY_RECORDS + 1, RECORDS);
    for (const master of masters) await awaitReplicas(master);
    for (const replica of machines.slice(3)) await expectOutput(replica, `${cli(replica)} SAVE`, 'OK');
    crash(machines);

    const version = await versionOf(first);
    const call = (scenario: string, lost: readonly Machine[]): Promise<FollowedPlan> =>
      follow({ system: 'redis-cluster', version, scenario, topology: topologyOf(machines, lost) }, machines);
    // The runbook starts the replicas, and refers to quorum-lost for the masters.
    const plan = inSequence(await call('all-down', machines), await call('quorum-lost', masters));

    return { version, written: RECORDS, left: await readFromCluster(first), plan };
  } finally {
    crash(machines);
  }
}

/** Every node restarts at a new address and has only the old addresses of its peers. */
async function moveAll(scratch: string): Promise<string> {
  const machines = createMachines(scratch, 'redis', 6);
  try {
    await startRedisCluster(machines, 'appendonly yes');
    await writeRecords(machines[0] as Machine, 1, RECORDS);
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
    const { steps } = await followPlan(
      { system: 'redis-cluster', version, scenario: 'addresses-changed', topology },
      moved,
    );
    // Redirections name old addresses until the new ones have reached every node.
    for (const machine of moved)
      await runOn(machine, pollCommand(`${cli(machine)} CLUSTER NODES | grep -cE 'disconnected|fail'`, '^0$'));
    const { size } = new Set(await readFromCluster(first));
    expectThat(size === RECORDS, `${size} of ${RECORDS} records are left`);
    return `${steps} steps, all slots served, ${RECORDS} records, Redis ${version}`;
  } finally {
    crash(machines);
  }
}

/** The first three machines become the masters. */
export async function startRedisCluster(machines: readonly Machine[], settings: string): Promise<void> {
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

export async function replicaOf(master: Machine, machines: readonly Machine[]): Promise<Machine> {
  const { stdout } = await runOn(master, `${cli(master)} INFO replication`);
  const replica = machines.find(({ address }) => stdout.includes(`ip=${address},`));
  expectThat(replica !== undefined, `${master.name} has no replica:\n${stdout}`);
  return replica;
}

async function readFromCluster(machine: Machine): Promise<readonly number[]> {
  await awaitSuccess(machine, `${cli(machine)} CLUSTER INFO | grep cluster_state:ok`);
  return readRecords(machine, RECORDS);
}

function pollCommand(command: string, pattern: string): string {
  return `for _ in $(seq 150); do ${command} | grep -E '${pattern}' && break; sleep 0.2; done`;
}
