/** A private Kafka broker. Its `port` is a relay, so that the seed command's topics and records are recorded. */
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { type AddressInfo, connect, createServer } from 'node:net';
import { pipeline } from 'node:stream';
import { deserialize, serialize } from 'node:v8';
import { type BrokerMessage, Inconclusive, type Row } from '../../../../kernel/services/testbed.ts';
import type { Variables } from '../../host/launcher.ts';
import { LOOPBACK } from '../../proxy/link.ts';
import type { CreateProtocol } from '../../proxy/protocol.ts';
import type { Store, StoreContext } from '../store.ts';
import { errorOf, KafkaClient } from './client.ts';
import type { Codec } from './codec.ts';
import { type Broker, Connection } from './connection.ts';
import { Groups } from './groups.ts';
import { limitJump } from './jump-limits.ts';
import { type RunningNode, startNode } from './launch.ts';
import { KafkaProtocol } from './protocol.ts';
import { partitionOf } from './records.ts';
import { recreateTopics, restoreTopics, savePartitions } from './rewind.ts';
import { type Partition, Topics } from './topics.ts';

const NAME = 'kafka';
/** Clients back off for up to about this long between the steps of joining a group. */
const RECOVERY_MS = 2_500;

export class Kafka implements Store, Broker {
  readonly name = NAME;
  readonly port: number;
  readonly version: string;
  readonly codec: Codec;
  readonly topics: Topics;
  readonly groups: Groups;
  readonly connections = new Set<Connection>();
  private readonly context: StoreContext;
  private readonly node: RunningNode;
  private saved: { readonly partitions: Partition[]; readonly consumers: string[] } = { partitions: [], consumers: [] };
  private recoveryMs = 0;

  static async start(context: StoreContext): Promise<Kafka> {
    const node = await startNode(context);
    const relay = createServer((client) =>
      pipeline(context.activity.watch(client, NAME), new Connection(null, broker.port, broker), client, () => {}),
    );
    void node.exit.then(() => relay.close());
    await once(relay.listen(0, LOOPBACK), 'listening');
    const broker: Kafka = new Kafka(context, node, (relay.address() as AddressInfo).port);
    // Another broker may have taken the port, and its topics must never be deleted.
    const { ClusterId } = await context.activity.limit('The start of Kafka', broker.topics.admin.call('Metadata', {}));
    if (ClusterId !== node.clusterId)
      throw new Inconclusive('store/failed', "Another server took Kafka's port: run the test again.");
    return broker;
  }

  private constructor(context: StoreContext, node: RunningNode, port: number) {
    this.context = context;
    this.node = node;
    this.port = port;
    this.version = node.version;
    this.codec = node.codec;
    const admin = this.connect('quorate');
    const wakeAll = (): void => {
      for (const connection of this.connections) connection.wake();
    };
    this.topics = new Topics(admin, wakeAll);
    this.groups = new Groups(admin, context.wallMs, wakeAll);
  }

  variables(port: number): Variables {
    return { KAFKA_BROKERS: `${LOOPBACK}:${port}`, KAFKA_HOST: LOOPBACK, KAFKA_PORT: String(port) };
  }

  async loadCodec(): Promise<CreateProtocol> {
    return ({ actor, port }) => new KafkaProtocol(new Connection(actor, port, this), this);
  }

  async dumpText(): Promise<string> {
    const path = `${this.node.folder}/dump.json`;
    writeFileSync(path, JSON.stringify(this.topics.rows()));
    return path;
  }

  async seal(image: string): Promise<void> {
    writeFileSync(image, serialize(savePartitions(this.topics)));
  }

  async recreate(image: string): Promise<void> {
    const { activity } = this.context;
    for (const connection of this.connections) connection.destroy();
    this.groups.pauses.clear();
    // Removing one member can complete the join of another.
    do {
      await this.groups.removeAll();
      await activity.idle();
    } while (this.groups.members.size > 0);
    await activity.limit(
      'The reset of Kafka',
      recreateTopics(this.topics, deserialize(readFileSync(image)) as Partition[]),
    );
  }

  async snapshot(): Promise<void> {
    this.saved = { partitions: savePartitions(this.topics), consumers: this.consumers() };
  }

  async restore(): Promise<string | undefined> {
    const { activity } = this.context;
    const stopped = this.saved.consumers.find(
      (actor) => !this.consumers().includes(actor) && activity.monitor.processesOf(actor).length > 0,
    );
    if (stopped !== undefined) return `${stopped} had stopped consuming`;
    if ([...this.connections].some(({ undelivered }) => undelivered > 0))
      return 'a consumer was still fetching records';
    const obstacle = await restoreTopics(this.topics, this.saved.partitions);
    await activity.idle();
    return obstacle;
  }

  async readView(): Promise<Row[]> {
    return this.topics.rows();
  }

  async publish(_actor: string, message: BrokerMessage): Promise<string | undefined> {
    this.setBusy(message, true);
    return this.produce(message).finally(() => this.setBusy(message, false));
  }

  onPause(actor: string, pauseMs: number): void {
    this.groups.pauses.set(actor, pauseMs);
  }

  async onAdvance(ms: number, suspended: readonly string[]): Promise<void> {
    this.recoveryMs -= ms;
    await this.groups.advance(ms, suspended);
    for (const connection of this.connections) if (!suspended.includes(connection.actor ?? '')) connection.advance(ms);
    await this.context.activity.idle();
  }

  /** kafkajs and the Java client schedule heartbeats by the time of day, so they fall silent for the whole setback. */
  staleClients(): string[] {
    return [...this.connections]
      .filter(({ actor, destroyed }) => !destroyed && this.groups.isStale(actor))
      .flatMap(({ actor }) => actor ?? []);
  }

  limitJump(ms: number): number {
    return limitJump(ms, this.groups, this.topics);
  }

  isRecovering(suspended: readonly string[]): boolean {
    return this.recoveryMs > 0 || this.groups.isRebalancing(suspended);
  }

  onRecoveryStep(): void {
    this.recoveryMs = RECOVERY_MS;
  }

  connect(clientId: string): KafkaClient {
    return new KafkaClient(this.context.activity.watch(connect(this.node.port, LOOPBACK), NAME), this.codec, clientId);
  }

  setBusy(work: object, isBusy: boolean): void {
    const { activity } = this.context;
    if (isBusy) activity.incomplete.add(work);
    else activity.incomplete.delete(work);
    activity.notify(NAME);
  }

  abort(error: Error): void {
    this.context.activity.abort(error instanceof Inconclusive ? error.code : 'service/unsupported', error.message);
  }

  private consumers(): string[] {
    return [...this.groups.members.values()].flatMap(({ peer }) => peer.actor ?? []);
  }

  private async produce({ destination, fields, headers, body }: BrokerMessage): Promise<string | undefined> {
    const { topics } = this;
    const metadata = await topics.admin.call('Metadata', { Topics: [{ Name: destination }] });
    await topics.add(metadata.Topics);
    const partitions = topics.named(destination);
    const key = fields.key === undefined ? null : Buffer.from(fields.key);
    const partition = partitions[Number(fields.partition ?? (key === null ? 0 : partitionOf(key, partitions.length)))];
    if (partition === undefined) return errorOf(metadata) ?? `the topic has no partition ${fields.partition}`;
    const pairs = Object.entries(headers).map(([name, value]) => [Buffer.from(name), Buffer.from(value)] as const);
    return topics.append(partition, [
      { key, value: Buffer.from(body), headers: pairs, timestampMs: this.context.wallMs() },
    ]);
  }
}
