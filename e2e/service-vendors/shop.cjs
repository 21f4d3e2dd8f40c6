// A shop that charges, ships and refunds one order. It is correct unless BUG names one of its bugs.
const { createServer } = require('node:http');
const { buffer } = require('node:stream/consumers');
const { Pool } = require('pg');

const { BUG, PORT, STRIPE_SECRET_KEY, STRIPE_WEBHOOK_SECRET } = process.env;
const stripe = require('stripe')(STRIPE_SECRET_KEY);
const pool = new Pool().on('error', () => {});
const ORDER = 'first';
const RECORD_EVENT = 'insert into events values ($1) on conflict do nothing returning id';

async function order() {
  await pool.query('insert into orders values ($1) on conflict do nothing', [ORDER]);
  const { rows } = await pool.query('select intent from orders where id = $1', [ORDER]);
  if (rows[0].intent) return;
  const intent = await stripe.paymentIntents.create(
    { amount: 500, currency: 'usd', payment_method: 'pm_card_visa', confirm: true, metadata: { order: ORDER } },
    BUG === 'no idempotency key' ? undefined : { idempotencyKey: `charge-${ORDER}` },
  );
  await pool.query('update orders set intent = $1 where id = $2', [intent.id, ORDER]);
}

async function refund() {
  const { rows } = await pool.query('select intent from orders where id = $1', [ORDER]);
  await stripe.refunds.create({ payment_intent: rows[0].intent }, { idempotencyKey: `refund-${ORDER}` });
}

async function webhook(request) {
  const signature = request.headers['stripe-signature'];
  const { id, type, data } = stripe.webhooks.constructEvent(await buffer(request), signature, STRIPE_WEBHOOK_SECRET);
  const setStatus = (status, condition = 'true') =>
    pool.query(`update orders set status = $1 where id = $2 and ${condition}`, [status, data.object.metadata.order]);
  if (type === 'charge.refunded') await setStatus('refunded');
  if (type === 'payment_intent.payment_failed' && BUG !== 'decline ignored') await setStatus('released');
  if (type !== 'payment_intent.succeeded') return;
  if (BUG === 'early webhook dropped' && !(await hasRows('select from orders where intent = $1', data.object.id)))
    return;
  await setStatus('paid', BUG === 'event order assumed' ? 'true' : "status = 'reserved'");
  await ship(id, data.object.metadata.order);
}

async function ship(event, id) {
  if (BUG === 'event recorded before its work') {
    if (await hasRows(RECORD_EVENT, event)) await pool.query('insert into shipments values ($1)', [id]);
  } else if (BUG === 'racy deduplication') {
    if (await hasRows('select from events where id = $1', event)) return;
    await pool.query(`with event as (${RECORD_EVENT}) insert into shipments values ($2)`, [event, id]);
  } else await pool.query(`with event as (${RECORD_EVENT}) insert into shipments select $2 from event`, [event, id]);
}

async function hasRows(sql, value) {
  return (await pool.query(sql, [value])).rowCount > 0;
}

createServer((request, response) => {
  const handle = { '/order': order, '/refund': refund, '/webhook': webhook }[request.url];
  handle(request).then(
    () => response.end(),
    (error) => response.writeHead(error.type === 'StripeCardError' ? 402 : 500).end(error.message),
  );
}).listen(PORT);
