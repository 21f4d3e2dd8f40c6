// A payment API with an outbox, its relay, and a consumer with an inbox. With BUG=1, CASE selects a planted bug.
// Every process exits on an error, and is restarted.
const { createServer } = require('node:http');
const { setTimeout } = require('node:timers/promises');
const amqp = require('amqplib');
const { Pool } = require('pg');

const bug = process.env.BUG === '1' ? process.env.CASE : undefined;
const db = new Pool({ connectionString: process.env.DATABASE_URL, idleTimeoutMillis: 0 });

async function publish(channel, id) {
  channel.sendToQueue('payments', Buffer.from(JSON.stringify({ id })), { persistent: true });
  if (bug !== 'no-confirm') await channel.waitForConfirms();
}

function api(channel) {
  const handle = async (request, response) => {
    const id = request.url.split('/').pop();
    const isDirect = bug === 'dual-write';
    const { rowCount } = await db.query('insert into payments values ($1, $2) on conflict do nothing', [id, isDirect]);
    if (isDirect && rowCount > 0) await publish(channel, id);
    response.end();
  };
  createServer((request, response) => void handle(request, response)).listen(process.env.PORT, '127.0.0.1');
}

async function relay(channel) {
  for (;;) {
    for (const { id } of (await db.query('select id from payments where not sent')).rows) {
      await publish(channel, id);
      await db.query('update payments set sent = true where id = $1', [id]);
    }
    await setTimeout(5_000);
  }
}

async function consumer(channel) {
  const credit =
    bug === 'no-inbox'
      ? 'insert into credits values ($1)'
      : 'with new as (insert into inbox values ($1) on conflict do nothing returning id) insert into credits table new';
  const onMessage = async (message) => {
    if (bug === 'early-ack') channel.ack(message);
    try {
      await db.query(credit, [JSON.parse(message.content).id]);
    } catch (error) {
      if (bug !== 'reject-on-error') throw error;
      channel.reject(message, false);
      return;
    }
    if (bug !== 'early-ack' && bug !== 'auto-ack') channel.ack(message);
  };
  await channel.prefetch(1);
  await channel.consume('payments', onMessage, { noAck: bug === 'auto-ack' });
}

async function main() {
  const connection = await amqp.connect(process.env.AMQP_URL);
  const channel = await (bug === 'no-confirm' ? connection.createChannel() : connection.createConfirmChannel());
  await channel.assertQueue('payments');
  await { api, relay, consumer }[process.argv[2]](channel);
}

void main();
