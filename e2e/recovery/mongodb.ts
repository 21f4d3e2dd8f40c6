/**
 * MongoDB outages in a replica set of three: one or two members lose their machine and disk, or one member diverges.
 */
import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expectThat } from '../check.ts';
import { followPlan, type Outages } from './follow-plan.ts';
import { crash, createMachines, installUnit, type Machine, runOn } from './machine.ts';
import { nodeOf, THIS_USER, topologyOf } from './topology.ts';

const DOCUMENTS = 1000;
const PORT = 27017;

export const mongodbOutages: Outages = {
  'MongoDB, a member replaced by another machine': (scratch) => loseMembers(scratch, 'member-lost', 1),
  'MongoDB, the quorum lost': (scratch) => loseMembers(scratch, 'quorum-lost', 2),
  'MongoDB, a diverged member': diverge,
};

async function loseMembers(scratch: string, scenario: string, count: number): Promise<string> {
  const machines = createMachines(scratch, 'mongo', 4);
  const members = machines.slice(0, 3);
  const spare = machines[3] as Machine;
  const [first] = members as [Machine];
  const lost = members.slice(-count);
  try {
    installServer(spare);
    await createReplicaSet(members);
    const before = await hashOf(first);
    crash(lost);
    for (const { folder } of lost) rmSync(join(folder, 'data'), { recursive: true });
    if (count > 1)
      await runOn(first, `until ${mongosh(first, 'db.hello().isWritablePrimary')} | grep false; do :; done`);

    const replacement = count === 1 ? { replacement: nodeOf(spare) } : {};
    const topology = { ...topologyOf(members, lost, { settings: THIS_USER }), ...replacement };
    const steps = await followPlan(
      { system: 'mongodb', version: await versionOf(first), scenario, topology },
      machines,
    );

    const recovered = count === 1 ? [...members.filter((machine) => !lost.includes(machine)), spare] : members;
    return await verifyRecovery(recovered, before, steps);
  } finally {
    crash(machines);
  }
}

/** Makes a member diverge by writing to it while it runs standalone. */
async function diverge(scratch: string): Promise<string> {
  const machines = createMachines(scratch, 'mongo', 3);
  const [first, , last] = machines as [Machine, Machine, Machine];
  try {
    await createReplicaSet(machines);
    const before = await hashOf(first);
    await runOn(last, 'systemctl stop mongod; systemctl start mongod-alone');
    await runOn(last, mongosh(last, `db.getSiblingDB("shop").orders.updateOne({_id: 7}, {$set: {value: "other"}})`));
    await runOn(last, 'systemctl stop mongod-alone; systemctl start mongod');
    expectThat((await hashOf(last)) !== before, `${last.name} has not diverged`);

    const version = await versionOf(first);
    const topology = topologyOf(machines, [last], { settings: THIS_USER });
    const steps = await followPlan({ system: 'mongodb', version, scenario: 'replica-diverged', topology }, machines);
    return await verifyRecovery(machines, before, steps);
  } finally {
    crash(machines);
  }
}

function installServer(machine: Machine): void {
  const { folder, address } = machine;
  mkdirSync(join(folder, 'data'));
  const server = `exec mongod --bind_ip ${address} --port ${PORT} --dbpath "$MACHINE/data" --wiredTigerCacheSizeGB 0.25`;
  const ready = mongosh(machine, 'db.hello().ok');
  installUnit(machine, 'mongod', { run: `${server} --replSet shop --oplogSize 64`, ready });
  installUnit(machine, 'mongod-alone', { run: server, ready });
}

async function createReplicaSet(machines: readonly Machine[]): Promise<void> {
  const [first] = machines as [Machine];
  for (const machine of machines) installServer(machine);
  await Promise.all(machines.map((machine) => runOn(machine, 'systemctl start mongod')));
  const members = machines.map(({ address }, index) => `{_id: ${index}, host: "${address}:${PORT}"}`).join();
  await runOn(first, mongosh(first, `rs.initiate({_id: "shop", members: [${members}]})`));
  const documents = `Array.from({length: ${DOCUMENTS}}, (_, key) => ({_id: key, value: "value-" + key}))`;
  await write(machines, 'orders', documents);
}

/** Writes through the primary, once one is elected, and waits for all members to acknowledge. */
async function write(machines: readonly Machine[], collection: string, documents: string): Promise<void> {
  const seeds = machines.map(({ address }) => `${address}:${PORT}`).join();
  const insert = `db.getSiblingDB("shop").${collection}.insertMany(${documents}, {writeConcern: {w: ${machines.length}}})`;
  const command = `mongosh --quiet "mongodb://${seeds}/?replicaSet=shop" --eval '${insert}.acknowledged'`;
  const { stdout, stderr } = await runOn(machines[0] as Machine, command);
  expectThat(stdout.includes('true'), `writes fail: ${stdout}${stderr}`);
}

/** Checks that all members have the original data and that writes succeed. */
async function verifyRecovery(machines: readonly Machine[], before: string, steps: number): Promise<string> {
  for (const machine of machines) {
    const hash = await hashOf(machine);
    expectThat(hash === before, `${machine.name} has different data: ${hash} instead of ${before}`);
  }
  await write(machines, 'later', '[{}]');
  return `${steps} steps, ${DOCUMENTS} documents on all three as before, MongoDB ${await versionOf(machines[0] as Machine)}`;
}

/** A hash of the member's local data. */
async function hashOf(machine: Machine): Promise<string> {
  const { stdout, stderr } = await runOn(
    machine,
    mongosh(machine, 'db.getSiblingDB("shop").runCommand({dbHash: 1}).md5'),
  );
  expectThat(/^[0-9a-f]{32}$/.test(stdout.trim()), `${machine.name} returned no hash: ${stdout}${stderr}`);
  return stdout.trim();
}

async function versionOf(machine: Machine): Promise<string> {
  return (await runOn(machine, mongosh(machine, 'db.version()'))).stdout.trim();
}

/** `script` must not contain single quotes. */
function mongosh({ address }: Machine, script: string): string {
  return `mongosh --quiet --host ${address} --port ${PORT} --eval '${script}'`;
}
