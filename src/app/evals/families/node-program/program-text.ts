/**
 * Generates the source of a Maelstrom node: `node.mjs` has the logic, and `run.mjs` supplies the clock, disk and
 * standard streams. The node offers up to four leaderless services, any of which can have a seeded bug.
 *
 * The generated source, comments included, is part of the question. Editing it invalidates stored results.
 */
import type { SeededBugName, Service } from './seeded-bugs.ts';

export function programText(services: readonly Service[], bug?: SeededBugName): string {
  const parts = services.map((service) => SERVICE_TEXTS[service]((name) => name === bug));
  const names = services.map((service) => `create${service[0]?.toUpperCase()}${service.slice(1)}`);
  return `${HEAD}
  const services = [${names.join(', ')}].map((create) => create(surroundings));
  return (from, body) => {
    const reply = (answer) => {
      send(from, { ...answer, in_reply_to: body.msg_id });
    };
    if (body.type === 'topology') return reply({ type: 'topology_ok' });
    // Several services can have something to show.
    const shown = services.map((service) => service[body.type]?.(body, from, reply)).filter((each) => each !== undefined);
    if (shown.length > 0) reply(Object.assign({ type: 'read_ok' }, ...shown));
  };
}
${parts.join('')}`;
}

const HEAD = `/** Decides what a node does. It has no clock, disk or network of its own: run.mjs gives it those of a process. */
const RESEND_MS = 300;
const SAVE_SOON_MS = 1000;

export function createNode({ id, ids, send, after, disk }) {
  const kept = disk.load() ?? { starts: 0, registers: {}, messages: [], told: {}, total: 0, transfers: {}, taken: {}, reserved: 0 };
  let isDue = false;
  /** Returns when it is on disk. */
  const save = () => disk.save(kept);
  /** For what can be found out again. */
  const saveSoon = () => {
    if (isDue) return;
    isDue = true;
    after(SAVE_SOON_MS, () => {
      isDue = false;
      save();
    });
  };
  /** Begins at once, and never ends. */
  const repeat = (act) => {
    act();
    after(RESEND_MS, () => repeat(act));
  };
  kept.starts += 1;
  save();
  const surroundings = { id, ids, send, after, kept, save, saveSoon, repeat };`;

/** Whether to include the named bug in the source. */
type HasBug = (name: SeededBugName) => boolean;

const SERVICE_TEXTS: Readonly<Record<Service, (has: HasBug) => string>> = {
  register: registerText,
  broadcast: broadcastText,
  counter: counterText,
  ids: idsText,
};

function registerText(has: HasBug): string {
  const countsDuplicates = has('answers-counted');
  return `
/** Keys with values, each on a majority of the nodes (Attiya, Bar-Noy and Dolev). */
function createRegister({ id, ids, send, after, kept, ${has('register-saved-later') ? 'saveSoon' : 'save'} }) {
  const majority = Math.floor(ids.length / 2) + 1;
  const calls = new Map();
  let called = 0;
  let written = 0;

  /** Asks all nodes, this one too, until a majority has answered. */
  function ask(question, done) {
    called += 1;
    const call = kept.starts + '.' + called;
    const waiting = new Set(ids);
    const answers = [];
    calls.set(call, (from, answer) => {
      ${countsDuplicates ? 'waiting.delete(from);' : 'if (!waiting.delete(from)) return;'}
      answers.push(answer);
      if (answers.length < majority) return;
      calls.delete(call);
      done(answers);
    });
    const sendAll = () => {
      if (!calls.has(call)) return;
      for (const each of waiting) send(each, { type: 'ask', call, question });
      after(RESEND_MS, sendAll);
    };
    sendAll();
  }

  const copyOf = (key) => kept.registers[key] ?? { tag: [0, ''], value: null };
  const isNewer = (a, b) => a[0] > b[0] || (a[0] === b[0] && a[1] > b[1]);
  const newestOf = (copies) => copies.reduce((best, each) => (isNewer(each.tag, best.tag) ? each : best));

  function store({ key, tag, value }) {
    if (!isNewer(tag, copyOf(key).tag)) return;
    kept.registers[key] = { tag, value };
    ${has('register-saved-later') ? 'saveSoon' : 'save'}();
  }

  return {
    read: ({ key }, from, reply) => {
      if (key === undefined) return;
      ask({ key }, (copies) => {
        const { tag, value } = newestOf(copies);
        const answer = value === null ? { type: 'error', code: 20, text: 'no such key' } : { type: 'read_ok', value };
        // A later read must not see less.
        if (copies.every((each) => each.tag[1] === tag[1])) reply(answer);
        else ask({ key, tag, value }, () => reply(answer));
      });
    },
    write: ({ key, value }, from, reply) => {
      ask({ key }, (copies) => {
        written += 1;
        const tag = [newestOf(copies).tag[0] + 1, id + '.' + kept.starts + '.' + written];
        ask({ key, tag, value }, () => reply({ type: 'write_ok' }));
      });
    },
    cas: (body, from, reply) => reply({ type: 'error', code: 10, text: 'not supported' }),
    ask: ({ call, question }, from) => {
      if (question.tag !== undefined) store(question);
      send(from, { type: 'answer', call, answer: copyOf(question.key) });
    },
    answer: ({ call, answer }, from) => calls.get(call)?.(from, answer),
  };
}
`;
}

function broadcastText(has: HasBug): string {
  const skipsRetry = has('no-second-try');
  const acksByCount = has('acknowledged-by-number');
  return `
/** Messages that spread along a line of nodes. Each node keeps them in the order in which it learned them. */
function createBroadcast({ id, ids, send, kept, save, ${has('broadcast-saved-later') ? 'saveSoon, ' : ''}repeat }) {
  const place = ids.indexOf(id);
  const known = new Set(kept.messages);
  const neighbours = [ids[place - 1], ids[place + 1]].filter((each) => each !== undefined);
  /** How many of our messages each neighbour has. */
  const { told } = kept;

  function learn(messages) {
    for (const each of messages) {
      if (known.has(each)) continue;
      known.add(each);
      kept.messages.push(each);
    }
  }

  repeat(() => {
    for (const to of neighbours) {
      const first = told[to] ?? 0;
      const messages = kept.messages.slice(first);
      if (messages.length > 0) send(to, { type: 'gossip', first, messages });${
        skipsRetry
          ? `
      told[to] = first + messages.length;`
          : ''
      }
    }
  });

  return {
    broadcast: ({ message }, from, reply) => {
      learn([message]);
      save();
      reply({ type: 'broadcast_ok' });
    },
    read: ({ key }) => (key === undefined ? { messages: kept.messages } : undefined),
    gossip: ({ first, messages }, from) => {
      learn(messages);
      ${has('broadcast-saved-later') ? 'saveSoon' : 'save'}();
      send(from, { type: 'gossip_ok', ${acksByCount ? 'count: messages.length' : 'count: first + messages.length'} });
    },
    gossip_ok: ({ count }, from) => {
      told[from] = ${acksByCount ? '(told[from] ?? 0) + count' : 'Math.max(told[from] ?? 0, count)'};
      save();
    },
  };
}
`;
}

function counterText(has: HasBug): string {
  const skipsAck = has('no-acknowledgement');
  const restartsSequence = has('numbers-begin-again');
  return `
/** A sum that each node keeps for itself: what is added to one is transferred to the others, in numbered amounts. */
function createCounter({ id, ids, send, kept, save, saveSoon, repeat }) {
  const others = ids.filter((each) => each !== id);
  for (const each of others) kept.transfers[each] ??= { number: 0, amount: 0, waiting: 0 };${
    restartsSequence
      ? `
  let sent = 0;`
      : ''
  }

  /** All that waits goes into the next transfer. */
  function prepare(to) {
    const transfer = kept.transfers[to];
    if (transfer.amount > 0 || transfer.waiting === 0) return;
    ${
      restartsSequence
        ? `sent += 1;
    transfer.number = sent;`
        : 'transfer.number += 1;'
    }
    transfer.amount = transfer.waiting;
    transfer.waiting = 0;
    save();
  }

  repeat(() => {
    for (const to of others) {
      prepare(to);
      const transfer = kept.transfers[to];
      if (transfer.amount > 0) send(to, { type: 'transfer', number: transfer.number, amount: transfer.amount });${
        skipsAck
          ? `
      transfer.amount = 0;`
          : ''
      }
    }
  });

  return {
    add: ({ delta }, from, reply) => {
      kept.total += delta;
      for (const each of others) kept.transfers[each].waiting += delta;
      save();
      reply({ type: 'add_ok' });
    },
    read: ({ key }) => (key === undefined ? { value: kept.total } : undefined),
    transfer: ({ number, amount }, from) => {
      if (number ${has('older-transfers-again') ? '!==' : '>'} (kept.taken[from] ?? 0)) {
        kept.taken[from] = number;
        kept.total += amount;
        save();
      }
      send(from, { type: 'transfer_ok', number });
    },
    transfer_ok: ({ number }, from) => {
      if (number === kept.transfers[from].number) kept.transfers[from].amount = 0;
      saveSoon();
    },
  };
}
`;
}

function idsText(has: HasBug): string {
  return `
/** Identifiers that nobody else ever gets. A node reserves them in blocks, so that it seldom has to save. */
function createIds({ id, kept, save }) {
  const BLOCK = 64;
  let next = ${has('block-used-again') ? 'Math.max(0, kept.reserved - BLOCK)' : 'kept.reserved'};
  return {
    generate: (body, from, reply) => {
      // The next block is reserved before this one is used up.
      if (kept.reserved - next < BLOCK / 2) {
        kept.reserved += BLOCK;
        save();
      }
      reply({ type: 'generate_ok', id: id + '-' + next });
      next += 1;
    },
  };
}
`;
}

export const RUN_TEXT = `#!/usr/bin/env node
/** Runs a node as a process: a message a line, and a disk that is a file in the folder for temporary files. */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { createNode } from './node.mjs';

let id;
let receive;
const send = (dest, body) => process.stdout.write(JSON.stringify({ src: id, dest, body }) + '\\n');
const after = (delayMs, act) => void setTimeout(act, delayMs);

const diskOf = (name) => {
  const path = join(tmpdir(), name + '.json');
  return {
    load: () => (existsSync(path) ? JSON.parse(readFileSync(path, 'utf8')) : undefined),
    // Whoever is killed while writing still has the whole old file.
    save: (state) => {
      writeFileSync(path + '.new', JSON.stringify(state));
      renameSync(path + '.new', path);
    },
  };
};

createInterface({ input: process.stdin }).on('line', (line) => {
  const { src, body } = JSON.parse(line);
  if (body.type !== 'init') return receive(src, body);
  id = body.node_id;
  receive = createNode({ id, ids: body.node_ids, send, after, disk: diskOf(id) });
  send(src, { type: 'init_ok', in_reply_to: body.msg_id });
});
`;
