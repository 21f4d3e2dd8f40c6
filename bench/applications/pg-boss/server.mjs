import { createServer } from 'node:http';
import { PgBoss } from 'pg-boss';

const boss = new PgBoss({
  connectionString: process.env.DATABASE_URL,
  migrate: false,
  supervise: false,
  schedule: false,
});
await boss.start();

const routes = {
  '/queue': () => boss.createQueue('mail'),
  '/send': () => boss.send('mail', { to: 'ann' }),
  '/fetch': async () => (await boss.fetch('mail')).map(({ data }) => data),
};

async function handle(request, response) {
  try {
    response.end(JSON.stringify({ result: await routes[request.url]() }));
  } catch (error) {
    response.writeHead(500).end(error.message);
  }
}

createServer((request, response) => void handle(request, response)).listen(process.env.PORT);
