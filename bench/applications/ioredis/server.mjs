import { readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import Redis from 'ioredis';

const reconnects = readFileSync('variant', 'utf8').trim() === 'reconnectOnError';
const redis = new Redis(
  process.env.REDIS_URL,
  reconnects ? { reconnectOnError: ({ message }) => message.includes('READONLY') } : {},
);
const handle = () => redis.incr('visits');

createServer((request, response) => {
  handle(request).then(
    (body) => response.end(JSON.stringify(body)),
    (error) => response.writeHead(500).end(error.message),
  );
}).listen(process.env.PORT);
