/** Five Redis clients that record a history as in docs/test/recording-histories.md. Arguments: workload, write port, read port. */
import { createConnection } from 'node:net';
// e2e/recorders.ts extracts this module from the guide.
import { record } from './recorder.mjs';

const [workload, writePort, readPort] = process.argv.slice(2);
const CAS = "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('set', KEYS[1], ARGV[2]) return 1 end return 0";

/** Sends one command at a time. */
function connect(port) {
  const socket = createConnection(Number(port), '127.0.0.1').setEncoding('utf8');
  const call = (...words) =>
    new Promise((resolve, reject) => {
      let text = '';
      const take = (chunk) => {
        text += chunk;
        const [head, value, end] = text.split('\r\n');
        const hasValue = head.startsWith('$') && head !== '$-1';
        if (value === undefined || (hasValue && end === undefined)) return;
        socket.off('data', take);
        if (head.startsWith('-')) reject(new Error(head));
        else if (hasValue) resolve(value);
        else if (head === '$-1') resolve(null);
        else resolve(head.startsWith(':') ? Number(head.slice(1)) : head.slice(1));
      };
      socket.on('data', take);
      const parts = words.map(String).map((word) => `$${Buffer.byteLength(word)}\r\n${word}\r\n`);
      socket.write(`*${parts.length}\r\n${parts.join('')}`);
    });
  return { call, close: () => socket.end() };
}

async function client(id) {
  const primary = connect(writePort);
  const reader = connect(readPort);
  const pick = (choices) => Math.floor(Math.random() * choices);
  for (let step = 0; step < 60; step++) {
    if (workload === 'incr') await record(id, 'incr', null, () => primary.call('INCR', 'n'));
    else if (workload === 'lock') {
      const got = await record(id, 'acquire', null, () => primary.call('SET', 'lock', id, 'NX'));
      if (got !== null) await record(id, 'release', null, () => primary.call('DEL', 'lock'));
    } else if (pick(2) === 0) await record(id, 'read', null, () => reader.call('GET', workload));
    else if (workload === 'cas') {
      const from = pick(3);
      const to = pick(3);
      await record(id, 'cas', [from, to], () => primary.call('EVAL', CAS, 1, 'cas', from, to));
    } else {
      const value = 1000 * id + step;
      await record(id, 'write', value, () => primary.call('SET', 'register', value));
    }
  }
  primary.close();
  reader.close();
}

const first = connect(writePort);
await first.call('SET', 'cas', 0);
first.close();
await Promise.all([0, 1, 2, 3, 4].map(client));
