import { createServer } from 'node:http';
import typeorm from 'typeorm';

const User = new typeorm.EntitySchema({ name: 'users', columns: { id: { type: 'int', primary: true } } });
const connection = await typeorm.createConnection({
  type: 'postgres',
  entities: [User],
  cache: true,
  replication: { master: { url: process.env.DATABASE_URL }, slaves: [{ url: process.env.READ_URL }] },
});
const handle = () => connection.getRepository(User).find({ cache: true });

createServer((request, response) => {
  handle(request).then(
    (body) => response.end(JSON.stringify(body)),
    (error) => response.writeHead(500).end(error.message),
  );
}).listen(process.env.PORT);
