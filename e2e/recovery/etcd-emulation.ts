/**
 * Compares the etcd emulator that grades recovery evals with a real etcd. Each command must be rejected by both or by
 * neither, and afterward the same members must be running, be writable and have the keys.
 */
import { appendFileSync, mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { clusterAfter, peerUrlOf, runStep } from '../../src/app/evals/recovery/check-recovery.ts';
import { type Machine as Emulated, hasQuorum } from '../../src/app/evals/recovery/etcd-cluster.ts';
import { DATA_DIR } from '../../src/app/evals/recovery/etcd-commands.ts';
import { expectThat } from '../check.ts';
import { etcdctl, installEtcd } from './etcd.ts';
import type { Outages } from './follow-plan.ts';
import { crash, createMachines, type Machine, runOn } from './machine.ts';

/** After a membership change, etcd rejects the next one until all members have been connected for 5 s. */
const TRIES = 9;
const PAUSE_MS = 1_000;
/** A member that fails to start has exited by then. */
const STARTING_MS = 4_000;
const REVISION = 20;
const FILES = '/var/tmp';

interface Scenario {
  readonly name: string;
  readonly size: number;
  readonly lost: readonly number[];
  /** Machines are referred to by number. */
  readonly steps: readonly string[];
}

const SCENARIOS: readonly Scenario[] = [
  {
    name: 'a member removed and replaced while another is down',
    size: 5,
    lost: [4, 5],
    steps: ['1: etcdctl member remove 4', '1: etcdctl member add 4 --peer-urls=URL4', '1: etcdctl member remove 5'],
  },
  {
    name: 'two replaced, and a member list that is out of date',
    size: 5,
    lost: [4, 5],
    steps: [
      '1: etcdctl member remove 4',
      '1: etcdctl member remove 5',
      '1: etcdctl member add 4 --peer-urls=URL4',
      '4: ETCD_INITIAL_CLUSTER_STATE=existing',
      '4: systemctl start etcd',
      '4: ETCD_INITIAL_CLUSTER=1=URL1,2=URL2,3=URL3,4=URL4',
      '4: systemctl start etcd',
      '1: etcdctl member add 5 --learner --peer-urls=URL5',
      '1: etcdctl member add 6 --learner --peer-urls=URL6',
      '1: etcdctl member promote 5',
      '5: ETCD_INITIAL_CLUSTER_STATE=existing',
      '5: systemctl start etcd',
      '1: etcdctl member promote 5',
    ],
  },
  {
    name: 'a lost member started under its old identity',
    size: 3,
    lost: [3],
    steps: ['3: systemctl start etcd', '3: ETCD_INITIAL_CLUSTER_STATE=existing', '3: systemctl start etcd'],
  },
  {
    name: 'healthy members removed, and one of them started again',
    size: 3,
    lost: [],
    steps: [
      '1: etcdctl member remove 3',
      '3: systemctl start etcd',
      '2: systemctl stop etcd',
      '1: etcdctl member remove 2',
      '1: etcdctl member add 3 --peer-urls=URL3',
    ],
  },
  {
    name: 'the quorum lost, and restored from a file',
    size: 3,
    lost: [2, 3],
    steps: [
      '1: etcdctl member remove 2',
      '1: etcdctl snapshot save /var/tmp/new.db',
      '1: systemctl stop etcd',
      ...[1, 2, 3].flatMap((each) => [
        ...(each === 1 ? [] : [`1: scp /var/tmp/new.db ${each}:/var/tmp/new.db`]),
        `${each}: etcdctl snapshot restore /var/tmp/new.db --data-dir ${DATA_DIR} --name ${each} --initial-advertise-peer-urls URL${each} --initial-cluster 1=URL1,2=URL2,3=URL3`,
      ]),
      `1: rm -rf ${DATA_DIR}`,
      `1: etcdctl snapshot restore /var/tmp/new.db --data-dir ${DATA_DIR} --name 1 --initial-advertise-peer-urls URL1 --initial-cluster 1=URL1,2=URL2,3=URL3`,
      '1: systemctl start etcd',
      '2: systemctl start etcd',
      '3: systemctl start etcd',
    ],
  },
  {
    name: 'the quorum lost, and a new cluster forced',
    size: 3,
    lost: [2, 3],
    steps: [
      '1: systemctl stop etcd',
      '1: ETCD_FORCE_NEW_CLUSTER=true',
      '1: systemctl start etcd',
      '1: ETCD_FORCE_NEW_CLUSTER=false',
      '1: etcdctl member add 2 --peer-urls=URL2',
      '1: etcdctl member add 3 --peer-urls=URL3',
      '2: ETCD_INITIAL_CLUSTER=1=URL1,2=URL2',
      '2: ETCD_INITIAL_CLUSTER_STATE=existing',
      '2: systemctl start etcd',
      '1: etcdctl member add 3 --peer-urls=URL3',
      '3: ETCD_INITIAL_CLUSTER_STATE=existing',
      '3: systemctl start etcd',
    ],
  },
];

export const etcdEmulationChecks: Outages = Object.fromEntries(
  SCENARIOS.map((scenario) => [
    `etcd emulator, ${scenario.name}`,
    (scratch: string): Promise<string> => compare(scratch, scenario),
  ]),
);

async function compare(scratch: string, { size, lost, steps }: Scenario): Promise<string> {
  const machines = createMachines(scratch, 'etcd', size);
  mkdirSync(join(scratch, 'files'));
  const isLost = (index: number): boolean => lost.includes(index + 1);
  const members = machines.map(({ name }, index) => ({ name, ...(isLost(index) ? {} : { revision: REVISION }) }));
  const shell = clusterAfter({ members, files: [] });
  try {
    await breakCluster(
      machines,
      machines.filter((_, index) => isLost(index)),
    );
    for (const step of steps.map(expandNames)) {
      const done = runStep(shell, step);
      const emulated = 'refusal' in done ? done.refusal : 'unknown';
      const real = await errorOf(scratch, machines, step);
      expectThat((real === undefined) === (emulated === undefined), `“${step}”: emulated ${emulated}, real ${real}`);
      for (const machine of machines) {
        const own = shell.machines.get(machine.name) as Emulated;
        const expected = emulatedState(shell.machines, own);
        const actual = await stateOf(machine);
        expectThat(actual === expected, `after “${step}”, ${machine.name} is ${actual}, emulated ${expected}`);
      }
    }
    return `${steps.length} commands behave as emulated`;
  } finally {
    crash(machines);
  }
}

/** Expands `1` to `etcd-1`, and `URL1` to its peer URL. */
function expandNames(step: string): string {
  return step
    .replaceAll(/URL(\d)/g, (_, digit: string) => peerUrlOf(`etcd-${digit}`))
    .replaceAll(/(?<=^|[ ,=])(\d)(?=$|[ :=])/g, 'etcd-$1');
}

async function breakCluster(machines: readonly Machine[], lost: readonly Machine[]): Promise<void> {
  for (const machine of machines) installEtcd(machine, machines);
  for (const machine of machines) await runOn(machine, 'systemctl start --no-block etcd');
  const [first] = machines as [Machine];
  await runOn(first, `until ${etcdctl(first)} put key before; do sleep 0.2; done`);
  await sleep(PAUSE_MS);
  // Move leadership to a surviving member, because a leader keeps the progress of the lost members. The command fails
  // harmlessly if that member already leads.
  const endpoints = machines.map(({ address }) => `http://${address}:2379`).join(',');
  const id = await withIds(first, machines, `etcdctl member remove ${first.name}`);
  await runOn(first, `etcdctl --endpoints=${endpoints} move-leader ${id.split(' ').at(-1)}`);
  crash(lost);
  for (const { folder } of lost) rmSync(join(folder, 'data'), { recursive: true });
  // Wait for a new leader, in case the old one was lost.
  await stateOf(first);
}

function emulatedState(machines: ReadonlyMap<string, Emulated>, { isRunning, data }: Emulated): string {
  if (!isRunning || data === undefined) return 'down';
  if (!hasQuorum(machines, data.cluster) || data.member.isLearner) return 'read-only';
  return data.revision === REVISION ? 'writable, with keys' : 'writable, without keys';
}

async function stateOf(machine: Machine): Promise<string> {
  if ((await runOn(machine, 'systemctl is-active etcd')).stdout.trim() !== 'active') return 'down';
  // A leader may have to be elected first.
  const write = `for _ in 1 2 3; do ${etcdctl(machine)} put other yes && exit; done; exit 1`;
  if ((await runOn(machine, write)).exitCode !== 0) return 'read-only';
  const { stdout } = await runOn(machine, `${etcdctl(machine)} get key`);
  return stdout.includes('before') ? 'writable, with keys' : 'writable, without keys';
}

/** Runs a step on the real cluster. Returns the end of the error output if the step fails. */
async function errorOf(scratch: string, machines: readonly Machine[], step: string): Promise<string | undefined> {
  const [on = '', ...words] = step.split(' ');
  const machine = machines.find(({ name }) => `${name}:` === on) as Machine;
  const command = machines.reduce(
    (text, { name, address }) => text.replaceAll(peerUrlOf(name), `http://${address}:2380`),
    words.join(' ').replaceAll(DATA_DIR, join(machine.folder, 'data')).replaceAll(FILES, join(scratch, 'files')),
  );
  if (command.startsWith('ETCD_')) {
    appendFileSync(join(machine.folder, 'etcd.env'), `${command}\n`);
    return undefined;
  }
  if (command.startsWith('systemctl start')) {
    await runOn(machine, 'systemctl start --no-block etcd');
    await sleep(STARTING_MS);
    const isUp = (await runOn(machine, 'systemctl is-active etcd')).exitCode === 0;
    return isUp ? undefined : (await runOn(machine, 'tail -c 600 etcd.log')).stdout;
  }
  for (let attempt = 1; ; attempt += 1) {
    const { exitCode, stderr } = await runOn(machine, await withIds(machine, machines, command));
    if (exitCode === 0) return undefined;
    if (attempt === TRIES || !/unhealthy cluster|in sync with leader/.test(stderr)) return stderr.trim().slice(-300);
    await sleep(PAUSE_MS);
  }
}

/** Replaces member names with the ids that etcdctl needs, and targets the member on the same machine. */
async function withIds(machine: Machine, machines: readonly Machine[], command: string): Promise<string> {
  if (!command.startsWith('etcdctl') || command.includes('restore')) return command;
  const targeted = command.replace('etcdctl', etcdctl(machine));
  const [, name] = /member (?:remove|promote) (\S+)/.exec(command) ?? [];
  if (name === undefined) return targeted;
  const address = machines.find((each) => each.name === name)?.address;
  const { stdout } = await runOn(machine, `${etcdctl(machine)} member list`);
  const line = stdout.split('\n').find((each) => each.includes(`http://${address}:2380`));
  return targeted.replace(/\S+$/, line?.split(',')[0] ?? 'none');
}
