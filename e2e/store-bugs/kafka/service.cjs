// A payment API with an outbox, its relay, and a consumer with an inbox. With BUG=1, CASE selects a planted bug.
const { createServer } = require('node:http');
const { setTimeout } = require('node:timers/promises');
const { Kafka, logLevel } = require('kafkajs');
const { Pool } = require('pg');

const bug = process.env.BUG === '1' ? process.env.CASE : undefined;
const db = new Pool({ connectionString: process.env.DATABASE_URL, idleTimeoutMillis: 0 });
const kafka = new Kafka({ brokers: [process.env.KAFKA_BROKERS], logLevel: logLevel.NOTHING });
const producer = kafka.producer();
const topic = 'payments';

async function publish(id) {
  await producer.connect();
  await producer.send({ topic, acks: bug === 'no-acks' ? 0 : -1, messages: [{ value: JSON.stringify({ id }) }] });
}

function api() {
  const handle = async (request, response) => {
    const id = request.url.split('/').pop();
    const isDirect = bug === 'dual-write';
    if (bug === 'early-produce') await publish(id);
    const { rowCount } = await db.query('insert into payments values ($1, $2) on conflict do nothing', [id, isDirect]);
    if (isDirect && rowCount > 0) await publish(id);
    response.end();
  };
  createServer((request, response) => void handle(request, response)).listen(process.env.PORT, '127.0.0.1');
}

async function relay() {
  for (;;) {
    for (const { id } of (await db.query('select id from payments where not sent')).rows) {
      await publish(id);
      await db.query('update payments set sent = true where id = $1', [id]);
    }
    await setTimeout(5_000);
  }
}

async function consumer() {
  const credit =
    bug === 'no-inbox'
      ? 'insert into credits values ($1)'
      : 'with new as (insert into inbox values ($1) on conflict do nothing returning id) insert into credits table new';
  const member = kafka.consumer({ groupId: 'credits' });
  const eachMessage = async ({ partition, message: { offset, value } }) => {
    if (bug === 'early-commit') await member.commitOffsets([{ topic, partition, offset: String(Number(offset) + 1) }]);
    try {
      await db.query(credit, [JSON.parse(value).id]);
    } catch (error) {
      if (bug !== 'swallowed-error') throw error;
    }
  };
  member.on(member.events.CRASH, () => process.exit(1));
  await member.subscribe({ topic, fromBeginning: true });
  await member.run({ eachMessage });
}

void { api, relay, consumer }[process.argv[2]]();
