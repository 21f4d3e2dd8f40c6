#!/usr/bin/env node
/**
 * A client of store-server.mjs: store-client.mjs ADDRESS [again | deny]. Both options are seeded bugs: when the
 * connection drops, `again` retries the request, and `deny` reports it as failed.
 */
import { createInterface } from 'node:readline';

const ATTEMPTS_MAX = 50;
const PAUSE_MS = 50;

const [, , address, bug] = process.argv;

async function ask(line, attempts = 1) {
  try {
    const response = await fetch(`http://${address}`, { method: 'POST', body: line });
    return await response.json();
  } catch (error) {
    if (bug !== 'again' || attempts === ATTEMPTS_MAX) {
      const isRejected = error.cause?.code === 'ECONNREFUSED';
      return { outcome: isRejected || bug === 'deny' ? 'failed' : 'unknown', error: String(error) };
    }
    await new Promise((resolve) => {
      setTimeout(resolve, PAUSE_MS);
    });
    return ask(line, attempts + 1);
  }
}

async function answer(line) {
  const { id } = JSON.parse(line);
  process.stdout.write(`${JSON.stringify({ id, ...(await ask(line)) })}\n`);
}

createInterface({ input: process.stdin }).on('line', (line) => {
  void answer(line);
});
