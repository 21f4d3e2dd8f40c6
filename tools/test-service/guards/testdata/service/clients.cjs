/** The clients that the routes of a guard use. Each connects at its first use. */
const { readFileSync } = require('node:fs');

const store = readFileSync('store.txt', 'utf8');
const opened = {};

const CONNECT = {
  async postgres(options) {
    const client = new (require('pg').Client)({ connectionString: process.env.DATABASE_URL, ...options });
    await client.on('error', () => {}).connect();
    const run = async (text) => {
      const { rows, rowCount } = [await client.query(text)].flat().at(-1);
      return Object.assign(rows, { changed: rowCount });
    };
    return { run, close: () => client.end() };
  },
  async mysql() {
    const client = await require('mysql2/promise').createConnection(process.env.DATABASE_URL);
    client.on('error', () => {});
    const run = async (text) => {
      const [result] = await client.query(text);
      return Object.assign(result, { changed: result.affectedRows });
    };
    return { run, close: () => client.end() };
  },
  async sqlite() {
    const db = new (require('libsql'))(process.env.SQLITE_PATH);
    const run = async (text) => {
      if (text.startsWith('select')) return db.prepare(text).all();
      db.exec(text);
      return db.prepare('select changes() as changed').all()[0];
    };
    return { run, close: () => db.inTransaction && db.exec('rollback') };
  },
};

/** Runs `work` on a connection of its own. An open transaction ends with it. */
exports.session = async (work, options) => {
  const { run, close } = await CONNECT[store](options);
  try {
    return await work(run);
  } finally {
    await close();
  }
};

exports.redis = () => {
  opened.redis ??= new (require('ioredis'))(process.env.REDIS_URL);
  return opened.redis;
};

exports.mongo = () => {
  opened.mongo ??= new (require('mongodb').MongoClient)(process.env.MONGODB_URL);
  return opened.mongo.db();
};

exports.post = async (stub, headers = {}) => {
  const response = await fetch(`${process.env[`${stub}_URL`]}/send`, { method: 'POST', headers, body: '{}' });
  if (!response.ok) throw new Error(`status ${response.status}`);
};

/** Calls a route with a SQL session, if the store has one. An error of the store is a conflict. */
exports.handle = (route, context) => {
  const call = (sql) => route({ sql, ...context });
  return (store in CONNECT ? exports.session(call) : call()).then(
    (status) => status ?? 200,
    () => (process.env.BANK_URL ? 503 : 409),
  );
};
