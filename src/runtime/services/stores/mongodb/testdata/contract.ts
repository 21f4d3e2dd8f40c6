/** A command of the contract is a JSON list of MongoDB commands, in which `$db` selects another database. */
import { type Connect, scriptClient } from '../../testdata/script-client.ts';

const commands = (...list: object[]): string => JSON.stringify(list);
const insert = (name: string, ...ids: number[]): object => ({ insert: name, documents: ids.map((_id) => ({ _id, n: _id })) });
const update = (q: object, u: object): object => ({ update: 'items', updates: [{ q, u, multi: true }] });
const index = (key: object): object => ({ createIndexes: 'items', indexes: [{ key, name: Object.keys(key).join(), unique: true }] });

export const connectMongoDb: Connect = async (url) => {
  const client = await (await import('mongodb')).MongoClient.connect(url);
  const run = async (text: string): Promise<unknown> => {
    let reply: { cursor?: { firstBatch: unknown } } = {};
    for (const { $db, ...command } of JSON.parse(text)) reply = await client.db($db).command(command);
    return reply.cursor?.firstBatch;
  };
  return { run, close: () => void client.close() };
};

export const MONGODB_CONTRACT = {
  variants: { PyMongo: { connect: scriptClient('python3', new URL('client.py', import.meta.url)), exceptions: { loss: { name: 'AutoReconnect' }, error: { name: 'OperationFailure' } } } },
  exceptions: { loss: { name: 'MongoNetworkError' }, error: { name: 'MongoServerError' } },
  setup: commands(
    index({ n: 1 }),
    insert('items', ...Array.from({ length: 150 }, (_, position) => 150 - position)),
    { create: 'recent', capped: true, size: 4096, max: 2 },
    insert('recent', 1, 2),
    { create: 'first', viewOn: 'items', pipeline: [{ $limit: 1 }] },
    { ...insert('levels', 1), $db: 'stock' },
  ),
  reads: [
    ...['items', 'recent', 'first', 'added'].map((find) => commands({ find, batchSize: 1000 })),
    commands({ find: 'levels', $db: 'stock' }),
    commands({ listIndexes: 'items' }),
  ],
  writes: [insert('items', 999), update({ _id: 2 }, { $set: { name: 'changed' } }), { delete: 'items', deletes: [{ q: { _id: 100 }, limit: 1 }] }].map((each) => commands(each)),
  restorable: [
    update({}, { $inc: { n: 1 } }),
    insert('added', 1, 2),
    insert('recent', 3),
    { aggregate: 'items', pipeline: [{ $out: 'added' }], cursor: {} },
    { ...insert('levels', 2), $db: 'stock' },
    { dropDatabase: 1, $db: 'stock' },
    { drop: 'items' },
  ].map((each) => commands(each)),
  unrestorable: [commands(index({ n: 1, name: 1 })), commands({ dropIndexes: 'items', index: 'n' })],
} as const;
