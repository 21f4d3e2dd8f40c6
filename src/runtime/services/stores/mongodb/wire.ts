/** The framing of MongoDB's wire protocol: OP_MSG, and the OP_QUERY and OP_REPLY of a handshake. */
import { type DeserializeOptions, type Document, deserialize, serialize } from 'bson';

const OP_REPLY = 1;
const OP_QUERY = 2_004;
const OP_MSG = 2_013;
const CHECKSUM_PRESENT = 1;
const MORE_TO_COME = 2;
const OFFSET = { requestId: 4, opcode: 12, flags: 16, sections: 20, replyDocument: 36 };

/** Keeps the BSON types, so that a document can be serialized again. */
export const LOSSLESS: DeserializeOptions = { promoteValues: false };

export interface Message {
  readonly bytes: Buffer;
  readonly requestId: number;
  /** Includes the document sequences, as arrays. */
  readonly body: Document;
  readonly expectsReply: boolean;
}

/** Returns undefined until the message is complete, and throws if it is malformed. */
export function decode(buffered: Buffer, options: DeserializeOptions = {}): Message | undefined {
  if (buffered.length < OFFSET.sections) return undefined;
  const opcode = buffered.readInt32LE(OFFSET.opcode);
  if (![OP_REPLY, OP_QUERY, OP_MSG].includes(opcode)) throw new Error(`the opcode ${opcode}`);
  if (buffered.length < buffered.readUInt32LE(0)) return undefined;
  const bytes = buffered.subarray(0, buffered.readUInt32LE(0));
  const message = { bytes, requestId: bytes.readInt32LE(OFFSET.requestId), expectsReply: true };
  const endOf = (offset: number): number => offset + bytes.readUInt32LE(offset);
  const documentAt = (offset: number): Document => parseDocument(bytes.subarray(offset, endOf(offset)), options);
  if (opcode === OP_REPLY) return { ...message, body: documentAt(OFFSET.replyDocument) };
  // The name of a collection and two counts precede the query.
  if (opcode === OP_QUERY) return { ...message, body: documentAt(bytes.indexOf(0, OFFSET.sections) + 9) };
  const flags = bytes.readUInt32LE(OFFSET.flags);
  const [body, sequences]: [Document, Document] = [{}, {}];
  for (
    let offset = OFFSET.sections;
    offset < bytes.length - 4 * (flags & CHECKSUM_PRESENT);
    offset = endOf(offset + 1)
  ) {
    if (bytes[offset] === 0) {
      Object.assign(body, documentAt(offset + 1));
      continue;
    }
    const nameEnd = bytes.indexOf(0, offset + 5);
    const documents: Document[] = [];
    for (let each = nameEnd + 1; each < endOf(offset + 1); each = endOf(each)) documents.push(documentAt(each));
    sequences[bytes.toString('utf8', offset + 5, nameEnd)] = documents;
  }
  return { ...message, body: { ...body, ...sequences }, expectsReply: !(flags & MORE_TO_COME) };
}

/** The server accepts regular expressions and text that JavaScript would reject. */
export function parseDocument(bytes: Uint8Array, options: DeserializeOptions = {}): Document {
  return deserialize(bytes, { bsonRegExp: true, validation: { utf8: false }, ...options });
}

/** `documents` are those of an insert, in BSON. */
export function encodeCommand(body: Document, requestId = 0, documents: readonly Uint8Array[] = []): Buffer {
  const header = Buffer.alloc(OFFSET.sections + 1);
  header.writeInt32LE(requestId, OFFSET.requestId);
  header.writeInt32LE(OP_MSG, OFFSET.opcode);
  const sequence = [Buffer.of(1), withLength([Buffer.from('\0\0\0\0documents\0'), ...documents])];
  return withLength([header, serialize(body), ...(documents.length > 0 ? sequence : [])]);
}

/** Overrides fields of a reply. An undefined field is removed. */
export function editReply(reply: Buffer, fields: Document): Buffer {
  const start = reply.readInt32LE(OFFSET.opcode) === OP_REPLY ? OFFSET.replyDocument : OFFSET.sections + 1;
  const body = serialize({ ...decode(reply, LOSSLESS)?.body, ...fields }, { ignoreUndefined: true });
  return withLength([reply.subarray(0, start), body]).fill(0, OFFSET.flags, OFFSET.sections);
}

function withLength(parts: readonly Uint8Array[]): Buffer {
  const bytes = Buffer.concat(parts);
  bytes.writeInt32LE(bytes.length);
  return bytes;
}
