#!/usr/bin/env node
// A grow-only set. A node with the role `store` keeps it on disk; any other node forwards requests to store0.
// Flags: --v2 writes a new file format, --forgetful cannot read the old one, --lazy saves only on SIGTERM.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { createInterface } from 'node:readline';

const has = (flag) => process.argv.includes(flag);
const waiting = new Map();
let id;
let store;
let elements = [];
let lastId = 0;
const path = () => `${tmpdir()}/${id}.json`;
const send = (dest, body) => console.log(JSON.stringify({ src: id, dest, body }));

function save() {
  writeFileSync(`${path()}.new`, JSON.stringify(has('--v2') ? { elements } : elements));
  renameSync(`${path()}.new`, path());
}

function init({ node_id: nodeId, role, roles }) {
  id = nodeId;
  store = role === 'store' ? undefined : roles.store[0];
  if (store !== undefined || !existsSync(path())) return;
  const saved = JSON.parse(readFileSync(path(), 'utf8'));
  elements = saved.elements ?? (has('--forgetful') ? [] : saved);
}

if (has('--lazy')) {
  process.on('SIGTERM', () =>
    setTimeout(() => {
      save();
      process.exit();
    }, 20),
  );
}

createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line);
  const reply = (fields) => send(src, { ...fields, type: `${body.type}_ok`, in_reply_to: body.msg_id });
  if (body.in_reply_to !== undefined) return waiting.get(body.in_reply_to)?.(body);
  if (body.type === 'init') return reply(init(body));
  if (store !== undefined) {
    const request = `${process.pid} ${++lastId}`;
    waiting.set(request, reply);
    return send(store, { ...body, msg_id: request });
  }
  if (body.type === 'read') return reply({ value: elements });
  elements.push(body.element);
  if (!has('--lazy')) save();
  reply({});
});
