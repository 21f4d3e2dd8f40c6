// A shop. An order decrements the stock, and an outbox relay ships it and refreshes the cached stock.
import { setTimeout as sleep } from 'node:timers/promises';
import express from 'express';
import Redis from 'ioredis';
import { DataTypes, Sequelize } from 'sequelize';

const { BUG, PORT, DATABASE_URL, REDIS_URL, WAREHOUSE_URL, POLL_MS = '1000' } = process.env;
const { BOOLEAN, INTEGER, TEXT } = DataTypes;

const db = new Sequelize(DATABASE_URL, { logging: false, define: { underscored: true } });
const Product = db.define('product', { sku: { type: TEXT, primaryKey: true }, stock: INTEGER, revision: INTEGER });
const Order = db.define('order', { id: { type: TEXT, primaryKey: true }, sku: TEXT });
const Shipment = db.define('shipment', { orderId: TEXT, sku: TEXT, sent: { type: BOOLEAN, defaultValue: false } });
const redis = new Redis(REDIS_URL, { lazyConnect: true });

const SET_IF_NEWER = `
  local cached = redis.call('get', KEYS[1])
  if not cached or cjson.decode(cached).revision < cjson.decode(ARGV[1]).revision then
    redis.call('set', KEYS[1], ARGV[1])
  end`;

async function refreshCache(sku) {
  const { stock, revision } = await Product.findByPk(sku);
  await redis.eval(SET_IF_NEWER, 1, `product:${sku}`, JSON.stringify({ stock, revision }));
  return { stock, revision };
}

/** Returns the HTTP status. */
async function placeOrder(id, sku) {
  const status = await db.transaction(async (transaction) => {
    const product = await Product.findByPk(sku, { transaction, lock: BUG !== 'no-row-lock' });
    if (await Order.findByPk(id, { transaction })) return 200;
    if (product.stock === 0) return 422;
    await product.update({ stock: product.stock - 1, revision: product.revision + 1 }, { transaction });
    await Order.create({ id, sku }, { transaction });
    if (BUG !== 'outbox-after-commit') await Shipment.create({ orderId: id, sku }, { transaction });
    return 201;
  });
  if (BUG === 'outbox-after-commit' && status === 201) await Shipment.create({ orderId: id, sku });
  return status;
}

async function sendShipments() {
  for (const shipment of await Shipment.findAll({ where: { sent: false }, order: ['id'] })) {
    const response = await fetch(`${WAREHOUSE_URL}/shipments`, {
      method: 'POST',
      headers: { 'Content-Type': 'application/json', 'Idempotency-Key': shipment.orderId },
      body: JSON.stringify({ order: shipment.orderId }),
    });
    if (!response.ok) throw new Error(`the warehouse returned ${response.status}`);
    // Deleting the entry loses its revision, so a slow reader can cache an older one.
    if (BUG === 'stale-cache-fill') await redis.del(`product:${shipment.sku}`);
    else await refreshCache(shipment.sku);
    await shipment.update({ sent: true });
  }
}

const commands = {
  async migrate() {
    await db.sync();
    await db.close();
  },
  async relay() {
    for (;;) {
      await sendShipments().catch((error) => process.stderr.write(`${error}\n`));
      await sleep(Number(POLL_MS));
    }
  },
  serve() {
    express()
      .use(express.json())
      .post('/products', async ({ body }, response) => response.json(await Product.create({ ...body, revision: 0 })))
      .get('/products/:sku', async ({ params }, response) => {
        const cached = await redis.get(`product:${params.sku}`);
        response.json(cached === null ? await refreshCache(params.sku) : JSON.parse(cached));
      })
      .post('/orders', async ({ body }, response) => response.sendStatus(await placeOrder(body.id, body.sku)))
      .listen(PORT, '127.0.0.1');
  },
};
await commands[process.argv[2]]();
