/**
 * A client's connection to the broker. The broker's threads are rarely idle, so the connection counts as busy until each
 * request has its response or is known to wait: a fetch for records, or a group member for the others.
 */
import { Duplex } from 'node:stream';
import { setTimeout } from 'node:timers/promises';
import { Inconclusive } from '../../../../kernel/services/testbed.ts';
import { splitFrames } from './bytes.ts';
import { ERRORS, type KafkaClient } from './client.ts';
import { type Codec, errorsOf, type Header, type Struct, structsOf } from './codec.ts';
import { ENDLESS_MS, type Groups } from './groups.ts';
import { TIMEOUT, type Topics } from './topics.ts';
import { unsupportedFeature } from './unsupported.ts';

/** A Produce request with this timeout fails without reaching the broker. */
export const FAILING_TIMEOUT_MS = -2;
const GROUP_POLL_MS = 3;
/** These requests change nothing, and their responses have no address. */
const FORWARDED_APIS = ['ApiVersions', 'DescribeTopicPartitions'];

export interface Broker {
  readonly codec: Codec;
  readonly topics: Topics;
  readonly groups: Groups;
  readonly connections: Set<Connection>;
  connect(clientId: string): KafkaClient;
  setBusy(work: object, isBusy: boolean): void;
  /** Reports a request of a consumer that is joining its group or looking up its position. */
  onRecoveryStep(): void;
  abort(error: Error): void;
}

interface CachedResponse {
  readonly key: string;
  readonly response: Struct;
}

export class Connection extends Duplex {
  readonly actor: string | null;
  /** The fetch responses with records that the client has not received. */
  undelivered = 0;
  private readonly port: number;
  private readonly broker: Broker;
  private readonly upstream: KafkaClient;
  private readonly requests: Buffer[] = [];
  private readonly onData = splitFrames((bytes) => this.enqueue(bytes));
  private resumeRequest: (() => void) | undefined;
  private fetchWaitMs = 0;
  /** Idle consumers repeat one fetch and one heartbeat, whose responses are valid until the topics or groups change. */
  private lastFetch: CachedResponse | undefined;
  private lastHeartbeat: CachedResponse | undefined;

  /** Responses advertise `port` as the broker's, or the client would bypass its proxy. */
  constructor(actor: string | null, port: number, broker: Broker) {
    super({ read: () => {} });
    this.actor = actor;
    this.port = port;
    this.broker = broker;
    // A member id begins with the client id, so partitions are assigned in the order of the actors.
    this.upstream = broker.connect(actor ?? 'command');
    broker.connections.add(this);
    this.on('finish', () => this.destroy());
  }

  /** Makes a waiting request test its condition again. */
  wake(): void {
    if (this.resumeRequest === undefined) return;
    this.broker.setBusy(this, true);
    this.resumeRequest();
    this.resumeRequest = undefined;
  }

  advance(ms: number): void {
    if (this.fetchWaitMs <= 0) return;
    this.fetchWaitMs -= ms;
    this.wake();
  }

  override _write(bytes: Buffer, _encoding: string, done: () => void): void {
    this.onData(bytes);
    done();
  }

  /** The requests that have already arrived still execute. */
  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    if (this.requests.length === 0) this.disconnect();
    this.wake();
    done(error);
  }

  private disconnect(): void {
    this.upstream.close();
    this.broker.connections.delete(this);
  }

  private enqueue(bytes: Buffer): void {
    if (this.requests.push(bytes) === 1) this.serve().catch((error: Error) => this.broker.abort(error));
    else this.wake();
  }

  private async serve(): Promise<void> {
    this.broker.setBusy(this, true);
    for (let [next] = this.requests; next !== undefined; [next] = this.requests) {
      const response = await this.respond(next);
      if (response !== undefined && !this.destroyed) this.push(response);
      this.requests.shift();
    }
    if (this.destroyed) this.disconnect();
    this.broker.setBusy(this, false);
  }

  private async respond(bytes: Buffer): Promise<Buffer | undefined> {
    const { codec, groups } = this.broker;
    const request = codec.decodeRequest(bytes);
    const { api, body } = request;
    if (FORWARDED_APIS.includes(api)) return this.upstream.exchange(bytes);
    const feature = unsupportedFeature(request);
    if (feature !== undefined || body === undefined) {
      this.destroy();
      throw new Error(
        `The service uses ${feature}, which quorate does not schedule in Kafka: turn it off for this test.`,
      );
    }
    groups.onRequest(this, api, body);
    const response = await this.execute(request, body);
    groups.onResponse(this, api, body, response);
    if (/Group$|^FindCoordinator$/.test(api)) this.broker.onRecoveryStep();
    for (const struct of structsOf(response)) if (struct.Port > 0) struct.Port = this.port;
    return body.Acks === 0 ? undefined : codec.encodeResponse(request, response);
  }

  private async execute(header: Header, body: Struct): Promise<Struct> {
    const { topics } = this.broker;
    const { api } = header;
    if (api === 'Produce') return this.produce(header, body);
    if (api === 'Fetch') return this.fetch(header, body);
    if (api === 'Heartbeat') return this.heartbeat(header, body);
    if (api === 'JoinGroup' || api === 'SyncGroup') return this.awaitGroup(header, body);
    const response = await this.upstream.send(header, api === 'CreateTopics' ? forSingleBroker(body) : body);
    if (api === 'Metadata' || (api === 'CreateTopics' && !body.validateOnly)) await topics.add(response.Topics);
    if (api === 'OffsetCommit' && errorsOf(response).length === 0)
      for (const [{ commits, base }, entry] of topics.entriesOf(body.Topics))
        commits.set(body.GroupId, entry.CommittedOffset - base);
    if (api === 'OffsetFetch')
      for (const group of response.Groups ?? [response]) this.rewindOffsets(group.GroupId ?? body.GroupId, group);
    return response;
  }

  /** The broker still has the commits of earlier schedules, because an active group cannot be reset. */
  private rewindOffsets(group: string, { Topics }: Struct): void {
    for (const [{ commits, base }, entry] of this.broker.topics.entriesOf(Topics)) {
      const offset = commits.get(group);
      entry.CommittedOffset = offset === undefined ? -1 : base + offset;
    }
  }

  /** The broker always acknowledges, because only its response shows that the step has ended. */
  private async produce(header: Header, body: Struct): Promise<Struct> {
    const { topics } = this.broker;
    if (body.TimeoutMs === FAILING_TIMEOUT_MS) return failedProduce(body);
    const response = await this.upstream.send(header, { ...body, Acks: -1, ...TIMEOUT });
    await topics.read(topics.entriesOf(body.TopicData).map(([partition]) => partition));
    return response;
  }

  /** An actor's long poll waits here, on the virtual clock. A later request ends it early. */
  private async fetch(header: Header, body: Struct): Promise<Struct> {
    if (this.actor === null) return this.upstream.send(header, body);
    const keyOf = (): string => JSON.stringify([this.broker.topics.version, body.Topics]);
    this.fetchWaitMs = Math.max(1, body.MaxWaitMs);
    for (;;) {
      while (this.lastFetch?.key !== keyOf())
        this.lastFetch = { key: keyOf(), response: await this.upstream.send(header, { ...body, MaxWaitMs: 0 }) };
      const { response } = this.lastFetch;
      const isEmpty = structsOf(response).every(({ Records, ErrorCode }) => !Records?.length && !ErrorCode);
      if (!isEmpty || this.fetchWaitMs <= 0 || this.requests.length > 1 || this.destroyed) return response;
      await this.suspend();
    }
  }

  private async heartbeat(header: Header, body: Struct): Promise<Struct> {
    const { version } = this.broker.groups;
    const key = JSON.stringify([version, body]);
    if (version === undefined || this.lastHeartbeat?.key !== key)
      this.lastHeartbeat = { key, response: await this.upstream.send(header, body) };
    return this.lastHeartbeat.response;
  }

  private async awaitGroup(header: Header, body: Struct): Promise<Struct> {
    const isUnexpected = await this.broker.groups.removeAbandoned(this, body);
    if (isUnexpected && this.broker.topics.hasUncommitted(this.actor, [body.GroupId]))
      throw new Inconclusive(
        'search/diverged',
        `A jump of the clock made ${this.actor} rejoin its Kafka group, which repeats a record: run the test again.`,
      );
    const state = { isAnswered: false };
    const response = this.upstream
      .send(header, { ...body, SessionTimeoutMs: ENDLESS_MS, RebalanceTimeoutMs: ENDLESS_MS })
      .finally(() => {
        state.isAnswered = true;
        this.wake();
      });
    while (!(await Promise.race([response, setTimeout(GROUP_POLL_MS)]))) {
      if (this.broker.groups.isSuperseded(this, body)) {
        this.destroy();
        return { ...body, ErrorCode: ERRORS.REBALANCE_IN_PROGRESS };
      }
      if ((await this.broker.groups.isBlocked(header, body)) && !state.isAnswered) await this.suspend();
    }
    return response;
  }

  private suspend(): Promise<void> {
    this.broker.setBusy(this, false);
    return new Promise((resolve) => {
      this.resumeRequest = resolve;
    });
  }
}

/** A topic's replication settings would fail on one broker, and its compression would hide the records. */
function forSingleBroker(body: Struct): object {
  const Topics = body.Topics.map((topic) => ({
    ...topic,
    ReplicationFactor: -1,
    Configs: topic.Configs.filter(({ Name }) => !['min.insync.replicas', 'compression.type'].includes(Name)),
  }));
  return { ...body, Topics, ...TIMEOUT };
}

function failedProduce(body: Struct): Struct {
  const Responses = body.TopicData.map((topic) => ({
    ...topic,
    PartitionResponses: topic.PartitionData.map(({ Index }) => ({ Index, ErrorCode: ERRORS.NOT_ENOUGH_REPLICAS })),
  }));
  return { ...body, Responses };
}
