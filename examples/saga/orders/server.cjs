// Coordinates a saga: an order reserves its item, and releases it if the reservation fails or times out.
const { createServer } = require('node:http');
const { json } = require('node:stream/consumers');
const { Pool } = require('pg');

const pool = new Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', (error) => console.error(error.message));

async function callStock(path, order) {
  const options = { method: 'POST', body: JSON.stringify(order), signal: AbortSignal.timeout(2000) };
  const response = await fetch(process.env.STOCK_URL + path, options).catch(() => undefined);
  return response?.ok === true;
}

async function placeOrder(order) {
  const isReserved = await callStock('/reserve', order);
  // The first decision wins, so a retry of the client completes the same saga.
  const { rows } = await pool.query(
    'insert into orders values ($1, $2) on conflict (id) do update set status = orders.status returning status',
    [order.id, isReserved ? 'confirmed' : 'cancelled'],
  );
  if (rows[0].status === 'confirmed') return 201;
  return (await callStock('/release', order)) ? 422 : 503;
}

createServer((request, response) => {
  json(request)
    .then(placeOrder)
    .then(
      (status) => response.writeHead(status).end(),
      (error) => response.writeHead(500).end(error.message),
    );
}).listen(process.env.PORT, '127.0.0.1');
