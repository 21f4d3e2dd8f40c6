/** The part of DNS (RFC 1035, section 4) that isolation needs: the name in a query, and a response with IPv4 addresses. */
const HEADER_BYTES = 12;
const TYPE_A = 1;
const FLAGS = { found: 0x8180, noSuchName: 0x8183 };
/** A pointer to the name of the question, type A, class IN, a TTL of 0, and 4 bytes of data. */
const A_RECORD = Buffer.from('c00c00010001000000000004', 'hex');

export interface DnsQuery {
  readonly name: string;
  /** Without addresses, the response is NXDOMAIN. */
  readonly respond: (addresses: readonly string[]) => Buffer;
}

export function parseDnsQuery(packet: Buffer): DnsQuery | undefined {
  const labels: string[] = [];
  let offset = HEADER_BYTES;
  for (let length = packet[offset]; length; length = packet[offset]) {
    labels.push(packet.toString('latin1', offset + 1, offset + 1 + length));
    offset += 1 + length;
  }
  const name = labels.join('.').toLowerCase();
  if (offset + 5 > packet.length || packet.readUInt16BE(4) !== 1 || !/^[\w.-]+$/.test(name)) return undefined;
  const respond = (addresses: readonly string[]): Buffer => {
    const answers = packet.readUInt16BE(offset + 1) === TYPE_A ? addresses : [];
    const head = Buffer.from(packet.subarray(0, offset + 5)).fill(0, 6, HEADER_BYTES);
    head.writeUInt16BE(addresses.length > 0 ? FLAGS.found : FLAGS.noSuchName, 2);
    head.writeUInt16BE(answers.length, 6);
    return Buffer.concat([head, ...answers.flatMap((ip) => [A_RECORD, Buffer.from(ip.split('.').map(Number))])]);
  };
  return { name, respond };
}
