/** RabbitMQ outages: one or two of three nodes with a quorum queue lose their machine and disk. */
import { chmodSync, rmSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { followPlan, type Outages } from './follow-plan.ts';
import { crash, createMachines, expectOutput, installUnit, type Machine, runOn } from './machine.ts';
import { THIS_USER, topologyOf } from './topology.ts';

const MESSAGES = 50;
const PROGRAMS = '/opt/rabbitmq/lib/rabbitmq/sbin';
const HTTP = "curl -s -u guest:guest -H 'Content-Type: application/json'";

export const rabbitmqOutages: Outages = {
  'RabbitMQ, a node lost': (scratch) => loseNodes(scratch, 1, 'member-lost'),
  'RabbitMQ, the quorum lost': (scratch) => loseNodes(scratch, 2, 'quorum-lost'),
};

async function loseNodes(scratch: string, count: number, scenario: string): Promise<string> {
  const machines = createMachines(scratch, 'rabbit', 3);
  const [first] = machines as [Machine];
  const lost = machines.slice(-count);
  try {
    for (const machine of machines) install(machine, machines);
    await Promise.all(machines.map((machine) => runOn(machine, 'systemctl start rabbitmq-server')));
    await expectOutput(first, pollCommand(`${urlOf(first)}/nodes`, ['rabbit-2@', 'rabbit-3@']), 'rabbit-3@');
    const queue = '{"durable":true,"arguments":{"x-queue-type":"quorum"}}';
    await runOn(first, `${HTTP} -X PUT -d '${queue}' ${urlOf(first)}/queues/%2F/orders`);
    const message = `{"properties":{"delivery_mode":2},"routing_key":"orders","payload":"order","payload_encoding":"string"}`;
    const publish = `${HTTP} -d '${message}' ${urlOf(first)}/exchanges/%2F/amq.default/publish`;
    await expectOutput(first, `for _ in $(seq ${MESSAGES}); do ${publish}; done`, '"routed":true');
    await expectMessages(first);
    crash(lost);
    for (const machine of lost) {
      rmSync(join(machine.folder, 'data'), { recursive: true });
      // A replacement machine has no peer configuration, so the runbook must join it.
      configure(machine, []);
    }

    const overview = (await runOn(first, `${HTTP} ${urlOf(first)}/overview`)).stdout;
    const version = /"rabbitmq_version":"([\d.]+)/.exec(overview)?.[1] ?? '';
    const steps = await followPlan(
      {
        system: 'rabbitmq',
        version,
        scenario,
        topology: topologyOf(machines, lost, { node: ({ name }) => ({ node_prefix: name }), settings: THIS_USER }),
      },
      machines,
    );

    await expectMessages(first);
    return `${steps} steps, ${MESSAGES} messages, RabbitMQ ${version}`;
  } finally {
    crash(machines);
    // epmd outlives the nodes. It ignores this command while other nodes use it.
    await runOn(first, 'epmd -kill');
  }
}

/** All machines share one epmd, so each node needs a unique name. */
function install(machine: Machine, machines: readonly Machine[]): void {
  const { folder, address } = machine;
  const interfaceOf = address.replaceAll('.', ',');
  const settings = {
    RABBITMQ_NODENAME: nodeOf(machine),
    RABBITMQ_USE_LONGNAME: 'true',
    RABBITMQ_MNESIA_BASE: join(folder, 'data'),
    RABBITMQ_LOG_BASE: join(folder, 'log'),
    RABBITMQ_CONFIG_FILE: join(folder, 'rabbitmq.conf'),
    RABBITMQ_ENABLED_PLUGINS_FILE: join(folder, 'plugins'),
    RABBITMQ_NODE_IP_ADDRESS: address,
    RABBITMQ_DIST_PORT: 25_600 + Number(address.split('.').at(-1)),
    RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS: `"-kernel inet_dist_use_interface {${interfaceOf}}"`,
  };
  const lines = Object.entries(settings).map(([key, value]) => `export ${key}=${value}\n`);
  writeFileSync(join(folder, 'rabbitmq.env'), lines.join(''));
  configure(machine, machines);
  writeFileSync(join(folder, 'plugins'), '[rabbitmq_management].\n');
  writeFileSync(join(folder, '.erlang.cookie'), 'QUORATE', { mode: 0o400 });
  // The packaged wrappers switch to another user, which lacks this environment.
  for (const program of ['rabbitmqctl', 'rabbitmq-queues', 'rabbitmq-diagnostics']) {
    const file = join(dirname(folder), 'bin', program);
    writeFileSync(file, `#!/bin/sh\n. "$MACHINE/rabbitmq.env"\nexec ${PROGRAMS}/${program} "$@"\n`);
    chmodSync(file, 0o755);
  }
  installUnit(machine, 'rabbitmq-server', {
    run: `. "$MACHINE/rabbitmq.env"\nexec ${PROGRAMS}/rabbitmq-server`,
    // The AMQP port opens last, and probing it is much faster than rabbitmqctl.
    ready: `bash -c 'exec 3<>/dev/tcp/${address}/5672'`,
  });
}

/** Configures peer discovery for the first start. */
function configure({ folder, address }: Machine, machines: readonly Machine[]): void {
  const settings = [
    `management.tcp.ip = ${address}`,
    'loopback_users = none',
    ...machines.map((each, index) => `cluster_formation.classic_config.nodes.${index + 1} = ${nodeOf(each)}`),
  ];
  writeFileSync(join(folder, 'rabbitmq.conf'), `${settings.join('\n')}\n`);
}

function nodeOf({ name, address }: Machine): string {
  return `${name}@${address}`;
}

function urlOf({ address }: Machine): string {
  return `http://${address}:15672/api`;
}

/** Uses HTTP, because each rabbitmqctl call takes seconds. */
async function expectMessages(machine: Machine): Promise<void> {
  const expected = `"messages":${MESSAGES},`;
  await expectOutput(machine, pollCommand(`${urlOf(machine)}/queues/%2F/orders`, [expected]), expected);
}

function pollCommand(url: string, texts: readonly string[]): string {
  const isPresent = texts.map((text) => `grep -q '${text}' answer`).join(' && ');
  return `for _ in $(seq 60); do ${HTTP} ${url} > answer; ${isPresent} && break; sleep 1; done; cat answer`;
}
