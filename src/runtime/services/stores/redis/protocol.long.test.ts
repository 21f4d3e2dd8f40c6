/** The oracle for the proxy is a direct connection to the same server. */
import { connect } from 'node:net';
import { beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { writeCommand } from '../../../../kernel/resp.ts';
import type { Reply } from '../../../../kernel/services/statement.ts';
import type { Testbed } from '../../../../kernel/services/testbed.ts';
import { LOOPBACK } from '../../proxy/link.ts';
import { directUrl, proxiedUrl, StoreProject } from '../testdata/store-project.ts';

const START = '$5\r\nstart\r\n';
const END = '$3\r\nend\r\n';

let testbed: Testbed;
let direct: string;
let proxied: string;

beforeAll(async () => {
  const project = new StoreProject();
  testbed = await project.open('redis', undefined);
  [direct, proxied] = [await directUrl(testbed, 'redis'), await proxiedUrl(testbed, 'redis')];
  return () => project.close();
});

/** Sends the steps, which `;` separates, and delivers each round trip. The commands of a pipeline are joined by `&`. */
async function converse(url: string, script: string): Promise<string> {
  const socket = connect(Number(new URL(url).port), LOOPBACK).setNoDelay();
  onTestFinished(() => void socket.destroy());
  let bytes = '';
  socket.on('data', (chunk: Buffer) => {
    bytes += chunk.toString();
  });
  const replies: Reply[] = [];
  let released = 0;
  const deliver = async (): Promise<boolean> => {
    await testbed.settle();
    for (const trip of testbed.held()) {
      released++;
      trip.release('deliver', (reply) => replies.push(reply));
    }
    return bytes.endsWith(END);
  };
  for (const step of `FLUSHALL; ${script}; ECHO end`.split('; ')) {
    const commands = step.split(' & ').map((command) => writeCommand(command.split(' ')));
    await new Promise((resolve) => socket.write(Buffer.concat(commands), resolve));
    await deliver();
  }
  await expect.poll(deliver).toBe(true);
  expect(replies).toHaveLength(released);
  return bytes.slice(bytes.indexOf(START) + START.length, -END.length);
}

describe.each([2, 3])('RESP%i', (version) => {
  const hello = `HELLO ${version}; ECHO start`;

  test.each([
    'CLIENT REPLY SKIP; INCR n; INCR n',
    'client reply skip; client reply skip; NOSUCH; INCR n',
    'CLIENT REPLY OFF; INCR n; CLIENT REPLY SKIP; INCR n; MULTI; INCR n; EXEC; CLIENT REPLY ON',
    'CLIENT REPLY OFF; INCR n; RESET',
    'CLIENT REPLY NEVER; WAIT 0 0; WAIT 1 soon',
    'RPUSH l subscribe a 1; SUBSCRIBE a b; PSUBSCRIBE c*; UNSUBSCRIBE; LRANGE l 0 -1; PUNSUBSCRIBE; LRANGE l 0 -1',
    'RPUSH l unsubscribe a 0; UNSUBSCRIBE; LRANGE l 0 -1; SUBSCRIBE a a; UNSUBSCRIBE a b; LRANGE l 0 -1',
    'RPUSH l message a b; SUBSCRIBE a; PING; RESET; LRANGE l 0 -1',
  ])('the client gets the bytes of a direct connection: %s', async (commands) => {
    for (const steps of [commands, commands.replaceAll('; ', ' & ')]) {
      const script = `${hello}; ${steps}; GET n`;
      expect(await converse(proxied, script)).toBe(await converse(direct, script));
    }
  });

  test('WAIT reports the requested replicas at once', async () => {
    const bytes = await converse(proxied, `${hello}; SET n 1 & WAIT 1 200; WAIT 2 0; WAITAOF 1 2 0`);
    expect(bytes).toBe('+OK\r\n:1\r\n:2\r\n*2\r\n:1\r\n:2\r\n');
  });
});

test('a blocking pop has one template for every order of its queues', async () => {
  const socket = connect(Number(new URL(proxied).port), LOOPBACK);
  onTestFinished(() => void socket.destroy());
  for (const command of ['RPUSH a 1 2', 'BRPOP b a 1', 'BRPOP a b 1']) {
    socket.write(writeCommand(command.split(' ')));
    await expect.poll(() => testbed.settle().then(() => testbed.held().length)).toBe(1);
    const [trip] = testbed.held();
    expect(trip).toMatchObject({ template: `${command.slice(0, 5)} a`, text: command });
    await new Promise((resolve) => trip!.release('deliver', resolve));
  }
});
