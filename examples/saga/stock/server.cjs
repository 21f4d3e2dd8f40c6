// Keeps the reservations. Both endpoints are idempotent, and this code still has one bug.
const { createServer } = require('node:http');
const { json } = require('node:stream/consumers');
const { Pool } = require('pg');

const pool = new Pool({ connectionString: process.env.DATABASE_URL });
pool.on('error', (error) => console.error(error.message));

const STATEMENTS = {
  '/reserve': 'insert into reservations values ($1, $2, true) on conflict do nothing',
  '/release': 'update reservations set active = false where order_id = $1 and item = $2',
};

createServer((request, response) => {
  json(request)
    .then(({ id, item }) => pool.query(STATEMENTS[request.url], [id, item]))
    .then(
      () => response.writeHead(204).end(),
      (error) => response.writeHead(500).end(error.message),
    );
}).listen(process.env.PORT, '127.0.0.1');
