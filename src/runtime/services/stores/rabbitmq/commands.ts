/** Reads and writes AMQP 0-9-1 commands with amqplib's codec. A command is a method frame with its content frames. */
// @ts-expect-error The generated codec has no type declarations.
import untypedCodec from 'amqplib/lib/defs.js';

export const PROTOCOL_HEADER = Buffer.from('AMQP\x00\x00\x09\x01');
export const FRAME_BYTES_MAX = 131_072;
const FRAME = { method: 1, body: 3, heartbeat: 8, prefixBytes: 7, end: 0xce };
export const HEARTBEAT = encodeFrame(FRAME.heartbeat, 0, Buffer.alloc(0));
const BASIC_CLASS = 60;
const HAS_CONTENT = /^Basic(?:Publish|Return|Deliver|GetOk)$/;

export type Table = Readonly<Record<string, unknown>>;

/** The arguments that quorate reads. Each method has only some of them. */
export type Fields = Readonly<
  Record<
    'queue' | 'exchange' | 'routingKey' | 'source' | 'destination' | 'type' | 'consumerTag' | 'replyText',
    string
  > &
    Record<'deliveryTag' | 'heartbeat' | 'prefetchCount' | 'messageCount', number> & {
      clientProperties?: { platform?: unknown };
    } & Record<
      'multiple' | 'requeue' | 'noAck' | 'nowait' | 'passive' | 'exclusive' | 'autoDelete' | 'redelivered' | 'global',
      boolean
    > & {
      arguments?: Table;
    }
>;

export interface Command {
  /** The method, such as `BasicPublish`, or `ProtocolHeader`, `Heartbeat` or `Unsupported`. */
  readonly name: string;
  readonly channel: number;
  readonly fields: Fields;
  readonly properties: Table;
  readonly body: Buffer;
  readonly bytes: Buffer;
}

interface Codec {
  readonly [method: string]: unknown;
  info(id: number): { readonly name: string };
  decode(id: number, bytes: Buffer): Fields;
  encodeMethod(id: unknown, channel: number, fields: Table): Buffer;
  encodeProperties(id: number, channel: number, size: number, properties: Table): Buffer;
}

interface Frame {
  readonly channel: number;
  readonly payload: Buffer;
  readonly end: number;
}

const codec = untypedCodec as Codec;
const EMPTY = { channel: 0, fields: {} as Fields, properties: {}, body: Buffer.alloc(0) };

/**
 * Returns undefined until the first command is complete. Channels may interleave their frames, so it reorders `bytes` in
 * place to make that command contiguous.
 */
export function readCommand(bytes: Buffer): Command | undefined {
  if (bytes.length < PROTOCOL_HEADER.length) return undefined;
  if (PROTOCOL_HEADER.equals(bytes.subarray(0, PROTOCOL_HEADER.length)))
    return { ...EMPTY, name: 'ProtocolHeader', bytes: PROTOCOL_HEADER };
  if (bytes[0] === FRAME.heartbeat) return { ...EMPTY, name: 'Heartbeat', bytes: HEARTBEAT };
  try {
    if (bytes[0] === FRAME.method) return readMethod(bytes);
  } catch {
    // The codec does not know the method or a field type.
  }
  return { ...EMPTY, name: 'Unsupported', bytes };
}

export function encodeMethod(name: string, channel: number, fields: Table = {}): Buffer {
  return codec.encodeMethod(codec[name], channel, fields);
}

export function encodePublish(channel: number, fields: Table, properties: Table, body: Buffer): Buffer {
  const frames = [
    encodeMethod('BasicPublish', channel, fields),
    codec.encodeProperties(BASIC_CLASS, channel, body.length, properties),
  ];
  const size = FRAME_BYTES_MAX - FRAME.prefixBytes - 1;
  for (let start = 0; start < body.length; start += size)
    frames.push(encodeFrame(FRAME.body, channel, body.subarray(start, start + size)));
  return Buffer.concat(frames);
}

/** Whether the broker answers this command of a client. A confirm is not such an answer. */
export function isSynchronous({ name, channel, fields }: Command): boolean {
  return channel > 0 && !fields.nowait && !/^Basic(?:Publish|Ack|Nack|Reject|RecoverAsync)$|Ok$/.test(name);
}

function readMethod(bytes: Buffer): Command | undefined {
  let frame = readFrame(bytes, 0);
  if (frame === undefined) return undefined;
  const { channel, payload } = frame;
  const id = payload.readUInt32BE();
  const { name } = codec.info(id);
  const method = { ...EMPTY, name, channel, fields: codec.decode(id, payload.subarray(4)) };
  if (!HAS_CONTENT.test(name)) return { ...method, bytes: bytes.subarray(0, frame.end) };
  frame = readContentFrame(bytes, frame);
  if (frame === undefined) return undefined;
  const header = frame.payload;
  const chunks: Buffer[] = [];
  for (let missing = Number(header.readBigUInt64BE(4)); missing > 0; missing -= frame.payload.length) {
    frame = readContentFrame(bytes, frame);
    if (frame === undefined) return undefined;
    chunks.push(frame.payload);
  }
  const properties = codec.decode(BASIC_CLASS, header.subarray(12));
  return { ...method, properties, body: Buffer.concat(chunks), bytes: bytes.subarray(0, frame.end) };
}

/** Moves the next frame of the same channel directly behind `previous`. */
function readContentFrame(bytes: Buffer, previous: Frame): Frame | undefined {
  let start = previous.end;
  let frame = readFrame(bytes, start);
  while (frame !== undefined && frame.channel !== previous.channel) {
    start = frame.end;
    frame = readFrame(bytes, start);
  }
  if (frame === undefined || start === previous.end) return frame;
  Buffer.concat([bytes.subarray(start, frame.end), bytes.subarray(previous.end, start)]).copy(bytes, previous.end);
  return readFrame(bytes, previous.end);
}

function readFrame(bytes: Buffer, start: number): Frame | undefined {
  const offset = start + FRAME.prefixBytes;
  const end = bytes.length < offset ? Infinity : offset + bytes.readUInt32BE(start + 3) + 1;
  if (bytes.length < end) return undefined;
  return { channel: bytes.readUInt16BE(start + 1), payload: bytes.subarray(offset, end - 1), end };
}

function encodeFrame(type: number, channel: number, payload: Buffer): Buffer {
  const prefix = Buffer.alloc(FRAME.prefixBytes, type);
  prefix.writeUInt16BE(channel, 1);
  prefix.writeUInt32BE(payload.length, 3);
  return Buffer.concat([prefix, payload, Buffer.of(FRAME.end)]);
}
