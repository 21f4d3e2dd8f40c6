/** The parts that the nodes share: Maelstrom messaging, a write-ahead log, a key-value store and request forwarding. */
import { closeSync, existsSync, fsyncSync, openSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';

const FORWARD_RETRY_MS = 250;
const FORWARD_RETRIES = 20;

export const INDETERMINATE = { type: 'error', code: 13, text: 'the outcome is unknown' };
const KEY_NOT_FOUND = { type: 'error', code: 20, text: 'key does not exist' };
const PRECONDITION_FAILED = { type: 'error', code: 22, text: 'current value differs' };

// Messaging

export const cluster = { self: null, nodes: [], peers: [], majority: 0 };
let handlers = {};

/** Calls `start` on `init`, and then `handlersByType[body.type](src, body)` for each message. */
export function serve(start, handlersByType) {
  handlers = handlersByType;
  const input = createInterface({ input: process.stdin });
  input.on('close', () => process.exit());
  input.on('line', (line) => {
    const { src, body } = JSON.parse(line);
    if (cluster.self !== null) return handlers[body.type]?.(src, body);
    if (body.type !== 'init') return;
    cluster.self = body.node_id;
    cluster.nodes = body.node_ids;
    cluster.peers = body.node_ids.filter((node) => node !== cluster.self);
    cluster.majority = Math.floor(body.node_ids.length / 2) + 1;
    start();
    send(src, { type: 'init_ok', in_reply_to: body.msg_id });
  });
}

/** A message to this node bypasses the network, and is handled before any other input. */
export function send(dest, body) {
  if (dest === cluster.self) queueMicrotask(() => handlers[body.type](dest, body));
  else process.stdout.write(`${JSON.stringify({ src: cluster.self, dest, body })}\n`);
}

export function broadcast(nodes, body) {
  for (const node of nodes) send(node, body);
}

/** Returns a higher ballot that no other node can choose. */
export function ballotAbove(ballot) {
  const { nodes, self } = cluster;
  return (Math.floor(ballot / nodes.length) + 1) * nodes.length + nodes.indexOf(self);
}

/** Returns the highest number that a majority has reached, given a map from nodes to numbers. */
export function majorityValue(values) {
  return [...values.values()].sort((a, b) => b - a)[cluster.majority - 1] ?? -Infinity;
}

// Write-ahead log

let walDescriptor = null;

function walPath() {
  return join(tmpdir(), `${cluster.self}.wal`);
}

function encode(record) {
  return `${JSON.stringify(record)}\n`;
}

function sync(descriptor) {
  fsyncSync(descriptor);
}

/** Returns the records before a torn tail, and opens the log for appending. */
export function recoverWal() {
  const source = walPath();
  const lines = existsSync(source) ? readFileSync(source, 'utf8').split('\n') : [];
  const records = [];
  for (const line of lines.slice(0, -1)) {
    try {
      records.push(JSON.parse(line));
    } catch {
      break;
    }
  }
  rewriteWal(records); // Removes the torn tail, and syncs records that the previous process did not.
  return records;
}

export function appendWal(record, { durable = true } = {}) {
  writeFileSync(walDescriptor, encode(record));
  if (durable) sync(walDescriptor);
}

/** Replaces all records atomically. */
export function rewriteWal(records) {
  const temporary = openSync(`${walPath()}.tmp`, 'w');
  writeFileSync(temporary, records.map(encode).join(''));
  sync(temporary);
  closeSync(temporary);
  renameSync(`${walPath()}.tmp`, walPath());
  const directory = openSync(tmpdir(), 'r');
  sync(directory);
  closeSync(directory);
  if (walDescriptor !== null) closeSync(walDescriptor);
  walDescriptor = openSync(walPath(), 'a');
}

// Key-value store

/** Returns a register's next value and the response to `op`. Values are JSON scalars, and null is a missing key. */
export function evaluate(value, op) {
  if (op.type === 'write') return { value: op.value, result: { type: 'write_ok' } };
  if (value === null) return { value, result: KEY_NOT_FOUND };
  if (op.type === 'read') return { value, result: { type: 'read_ok', value } };
  if (value !== op.from) return { value, result: PRECONDITION_FAILED };
  return { value: op.to, result: { type: 'cas_ok' } };
}

export class Store {
  constructor({ data, sessions } = {}) {
    this.data = new Map(data);
    /** The last executed request of each client, as { seq, result }. */
    this.sessions = new Map(sessions);
  }

  execute(op) {
    const { value, result } = evaluate(this.data.get(op.key) ?? null, op);
    this.data.set(op.key, value);
    return result;
  }

  executeOnce({ client, seq, op }) {
    const session = this.sessions.get(client);
    if (session && seq <= session.seq) return seq === session.seq ? session.result : INDETERMINATE;
    const result = this.execute(op);
    this.sessions.set(client, { seq, result });
    return result;
  }

  serialize() {
    return { data: [...this.data], sessions: [...this.sessions] };
  }
}

// Request forwarding

/** Returns handlers that send each client request to `leader()` in a `forward` message, until `respond` answers it. */
export function forwardingHandlers(leader) {
  const pending = new Map();

  function onClientRequest(client, { msg_id: seq, ...op }) {
    const request = { origin: cluster.self, client, seq, op };
    const forward = (retries) => {
      pending.set(client, { seq, timer: setTimeout(forward, FORWARD_RETRY_MS, retries + 1) });
      if (retries > FORWARD_RETRIES) respond(request, INDETERMINATE);
      else if (leader() !== null) send(leader(), { type: 'forward', request });
    };
    if (pending.get(client)?.seq >= seq) return;
    clearTimeout(pending.get(client)?.timer);
    forward(0);
  }

  function onResponse(_src, { client, seq, result }) {
    if (pending.get(client)?.seq !== seq) return;
    clearTimeout(pending.get(client).timer);
    pending.delete(client);
    send(client, { ...result, in_reply_to: seq });
  }

  return { read: onClientRequest, write: onClientRequest, cas: onClientRequest, forward_ok: onResponse };
}

export function respond({ origin, client, seq }, result) {
  send(origin, { type: 'forward_ok', client, seq, result });
}

export function isSameRequest(a, b) {
  return a?.client === b.client && a.seq === b.seq;
}
