/** Runs each planned failover of a product in turn on one real cluster, under a write load. */
import { setTimeout as sleep } from 'node:timers/promises';
import { productById } from '../../src/catalog/products/catalog.ts';
import type { SimulationReport } from '../../tools/run-simulation/schema.ts';
import { toolCaller } from '../../tools/testdata/tool-caller.ts';
import { expectThat } from '../check.ts';
import { expectSuccess, type Machine } from '../recovery/machine.ts';
import { countLoss, judge, type Load, until } from './load.ts';

const { resultOf } = toolCaller<SimulationReport>('run_simulation');

/** The time for which the followers lag before the operation starts. */
const HEAD_START_MS = 2000;
/** The followers may catch up once the operation has blocked the writes for this long. */
const BLOCKED_MS = 3000;

export interface RunningCluster extends Load {
  readonly system: string;
  readonly settings?: object;
  readonly version: string;
  readonly machines: readonly Machine[];
  /** The systemd unit of the server. */
  readonly unit: string;
  readonly isLeader: (machine: Machine) => Promise<boolean>;
  readonly awaitCaughtUp: (machine: Machine) => Promise<unknown>;
  /** `words` name the command in the advice. */
  readonly switchover?: { readonly words: string; readonly run: (leader: Machine, next: Machine) => Promise<unknown> };
  /** A shutdown hands nothing over, so the runbooks advise a switchover before it. */
  readonly needsSwitchover?: true;
  /** Keeps an asynchronous follower behind until `released` resolves. */
  readonly lag?: (follower: Machine, released: Promise<unknown>) => Promise<unknown>;
  /** An operation that must lose writes. It runs last. */
  readonly control?: {
    readonly name: string;
    readonly run: (leader: Machine, followers: readonly Machine[]) => Promise<unknown>;
  };
}

interface Roles {
  readonly leader: Machine;
  readonly followers: readonly Machine[];
  /** The time since the last acknowledged write. */
  readonly idleMs: () => number;
}

type Operation = (cluster: RunningCluster, roles: Roles) => Promise<unknown>;

export async function tryProcedures(cluster: RunningCluster): Promise<string> {
  const { machines, switchover, lag, control, needsSwitchover } = cluster;
  if (switchover !== undefined) await expectAdvised(cluster, switchover.words);
  const lines: string[] = [];
  const measure = async (name: string, operation: Operation, isControl = false): Promise<void> => {
    for (const machine of machines) await cluster.awaitCaughtUp(machine);
    const leader = await leaderAmong(cluster, machines);
    const followers = machines.filter((machine) => machine !== leader);
    const count = await countLoss(cluster, (idleMs) => operation(cluster, { leader, followers, idleMs }));
    lines.push(judge(name, count, isControl));
  };
  const shutdown = needsSwitchover ? 'switchover and restart' : 'leader shutdown';
  await measure(shutdown, restartLeader);
  if (switchover !== undefined) await measure('switchover', switchOver);
  await measure('rolling restart', rollingRestart);
  if (lag !== undefined) {
    await measure('switchover, lagging', whileLagging(switchOver));
    await measure(`${shutdown}, lagging`, whileLagging(restartLeader));
  }
  if (control !== undefined)
    await measure(`control, ${control.name}`, (_, { leader, followers }) => control.run(leader, followers), true);
  return [`${productById(cluster.system).title} ${cluster.version}`, ...lines].join('\n      ');
}

async function expectAdvised({ system, settings, needsSwitchover }: RunningCluster, words: string): Promise<void> {
  const advice = needsSwitchover
    ? JSON.stringify(productById(system).recovery?.restartGuard)
    : (await resultOf({ system, settings, nodes: 3, scenario: 'switchover', runs: 1 })).summary;
  expectThat(advice.includes(words), `the advice does not have "${words}": ${advice}`);
}

async function leaderAmong({ isLeader }: RunningCluster, machines: readonly Machine[]): Promise<Machine> {
  let leader: Machine | undefined;
  await until(`one of ${machines.map(({ name }) => name).join(', ')} leads`, async () => {
    const roles = await Promise.all(machines.map(isLeader));
    leader = machines[roles.indexOf(true)];
    return leader !== undefined;
  });
  return leader as Machine;
}

const switchOver: Operation = async (cluster, { leader, followers }) => {
  await cluster.switchover?.run(leader, followers[0] as Machine);
  await leaderAmong(cluster, followers);
};

const restartLeader: Operation = async (cluster, roles) => {
  const { leader, followers } = roles;
  if (cluster.needsSwitchover) await switchOver(cluster, roles);
  await expectSuccess(leader, `systemctl stop ${cluster.unit}`);
  await leaderAmong(cluster, followers);
  await expectSuccess(leader, `systemctl start ${cluster.unit}`);
  await cluster.awaitCaughtUp(leader);
};

/** One node at a time and the leader last, each after the one before it has caught up. */
const rollingRestart: Operation = async (cluster, roles) => {
  for (const follower of roles.followers) {
    await expectSuccess(follower, `systemctl restart ${cluster.unit}`);
    await cluster.awaitCaughtUp(follower);
  }
  await restartLeader(cluster, roles);
};

/** An operation that does not wait for the followers ends while they lag, and so loses writes. */
function whileLagging(operation: Operation): Operation {
  return (cluster, roles) => {
    let isDone = false;
    const done = sleep(HEAD_START_MS)
      .then(() => operation(cluster, roles))
      .finally(() => {
        isDone = true;
      });
    const released = until('the operation blocks writes or ends', () => isDone || roles.idleMs() > BLOCKED_MS);
    return Promise.all([done, ...roles.followers.map(async (follower) => cluster.lag?.(follower, released))]);
  };
}
