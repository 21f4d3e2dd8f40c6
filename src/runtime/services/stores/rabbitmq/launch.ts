/** Starts a private RabbitMQ node. It runs without epmd and without a distribution port, so it listens only on loopback. */

import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { ServerPort } from '../../host/server-port.ts';
import { LOOPBACK } from '../../proxy/link.ts';
import { installedProgram, programVersion, type StoreContext, startServer, withArguments } from '../store.ts';
import { AGENT_SCRIPT } from './agent.ts';

export const NAME = 'rabbitmq';
const INSTALLATION = {
  product: 'RabbitMQ',
  folders: [],
  install: 'Debian: apt install rabbitmq-server; Fedora: dnf install rabbitmq-server; conda install rabbitmq-server',
};
/** The distributions put a wrapper in PATH that accepts only root and the user rabbitmq. */
const PROGRAMS = ['/usr/lib/rabbitmq/bin/rabbitmq-server', 'rabbitmq-server'];
const NODE = 'quorate@localhost';
/** A scheduler that spins never looks idle. Without time warps, Erlang's own timers ignore the virtual time of day. */
const VM_FLAGS = '+S 1:1 +SDcpu 1:1 +SDio 2 +sbwt none +sbwtdcpu none +sbwtdio none +C no_time_warp';
/** The script ends when quorate's connection closes, so the node cannot outlive quorate. */
const RUN_AGENT = 'spawn(fun() -> erlang:display(file:script(os:getenv("AGENT_SCRIPT"))), halt(1) end)';
/** Heartbeats, the handshake and the tick that checks the consumer timeout would count real time. */
const CONFIGURATION =
  '[{rabbit, [{heartbeat, 0}, {channel_tick_interval, 86400000}, {handshake_timeout, 86400000}, {disk_free_limit, 0}]}].';

export interface RunningNode {
  readonly port: number;
  readonly version: string;
  readonly folder: string;
  readonly agentSocket: Socket;
}

export async function startNode(context: StoreContext): Promise<RunningNode> {
  const folder = context.launcher.host.dataFolder(NAME);
  const port = await ServerPort.choose(NAME, context.activity);
  const file = (name: string, text = ''): string => {
    writeFileSync(`${folder}/${name}`, text);
    return `${folder}/${name}`;
  };
  const env = {
    HOME: folder,
    AGENT_SCRIPT: file('agent.erl', AGENT_SCRIPT),
    AGENT_PORT_FILE: file('agent.port'),
    ERL_CRASH_DUMP_SECONDS: '0',
    RABBITMQ_NODENAME: NODE,
    RABBITMQ_NODE_IP_ADDRESS: LOOPBACK,
    RABBITMQ_SERVER_ERL_ARGS: VM_FLAGS,
    RABBITMQ_CONF_ENV_FILE: `${folder}/absent`,
    RABBITMQ_CONFIG_FILES: `${folder}/absent`,
    RABBITMQ_ADVANCED_CONFIG_FILE: `${folder}/absent`,
    RABBITMQ_CONFIG_FILE: file('rabbitmq.config', CONFIGURATION),
    RABBITMQ_ENABLED_PLUGINS_FILE: file('plugins', '[].'),
    RABBITMQ_MNESIA_BASE: folder,
    RABBITMQ_MNESIA_DIR: `${folder}/data`,
    RABBITMQ_LOG_BASE: folder,
    RABBITMQ_LOGS: '-',
    RABBITMQ_LOG: 'critical',
  };
  // An inherited variable could point to the data of the user's own node.
  const inherited = Object.keys(process.env).filter((name) => name.startsWith('RABBITMQ_'));
  const program = installedProgram(context, INSTALLATION, PROGRAMS, folder);
  const specOf = () =>
    withArguments(program, ['-sname', NODE, '-eval', RUN_AGENT], {
      ...Object.fromEntries(inherited.map((name) => [name, ''])),
      ...env,
      ERL_AFLAGS: `-start_epmd false -dist_listen false -erl_epmd_port ${port.number}`,
      RABBITMQ_NODE_PORT: String(port.number),
    });
  const { client: agentSocket } = await startServer(context, NAME, [port], specOf, async () => {
    const agentPort = Number(readFileSync(env.AGENT_PORT_FILE, 'utf8'));
    if (agentPort === 0) throw new Error('the node is still booting');
    const socket = context.activity.watch(connect(agentPort, LOOPBACK), NAME);
    await once(socket, 'connect');
    return socket;
  });
  return { port: port.number, version: programVersion(program), folder, agentSocket };
}
