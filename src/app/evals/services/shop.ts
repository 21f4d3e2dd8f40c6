/** A web shop on Redis without dependencies. Each endpoint has a guarantee, a correct handler and one with a bug. */

export const ENDPOINT_NAMES = ['buy', 'pay', 'signup', 'deposit'] as const;
export type EndpointName = (typeof ENDPOINT_NAMES)[number];

interface Endpoint {
  readonly guarantee: string;
  readonly handler: (hasBug: boolean) => string;
}

export const ENDPOINTS: Readonly<Record<EndpointName, Endpoint>> = {
  buy: {
    guarantee: 'POST /buy {seat, user}: a seat is confirmed to at most one user.',
    handler: (hasBug) => `async buy({ seat, user }) {
    if (!(await redis('EXISTS', 'seat:' + seat))) await redis('${hasBug ? 'SET' : 'SETNX'}', 'seat:' + seat, user);
    return { user, confirmed: (await redis('GET', 'seat:' + seat)) === String(user) };
  }`,
  },
  pay: {
    guarantee: 'POST /pay {order}: an order is charged at most once.',
    handler: (hasBug) => `async pay({ order }) {
    if (await redis('EXISTS', 'paid:' + order)) return {};
    await redis('SET', 'key:' + order, randomUUID()${hasBug ? '' : ", 'NX'"});
    await provider('/charges', { order }, { 'Idempotency-Key': await redis('GET', 'key:' + order) });
    await redis('SET', 'paid:' + order, 1);
    return {};
  }`,
  },
  signup: {
    guarantee: 'POST /signup {user}: after status 200, the user gets at least one mail.',
    handler: (hasBug) => `async signup({ user }) {
    if (${hasBug ? "!(await redis('SETNX', 'user:' + user, 'new'))" : "await redis('EXISTS', 'user:' + user)"}) return {};
    await provider('/mails', { user });
    await redis('SET', 'user:' + user, 'welcomed');
    return {};
  }`,
  },
  deposit: {
    guarantee: 'POST /deposit {id, amount}: after status 200, the key balance includes that deposit exactly once.',
    handler: (hasBug) => `async deposit({ id, amount }) {
    ${
      hasBug
        ? "if (await redis('SADD', 'deposits', id)) await redis('INCRBY', 'balance', amount);"
        : `await redis('EVAL', "if redis.call('SADD', KEYS[1], ARGV[1]) == 1 then redis.call('INCRBY', KEYS[2], ARGV[2]) end", 2, 'deposits', 'balance', id, amount);`
    }
    return {};
  }`,
  },
};

export function shopText(names: readonly EndpointName[], bug?: EndpointName): string {
  return String.raw`import { randomUUID } from 'node:crypto';
import { createServer, request } from 'node:http';
import { connect } from 'node:net';
import { json } from 'node:stream/consumers';

const handlers = {
  ${names.map((name) => ENDPOINTS[name].handler(name === bug)).join(',\n  ')},
};

async function redis(...words) {
  const socket = connect(process.env.REDIS_PORT, process.env.REDIS_HOST);
  const parts = words.map(String).flatMap((word) => ['$' + Buffer.byteLength(word), word]);
  socket.write(['*' + words.length, ...parts, ''].join('\r\n'));
  for await (const chunk of socket) {
    const [head, value] = String(chunk).split('\r\n');
    if (head[0] === '-') throw new Error(head);
    return head[0] === ':' ? Number(head.slice(1)) : value;
  }
  throw new Error('Redis closed the connection');
}

function provider(path, body, headers) {
  return new Promise((resolve, reject) => {
    const options = { method: 'POST', headers: { 'Content-Type': 'application/json', ...headers } };
    request(process.env.PROVIDER_URL + path, options, (reply) => (reply.resume().statusCode === 200 ? resolve : reject)())
      .on('error', reject)
      .end(JSON.stringify(body));
  });
}

createServer((message, response) => {
  json(message)
    .then((body) => handlers[message.url.slice(1)](body))
    .then((result) => response.end(JSON.stringify(result)), () => response.writeHead(503).end('{}'));
}).listen(process.env.PORT, '127.0.0.1');
`;
}
