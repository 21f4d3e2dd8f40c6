/** ZooKeeper outages: servers lose their machine and disk, have a corrupt transaction log, or fill their disk. */
import { mkdirSync, readdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expectThat } from '../check.ts';
import { expectStop, followPlan, type Outages } from './follow-plan.ts';
import { awaitSuccess, crash, createMachines, expectSuccess, installUnit, type Machine, runOn } from './machine.ts';
import { THIS_USER, topologyOf } from './topology.ts';

const NODES = 50;
const PORT = 31781;

export const zookeeperOutages: Outages = {
  'ZooKeeper, a member lost': (scratch) => loseServers(scratch, 1, 'member-lost'),
  'ZooKeeper, the quorum lost': (scratch) => loseServers(scratch, 2, 'quorum-lost'),
  'ZooKeeper, a corrupt transaction log in dataLogDir': corruptLog,
  'ZooKeeper, the disk full of snapshots': fillDisk,
};

async function loseServers(scratch: string, count: number, scenario: string): Promise<string> {
  const machines = createMachines(scratch, 'zookeeper', 3);
  const lost = machines.slice(-count);
  try {
    await startEnsemble(machines);
    crash(lost);
    for (const { folder } of lost) rmSync(join(folder, 'data/version-2'), { recursive: true });
    return await recover(machines, lost, scenario);
  } finally {
    crash(machines);
  }
}

async function corruptLog(scratch: string): Promise<string> {
  const machines = createMachines(scratch, 'zookeeper', 3);
  const last = machines.at(-1) as Machine;
  try {
    await startEnsemble(machines, ({ folder }) => [`dataLogDir=${folder}/logs`]);
    crash([last]);
    await expectSuccess(last, 'sed -i s/value-25/VALUE-25/ logs/version-2/log.* && systemctl start zookeeper');
    await awaitSuccess(last, 'grep "Unable to load database" zookeeper.log');
    return await recover(machines, [last], 'leader-corrupted');
  } finally {
    crash(machines);
  }
}

async function fillDisk(scratch: string): Promise<string> {
  const machines = createMachines(scratch, 'zookeeper', 3);
  const last = machines.at(-1) as Machine;
  try {
    await expectSuccess(last, 'mkdir data && mount -t tmpfs -o size=1m tmpfs data');
    await startEnsemble(machines, () => ['snapCount=10', 'preAllocSize=64']);
    await runOn(last, `seq 1000 | sed 's|^|set / |' | ${client(machines[0] as Machine)}`);
    await awaitSuccess(last, 'grep -m1 "No space left on device" zookeeper.log');
    // Depending on which write fails first, a full disk leaves an empty log, which the server cannot load.
    crash([last]);
    await expectSuccess(last, 'touch data/version-2/log.f00000000');
    // Truncated snapshots with the highest zxids and the oldest file times must prevent the purge.
    const truncated = 'data/version-2/snapshot.f0000000{1,2,3}';
    await expectSuccess(last, `touch -d yesterday ${truncated}`);
    const plan = followPlan(requestFor(machines, [last], 'disk-full'), machines, { retryMs: 0 });
    await expectStop(plan, 'is complete and loads');
    await expectSuccess(last, `rm ${truncated}`);
    return await recover(machines, [last], 'disk-full');
  } finally {
    crash(machines);
    await runOn(last, 'umount --lazy data');
  }
}

function requestFor(machines: readonly Machine[], affected: readonly Machine[], scenario: string) {
  const version = /zookeeper-(\d[\d.]+)\.jar/.exec(readdirSync('/usr/share/java').join())?.[1] ?? '';
  const topology = topologyOf(machines, affected, { settings: { ...THIS_USER, port: PORT } });
  return { system: 'zookeeper', version, scenario, topology };
}

async function recover(machines: readonly Machine[], affected: readonly Machine[], scenario: string): Promise<string> {
  const request = requestFor(machines, affected, scenario);
  const { steps } = await followPlan(request, machines);
  for (const machine of machines) await expectNodes(machine);
  return `${steps} steps, ${NODES} nodes on all three, ZooKeeper ${request.version}`;
}

export async function startEnsemble(
  machines: readonly Machine[],
  settingsOf: (machine: Machine) => readonly string[] = () => [],
): Promise<void> {
  const [first] = machines as [Machine];
  for (const machine of machines) install(machine, machines, settingsOf(machine));
  for (const machine of machines) await runOn(machine, 'systemctl start zookeeper');
  for (const machine of machines) await awaitSuccess(machine, `${client(machine)} ls / 2>&1 | grep '^\\[zookeeper'`);
  const creates = Array.from({ length: NODES }, (_, node) => `create /node-${node} value-${node}`).join('\\n');
  await runOn(first, `printf '${creates}\\n' | ${client(first)}`);
  await expectNodes(first);
}

function install(machine: Machine, machines: readonly Machine[], extra: readonly string[]): void {
  const { folder, address } = machine;
  const data = join(folder, 'data');
  mkdirSync(data, { recursive: true });
  writeFileSync(join(data, 'myid'), String(machines.indexOf(machine) + 1));
  const servers = machines.map((each, index) => `server.${index + 1}=${each.address}:${PORT + 1}:${PORT + 2}`);
  const settings = ['tickTime=500', 'initLimit=10', 'syncLimit=5', `dataDir=${data}`, `clientPort=${PORT}`];
  const own = [`clientPortAddress=${address}`, 'admin.enableServer=false', ...extra];
  writeFileSync(join(folder, 'zoo.cfg'), [...settings, ...own, ...servers, ''].join('\n'));
  const classpath = '/usr/share/java/zookeeper.jar:/usr/share/java/slf4j-simple.jar';
  const program = `java -Xmx128m -cp ${classpath} org.apache.zookeeper.server.quorum.QuorumPeerMain`;
  installUnit(machine, 'zookeeper', { run: `exec ${program} "$MACHINE/zoo.cfg"` });
}

export function client({ address }: Machine): string {
  return `/usr/share/zookeeper/bin/zkCli.sh -server ${address}:${PORT}`;
}

async function expectNodes(machine: Machine): Promise<void> {
  const gets = Array.from({ length: NODES }, (_, node) => `get /node-${node}`).join('\\n');
  const { stdout } = await runOn(machine, `printf '${gets}\\n' | ${client(machine)}`);
  const found = new Set(stdout.match(/^value-\d+$/gm)).size;
  expectThat(found === NODES, `${machine.name} has ${found} of ${NODES} nodes:\n${stdout.slice(-800)}`);
}
