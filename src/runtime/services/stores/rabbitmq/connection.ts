/** A connection to the broker whose commands are recorded. The actors, the seed command and quorate itself all use one. */
import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';
import type { Agent } from './agent.ts';
import { type BrokerState, Channel } from './channel.ts';
import { type Command, encodeMethod, readCommand } from './commands.ts';

export interface Broker extends BrokerState {
  readonly connections: Set<Connection>;
  /** The testbed is not idle while this set has a member. */
  readonly busy: Set<object>;
  readonly agent: Pick<Agent, 'call'>;
  openSocket(): Socket;
  onUnsupported(feature: string): void;
}

/** The interval that a production broker proposes. */
export const DEFAULT_HEARTBEAT_MS = 60_000;
/** The broker closes a connection after two to three silent heartbeat intervals. */
const SILENT_INTERVALS_MAX = 3;
const UNKNOWN_TAG = Number.MAX_SAFE_INTEGER;
const CLOSE = encodeMethod('ConnectionClose', 0, { replyCode: 200, replyText: '', classId: 0, methodId: 0 });

/** Emits `command` for each command of the broker. */
export class Connection extends Duplex {
  readonly actor: string | null;
  readonly channels = new Map<number, Channel>();
  /** The interval that the client negotiated, or 0. */
  heartbeatMs = 0;
  /** The time of day at which the broker would miss the client's heartbeats. */
  timeoutAtMs = Infinity;
  hasTimedOut = false;
  private readonly broker: Broker;
  private readonly socket: Socket;
  private readonly unread = { client: Buffer.alloc(0), broker: Buffer.alloc(0) };
  private isOpen = false;
  private silentMs = 0;
  private toleratesJumps = false;

  constructor(actor: string | null, broker: Broker) {
    super({ read: () => {} });
    this.actor = actor;
    this.broker = broker;
    this.socket = broker.openSocket();
    broker.connections.add(this);
    let reading = Promise.resolve();
    const close = (): void => void this.destroy();
    this.socket.on('data', (bytes: Buffer) => {
      reading = reading.then(() => this.onBrokerData(bytes)).catch(close);
    });
    this.socket.on('close', () => void reading.then(close));
    this.on('finish', close);
  }

  get awaitsBroker(): boolean {
    return [...this.channels.values()].some((channel) => channel.awaitsBroker);
  }

  /** A client may take a longer jump for missed heartbeats and reconnect, which would requeue its deliveries without a fault. */
  get jumpMsMax(): number {
    const hasDeliveries = [...this.channels.values()].some(({ deliveries }) => deliveries.size > 0);
    return this.heartbeatMs > 0 && hasDeliveries ? this.heartbeatMs / 2 : Infinity;
  }

  /** Closes the connection of a consumer whose handler blocks its heartbeats. */
  advance(ms: number): void {
    const { jumpMsMax } = this;
    if (jumpMsMax === Infinity) return;
    this.silentMs += Math.min(ms, jumpMsMax);
    if (this.silentMs > SILENT_INTERVALS_MAX * this.heartbeatMs) this.timeoutAtMs = 0;
  }

  timeOut(): void {
    this.hasTimedOut = true;
    this.destroy();
  }

  /** An unknown delivery tag makes the broker close the channel with the same code as its own consumer timeout. */
  timeOutChannel(number: number): void {
    this.socket.write(encodeMethod('BasicAck', number, { deliveryTag: UNKNOWN_TAG }));
  }

  override _write(bytes: Buffer, _encoding: string, done: () => void): void {
    this.silentMs = 0;
    const commands = this.commandsOf('client', bytes);
    for (const command of commands) this.onClientCommand(command);
    this.socket.write(Buffer.concat(commands.map(withoutHeartbeats)));
    this.updateBusy();
    done();
  }

  /** After an abrupt close, it would be a race whether the broker executes the last commands. */
  override _destroy(error: Error | null, done: (error: Error | null) => void): void {
    if (this.isOpen) this.socket.write(CLOSE);
    else this.socket.destroy();
    this.closeChannels();
    this.broker.connections.delete(this);
    done(error);
  }

  private onClientCommand(command: Command): void {
    const { name, channel, fields } = command;
    const feature = unsupportedFeature(command);
    if (feature !== undefined) this.broker.onUnsupported(feature);
    if (name === 'ConnectionStartOk') this.toleratesJumps = !mayBeGoClient(command);
    if (name === 'ConnectionTuneOk') this.heartbeatMs = 1_000 * fields.heartbeat;
    if (name === 'ChannelOpen') this.channels.set(channel, new Channel(this.actor, this.broker));
    this.channels.get(channel)?.onClientCommand(command);
    if (name === 'ConnectionClose') this.closeChannels();
    if (name === 'Unsupported') this.destroy();
  }

  private async onBrokerData(bytes: Buffer): Promise<void> {
    for (const command of this.commandsOf('broker', bytes)) {
      const { name, channel } = command;
      // The log needs the routing of a message before its delivery.
      if (name === 'BasicDeliver' || name === 'BasicGetOk') await this.broker.agent.call('sync');
      if (name === 'ConnectionOpenOk') this.isOpen = true;
      this.channels.get(channel)?.onBrokerCommand(command);
      if (name.startsWith('ChannelClose')) this.closeChannel(channel);
      if (name.startsWith('ConnectionClose')) this.closeChannels();
      this.updateBusy();
      this.emit('command', command);
      if (!this.destroyed)
        this.push(name === 'ConnectionTune' ? this.withHeartbeat(command) : withTimeoutReason(command));
      else if (name.startsWith('ConnectionClose')) this.socket.destroy();
    }
  }

  /** Seeds and checks get no heartbeats from the proxy. */
  private withHeartbeat({ fields, bytes }: Command): Buffer {
    if (this.actor === null || !this.toleratesJumps) return bytes;
    return encodeMethod('ConnectionTune', 0, { ...fields, heartbeat: DEFAULT_HEARTBEAT_MS / 1_000 });
  }

  private commandsOf(sender: 'client' | 'broker', bytes: Buffer): Command[] {
    const commands: Command[] = [];
    let rest = Buffer.concat([this.unread[sender], bytes]);
    for (let command = readCommand(rest); command !== undefined; command = readCommand(rest)) {
      commands.push(command);
      rest = rest.subarray(command.bytes.length);
    }
    this.unread[sender] = rest;
    return commands;
  }

  /** The broker may sleep on a real timer before it answers, for example to batch its writes. */
  private updateBusy(): void {
    if (this.awaitsBroker) this.broker.busy.add(this);
    else this.broker.busy.delete(this);
  }

  private closeChannels(): void {
    this.isOpen = false;
    for (const number of this.channels.keys()) this.closeChannel(number);
    this.updateBusy();
  }

  private closeChannel(number: number): void {
    this.channels.get(number)?.requeue();
    this.channels.delete(number);
  }
}

/** With heartbeats, Go's client disconnects at each long jump of the clock. Custom properties replace its platform. */
function mayBeGoClient({ fields: { clientProperties } }: Command): boolean {
  return typeof clientProperties?.platform !== 'string' || /^go/i.test(clientProperties.platform);
}

/** The broker would expect heartbeats in real time. */
function withoutHeartbeats({ name, fields, bytes }: Command): Buffer {
  if (name === 'Heartbeat') return Buffer.alloc(0);
  return name === 'ConnectionTuneOk' ? encodeMethod(name, 0, { ...fields, heartbeat: 0 }) : bytes;
}

function withTimeoutReason({ name, channel, fields, bytes }: Command): Buffer {
  if (name !== 'ChannelClose' || !fields.replyText.endsWith(String(UNKNOWN_TAG))) return bytes;
  const replyText = `PRECONDITION_FAILED - delivery acknowledgement on channel ${channel} timed out`;
  return encodeMethod(name, channel, { ...fields, replyText });
}

function unsupportedFeature({ name, fields }: Command): string | undefined {
  if (name === 'Unsupported') return 'a protocol other than AMQP 0-9-1';
  if (fields.arguments?.['x-queue-type'] === 'stream') return `the stream ${fields.queue}`;
  return name === 'ExchangeDeclare' && fields.type.startsWith('x-') ? `the exchange type ${fields.type}` : undefined;
}
