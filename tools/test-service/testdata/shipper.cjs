// Buys a label from a carrier at a fixed host, and tells a customer about its webhooks. BUG selects a bug.
const { request } = require('node:https');
const { json } = require('node:stream/consumers');

const { BUG, CUSTOMER_URL, PORT } = process.env;
const notify = (text, key) =>
  new Promise((resolve, reject) => {
    const headers = key ? { 'idempotency-key': key } : {};
    require('node:http').request(`${CUSTOMER_URL}/${text}`, { method: 'POST', headers }, (response) => resolve(response.resume())).on('error', reject).end();
  });

async function buy() {
  const tls = BUG === 'pinned' ? { checkServerIdentity: () => new Error('another certificate') } : {};
  const response = await new Promise((resolve, reject) => {
    request('https://api.carrier.example/labels', { method: 'POST', headers: { 'idempotency-key': 'k' }, ...tls }, resolve).on('error', reject).end();
  });
  await notify((await json(response)).status, 'k');
}

async function onWebhook(incoming) {
  if (BUG === 'rejects') throw new Error('bad signature');
  await notify(await json(incoming), BUG === 'repeats' ? undefined : incoming.headers['webhook-id']);
}

require('node:http')
  .createServer((incoming, response) => {
    (incoming.url === '/buy' ? buy() : onWebhook(incoming)).then(
      () => response.end(),
      (error) => response.writeHead(500).end(error.message),
    );
  })
  .listen(PORT);
