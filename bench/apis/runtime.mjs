// The messaging and the write-ahead log that the three systems share.
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

export const REJECTED = { type: 'error', code: 22 };
export const INDETERMINATE = { type: 'error', code: 13 };
const RPC_TIMEOUT_MS = 250;

const pending = new Map();
let self;
// A response to a request from before a restart must match no new request.
let lastId = Math.floor(Math.random() * 2 ** 48);

export const uniqueId = () => `${self}-${++lastId}`;
export const send = (dest, body) => process.stdout.write(`${JSON.stringify({ src: self, dest, body })}\n`);

/** Resolves with the response, or with undefined on a timeout. */
export function rpc(dest, body) {
  const id = ++lastId;
  send(dest, { ...body, msg_id: id });
  return new Promise((resolve) => {
    const settle = (response) => {
      clearTimeout(timer);
      pending.delete(id);
      resolve(response);
    };
    const timer = setTimeout(settle, RPC_TIMEOUT_MS);
    pending.set(id, settle);
  });
}

/** `start` receives the init message and returns a handler for each message type. */
export function serve(start) {
  let handlers = {};
  createInterface({ input: process.stdin }).on('line', (line) => void handle(line));
  async function handle(line) {
    const { src, dest, body } = JSON.parse(line);
    if (body.in_reply_to !== undefined) return pending.get(body.in_reply_to)?.(body);
    self = dest;
    if (body.type === 'init') handlers = { ...start(body), init() {} };
    if (handlers[body.type] === undefined) return;
    const fields = await handlers[body.type](body);
    if (body.msg_id !== undefined) send(src, { type: `${body.type}_ok`, ...fields, in_reply_to: body.msg_id });
  }
}

/** Replays the node's log through `apply`, and discards a torn tail. */
export function openLog(apply) {
  const path = join(tmpdir(), `${self}.log`);
  const lineOf = (record) => `${JSON.stringify(record)}\n`;
  let file;
  function rewrite(records) {
    if (file !== undefined) fs.closeSync(file);
    file = fs.openSync(`${path}.new`, 'w');
    fs.writeSync(file, records.map(lineOf).join(''));
    fs.fsyncSync(file);
    fs.renameSync(`${path}.new`, path);
    const directory = fs.openSync(tmpdir(), 'r');
    fs.fsyncSync(directory);
    fs.closeSync(directory);
  }
  function append(record, { sync = true } = {}) {
    fs.writeSync(file, lineOf(record));
    if (sync) fs.fsyncSync(file);
    apply(record);
  }
  const recovered = fs.existsSync(path) ? parseRecords(fs.readFileSync(path, 'utf8')) : [];
  rewrite(recovered);
  for (const record of recovered) apply(record);
  return { append, rewrite };
}

function parseRecords(text) {
  const records = [];
  for (const line of text.split('\n')) {
    try {
      records.push(JSON.parse(line));
    } catch {
      break;
    }
  }
  return records;
}
