/** Replaces all three members of etcd in the returned order, and then runs plans that quorate rejects. */
import { appendFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { AnyQuorumReport } from '../../tools/analyze-quorum/schema.ts';
import type { AuditReport } from '../../tools/audit-cluster/schema.ts';
import { toolCaller } from '../../tools/testdata/tool-caller.ts';
import { expectThat } from '../check.ts';
import { etcdctl, installEtcd, startEtcdCluster } from '../recovery/etcd.ts';
import { awaitSuccess, crash, createMachines, expectSuccess, type Machine, runOn } from '../recovery/machine.ts';
import { recordsIn } from '../recovery/records.ts';
import { until } from '../switchover/load.ts';
import { expectFailure, followPlan, type Operator } from './follow-steps.ts';

const quorum = toolCaller<AnyQuorumReport>('analyze_quorum');
const audit = toolCaller<AuditReport>('audit_cluster');

const WRITE_TIMEOUT_MS = 1000;
const PATIENCE_MS = 10_000;
/** etcd calls a cluster unhealthy until its members have been connected for 5 s. */
const UNHEALTHY_SECONDS_MAX = 12;

export async function moveEtcd(scratch: string): Promise<string[]> {
  using resources = new DisposableStack();
  const machines = resources.adopt(createMachines(scratch, 'etcd', 6), crash);
  const names = machines.map(({ name }) => name);
  const version = await startEtcdCluster(machines.slice(0, 3));
  const { operator, capture } = operate(machines, machines.slice(0, 3));
  const leader = (await audit.resultOf({ text: await capture() })).nodes.find(({ role }) => role === 'leader')?.name;
  const { plan } = await quorum.resultOf({
    system: 'etcd',
    nodes: names.map((id, at) => ({ id, zone: `zone-${at % 3}`, ...(id === leader && { role: 'leader' }) })),
    membership_change: { from: names.slice(0, 3), to: names.slice(3) },
    survive: ['zone'],
  });
  const lines = [`etcd ${version}`, await followPlan(operator, 'the returned move', plan?.steps ?? [])];
  const [a, b, , d, e] = names;
  for (const steps of [
    `restart ${d}; restart ${e}`,
    `stop ${d}; add ${a}`,
    `add-learner ${a}; wait; add-learner ${b}`,
  ]) {
    const rejected = await audit.resultOf({ text: await capture(), plan: steps });
    lines.push(await expectFailure(operator, rejected.plan, PATIENCE_MS));
  }
  return lines;
}

function operate(machines: readonly Machine[], initial: readonly Machine[]) {
  const members = new Set(initial);
  const [learners, stopped] = [new Set<Machine>(), new Set<Machine>()];
  const voters = (): Machine[] => [...members.difference(learners).difference(stopped)];
  const via = (other?: Machine): Machine => voters().find((each) => each !== other) as Machine;
  const show = (words: string): Promise<string> => awaitSuccess(via(), `${etcdctl(via())} ${words}`);
  const statusOf = async (machine: Machine): Promise<string[]> =>
    (await awaitSuccess(via(), `${etcdctl(machine)} endpoint status`)).split(', ');
  const change = async (words: string, target: Machine): Promise<void> => {
    for (let seconds = 0; ; seconds++) {
      const { exitCode, stderr } = await runOn(via(), `${etcdctl(via(target))} member ${words}`);
      if (exitCode === 0) return;
      expectThat(stderr.includes('unhealthy cluster') && seconds < UNHEALTHY_SECONDS_MAX, stderr);
      await sleep(1000);
    }
  };
  const add = async (machine: Machine, flag: string): Promise<void> => {
    await change(`add ${machine.name} ${flag} --peer-urls http://${machine.address}:2380`, machine);
    if (flag !== '') learners.add(machine);
    rmSync(join(machine.folder, 'data'), { recursive: true, force: true });
    installEtcd(machine, [...members.add(machine)]);
    appendFileSync(join(machine.folder, 'etcd.env'), 'ETCD_INITIAL_CLUSTER_STATE=existing\n');
    await expectSuccess(machine, 'systemctl start --no-block etcd');
  };
  const wait = async (): Promise<void> => {
    for (const machine of stopped) await expectSuccess(machine, 'systemctl start --no-block etcd');
    stopped.clear();
    const applied = async (machine: Machine): Promise<number> => Number((await statusOf(machine))[8]);
    const goal = await applied(via());
    await until(
      'every member has applied the log',
      async () => Math.min(...(await Promise.all([...members].map(applied)))) >= goal,
    );
  };
  const stop = (machine: Machine): Promise<void> => {
    stopped.add(machine);
    return expectSuccess(machine, 'systemctl stop etcd');
  };
  const steps: Record<string, (machine: Machine) => Promise<unknown>> = {
    wait,
    stop,
    restart: stop,
    add: (machine) => add(machine, ''),
    'add-learner': (machine) => add(machine, '--learner'),
    promote: async (machine) => {
      await change(`promote ${(await statusOf(machine))[1]}`, machine);
      learners.delete(machine);
    },
    remove: async (machine) => {
      await change(`remove ${(await statusOf(machine))[1]}`, machine);
      members.delete(machine);
      crash([machine]);
    },
    'move-leader': async (machine) => {
      const roles = await Promise.all(voters().map(statusOf));
      const leader = voters()[roles.findIndex((status) => status[4] === 'true')] as Machine;
      await expectSuccess(leader, `${etcdctl(leader)} move-leader ${(await statusOf(machine))[1]}`);
    },
  };
  const operator: Operator = {
    writers: [(record) => put(voters()[record % voters().length] as Machine, record)],
    read: async () => recordsIn(await show('get record- --prefix --keys-only')),
    run: (verb, [name]) =>
      (steps[verb] as (typeof steps)[string])(machines.find((each) => each.name === name) as Machine),
    restore: wait,
  };
  return {
    operator,
    capture: async () => `${await show('member list')}${await show('endpoint status --cluster -w table')}`,
  };
}

async function put({ address }: Machine, record: number): Promise<void> {
  const body = JSON.stringify({ key: btoa(`record-${record}`) });
  const response = await fetch(`http://${address}:2379/v3/kv/put`, {
    method: 'POST',
    body,
    signal: AbortSignal.timeout(WRITE_TIMEOUT_MS),
  });
  expectThat(response.ok, await response.text());
}
