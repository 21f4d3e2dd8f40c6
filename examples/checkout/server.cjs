// A ticket shop with Stripe Checkout. Each payment must issue exactly one ticket, and this code has one bug.
const { createServer } = require('node:http');
const { buffer } = require('node:stream/consumers');
const { Pool } = require('pg');
const stripe = require('stripe')(process.env.STRIPE_SECRET_KEY);

const pool = new Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', (error) => console.error(error.message));

async function checkout() {
  const { rows } = await pool.query('insert into purchases default values returning id');
  const { url } = await stripe.checkout.sessions.create({
    mode: 'payment',
    client_reference_id: rows[0].id,
    line_items: [{ quantity: 1, price_data: { currency: 'usd', unit_amount: 2500, product_data: { name: 'Ticket' } } }],
    success_url: 'https://shop.example/thanks',
  });
  return { url };
}

async function onWebhook(request) {
  const signature = request.headers['stripe-signature'];
  const event = stripe.webhooks.constructEvent(await buffer(request), signature, process.env.STRIPE_WEBHOOK_SECRET);
  if (event.type !== 'checkout.session.completed') return;
  const id = event.data.object.client_reference_id;
  // Stripe can send an event more than once.
  const { rows } = await pool.query('select paid from purchases where id = $1', [id]);
  if (rows[0].paid) return;
  await pool.query(
    `with purchase as (update purchases set paid = true where id = $1 returning id)
     insert into tickets (purchase) select id from purchase`,
    [id],
  );
}

const routes = { 'POST /checkout': checkout, 'POST /webhooks/stripe': onWebhook };

createServer((request, response) => {
  const handle = routes[`${request.method} ${request.url}`];
  if (handle === undefined) return void response.writeHead(404).end();
  handle(request).then(
    (result) => response.end(JSON.stringify(result)),
    (error) => response.writeHead(500).end(error.message),
  );
}).listen(process.env.PORT, '127.0.0.1');
