#!/usr/bin/env node
/**
 * Runs a node of this folder as a process: `run-node.mjs raft.mjs createRaft [BUG]`.
 */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

const [file, create, bug] = process.argv.slice(2);
const nodes = await import(new URL(file, import.meta.url).href);

let id;
let receive;
const send = (dest, body) => process.stdout.write(`${JSON.stringify({ src: id, dest, body })}\n`);
const after = (delayMs, act) => {
  const timer = setTimeout(() => act(), delayMs);
  return () => clearTimeout(timer);
};

/** The temporary directory lasts for the whole test run. */
const diskOf = (name) => {
  const path = join(tmpdir(), `${name}.json`);
  return {
    load: () => (existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : undefined),
    // Write and rename, so that a kill during the write leaves the old file intact.
    save: (state) => {
      writeFileSync(`${path}.new`, JSON.stringify(state));
      renameSync(`${path}.new`, path);
    },
  };
};

createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line);
  if (body.type !== 'init') {
    receive(src, body);
    return;
  }
  id = body.node_id;
  receive = nodes[create]({ id, ids: body.node_ids, send, after, random: Math.random, disk: diskOf(id), bug });
  send(src, { type: 'init_ok', in_reply_to: body.msg_id });
});
