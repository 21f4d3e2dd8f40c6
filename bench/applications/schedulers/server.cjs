// A correct service. Its job uses a table that no request does.
const pool = new (require('pg').Pool)({ connectionString: process.env.DATABASE_URL });
const STATEMENTS = { '/notes': 'insert into notes default values', '/likes': 'update notes set likes = likes + 1' };

if (process.env.SCHEDULER)
  require(process.env.SCHEDULER).schedule('*/30 * * * * *', () =>
    pool.query('delete from tokens where expires_at < now()'),
  );

require('node:http')
  .createServer(({ url }, response) => pool.query(STATEMENTS[url], () => response.end()))
  .listen(process.env.PORT, '127.0.0.1');
