import { createServer } from 'node:http';
import { EntitySchema, MikroORM } from '@mikro-orm/core';

const User = new EntitySchema({
  name: 'User',
  tableName: 'users',
  properties: {
    id: { type: 'number', primary: true },
    email: { type: 'string', unique: true },
    name: { type: 'string' },
  },
});
const orm = await MikroORM.init({
  type: 'postgresql',
  entities: [User],
  clientUrl: process.env.DATABASE_URL,
  replicas: [{ port: Number(process.env.READ_PORT) }],
});
const handle = ({ method }) =>
  method === 'GET'
    ? orm.em.fork().find(User, {})
    : orm.em.fork().upsert(User, { email: 'a@example.com', name: 'a' }, { onConflictAction: 'ignore' });

createServer((request, response) => {
  handle(request).then(
    (body) => response.end(JSON.stringify(body)),
    (error) => response.writeHead(500).end(error.message),
  );
}).listen(process.env.PORT);
