/** A private RabbitMQ broker. Its `port` is a relay, so that the seed command's declarations and messages are recorded. */
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { pipeline } from 'node:stream';
import { deserialize, serialize } from 'node:v8';
import { invariant } from '../../../../kernel/invariant.ts';
import { type BrokerMessage, Inconclusive, type Row } from '../../../../kernel/services/testbed.ts';
import type { Variables } from '../../host/launcher.ts';
import { LOOPBACK } from '../../proxy/link.ts';
import type { CreateProtocol } from '../../proxy/protocol.ts';
import type { Login } from '../login.ts';
import type { Store, StoreContext, StoreTimer } from '../store.ts';
import { Agent } from './agent.ts';
import { FULL_QUEUE } from './channel.ts';
import { CHANNEL, encodeMessage, execute, GUEST } from './client.ts';
import { encodeMethod } from './commands.ts';
import { Connection, DEFAULT_HEARTBEAT_MS } from './connection.ts';
import { NAME, type RunningNode, startNode } from './launch.ts';
import { amqpLogin } from './login.ts';
import { MessageLog } from './message-log.ts';
import { AmqpProtocol } from './protocol.ts';
import { type ManagedBroker, restoreState, type State, saveState } from './rewind.ts';
import { brokerTimers } from './timers.ts';
import { Topology } from './topology.ts';

export class RabbitMq implements Store, ManagedBroker {
  readonly name = NAME;
  readonly port: number;
  readonly version: string;
  readonly topology = new Topology();
  readonly connections = new Set<Connection>();
  readonly log: MessageLog;
  readonly busy: Set<object>;
  readonly agent: Agent;
  private readonly context: StoreContext;
  private readonly node: RunningNode;
  private saved: State | undefined;

  static async start(context: StoreContext): Promise<RabbitMq> {
    const node = await startNode(context);
    const relay = createServer((client) =>
      pipeline(context.activity.watch(client, NAME), new Connection(null, broker), client, () => {}),
    );
    node.agentSocket.on('close', () => relay.close());
    await once(relay.listen(0, LOOPBACK), 'listening');
    const broker: RabbitMq = new RabbitMq(context, node, (relay.address() as AddressInfo).port);
    const full = { queue: FULL_QUEUE, durable: true, arguments: { 'x-max-length': 0, 'x-overflow': 'reject-publish' } };
    await execute(broker, null, [encodeMethod('QueueDeclare', CHANNEL, full)]);
    return broker;
  }

  private constructor(context: StoreContext, node: RunningNode, port: number) {
    this.context = context;
    this.node = node;
    this.port = port;
    this.version = node.version;
    this.busy = context.activity.incomplete;
    this.log = new MessageLog(this.topology, context.wallMs);
    this.agent = new Agent(node.agentSocket, this.log);
  }

  /** Without the parameter, a Go client would ask for heartbeats, and take a jump of the clock for missed ones. */
  variables(port: number): Variables {
    return {
      AMQP_URL: `amqp://${GUEST}:${GUEST}@${LOOPBACK}:${port}?heartbeat=0`,
      AMQP_HOST: LOOPBACK,
      AMQP_PORT: String(port),
      AMQP_USER: GUEST,
      AMQP_PASSWORD: GUEST,
    };
  }

  async loadCodec(): Promise<CreateProtocol> {
    return ({ actor }) => new AmqpProtocol(new Connection(actor, this), this.topology);
  }

  login(): Login {
    return amqpLogin;
  }

  time(): Promise<number> {
    return this.agent.call('sync');
  }

  async dumpText(): Promise<string> {
    const path = `${this.node.folder}/dump.json`;
    writeFileSync(path, JSON.stringify([this.topology.all(), await this.readView()]));
    return path;
  }

  async seal(image: string): Promise<void> {
    writeFileSync(image, serialize(await saveState(this)));
  }

  async recreate(image: string): Promise<void> {
    for (const connection of this.connections) connection.destroy();
    const obstacle = await restoreState(this, deserialize(readFileSync(image)) as State);
    if (obstacle !== undefined)
      throw new Inconclusive(
        'store/failed',
        `The seed of RabbitMQ could not be repeated, because ${obstacle}: declare all queues and bindings first, and consume nothing.`,
      );
  }

  async snapshot(): Promise<void> {
    this.saved = await saveState(this);
  }

  restore(): Promise<string | undefined> {
    invariant(this.saved !== undefined, 'a snapshot precedes a restore');
    for (const connection of this.connections) connection.timeoutAtMs = Infinity;
    return restoreState(this, this.saved);
  }

  async readView(): Promise<Row[]> {
    await this.refresh();
    return this.log.rows();
  }

  async publish(actor: string, message: BrokerMessage): Promise<string | undefined> {
    return execute(this, actor, [encodeMessage(message)]);
  }

  timers(): StoreTimer[] {
    return brokerTimers(this);
  }

  onPause(actor: string, pauseMs: number): void {
    for (const connection of this.connections) {
      const timeoutMs = 2 * (connection.heartbeatMs || DEFAULT_HEARTBEAT_MS);
      if (connection.actor === actor && timeoutMs < pauseMs) connection.timeoutAtMs = this.context.wallMs() + timeoutMs;
    }
  }

  async onAdvance(ms: number, suspended: readonly string[]): Promise<void> {
    const { activity, isGoClient } = this.context;
    for (const connection of this.connections) {
      const { actor, heartbeatMs } = connection;
      if (actor === null || suspended.includes(actor)) continue;
      connection.advance(ms);
      // Go fails a read after its deadline even if a heartbeat has arrived.
      if (heartbeatMs > 0 && ms > heartbeatMs && isGoClient(actor))
        activity.abort(
          'service/unsupported',
          `The Go client of ${actor} expects heartbeats from RabbitMQ, and would disconnect when the clock jumps: connect to AMQP_URL with a current amqp091-go, or use DialConfig without Heartbeat.`,
        );
    }
  }

  limitJump(ms: number): number {
    return Math.min(ms, ...[...this.connections].map(({ jumpMsMax }) => jumpMsMax));
  }

  openSocket(): Socket {
    return this.context.activity.watch(connect(this.node.port, LOOPBACK), NAME);
  }

  async refresh(): Promise<void> {
    await this.context.activity.idle([NAME]);
    const depths = new Map(await this.agent.call('depths'));
    this.log.reconcile(depths);
    this.topology.reconcile(depths);
  }

  isRunning(actor: string): boolean {
    return this.context.activity.monitor.processesOf(actor).length > 0;
  }

  onUnsupported(feature: string): void {
    this.context.activity.abort(
      'service/unsupported',
      `The service uses ${feature}, which quorate does not schedule in RabbitMQ: turn it off for this test.`,
    );
  }
}
