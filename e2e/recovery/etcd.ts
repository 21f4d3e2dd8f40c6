/** etcd outages: one or two of three or five members lose their machine and disk. */
import { rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expectThat } from '../check.ts';
import { followPlan, type Outages } from './follow-plan.ts';
import { crash, createMachines, expectOutput, installUnit, type Machine, runOn } from './machine.ts';
import { topologyOf } from './topology.ts';

const KEYS = 100;

export const etcdOutages: Outages = {
  'etcd, a member replaced': (scratch) => loseMembers(scratch, { size: 3, count: 1 }),
  'etcd, two of five members replaced': (scratch) => loseMembers(scratch, { size: 5, count: 2 }),
  'etcd, the quorum lost': (scratch) => loseMembers(scratch, { size: 3, count: 2 }),
  'etcd, the quorum lost, with passwords': (scratch) =>
    loseMembers(scratch, { size: 3, count: 2, user: 'root:secret' }),
};

interface Loss {
  readonly size: number;
  readonly count: number;
  readonly user?: string;
}

async function loseMembers(scratch: string, { size, count, user }: Loss): Promise<string> {
  const plain = createMachines(scratch, 'etcd', size);
  const machines =
    user === undefined ? plain : plain.map((each) => ({ ...each, env: { ...each.env, ETCDCTL_USER: user } }));
  const first = machines[0] as Machine;
  const last = machines.at(-1) as Machine;
  const lost = machines.slice(-count);
  try {
    for (const machine of machines) installEtcd(machine, machines);
    for (const machine of machines) await runOn(machine, 'systemctl start --no-block etcd');
    if (user !== undefined) await enablePasswords(plain[0] as Machine, user);
    await expectOutput(first, `until ${etcdctl(first)} put ready yes; do sleep 0.2; done`, 'OK');
    const puts = Array.from({ length: KEYS }, (_, key) => `put key-${key} value-${key}`).join('\\n');
    await expectOutput(first, `printf '\\n${puts}\\n\\n\\n' | ${etcdctl(first)} txn`, 'SUCCESS');
    const before = await keysOf(last);
    crash(lost);
    for (const { folder } of lost) rmSync(join(folder, 'data'), { recursive: true });
    // The first attempts may coincide with an election.
    const attempts = `for _ in 1 2 3; do ${etcdctl(first)} put still works && exit; done; exit 1`;
    const canWrite = (await runOn(first, attempts)).exitCode === 0;
    const hasQuorum = 2 * count < size;
    expectThat(canWrite === hasQuorum, `after the loss of ${count} of ${size}, writes ${canWrite ? 'work' : 'fail'}`);

    const version = (await runOn(first, 'etcd --version')).stdout.split('\n')[0] ?? '';
    const scenario = hasQuorum ? 'member-lost' : 'quorum-lost';
    // With a quorum, members are replaced one at a time.
    let steps = 0;
    for (const index of hasQuorum ? lost.keys() : [0]) {
      const topology = topologyOf(machines, lost.slice(index), { findsData: true });
      steps += await followPlan({ system: 'etcd', version, scenario, topology }, machines);
    }

    const after = await keysOf(last);
    expectThat(
      before.every((line) => after.includes(line)),
      `${last.name} lacks keys:\n${after.join('\n').slice(0, 500)}`,
    );
    await expectOutput(last, `${etcdctl(last)} put written afterwards`, 'OK');
    return `${steps} steps, ${before.length} lines of keys and values on ${last.name} as before, ${version}`;
  } finally {
    crash(machines);
  }
}

async function enablePasswords(machine: Machine, user: string): Promise<void> {
  const once = `until ${etcdctl(machine)} put ready yes; do sleep 0.2; done`;
  const command = `${once}; ${etcdctl(machine)} user add ${user}; ${etcdctl(machine)} user grant-role root root; ${etcdctl(machine)} auth enable`;
  await expectOutput(machine, command, 'Authentication Enabled');
}

export function installEtcd(machine: Machine, machines: readonly Machine[]): void {
  const { name, address, folder } = machine;
  const settings = {
    ETCD_NAME: name,
    ETCD_DATA_DIR: join(folder, 'data'),
    ETCD_LISTEN_CLIENT_URLS: `http://${address}:2379`,
    ETCD_ADVERTISE_CLIENT_URLS: `http://${address}:2379`,
    ETCD_LISTEN_PEER_URLS: `http://${address}:2380`,
    ETCD_INITIAL_ADVERTISE_PEER_URLS: `http://${address}:2380`,
    ETCD_INITIAL_CLUSTER: machines.map((each) => `${each.name}=http://${each.address}:2380`).join(','),
  };
  const lines = Object.entries(settings).map(([key, value]) => `${key}=${value}\n`);
  writeFileSync(join(folder, 'etcd.env'), lines.join(''));
  installUnit(machine, 'etcd', {
    run: '# EnvironmentFile=-$MACHINE/etcd.env\nset -a; . "$MACHINE/etcd.env"; exec etcd',
  });
}

export function etcdctl({ address }: Machine): string {
  return `etcdctl --endpoints=http://${address}:2379 --command-timeout=3s`;
}

/** Reads the member's local copy of the keys. */
async function keysOf(machine: Machine): Promise<readonly string[]> {
  const { stdout } = await runOn(machine, `${etcdctl(machine)} get key- --prefix --consistency=s`);
  const lines = stdout.trim().split('\n');
  expectThat(lines.length === 2 * KEYS, `${machine.name} has ${lines.length} lines instead of ${2 * KEYS}`);
  return lines;
}
