/** The handlers of cases.yaml. CASE selects one, and BUG=1 enables its bug. */
const { createServer } = require('node:http');
const { MongoClient } = require('mongodb');

const hasBug = process.env.BUG === '1';
const client = new MongoClient(process.env.MONGODB_URL);
const [stock, users, doctors, accounts] = ['stock', 'users', 'doctors', 'accounts'].map((name) =>
  client.db().collection(name),
);

const transaction = (work) => client.withSession((session) => session.withTransaction(work));
const credit = (_id, amount, options) => accounts.updateOne({ _id }, { $inc: { balance: amount } }, options);
const retryOnce = (work) => work().catch(work);

const handlers = {
  async oversell() {
    const available = { count: { $gt: 0 } };
    if (await stock.findOne(available)) await stock.updateOne(hasBug ? {} : available, { $inc: { count: -1 } });
  },
  async duplicateUser() {
    if (await users.findOne({ name: 'ann' })) return;
    await users.insertOne({ name: 'ann' }).catch((error) => {
      if (error.code !== 11000) throw error;
    });
  },
  writeSkew: (name) =>
    transaction(async (session) => {
      if ((await doctors.countDocuments({ onCall: true }, { session })) < 2) return;
      if (!hasBug) await doctors.updateMany({}, { $inc: { version: 1 } }, { session });
      await doctors.updateOne({ _id: name }, { $set: { onCall: false } }, { session });
    }),
  missingSession: () =>
    transaction(async (session) => {
      await credit(1, -10, { session });
      await credit(2, 10, hasBug ? {} : { session });
    }),
  unknownCommit() {
    const attempt = async (session) => {
      session.startTransaction();
      await credit(1, 10, { session });
      await session.commitTransaction();
    };
    return hasBug ? retryOnce(() => client.withSession(attempt)) : transaction((session) => credit(1, 10, { session }));
  },
  unsafeRetry: () => (hasBug ? retryOnce(() => accounts.updateMany({}, { $inc: { balance: 10 } })) : credit(1, 10)),
};

async function seed() {
  await stock.insertOne({ count: 1 });
  await users.createIndex({ name: 1 }, { unique: !hasBug });
  await doctors.insertMany(['ann', 'bob'].map((_id) => ({ _id, onCall: true })));
  await accounts.insertMany([1, 2].map((_id) => ({ _id, balance: 100 })));
  await client.close();
}

function serve() {
  createServer((request, response) => {
    handlers[process.env.CASE](request.url.slice(1)).then(
      () => response.end(),
      (error) => response.writeHead(500).end(error.message),
    );
  }).listen(process.env.PORT);
}

void client.connect().then(process.argv[2] === 'seed' ? seed : serve);
