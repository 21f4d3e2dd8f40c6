// The database helpers and the router that the services share. `/ROUTE/a/b` calls the route with the arguments a and b.
import { createServer } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { Redis } from 'ioredis';
import pg from 'pg';

export const pool = new pg.Pool();
export const redis = new Redis(process.env.REDIS_URL, { lazyConnect: true });
const queryOn =
  (client) =>
  async (text, ...values) =>
    (await client.query(text, values)).rows;
export const sql = queryOn(pool);

export async function transaction(work, isolation = 'read committed') {
  const client = await pool.connect();
  try {
    await client.query(`begin isolation level ${isolation}`);
    const result = await work(queryOn(client));
    await client.query('commit');
    return result;
  } catch (error) {
    await client.query('rollback');
    if (error.code !== '40001') throw error;
  } finally {
    client.release();
  }
  return transaction(work, isolation);
}

export async function poll(work) {
  for (;;) {
    await work();
    await sleep(Number(process.env.POLL_MS ?? 1000));
  }
}

export function serve(routes) {
  const handle = async ({ url }, response) => {
    const [, route, ...parameters] = url.split('/');
    try {
      response.end(JSON.stringify({ result: await routes[route](...parameters) }));
    } catch (error) {
      response.writeHead(500).end(JSON.stringify({ error: error.message }));
    }
  };
  createServer((request, response) => void handle(request, response)).listen(process.env.PORT, '127.0.0.1');
}
