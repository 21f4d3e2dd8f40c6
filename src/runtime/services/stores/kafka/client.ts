/** One TCP connection to the broker. It repeats a request while the broker is not ready, which takes real time. */
import type { Socket } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { Inconclusive } from '../../../../kernel/services/testbed.ts';
import { splitFrames } from './bytes.ts';
import { type Codec, errorsOf, type Header, type Struct } from './codec.ts';

export const ERRORS = {
  UNKNOWN_TOPIC_OR_PARTITION: 3,
  LEADER_NOT_AVAILABLE: 5,
  NOT_LEADER_OR_FOLLOWER: 6,
  MESSAGE_TOO_LARGE: 10,
  COORDINATOR_LOAD_IN_PROGRESS: 14,
  COORDINATOR_NOT_AVAILABLE: 15,
  NOT_COORDINATOR: 16,
  INVALID_TOPIC_EXCEPTION: 17,
  NOT_ENOUGH_REPLICAS: 19,
  ILLEGAL_GENERATION: 22,
  UNKNOWN_MEMBER_ID: 25,
  REBALANCE_IN_PROGRESS: 27,
};
const NOT_READY = /LEADER|COORDINATOR/;
/** The versions of quorate's own requests. */
const VERSIONS = {
  Metadata: 12,
  Produce: 9,
  Fetch: 12,
  CreateTopics: 7,
  DeleteTopics: 5,
  DeleteRecords: 2,
  DescribeGroups: 5,
  LeaveGroup: 2,
};
export const RETRY_MS = 20;

export class KafkaClient {
  private readonly socket: Socket;
  private readonly codec: Codec;
  private readonly id: string;
  private readonly pending: { resolve(bytes: Buffer): void; reject(error: Error): void }[] = [];

  constructor(socket: Socket, codec: Codec, id: string) {
    this.socket = socket;
    this.codec = codec;
    this.id = id;
    socket.on(
      'data',
      splitFrames((bytes) => this.pending.shift()?.resolve(bytes)),
    );
    socket.on('close', () => this.rejectPending());
  }

  call(api: keyof typeof VERSIONS, body: object): Promise<Struct> {
    return this.send({ api, version: VERSIONS[api], correlationId: 0 }, body);
  }

  async send(header: Header, body: object): Promise<Struct> {
    const request = this.codec.encodeRequest(header, this.id, body);
    const createsTopics = header.api === 'Metadata' && (body as Struct).AllowAutoTopicCreation !== 0;
    const isTemporary = (code: number): boolean =>
      NOT_READY.test(errorName(code)) || (createsTopics && code === ERRORS.UNKNOWN_TOPIC_OR_PARTITION);
    for (;;) {
      const response = this.codec.decodeResponse(header, await this.exchange(request));
      if (!errorsOf(response).some(isTemporary)) return response;
      await setTimeout(RETRY_MS);
    }
  }

  exchange(request: Buffer): Promise<Buffer> {
    return new Promise((resolve, reject) => {
      this.pending.push({ resolve, reject });
      if (this.socket.destroyed) this.rejectPending();
      else this.socket.write(request);
    });
  }

  close(): void {
    this.socket.destroy();
  }

  private rejectPending(): void {
    for (const call of this.pending.splice(0))
      call.reject(
        new Inconclusive('store/failed', 'Kafka closed a connection: check that the client supports its version.'),
      );
  }
}

/** The name of the first error in a response. */
export function errorOf(response: Struct): string | undefined {
  return errorsOf(response).map(errorName)[0];
}

function errorName(code: number): string {
  return Object.entries(ERRORS).find(([, each]) => each === code)?.[0] ?? `error code ${code}`;
}
