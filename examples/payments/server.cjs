// A payment service with a transactional outbox. `node server.cjs` accepts payments, and `node server.cjs relay` sends
// them to the provider. Each payment must be charged exactly once, and this code has one bug.
const { createServer } = require('node:http');
const { json } = require('node:stream/consumers');
const { setTimeout: sleep } = require('node:timers/promises');
const { Pool } = require('pg');

const pool = new Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', (error) => console.error(error.message));

// One statement writes both rows, and a repeated key writes neither.
async function accept(request) {
  const { amount } = await json(request);
  await pool.query(
    `with payment as (insert into payments values ($1, $2) on conflict do nothing returning key)
     insert into outbox (key) select key from payment`,
    [request.headers['idempotency-key'], amount],
  );
}

async function sendPending() {
  const { rows } = await pool.query('select key, amount from outbox join payments using (key) where not sent');
  for (const { key, amount } of rows) {
    const response = await fetch(`${process.env.PROVIDER_URL}/charges`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json' },
      body: JSON.stringify({ amount }),
    });
    if (!response.ok) throw new Error(`the provider answered ${response.status}`);
    await pool.query('update outbox set sent = true where key = $1', [key]);
  }
}

async function relay() {
  for (;;) {
    await sendPending().catch((error) => console.error(error.message));
    await sleep(1000);
  }
}

if (process.argv[2] === 'relay') void relay();
else {
  createServer((request, response) => {
    accept(request).then(
      () => response.writeHead(202).end(),
      (error) => response.writeHead(500).end(error.message),
    );
  }).listen(process.env.PORT, '127.0.0.1');
}
