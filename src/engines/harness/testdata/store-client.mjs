#!/usr/bin/env node
/**
 * A client of store-server.mjs: store-client.mjs ADDRESS [again | deny]. `again` asks again when the connection ends, and
 * `deny` says then that nothing was done; both are mistakes.
 */
import { createInterface } from 'node:readline';

const ATTEMPTS_MAX = 50;
const PAUSE_MS = 50;

const [, , address, mistake] = process.argv;

async function ask(line, attempts = 1) {
  try {
    const response = await fetch(`http://${address}`, { method: 'POST', body: line });
    return await response.json();
  } catch (error) {
    if (mistake !== 'again' || attempts === ATTEMPTS_MAX) {
      const isRefused = error.cause?.code === 'ECONNREFUSED';
      return { outcome: isRefused || mistake === 'deny' ? 'failed' : 'unknown', error: String(error) };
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
